package io.barnabas.schema.serde;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;

/** Messages of {@code google.protobuf} that have a simpler form in JSON. */
final class WellKnownTypes {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final int NANO_DIGITS = 9;

    private WellKnownTypes() {}

    /** The form of a message in JSON. Most messages stay as they are. */
    static JsonNode simplify(String type, ObjectNode message) {
        String prefix = "google.protobuf.";
        return switch (type.startsWith(prefix) ? type.substring(prefix.length()) : "") {
            case "DoubleValue",
                    "FloatValue",
                    "Int64Value",
                    "UInt64Value",
                    "Int32Value",
                    "UInt32Value",
                    "BoolValue",
                    "StringValue",
                    "BytesValue" -> member(message, "value");
            case "Timestamp" -> timestamp(message);
            case "Duration" -> duration(message);
            case "Struct" -> member(message, "fields");
            case "ListValue" -> member(message, "values");
            case "Value" -> value(message);
            default -> message;
        };
    }

    /** A schema can declare its own message of such a name, with other fields. */
    private static JsonNode member(ObjectNode message, String name) {
        return message.has(name) ? message.get(name) : message;
    }

    static JsonNode timestamp(ObjectNode message) {
        try {
            return JSON.textNode(Instant.ofEpochSecond(
                            message.path("seconds").asLong(),
                            message.path("nanos").asLong())
                    .toString());
        } catch (DateTimeException e) {
            // Beyond the year 1,000,000,000.
            return message;
        }
    }

    static JsonNode duration(ObjectNode message) {
        // A schema can declare its own Duration, with a text such as 1e999999999 as its seconds.
        BigDecimal seconds = BigDecimal.valueOf(message.path("seconds").asLong())
                .add(BigDecimal.valueOf(message.path("nanos").asLong(), NANO_DIGITS))
                .stripTrailingZeros();
        // 0, 3, 6 or 9 digits after the point.
        int digits = Math.max(0, (seconds.scale() + 2) / 3 * 3);
        return JSON.textNode(seconds.setScale(digits).toPlainString() + "s");
    }

    /** A value has one field, whose name is its type. */
    static JsonNode value(ObjectNode message) {
        if (message.isEmpty() || message.has("nullValue")) {
            return JSON.nullNode();
        }
        return message.elements().next();
    }
}
