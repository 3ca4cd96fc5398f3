package io.barnabas.common.search;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonFieldsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{\"a b\":[1,\"\"]} | {\"a b\":[1,\"\"]}",
                "' { \"a\" : \"x \\\" y\" } ' | {\"a\":\"x \\\" y\"}",
                "[\"x\\\\\" , \" \\\\\\\" \" ] | [\"x\\\\\",\" \\\\\\\" \"]",
                "{\"a\": \"open} |"
            })
    void shouldRemoveWhiteSpaceOnlyBetweenTokens(String json, String compact) {
        assertEquals(compact, JsonFields.compact(json));
    }
}
