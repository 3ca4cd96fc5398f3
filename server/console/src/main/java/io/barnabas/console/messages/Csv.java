package io.barnabas.console.messages;

import io.barnabas.common.search.CommitState;
import io.barnabas.common.search.DecodedField;
import io.barnabas.common.search.JsonLines;
import io.barnabas.common.search.Message;
import io.barnabas.common.search.MessageDecoder;
import io.barnabas.console.page.Format;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/**
 * Writes the decoded messages of a download as CSV (RFC 4180), in which a spreadsheet finds no formula.
 *
 * @param hasStates whether it has a column that marks the uncommitted messages
 */
record Csv(MessageDecoder decoder, List<String> columns, boolean hasStates) implements DownloadFormat {
    /** Without it, Excel does not read UTF-8. */
    private static final String BYTE_ORDER_MARK = "\uFEFF";
    /** Columns can contain each other, so a row could be many times as large as its message. Excel's cells hold little more. */
    private static final int MAX_COLUMN_CHARS = 32_000;
    /** Those that every file has. */
    private static final int USUAL_COLUMNS = 7;

    private static final Pattern NUMBER = Pattern.compile("-?\\d++(\\.\\d++)?([eE][-+]?\\d++)?");
    /**
     * The place before a formula's first sign, also in its full-width form. A spreadsheet that expects semicolons or tabs ignores our
     * quotes, so a cell can also begin after those, and after a line break.
     */
    private static final Pattern FORMULA =
            Pattern.compile("(?<![^;\\t\\r\\n])(?=[\"\\p{Z}\\p{C}&&[^\\t\\r\\n]]*+[-=+@\\uFF0D\\uFF1D\\uFF0B\\uFF20])");

    @Override
    public String contentType() {
        return "text/csv; charset=utf-8";
    }

    @Override
    public String fileEnding() {
        return ".csv";
    }

    @Override
    public String header() {
        return BYTE_ORDER_MARK + row(titles());
    }

    private List<String> titles() {
        List<String> titles = new ArrayList<>(List.of("partition", "offset", "timestamp", "note"));
        if (hasStates) {
            titles.add("transaction");
        }
        titles.add("key");
        titles.addAll(columns);
        titles.addAll(List.of("value", "headers"));
        return titles;
    }

    @Override
    public String message(Message message) {
        List<String> notes = new ArrayList<>(message.note().isEmpty() ? List.of() : List.of(message.note()));
        if (!hasStates && message.state() != CommitState.COMMITTED) {
            notes.add("Transaction: " + message.state().label());
        }
        List<String> content = message.value() == null ? List.of() : content(message, notes);
        List<String> cells = new ArrayList<>(List.of(
                Integer.toString(message.partition()),
                Long.toString(message.offset()),
                message.timestamp() < 0
                        ? ""
                        : Instant.ofEpochMilli(message.timestamp()).toString(),
                String.join(". ", notes)));
        if (hasStates) {
            cells.add(message.state().label());
        }
        cells.addAll(content);
        return row(cells);
    }

    private List<String> content(Message message, List<String> notes) {
        DecodedField key = decoder.key(message);
        DecodedField value = decoder.value(message);
        boolean isCut = !message.isWhole();
        List<String> cells = new ArrayList<>(List.of(text("key", key, notes)));
        if (!columns.isEmpty()) {
            for (String cell : new Columns(key, value, message.headers()).cells(columns)) {
                isCut |= cell != null && cell.length() > MAX_COLUMN_CHARS;
                cells.add(cell == null ? "" : Format.cut(cell, MAX_COLUMN_CHARS));
            }
        }
        cells.add(text("value", value, notes));
        cells.add(message.headers().isEmpty() ? "" : JsonLines.headers(message));
        if (value.isMissing()) {
            notes.add("Tombstone");
        }
        if (isCut) {
            notes.add("Cut");
        }
        return cells;
    }

    private static String text(String name, DecodedField field, List<String> notes) {
        if (field.isMissing()) {
            return "";
        } else if (field.text() != null) {
            return field.plain();
        }
        notes.add("The " + name + " is in Base64" + (field.note().isEmpty() ? "" : ": " + field.note()));
        return Base64.getEncoder().encodeToString(field.stored().bytes());
    }

    @Override
    public String note(String note) {
        return row(List.of("", "", "", note));
    }

    @Override
    public String problem(String problem, Map<Integer, Long> nextOffsets) {
        return row(List.of(
                "INCOMPLETE",
                "",
                "",
                problem + (nextOffsets.isEmpty() ? "" : " The next offsets by partition: " + nextOffsets)));
    }

    private String row(List<String> cells) {
        StringJoiner row = new StringJoiner(",", "", "\r\n");
        int count = USUAL_COLUMNS + (hasStates ? 1 : 0) + columns.size();
        for (int i = 0; i < count; i++) {
            row.add(i < cells.size() ? cell(cells.get(i)) : "");
        }
        return row.toString();
    }

    static String cell(String text) {
        if (text.isEmpty() || NUMBER.matcher(text).matches()) {
            return text;
        }
        // The pattern would take a third of a download's time, and most cells have no place at which it could match.
        boolean isHarmless = (Character.isLetterOrDigit(text.charAt(0)) || text.charAt(0) == '{')
                && text.indexOf(';') < 0
                && text.indexOf('\t') < 0
                && text.indexOf('\r') < 0
                && text.indexOf('\n') < 0;
        return '"' + (isHarmless ? text : FORMULA.matcher(text).replaceAll("'")).replace("\"", "\"\"") + '"';
    }
}
