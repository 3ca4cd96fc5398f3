package io.barnabas.common.search;

import io.barnabas.common.search.Message.Field;
import java.util.Base64;
import java.util.StringJoiner;

/** Writes a message in the format "JSON Lines" or "Exact bytes". */
public final class JsonLines {
    private static final int LINE_CHARS = 512;

    private JsonLines() {}

    /**
     * Returns one JSON object and the end of its line.
     *
     * @param topic null to leave it out, if all lines have the same
     * @param decoder null for the exact bytes, as text or in Base64
     */
    public static String line(String topic, Message message, MessageDecoder decoder) {
        // A map and a generator for each line would take more time than the decoding.
        StringBuilder line = new StringBuilder(LINE_CHARS).append('{');
        if (topic != null) {
            line.append("\"topic\":").append(JsonFields.quote(topic)).append(',');
        }
        line.append("\"partition\":").append(message.partition());
        line.append(",\"offset\":").append(message.offset());
        line.append(",\"timestamp\":").append(message.timestamp());
        if (message.state() != CommitState.COMMITTED) {
            add(line, "transaction", JsonFields.quote(message.state().label()));
        }
        if (message.value() != null) {
            if (decoder == null) {
                add(line, "key", message.key());
                add(line, "value", message.value());
            } else {
                add(line, "key", decoder.key(message));
                add(line, "value", decoder.value(message));
            }
            add(line, "headers", headers(message));
            if (!message.isWhole()) {
                add(line, "cut", "true");
            }
        }
        if (!message.note().isEmpty()) {
            add(line, "note", JsonFields.quote(message.note()));
        }
        return line.append("}\n").toString();
    }

    private static void add(StringBuilder object, String name, String json) {
        object.append(",\"").append(name).append("\":").append(json);
    }

    private static void add(StringBuilder object, String name, DecodedField field) {
        if (field.isMissing() || field.text() != null) {
            add(object, name, field.isMissing() ? "null" : field.json());
        } else {
            addBase64(object, name, field.stored());
            add(object, name + "Error", JsonFields.quote(field.note().isEmpty() ? "binary" : field.note()));
        }
    }

    private static void add(StringBuilder object, String name, Field field) {
        String text = field.size() < 0 ? null : field.text();
        if (text == null && field.size() >= 0) {
            addBase64(object, name, field);
        } else {
            add(object, name, text == null ? "null" : JsonFields.quote(text));
        }
    }

    private static void addBase64(StringBuilder object, String name, Field field) {
        add(object, name + "Base64", '"' + Base64.getEncoder().encodeToString(field.bytes()) + '"');
    }

    /** The array {@code headers}. */
    public static String headers(Message message) {
        StringJoiner array = new StringJoiner(",", "[", "]");
        for (Message.MessageHeader header : message.headers()) {
            StringBuilder object = new StringBuilder("{\"name\":").append(JsonFields.quote(header.name()));
            add(object, "value", header.value());
            array.add(object.append('}'));
        }
        return array.toString();
    }
}
