package io.barnabas.schema.json;

import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.math.BigDecimal;

/** Reads JSON without rounding its numbers. */
public final class ExactJson {
    /** Enough for every double. A calculation with 1e999999999 would fill the heap. */
    private static final int MAX_SCALE = 1_000;

    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    private ExactJson() {}

    /**
     * Reads all of the input, and closes it.
     *
     * @throws JsonProcessingException if it is not JSON, or has a number with a huge exponent
     */
    public static JsonNode read(JsonParser input) throws IOException {
        try (JsonParser exact = new ExactNumbers(input)) {
            return JSON.readValue(exact, JsonNode.class);
        }
    }

    private static final class ExactNumbers extends JsonParserDelegate {
        ExactNumbers(JsonParser input) {
            super(input);
        }

        @Override
        public NumberTypeFP getNumberTypeFP() throws IOException {
            try {
                BigDecimal number = new BigDecimal(getText());
                if (Math.abs((long) number.scale()) <= MAX_SCALE) {
                    // Only a double has a negative zero.
                    return number.signum() == 0 && getText().startsWith("-")
                            ? NumberTypeFP.DOUBLE64
                            : NumberTypeFP.BIG_DECIMAL;
                }
            } catch (NumberFormatException e) {
                // The exponent has more than 32 bits.
            }
            String field = getParsingContext().pathAsPointer().toString();
            throw new JsonParseException(
                    this, "The exponent of " + (field.isEmpty() ? getText() : "the field " + field) + " is too large");
        }
    }
}
