package io.barnabas.common;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A small reader and writer of JSON for code that runs when a process starts. Loading a data-binding library would take
 * longer than all other work of that code.
 *
 * <p>Values are Map (in order), List, String, Number (Long or Double), Boolean and null. It also writes byte arrays, as
 * Base64, and other objects as their text.
 */
public final class Json {
    private static final int MAX_DEPTH = 32;

    private final String text;
    private int at;
    private int depth;

    private Json(String text) {
        this.text = text;
    }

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
        Json json = new Json(new String(data, StandardCharsets.UTF_8));
        try {
            Object value = json.value();
            json.skipBlanks();
            if (json.at != json.text.length()) {
                throw new IllegalArgumentException("more follows at " + json.at);
            }
            return value;
        } catch (IllegalArgumentException | StringIndexOutOfBoundsException e) {
            throw new IllegalArgumentException(source + " holds no JSON: " + shortened(data), e);
        }
    }

    /** Writes an object without blanks, in the order of the map. */
    public static byte[] bytes(Map<String, ?> object) {
        return text(object).getBytes(StandardCharsets.UTF_8);
    }

    /** Writes an object without blanks, in the order of the map. */
    public static String text(Map<String, ?> object) {
        StringBuilder out = new StringBuilder(128);
        write(out, object);
        return out.toString();
    }

    private static String shortened(byte[] data) {
        String text = new String(data, 0, Math.min(data.length, 200), StandardCharsets.UTF_8);
        return data.length > 200 ? text + "..." : text;
    }

    private static void write(StringBuilder out, Object value) {
        if (value == null || value instanceof Number || value instanceof Boolean) {
            out.append(value);
        } else if (value instanceof Map<?, ?> map) {
            char separator = '{';
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                quote(out.append(separator), entry.getKey().toString());
                write(out.append(':'), entry.getValue());
                separator = ',';
            }
            out.append(map.isEmpty() ? "{}" : "}");
        } else if (value instanceof Iterable<?> list) {
            char separator = '[';
            for (Object element : list) {
                write(out.append(separator), element);
                separator = ',';
            }
            out.append(separator == '[' ? "[]" : "]");
        } else if (value instanceof byte[] bytes) {
            quote(out, Base64.getEncoder().encodeToString(bytes));
        } else {
            quote(out, value.toString());
        }
    }

    private static void quote(StringBuilder out, String text) {
        out.append('"');
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            switch (c) {
                case '"' -> out.append("\\\"");
                case '\\' -> out.append("\\\\");
                case '\n' -> out.append("\\n");
                case '\r' -> out.append("\\r");
                case '\t' -> out.append("\\t");
                case '\b' -> out.append("\\b");
                case '\f' -> out.append("\\f");
                default -> {
                    if (c < ' ') {
                        out.append(String.format("\\u%04X", (int) c));
                    } else {
                        out.append(c);
                    }
                }
            }
        }
        out.append('"');
    }

    private Object value() {
        skipBlanks();
        if (++depth > MAX_DEPTH) {
            throw new IllegalArgumentException("nested deeper than " + MAX_DEPTH);
        }
        Object value =
                switch (text.charAt(at)) {
                    case '{' -> members();
                    case '[' -> elements();
                    case '"' -> string();
                    case 't' -> literal("true", true);
                    case 'f' -> literal("false", false);
                    case 'n' -> literal("null", null);
                    default -> number();
                };
        depth--;
        return value;
    }

    private Map<String, Object> members() {
        Map<String, Object> map = new LinkedHashMap<>();
        at++;
        if (next() == '}') {
            at++;
            return map;
        }
        while (true) {
            skipBlanks();
            expect('"');
            String key = string();
            next();
            expect(':');
            at++;
            map.put(key, value());
            if (next() == ',') {
                at++;
            } else {
                expect('}');
                at++;
                return map;
            }
        }
    }

    private List<Object> elements() {
        List<Object> list = new ArrayList<>();
        at++;
        if (next() == ']') {
            at++;
            return list;
        }
        while (true) {
            list.add(value());
            if (next() == ',') {
                at++;
            } else {
                expect(']');
                at++;
                return list;
            }
        }
    }

    private String string() {
        StringBuilder out = new StringBuilder();
        at++;
        while (true) {
            char c = text.charAt(at++);
            if (c == '"') {
                return out.toString();
            }
            out.append(c == '\\' ? escaped() : c);
        }
    }

    private char escaped() {
        char c = text.charAt(at++);
        return switch (c) {
            case 'n' -> '\n';
            case 'r' -> '\r';
            case 't' -> '\t';
            case 'b' -> '\b';
            case 'f' -> '\f';
            case '"', '\\', '/' -> c;
            case 'u' -> {
                at += 4;
                yield (char) Integer.parseInt(text.substring(at - 4, at), 16);
            }
            default -> throw new IllegalArgumentException("unknown escape \\" + c);
        };
    }

    private Object literal(String word, Object value) {
        if (!text.startsWith(word, at)) {
            throw new IllegalArgumentException("unknown word at " + at);
        }
        at += word.length();
        return value;
    }

    private Number number() {
        int start = at;
        while (at < text.length() && "+-.eE0123456789".indexOf(text.charAt(at)) >= 0) {
            at++;
        }
        String digits = text.substring(start, at);
        boolean fraction = digits.indexOf('.') >= 0 || digits.indexOf('e') >= 0 || digits.indexOf('E') >= 0;
        return fraction ? (Number) Double.valueOf(digits) : Long.valueOf(digits);
    }

    private char next() {
        skipBlanks();
        return text.charAt(at);
    }

    private void expect(char c) {
        if (text.charAt(at) != c) {
            throw new IllegalArgumentException("expected " + c + " at " + at);
        }
    }

    private void skipBlanks() {
        while (at < text.length() && " \t\r\n".indexOf(text.charAt(at)) >= 0) {
            at++;
        }
    }
}
