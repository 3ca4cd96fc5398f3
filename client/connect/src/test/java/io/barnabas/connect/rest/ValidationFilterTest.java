package io.barnabas.connect.rest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ValidationFilterTest {
    private static final Map<String, String> SETTINGS =
            Map.of("connector.class", "Sink", "port", "${env:A}", "transforms", "${env:A}");

    private static JsonNode json(String text) throws IOException {
        return new ObjectMapper().readTree(text.replace("HIDDEN", ValidationFilter.HIDDEN));
    }

    @Test
    void shouldTellVariablesFromThePlaceholdersOfConnectors() {
        assertTrue(ValidationFilter.hasVariable(Map.of("url", "jdbc://${file:/secrets:user}@db")));
        assertTrue(ValidationFilter.hasVariable(Map.of("password", "${env:A}")));
        assertFalse(ValidationFilter.hasVariable(Map.of("table", "copy_${topic}", "url", "jdbc://db:5432")));
    }

    @Test
    void shouldSayWhichSettingsAreInvalidWithoutAnyResolvedValue() throws IOException {
        // Given a secret as a value, in a message, in another setting, and as the alias of a transformation
        JsonNode response = json(
                """
                {"name": "Sink", "error_count": 1, "groups": ["Common", "Transforms: hush"], "configs": [
                  {"definition": {"name": "port", "group": "Common"},
                   "value": {"name": "port", "value": null, "recommended_values": [], "errors": ["Invalid: hush"]}},
                  {"definition": null,
                   "value": {"name": "transforms", "value": "hush", "recommended_values": [], "errors": []}},
                  {"definition": {"name": "url", "default_value": "db"},
                   "value": {"name": "url", "value": "db:hush", "recommended_values": ["hush"], "errors": []}},
                  {"definition": {"name": "transforms.hush.type", "group": "Transforms: hush"}, "value": null}]}
                """);

        // When
        JsonNode shown = ValidationFilter.withoutSecrets(response, SETTINGS);

        // Then
        JsonNode expected = json(
                """
                {"name": "Sink", "error_count": 1, "groups": ["Common"], "configs": [
                  {"definition": {"name": "port", "group": "Common"},
                   "value": {"name": "port", "value": "${env:A}", "recommended_values": [], "errors": ["HIDDEN"]}},
                  {"definition": null,
                   "value": {"name": "transforms", "value": "${env:A}", "recommended_values": [], "errors": []}},
                  {"definition": {"name": "url", "default_value": "db"},
                   "value": {"name": "url", "value": "db", "recommended_values": [], "errors": []}}]}
                """);
        assertEquals(expected, shown);
    }

    @Test
    void shouldNameTheMissingSettingOfATransformationWhoseAliasIsNoVariable() throws IOException {
        JsonNode response = json(
                """
                {"error_count": 1, "configs": [{"value": {"name": "transforms.a.field", "errors": ["Missing"]}}]}
                """);

        JsonNode shown = ValidationFilter.withoutSecrets(response, Map.of("transforms", "a", "password", "${env:A}"));

        assertEquals("transforms.a.field", shown.at("/configs/0/value/name").asText());
    }

    @Test
    void shouldHideTheMessageOfAFailedRequest() throws IOException {
        JsonNode response = json("{\"error_code\": 400, \"message\": \"{port=hush} contains no connector type\"}");

        assertEquals(
                json("{\"error_code\": 400, \"message\": \"HIDDEN\"}"),
                ValidationFilter.withoutSecrets(response, SETTINGS));
    }
}
