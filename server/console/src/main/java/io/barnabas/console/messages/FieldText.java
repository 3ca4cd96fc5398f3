package io.barnabas.console.messages;

import io.barnabas.common.search.DecodedField;
import io.barnabas.common.search.JsonFields;
import io.barnabas.common.search.Message.Field;
import io.barnabas.console.page.Format;
import io.barnabas.console.page.JsonText;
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
    static final int LINE_LENGTH = 160;
    private static final int DUMP_LINE = 16;

    /** Shows a field without a schema as text or in hex. */
    static FieldText of(Field field) {
        return of(new DecodedField(field, field.text(), false, ""));
    }

    static FieldText of(DecodedField decoded) {
        Field field = decoded.stored();
        if (decoded.isMissing()) {
            return new FieldText("null", "", "", true);
        } else if (field.size() == 0 && decoded.note().isEmpty()) {
            return new FieldText("", "", "empty", false);
        }
        // Text in the wrong format is still easier to read than its hex dump.
        String text = decoded.text() == null ? field.text() : decoded.text();
        FieldText shown = text == null ? binary(field) : text(text, field.isCut(), field);
        return decoded.note().isEmpty() || field.isCut()
                ? shown
                : new FieldText(shown.line(), shown.text(), decoded.note(), false);
    }

    /** The beginning of the bytes on one line, as text or in hex. */
    public static String line(byte[] bytes) {
        return of(Field.of(bytes).cut(4 * LINE_LENGTH)).line();
    }

    /** Whether the note belongs into a list. A list leaves out the schema, which is the same in most rows. */
    public boolean hasRemark() {
        return !note.isEmpty() && !note.matches("schema [\\w-]+");
    }

    /** Whether a cell is a number, which a page must not shorten. */
    public static boolean isNumber(String cell) {
        return cell != null && cell.matches("-?\\d[\\d.eE+-]*");
    }

    /** Everything that the page has of it. */
    public String whole() {
        return text.isEmpty() ? line : text;
    }

    /** Whether it begins like an object or an array. */
    public static boolean isJson(String text) {
        return JsonFields.beginsLikeObjectOrArray(text);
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
