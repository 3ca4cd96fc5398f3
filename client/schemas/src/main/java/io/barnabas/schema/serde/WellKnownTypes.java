package io.barnabas.schema.serde;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.squareup.wire.schema.ProtoType;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;

/** Messages of {@code google.protobuf} that have a simpler form in JSON. */
final class WellKnownTypes {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final int NANO_DIGITS = 9;

    private WellKnownTypes() {}

    /** The form of a message in JSON. Most messages stay as they are. */
    static JsonNode simplify(ProtoType type, ObjectNode message) {
        if (type.isWrapper()) {
            return message.get("value");
        }
        return switch (type.toString()) {
            case "google.protobuf.Timestamp" -> timestamp(message);
            case "google.protobuf.Duration" -> duration(message);
            case "google.protobuf.Struct" -> message.get("fields");
            case "google.protobuf.ListValue" -> message.get("values");
            case "google.protobuf.Value" -> value(message);
            default -> message;
        };
    }

    private static JsonNode timestamp(ObjectNode message) {
        try {
            return JSON.textNode(Instant.ofEpochSecond(
                            message.get("seconds").asLong(),
                            message.get("nanos").asLong())
                    .toString());
        } catch (DateTimeException e) {
            // Beyond the year 1,000,000,000.
            return message;
        }
    }

    private static JsonNode duration(ObjectNode message) {
        // A schema can declare its own Duration, with a text such as 1e999999999 as its seconds.
        BigDecimal seconds = BigDecimal.valueOf(message.get("seconds").asLong())
                .add(BigDecimal.valueOf(message.get("nanos").asLong(), NANO_DIGITS))
                .stripTrailingZeros();
        // 0, 3, 6 or 9 digits after the point.
        int digits = Math.max(0, (seconds.scale() + 2) / 3 * 3);
        return JSON.textNode(seconds.setScale(digits).toPlainString() + "s");
    }

    /** A value has one field, whose name is its type. */
    private static JsonNode value(ObjectNode message) {
        if (message.isEmpty() || message.has("nullValue")) {
            return JSON.nullNode();
        }
        return message.elements().next();
    }
}
