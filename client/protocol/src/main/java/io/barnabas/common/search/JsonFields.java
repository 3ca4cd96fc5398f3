package io.barnabas.common.search;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.barnabas.common.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.CharBuffer;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Finds the fields of JSON. Values stay the text that they are, so no number loses a digit. */
public final class JsonFields {
    private static final int MAX_DEPTH = 100;
    private static final Pattern IDENTIFIER = Pattern.compile("[A-Za-z_]\\w*");
    private static final Pattern NEEDLESS_BRACKETS = Pattern.compile("\\[[\"'](" + IDENTIFIER + ")[\"']]");
    private static final JsonFactory PARSERS = JsonFactory.builder()
            .streamReadConstraints(
                    StreamReadConstraints.builder().maxNestingDepth(MAX_DEPTH).build())
            // Names come from messages, and must not be kept.
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .build();

    private JsonFields() {}

    public static boolean beginsLikeObjectOrArray(String text) {
        String stripped = text.stripLeading();
        return stripped.startsWith("{") || stripped.startsWith("[");
    }

    /** Removes the white space between tokens. Returns null if the text is not JSON. */
    public static String compact(String text) {
        try (JsonParser parser = PARSERS.createParser(text)) {
            if (parser.nextToken() == null || parser.skipChildren().nextToken() != null) {
                return null;
            }
        } catch (IOException e) {
            return null;
        }
        StringBuilder out = new StringBuilder();
        int copied = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '"') {
                i = endOfString(text, i);
            } else if (c <= ' ') {
                out.append(text, copied, i);
                copied = i + 1;
            }
        }
        return copied == 0 ? text : out.append(text, copied, text.length()).toString();
    }

    /** The index of the quote that ends the string with this first quote. It is the next one after an even number of backslashes. */
    private static int endOfString(String json, int start) {
        for (int end = json.indexOf('"', start + 1); ; end = json.indexOf('"', end + 1)) {
            int backslashes = 0;
            while (json.charAt(end - backslashes - 1) == '\\') {
                backslashes++;
            }
            if (backslashes % 2 == 0) {
                return end;
            }
        }
    }

    /** A sentence with the place of the first mistake, after a space. It is empty if the text begins with valid JSON. */
    public static String mistake(String text) {
        try (JsonParser parser = PARSERS.createParser(text)) {
            parser.nextToken();
            parser.skipChildren();
            return "";
        } catch (IOException e) {
            return e instanceof JsonProcessingException json && json.getLocation() != null
                    ? " Look at line " + json.getLocation().getLineNr() + "."
                    : "";
        }
    }

    /** Whether a string, a number or a constant contains the part. Text that is not JSON counts as one string. */
    static boolean anyValueContains(String json, String part) {
        // Without escapes, each value is a part of the text. That spares most messages the parser.
        if (!json.contains(part) && json.indexOf('\\') < 0) {
            return false;
        }
        try (JsonParser parser = PARSERS.createParser(json)) {
            while (parser.nextToken() != null) {
                if (parser.currentToken().isScalarValue() && parser.getText().contains(part)) {
                    return true;
                }
            }
            return false;
        } catch (IOException e) {
            return json.contains(part);
        }
    }

    /** Returns the content of a JSON string. Other compact JSON stays as it is. */
    public static String unquote(String json) {
        return json.startsWith("\"") ? (String) Json.value(json.getBytes(UTF_8), "A field") : json;
    }

    static String quote(String text) {
        return '"' + new String(JsonStringEncoder.getInstance().quoteAsString(text)) + '"';
    }

    /** The path of a member as a filter writes it. It has no comma, because commas separate columns. */
    public static String path(String parent, String name) {
        return IDENTIFIER.matcher(name).matches()
                ? parent + "." + name
                : parent + "[" + quote(name).replace(",", "\\u002c") + "]";
    }

    /** Writes a typed path as {@link #path} does: {@code headers["source"]} becomes {@code headers.source}. */
    public static String withDots(String path) {
        return NEEDLESS_BRACKETS.matcher(path).replaceAll(".$1");
    }

    /**
     * Visits the values of valid JSON, the inner ones first.
     *
     * @param isWanted false for the path of a value to skip with all that it contains
     * @param visitor takes the path and the JSON of a value
     */
    public static void visit(
            String root, String json, Predicate<String> isWanted, BiConsumer<String, CharSequence> visitor) {
        try (JsonParser parser = PARSERS.createParser(json.toCharArray())) {
            parser.nextToken();
            visit(parser, root, json, isWanted, visitor);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void visit(
            JsonParser parser,
            String path,
            String json,
            Predicate<String> isWanted,
            BiConsumer<String, CharSequence> visitor)
            throws IOException {
        if (!isWanted.test(path)) {
            parser.skipChildren();
            return;
        }
        if (parser.currentToken().isScalarValue()) {
            visitor.accept(path, parser.hasToken(JsonToken.VALUE_STRING) ? quote(parser.getText()) : parser.getText());
            return;
        }
        int start = (int) parser.currentTokenLocation().getCharOffset();
        boolean isArray = parser.hasToken(JsonToken.START_ARRAY);
        for (int index = 0; !parser.nextValue().isStructEnd(); index++) {
            visit(
                    parser,
                    isArray ? path + "[" + index + "]" : path(path, parser.currentName()),
                    json,
                    isWanted,
                    visitor);
        }
        visitor.accept(path, CharBuffer.wrap(json, start, (int)
                parser.currentLocation().getCharOffset()));
    }
}
