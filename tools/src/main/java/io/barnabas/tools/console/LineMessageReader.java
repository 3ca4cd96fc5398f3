package io.barnabas.tools.console;

import io.barnabas.clients.producer.ProducerRecord;
import io.barnabas.common.TextFiles;
import io.barnabas.common.record.Header;
import io.barnabas.tools.ToolException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * Parses a record from each line: headers, key and value, as far as they are enabled.
 *
 * <p>The input may have any encoding, and its bytes must reach the topic unchanged. So lines and separators are held as Latin-1 strings,
 * in which each character stands for one byte.
 */
final class LineMessageReader implements MessageReader {
    /** What decoding puts in the place of invalid bytes. */
    private static final int REPLACEMENT = 0xfffd;

    static final List<String> PROPERTIES = List.of(
            "parse.key",
            "parse.headers",
            "ignore.error",
            "key.separator",
            "headers.delimiter",
            "headers.separator",
            "headers.key.separator",
            "null.marker");

    private final String topic;
    private final InputStream in;
    private final PrintStream prompt;
    private final boolean parseKey;
    private final boolean parseHeaders;
    private final boolean ignoreError;
    private final String keySeparator;
    private final String headersDelimiter;
    private final String headersSeparator;
    private final String headersKeySeparator;
    private final String nullMarker;
    private final Pattern betweenHeaders;
    private final Pattern betweenRawHeaders;
    /** Null before the first read, because the search for a byte order mark waits for input. */
    private BufferedReader lines;

    private long lineNumber;

    /**
     * @param prompt shows that input is expected; null without a terminal
     * @throws ToolException when two of the separators are equal
     */
    LineMessageReader(String topic, Map<String, String> settings, InputStream in, PrintStream prompt) {
        this.topic = topic;
        this.in = in;
        this.prompt = prompt;
        this.parseKey = isTrue(settings, "parse.key");
        this.parseHeaders = isTrue(settings, "parse.headers");
        this.ignoreError = isTrue(settings, "ignore.error");
        this.keySeparator = raw(settings.getOrDefault("key.separator", "\t"));
        this.headersDelimiter = raw(settings.getOrDefault("headers.delimiter", "\t"));
        this.headersSeparator = raw(settings.getOrDefault("headers.separator", ","));
        this.headersKeySeparator = raw(settings.getOrDefault("headers.key.separator", ":"));
        this.nullMarker = settings.containsKey("null.marker") ? raw(settings.get("null.marker")) : null;
        this.betweenHeaders = separatorPattern(shown(headersSeparator));
        this.betweenRawHeaders = separatorPattern(headersSeparator);
        throwIfAmbiguous();
    }

    private static String raw(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    private static String shown(String raw) {
        return new String(raw.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }

    /**
     * Matches the separator as text, and also as a regular expression, which it is in Apache's producer: {@code \|} is a vertical bar. A
     * separator is only text if as an expression it is invalid or would match everywhere, as {@code *}, {@code |} and {@code .} do.
     */
    private static Pattern separatorPattern(String separator) {
        String text = Pattern.quote(separator);
        try {
            boolean matchesEverywhere = Pattern.matches(separator, "") || separator.matches("\\.+");
            return Pattern.compile(matchesEverywhere ? text : text + "|" + separator);
        } catch (PatternSyntaxException e) {
            return Pattern.compile(text);
        }
    }

    private static boolean isTrue(Map<String, String> settings, String name) {
        return settings.getOrDefault(name, "false").trim().equalsIgnoreCase("true");
    }

    private void throwIfAmbiguous() {
        throwIfEqual(headersDelimiter, headersSeparator, "headers.delimiter and headers.separator");
        throwIfEqual(headersDelimiter, headersKeySeparator, "headers.delimiter and headers.key.separator");
        throwIfEqual(headersSeparator, headersKeySeparator, "headers.separator and headers.key.separator");
        throwIfEqual(keySeparator, nullMarker, "null.marker and key.separator");
        throwIfEqual(headersSeparator, nullMarker, "null.marker and headers.separator");
        throwIfEqual(headersDelimiter, nullMarker, "null.marker and headers.delimiter");
        throwIfEqual(headersKeySeparator, nullMarker, "null.marker and headers.key.separator");
    }

    private static void throwIfEqual(String one, String other, String names) {
        if (one.equals(other)) {
            throw ToolException.kafka(names + " may not be equal");
        }
    }

    /**
     * The next line's record, or null at the end of the input.
     *
     * @throws ToolException if the line does not have the expected parts, unless such errors are ignored
     */
    @Override
    public ProducerRecord<byte[], byte[]> read() throws IOException {
        lineNumber++;
        if (prompt != null) {
            prompt.print(">");
            prompt.flush();
        }
        if (lines == null) {
            lines = new BufferedReader(new InputStreamReader(TextFiles.withoutMark(in), StandardCharsets.ISO_8859_1));
        }
        try {
            String line = lines.readLine();
            return line == null ? null : parse(line);
        } catch (CharacterCodingException e) {
            throw ToolException.kafka("The input starts with the byte order mark of UTF-16, but is not valid UTF-16."
                    + " Nothing was sent from line number " + lineNumber + " on.");
        }
    }

    private ProducerRecord<byte[], byte[]> parse(String line) {
        String headers = parseHeaders ? upTo(line, 0, headersDelimiter, "headers delimiter") : null;
        int keyAt = headers == null ? 0 : headers.length() + headersDelimiter.length();
        String key = parseKey ? upTo(line, keyAt, keySeparator, "key separator") : null;
        int valueAt = key == null ? keyAt : keyAt + key.length() + keySeparator.length();
        return new ProducerRecord<>(topic, null, null, bytes(key), bytes(line.substring(valueAt)), headers(headers));
    }

    private String upTo(String line, int from, String mark, String name) {
        int at = line.indexOf(mark, from);
        if (at >= 0) {
            return line.substring(from, at);
        }
        if (ignoreError) {
            return null;
        }
        throw ToolException.kafka("No " + name + " found on line number " + lineNumber + ": '" + shown(line) + "'");
    }

    private byte[] bytes(String text) {
        return text == null || text.equals(nullMarker) ? null : text.getBytes(StandardCharsets.ISO_8859_1);
    }

    private List<Header> headers(String text) {
        if (text == null || text.equals(nullMarker)) {
            return List.of();
        }
        List<Header> headers = new ArrayList<>();
        // An expression such as [;,] must match letters, and not one of their bytes, unless the text is not UTF-8.
        String decoded = shown(text);
        boolean isUtf8 = raw(decoded).equals(text);
        for (String pair : isUtf8 ? betweenHeaders.split(decoded) : betweenRawHeaders.split(text)) {
            headers.add(header(isUtf8 ? raw(pair) : pair));
        }
        return headers;
    }

    private Header header(String pair) {
        int at = pair.indexOf(headersKeySeparator);
        if (at < 0 && !ignoreError) {
            throw ToolException.kafka(
                    "No header key separator found in pair '" + shown(pair) + "' on line number " + lineNumber);
        }
        if (at < 0) {
            return new Header(headerKey(pair), null);
        }
        String key = pair.substring(0, at);
        if (key.equals(nullMarker)) {
            throw ToolException.kafka("Header keys should not be equal to the null marker '" + shown(nullMarker)
                    + "' as they can't be null");
        }
        return new Header(headerKey(key), bytes(pair.substring(at + headersKeySeparator.length())));
    }

    /** The key of a header is the one part of a record that the protocol defines as UTF-8. */
    private String headerKey(String raw) {
        String key = shown(raw);
        if (key.indexOf(REPLACEMENT) >= 0 && !raw(key).equals(raw)) {
            throw ToolException.kafka("The header key '" + key + "' on line number " + lineNumber
                    + " is not valid UTF-8. Save the input as UTF-8.");
        }
        return key;
    }
}
