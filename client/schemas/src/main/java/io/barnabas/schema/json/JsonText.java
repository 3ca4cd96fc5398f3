package io.barnabas.schema.json;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.barnabas.schema.InvalidSchemaException;
import java.io.UncheckedIOException;

/** Reads and writes JSON. Numbers stay as they were written. */
final class JsonText {
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS, DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();
    private static final ObjectWriter SORTED = JSON.writer().with(JsonNodeFeature.WRITE_PROPERTIES_SORTED);

    private JsonText() {}

    static JsonNode read(String text) throws InvalidSchemaException {
        try {
            return JSON.readValue(text, JsonNode.class);
        } catch (JsonProcessingException e) {
            throw new InvalidSchemaException("Invalid JSON: " + e.getOriginalMessage(), e);
        } catch (NumberFormatException e) {
            throw new InvalidSchemaException("Invalid JSON: the exponent of a number is too large", e);
        }
    }

    /** The text with the keys of all objects in alphabetical order. */
    static String sorted(JsonNode node) {
        try {
            return SORTED.writeValueAsString(node);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }
}
