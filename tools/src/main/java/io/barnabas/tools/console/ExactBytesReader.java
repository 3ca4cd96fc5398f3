package io.barnabas.tools.console;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import io.barnabas.clients.producer.ProducerRecord;
import io.barnabas.common.record.Header;
import io.barnabas.common.search.JsonLines;
import io.barnabas.tools.TerseException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.Consumer;

/**
 * Reads the format "Exact bytes" of {@link JsonLines}. It refuses whatever would make a copy differ from its original, such as an
 * unknown field: a misspelt value would become a tombstone.
 */
final class ExactBytesReader implements MessageReader {
    private static final String DECODED = "Decoded records cannot be copied: use --exact-bytes instead of --json";
    private static final JsonFactory PARSERS = JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            // The line is in memory already.
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build();

    private final MessageReader lines;
    private final CopyTarget target;
    private final Placement placement;
    private final Consumer<String> notices;
    private final CharsetDecoder utf8 = StandardCharsets.UTF_8.newDecoder();
    private long lineNumber;
    /** The first topic that a line has named, or null. */
    private String source;

    private boolean hasSeveralSources;

    /** Chooses the partition of a copy. */
    @FunctionalInterface
    interface Placement {
        /**
         * Returns null to let the producer choose.
         *
         * @throws IllegalArgumentException with a sentence for the user if the record has no place
         */
        Integer partitionFor(int original, byte[] key);
    }

    /** A key or value, which a line has as text or in Base64. */
    private static final class Part {
        boolean isGiven;
        byte[] bytes;

        void read(JsonParser json, String name) throws IOException {
            require(!isGiven, "has both " + name.replace("Base64", "") + " and its form in Base64");
            isGiven = true;
            if (json.hasToken(JsonToken.VALUE_NULL)) {
                return;
            }
            require(json.hasToken(JsonToken.VALUE_STRING), "has a " + name + " that is no string. " + DECODED);
            try {
                bytes = name.endsWith("Base64") ? Base64.getDecoder().decode(json.getText()) : null;
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("has a " + name + " that is not Base64", e);
            }
            bytes = bytes == null ? text(json, name).getBytes(StandardCharsets.UTF_8) : bytes;
        }
    }

    /**
     * @param lines has each line as a value
     * @param notices gets the notes of a download from the web console, and a note if topics are merged
     */
    ExactBytesReader(MessageReader lines, CopyTarget target, Placement placement, Consumer<String> notices) {
        this.lines = lines;
        this.target = target;
        this.placement = placement;
        this.notices = notices;
    }

    /** @throws TerseException if a line is wrong */
    @Override
    public ProducerRecord<byte[], byte[]> read() throws IOException {
        for (ProducerRecord<byte[], byte[]> line = lines.read(); line != null; line = lines.read()) {
            lineNumber++;
            try {
                ProducerRecord<byte[], byte[]> record = parse(line.topic(), line.value());
                if (record != null) {
                    return record;
                }
            } catch (CharacterCodingException e) {
                throw refusal("is not valid UTF-8. Save the input as UTF-8", null);
            } catch (JsonProcessingException e) {
                throw refusal(
                        "is not valid JSON: " + e.getOriginalMessage().replaceFirst(" \\((start marker|for ).*", ""),
                        null);
            } catch (IllegalArgumentException e) {
                throw refusal(e.getMessage(), e instanceof CopyTarget.SettingConflict conflict ? conflict.hint : null);
            }
        }
        return null;
    }

    /** The line of the last record, from 1. */
    long lineNumber() {
        return lineNumber;
    }

    private TerseException refusal(String why, String hint) {
        return new TerseException(
                "Line " + lineNumber + " " + why + ". "
                        + (lineNumber == 1 ? "Nothing was sent." : "Only the lines before it were sent."),
                hint);
    }

    /** Returns null for a line without a record. */
    private ProducerRecord<byte[], byte[]> parse(String topic, byte[] line) throws IOException {
        String text = utf8.decode(ByteBuffer.wrap(line)).toString();
        // Files that were joined have their byte order marks in the middle.
        try (JsonParser json = PARSERS.createParser(text.startsWith("\uFEFF") ? text.substring(1) : text)) {
            if (json.nextToken() == null) {
                return null;
            }
            require(json.hasToken(JsonToken.START_OBJECT), "is not a JSON object");
            ProducerRecord<byte[], byte[]> record = record(topic, json);
            require(json.nextToken() == null, "has more text after its object");
            return record;
        }
    }

    private ProducerRecord<byte[], byte[]> record(String topic, JsonParser json) throws IOException {
        Part key = new Part();
        Part value = new Part();
        List<Header> headers = List.of();
        int partition = -1;
        long timestampMs = -1;
        String note = null;
        for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
            json.nextToken();
            switch (name) {
                case "key", "keyBase64" -> key.read(json, name);
                case "value", "valueBase64" -> value.read(json, name);
                case "headers" -> headers = headers(json);
                case "partition" -> partition = (int) number(json, name, 0, Integer.MAX_VALUE);
                case "timestamp" -> timestampMs = number(json, name, -1, Long.MAX_VALUE);
                case "topic" -> noteSource(text(json, name), topic);
                case "offset" -> json.skipChildren();
                case "note" -> note = text(json, name);
                default -> throw new IllegalArgumentException(objection(name, json.getText()));
            }
        }
        if (note != null && !key.isGiven && !value.isGiven) {
            notices.accept("Line " + lineNumber + " has no record, but a note: " + note);
            return null;
        }
        require(value.isGiven, "has neither value nor valueBase64. A tombstone has \"value\":null");
        return new ProducerRecord<>(
                topic,
                partition < 0 ? null : placement.partitionFor(partition, key.bytes),
                target.admit(key.bytes, timestampMs),
                key.bytes,
                value.bytes,
                headers);
    }

    private void noteSource(String named, String topic) {
        if (source == null) {
            source = named;
        } else if (!hasSeveralSources && !source.equals(named)) {
            hasSeveralSources = true;
            notices.accept("The input has records of several topics, such as '" + source + "' and '" + named
                    + "'. They are all merged into '" + topic + "'.");
        }
    }

    private static String objection(String field, String text) {
        return switch (field) {
            case "problem" -> "says that the download is incomplete: \"" + text + "\"";
            case "cut" -> "has a record that is marked as cut, so its copy would differ from the original";
            case "transaction" ->
                "has a record that is marked as \"" + text + "\", but all consumers would get its copy."
                        + " Remove the line, or its field transaction";
            case "keyError", "valueError" -> "has the field " + field + ". " + DECODED;
            default -> "has the unknown field \"" + field + "\"";
        };
    }

    private static List<Header> headers(JsonParser json) throws IOException {
        String wrong = "has headers that are not like [{\"name\":\"source\",\"value\":\"shop\"}]";
        require(json.hasToken(JsonToken.START_ARRAY), wrong);
        List<Header> headers = new ArrayList<>();
        while (json.nextToken() != JsonToken.END_ARRAY) {
            require(json.hasToken(JsonToken.START_OBJECT), wrong);
            String name = null;
            Part value = new Part();
            for (String field = json.nextFieldName(); field != null; field = json.nextFieldName()) {
                json.nextToken();
                switch (field) {
                    case "name" -> name = text(json, "header name");
                    case "value", "valueBase64" -> value.read(json, field);
                    default -> throw new IllegalArgumentException(wrong);
                }
            }
            require(name != null && value.isGiven, wrong);
            headers.add(new Header(name, value.bytes));
        }
        return headers;
    }

    private static String text(JsonParser json, String name) throws IOException {
        if (!json.hasToken(JsonToken.VALUE_STRING)) {
            throw new IllegalArgumentException("has a " + name + " that is no string");
        }
        String text = json.getText();
        for (int i = 0; i < text.length(); i++) {
            // UTF-8 would get a question mark in its place.
            if (Character.isSurrogate(text.charAt(i)) && !Character.isSupplementaryCodePoint(text.codePointAt(i++))) {
                throw new IllegalArgumentException("has a " + name + " with half of a surrogate pair");
            }
        }
        return text;
    }

    private static long number(JsonParser json, String name, long min, long max) throws IOException {
        if (!json.hasToken(JsonToken.VALUE_NUMBER_INT) || json.getLongValue() < min || json.getLongValue() > max) {
            throw new IllegalArgumentException("has a " + name + " that is not a whole number from 0 to " + max);
        }
        return json.getLongValue();
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
