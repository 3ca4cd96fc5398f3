package io.barnabas.console.messages;

import io.barnabas.console.integration.SchemaDecoder;
import io.barnabas.console.integration.SchemaDecoder.Decoded;
import io.barnabas.console.messages.Message.Field;
import io.barnabas.console.page.Format;
import io.barnabas.console.page.JsonText;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;

/**
 * The display form of a key, value or header.
 *
 * @param line the beginning, on one line
 * @param text everything that the page shows: text, formatted JSON, or a hex dump. It is empty if the line has it all
 * @param note what the text does not say, such as the size of binary data; can be empty
 * @param isMissing whether there is no key or value, which is not the same as an empty one
 */
public record FieldText(String line, String text, String note, boolean isMissing) {
    private static final int LINE_LENGTH = 160;
    private static final int PROBLEM_LENGTH = 300;
    private static final int DUMP_LINE = 16;

    /**
     * @param field its first bytes can be all there is of it
     * @param schemaHeader the record header that names its schema; empty if there is none
     * @param schemas decodes it if it has a schema
     */
    static FieldText of(Field field, byte[] schemaHeader, SchemaDecoder schemas) {
        if (field.size() < 0) {
            return new FieldText("null", "", "", true);
        }
        boolean isCut = field.isCut();
        Decoded decoded = isCut ? null : schemas.decode(schemaHeader, field.bytes());
        if (decoded != null) {
            return ofSchema(decoded, field);
        } else if (field.size() == 0) {
            return new FieldText("", "", "empty", false);
        }
        String text = decode(field.bytes(), isCut);
        return text == null ? binary(field) : text(text, isCut, field);
    }

    /** The beginning of the bytes on one line, as text or in hex. */
    public static String line(byte[] bytes) {
        Field field = new Field(Arrays.copyOf(bytes, Math.min(bytes.length, 4 * LINE_LENGTH)), bytes.length);
        return of(field, new byte[0], SchemaDecoder.NONE).line();
    }

    /** Everything that the page has of it. */
    public String whole() {
        return text.isEmpty() ? line : text;
    }

    /** Whether it begins like an object or an array. */
    public static boolean isJson(String text) {
        String stripped = text.stripLeading();
        return stripped.startsWith("{") || stripped.startsWith("[");
    }

    private static FieldText ofSchema(Decoded decoded, Field field) {
        String schema = "schema " + decoded.schemaId();
        FieldText shown = decoded.json() == null ? binary(field) : text(decoded.json(), false, field);
        String note = decoded.json() == null
                ? schema + ": " + Format.cut(String.valueOf(decoded.problem()), PROBLEM_LENGTH)
                : schema;
        return new FieldText(shown.line(), shown.text(), note, false);
    }

    private static FieldText text(String text, boolean isCut, Field field) {
        String json = isCut ? null : JsonText.format(text);
        String line = text.strip().replaceAll("\\s+", " ");
        boolean fits = line.length() <= LINE_LENGTH;
        return new FieldText(
                Format.cut(line, LINE_LENGTH),
                json != null ? json : fits && line.equals(text) ? "" : text,
                isCut ? size(field) : "",
                false);
    }

    private static String size(Field field) {
        String size = Format.bytes(field.size());
        int kept = field.bytes().length;
        return kept < field.size() ? "the first " + Format.bytes(kept) + " of " + size : size;
    }

    /** Returns null if it is not text. */
    static String decode(byte[] bytes, boolean isCut) {
        CharBuffer text = CharBuffer.allocate(bytes.length);
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        // The last character of a cut text may be incomplete.
        if (decoder.decode(ByteBuffer.wrap(bytes), text, !isCut).isError()) {
            return null;
        }
        text.flip();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (Character.isISOControl(c) && c != '\n' && c != '\r' && c != '\t') {
                return null;
            }
        }
        return text.toString();
    }

    private static FieldText binary(Field field) {
        byte[] bytes = field.bytes();
        StringBuilder dump = new StringBuilder();
        for (int from = 0; from < bytes.length; from += DUMP_LINE) {
            dumpLine(bytes, from, dump);
        }
        return new FieldText(
                hex(bytes, 0, Math.min(bytes.length, DUMP_LINE)) + (field.size() > DUMP_LINE ? " ..." : ""),
                dump.toString(),
                "binary, " + size(field),
                false);
    }

    /** Writes the position, 16 bytes in hex, and their characters, as other tools do. */
    private static void dumpLine(byte[] bytes, int from, StringBuilder out) {
        int to = Math.min(bytes.length, from + DUMP_LINE);
        out.append(String.format(Locale.ROOT, "%06x  %-47s  ", from, hex(bytes, from, to)));
        for (int i = from; i < to; i++) {
            out.append(bytes[i] >= ' ' && bytes[i] < 127 ? (char) bytes[i] : '.');
        }
        out.append('\n');
    }

    private static String hex(byte[] bytes, int from, int to) {
        return HexFormat.ofDelimiter(" ").formatHex(bytes, from, to);
    }
}
