package io.barnabas.common.search;

import io.barnabas.common.Json;
import io.barnabas.common.search.Message.Field;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Writes a message in the format "JSON Lines" or "Exact bytes". */
public final class JsonLines {
    private JsonLines() {}

    /**
     * Returns one JSON object and the end of its line.
     *
     * @param topic null to leave it out, if all lines have the same
     * @param decoder null for the exact bytes, as text or in Base64
     */
    public static String line(String topic, Message message, MessageDecoder decoder) {
        Map<String, Object> line = new LinkedHashMap<>();
        if (topic != null) {
            line.put("topic", topic);
        }
        line.put("partition", message.partition());
        line.put("offset", message.offset());
        line.put("timestamp", message.timestamp());
        if (message.state() != CommitState.COMMITTED) {
            line.put("transaction", message.state().label());
        }
        if (message.value() != null) {
            if (decoder == null) {
                put(line, "key", message.key());
                put(line, "value", message.value());
            } else {
                put(line, "key", decoder.key(message));
                put(line, "value", decoder.value(message));
            }
            line.put("headers", headers(message));
            if (!message.isWhole()) {
                line.put("cut", true);
            }
        }
        if (!message.note().isEmpty()) {
            line.put("note", message.note());
        }

        return Json.text(line) + "\n";
    }

    private static void put(Map<String, Object> line, String name, DecodedField field) {
        if (field.isMissing() || field.text() != null) {
            line.put(name, field.isMissing() ? null : new Json.Raw(field.json()));
        } else {
            line.put(name + "Base64", field.stored().bytes());
            line.put(name + "Error", field.note().isEmpty() ? "binary" : field.note());
        }
    }

    private static Map<String, Object> put(Map<String, Object> object, String name, Field field) {
        String text = field.size() < 0 ? null : field.text();
        if (text == null && field.size() >= 0) {
            object.put(name + "Base64", field.bytes());
        } else {
            object.put(name, text);
        }
        return object;
    }

    /** The objects of the array {@code headers}. */
    public static List<Map<String, Object>> headers(Message message) {
        return message.headers().stream()
                .map(header -> put(new LinkedHashMap<>(Map.of("name", header.name())), "value", header.value()))
                .toList();
    }
}
