package io.barnabas.common;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Reads and writes JSON with Jackson's streaming API. This code runs when a process starts, and loading an ObjectMapper
 * would take longer than all other work of its callers.
 *
 * <p>Values are Map (in order), List, String, Number (Long or Double), Boolean and null. It also writes byte arrays, as
 * Base64, and other objects as their text.
 */
public final class Json {
    private static final int MAX_DEPTH = 32;

    private static final JsonFactory FACTORY = new JsonFactoryBuilder()
            // Znodes that were edited by hand may have these mistakes.
            .enable(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS)
            .enable(JsonReadFeature.ALLOW_LEADING_ZEROS_FOR_NUMBERS)
            .enable(JsonReadFeature.ALLOW_LEADING_PLUS_SIGN_FOR_NUMBERS)
            .enable(JsonReadFeature.ALLOW_LEADING_DECIMAL_POINT_FOR_NUMBERS)
            .enable(JsonReadFeature.ALLOW_TRAILING_DECIMAL_POINT_FOR_NUMBERS)
            // The shared table would keep the names from untrusted input, and refuse names whose hashes collide.
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            // The input is in memory already, so its size bounds these lengths.
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .maxNameLength(Integer.MAX_VALUE)
                    .maxNumberLength(Integer.MAX_VALUE)
                    .build())
            .build();

    /** Valid JSON, which is written as it is. */
    public record Raw(String json) {}

    private Json() {}

    /**
     * Reads an object.
     *
     * @param source the origin of the data, for messages
     * @throws IllegalArgumentException if it is not a JSON object
     */
    public static Map<String, Object> object(byte[] data, String source) {
        Object value = value(data, source);
        if (value instanceof Map<?, ?> map) {
            @SuppressWarnings("unchecked")
            Map<String, Object> object = (Map<String, Object>) map;
            return object;
        }
        throw new IllegalArgumentException(source + " holds no JSON object: " + shortened(data));
    }

    /**
     * Reads a value of any type.
     *
     * @param source the origin of the data, for messages
     * @throws IllegalArgumentException if it is not JSON
     */
    public static Object value(byte[] data, String source) {
        if (data == null) {
            throw new IllegalArgumentException(source + " holds no data");
        }
        // From bytes, Jackson would refuse invalid UTF-8, and accept UTF-16.
        String text = unescapeSurrogates(new String(data, StandardCharsets.UTF_8));
        try (JsonParser parser = FACTORY.createParser(text.toCharArray())) {
            parser.nextToken();
            Object value = read(parser, 1);
            if (parser.nextToken() != null) {
                throw new IllegalArgumentException("more follows the value");
            }
            return value;
        } catch (IllegalArgumentException | IOException e) {
            throw new IllegalArgumentException(source + " holds no JSON: " + shortened(data), e);
        }
    }

    /** Writes an object without blanks, in the order of the map. */
    public static byte[] bytes(Map<String, ?> object) {
        return text(object).getBytes(StandardCharsets.UTF_8);
    }

    /** Writes an object without blanks, in the order of the map. */
    public static String text(Map<String, ?> object) {
        StringWriter text = new StringWriter(128);
        try (JsonGenerator out = FACTORY.createGenerator(text)) {
            write(out, object);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    private static String shortened(byte[] data) {
        String text = new String(data, 0, Math.min(data.length, 200), StandardCharsets.UTF_8);
        return data.length > 200 ? text + "..." : text;
    }

    /** In a name, Jackson refuses half a surrogate pair if it is escaped. JSON allows that. */
    private static String unescapeSurrogates(String text) {
        if (!text.contains("\\u")) {
            return text;
        }
        // The first alternative skips an escaped backslash.
        return Pattern.compile("\\\\\\\\|\\\\u([dD][89a-fA-F]\\p{XDigit}{2})")
                .matcher(text)
                .replaceAll(m -> m.group(1) == null ? "$0" : Character.toString(Integer.parseInt(m.group(1), 16)));
    }

    private static void write(JsonGenerator out, Object value) throws IOException {
        if (value == null || value instanceof Number || value instanceof Boolean) {
            out.writeRawValue(String.valueOf(value));
        } else if (value instanceof Map<?, ?> map) {
            out.writeStartObject();
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                out.writeFieldName(entry.getKey().toString());
                write(out, entry.getValue());
            }
            out.writeEndObject();
        } else if (value instanceof Iterable<?> list) {
            out.writeStartArray();
            for (Object element : list) {
                write(out, element);
            }
            out.writeEndArray();
        } else if (value instanceof Raw raw) {
            out.writeRawValue(raw.json());
        } else if (value instanceof byte[] bytes) {
            out.writeBinary(bytes);
        } else {
            out.writeString(value.toString());
        }
    }

    private static Object read(JsonParser parser, int depth) throws IOException {
        if (!parser.hasCurrentToken()) {
            throw new IllegalArgumentException("no value");
        }
        if (depth > MAX_DEPTH) {
            throw new IllegalArgumentException("nested deeper than " + MAX_DEPTH);
        }
        return switch (parser.currentToken()) {
            case START_OBJECT -> {
                Map<String, Object> map = new LinkedHashMap<>();
                while (parser.nextToken() != JsonToken.END_OBJECT) {
                    String name = parser.currentName();
                    parser.nextToken();
                    map.put(name, read(parser, depth + 1));
                }
                yield map;
            }
            case START_ARRAY -> {
                List<Object> list = new ArrayList<>();
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    list.add(read(parser, depth + 1));
                }
                yield list;
            }
            case VALUE_NUMBER_INT -> Long.valueOf(parser.getText());
            case VALUE_NUMBER_FLOAT -> Double.valueOf(parser.getText());
            case VALUE_TRUE, VALUE_FALSE -> parser.getBooleanValue();
            case VALUE_NULL -> null;
            default -> parser.getText();
        };
    }
}
