package io.barnabas.console.messages;

import io.barnabas.common.Json;
import io.barnabas.console.messages.Message.Field;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes one JSON object for each message of a download.
 *
 * @param decoder null for the exact bytes, as text or in Base64
 */
record JsonLines(MessageDecoder decoder) implements DownloadFormat {
    @Override
    public String contentType() {
        return "application/x-ndjson";
    }

    @Override
    public String fileEnding() {
        return decoder == null ? ".jsonl" : ".decoded.jsonl";
    }

    @Override
    public String header() {
        return "";
    }

    @Override
    public String message(Message message) {
        Map<String, Object> line = new LinkedHashMap<>();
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

    static List<Map<String, Object>> headers(Message message) {
        return message.headers().stream()
                .map(header -> put(new LinkedHashMap<>(Map.of("name", header.name())), "value", header.value()))
                .toList();
    }

    @Override
    public String note(String note) {
        return Json.text(Map.of("note", note)) + "\n";
    }

    @Override
    public String problem(String problem, Map<Integer, Long> nextOffsets) {
        Map<String, Object> line = new LinkedHashMap<>();
        line.put("problem", problem);
        line.put("nextOffsets", nextOffsets);
        return Json.text(line) + "\n";
    }
}
