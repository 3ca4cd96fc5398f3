package io.barnabas.schema.serde;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.math.BigDecimal;

/**
 * The parts of the console's plain form that Avro and Protobuf share. A value has a plain form only if that form can be encoded
 * again. Any other value is raw: {@code {"$raw": what is stored}}.
 */
final class PlainJson {
    static final String RAW = "$raw";
    /** The time to print a number grows faster than its length. */
    static final int MAX_DIGITS = 150;
    /** Enough for so many digits, and for a scale beside them. */
    static final int MAX_DECIMAL_BYTES = 70;

    static final String DECIMAL = "a number of up to " + MAX_DIGITS + " digits";
    static final String DATE = "a date such as \"2026-01-31\"";
    static final String TIME = "a time such as \"08:15:00\"";
    static final String TIMESTAMP = "a time such as \"2026-01-31T08:15:00Z\"";

    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(StreamWriteFeature.WRITE_BIGDECIMAL_AS_PLAIN)
            .build();

    private PlainJson() {}

    static JsonNode raw(JsonNode stored) {
        return JSON.createObjectNode().set(RAW, stored);
    }

    static boolean isRaw(JsonNode value) {
        return value.size() == 1 && value.has(RAW);
    }

    /** The text, in which decimals have no exponent. */
    static String text(JsonNode value) {
        try {
            return JSON.writeValueAsString(value);
        } catch (JsonProcessingException e) {
            throw new RecordFormatException(e.getOriginalMessage(), e);
        }
    }

    /**
     * Reads a number with or without quotes.
     *
     * @throws IllegalArgumentException if it is none, or has too many digits when it is written without an exponent
     */
    static BigDecimal decimal(JsonNode value) {
        check(value.asText().length() <= 2 * MAX_DIGITS);
        BigDecimal number = new BigDecimal(value.asText());
        check(number.scale() <= MAX_DIGITS && number.precision() - Math.min(0L, number.scale()) <= MAX_DIGITS);
        return number;
    }

    /** The exception needs no details. Only the method that catches it knows the field and its expected form. */
    static void check(boolean fits) {
        if (!fits) {
            throw new IllegalArgumentException("The value does not fit its type");
        }
    }
}
