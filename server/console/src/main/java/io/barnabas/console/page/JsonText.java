package io.barnabas.console.page;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import java.io.IOException;

/** Indents JSON with one member per line. It changes only white space, so that numbers and escapes stay as they were sent. */
public final class JsonText {
    private static final int MAX_DEPTH = 32;
    /** The factor by which the text may grow. Deep nesting would turn a short text into a very long one. */
    private static final int MAX_GROWTH = 10;

    private static final JsonFactory PARSERS = JsonFactory.builder()
            .streamReadConstraints(
                    StreamReadConstraints.builder().maxNestingDepth(MAX_DEPTH).build())
            // Names come from messages, and must not be kept.
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .enable(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS)
            .build();

    private JsonText() {}

    /** Returns the object or array with line breaks, or null if the text is neither. */
    public static String format(String text) {
        if (!isObjectOrArray(text)) {
            return null;
        }
        StringBuilder out = new StringBuilder(2 * text.length());
        int depth = 0;
        char previous = ' ';
        for (int at = 0, end; at < text.length(); at = end) {
            char c = text.charAt(at);
            end = c == '"' ? endOfString(text, at) : at + 1;
            if (c <= ' ') {
                continue;
            }
            boolean isFirst = previous == '{' || previous == '[';
            boolean isEnd = c == '}' || c == ']';
            depth += (isFirst ? 1 : 0) - (isEnd ? 1 : 0);
            // An empty object or array stays on one line.
            if (isFirst != isEnd || previous == ',') {
                out.append('\n').append("  ".repeat(depth));
            }
            if (out.length() > MAX_GROWTH * (text.length() + 100)) {
                return null;
            }
            out.append(text, at, end).append(c == ':' ? " " : "");
            previous = c;
        }
        return out.toString();
    }

    private static int endOfString(String text, int start) {
        int at = start + 1;
        while (text.charAt(at) != '"') {
            at += text.charAt(at) == '\\' ? 2 : 1;
        }
        return at + 1;
    }

    private static boolean isObjectOrArray(String text) {
        try (JsonParser parser = PARSERS.createParser(text)) {
            JsonToken first = parser.nextToken();
            return first != null
                    && first.isStructStart()
                    && parser.skipChildren().nextToken() == null;
        } catch (IOException e) {
            return false;
        }
    }
}
