package io.barnabas.sql.output;

import io.barnabas.cli.TerminalOutput;
import java.io.PrintStream;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.flink.types.Row;

/**
 * Prints a table on a terminal. Rows that fit on the screen change in place. If a row has already left the screen, its new version
 * appears at the end.
 */
public final class LiveTable extends ResultPrinter {
    private static final String GAP = "  ";
    private static final String ERASE_LINES = "\u001b[%dA\u001b[J";
    /** The lines below the table: the cursor's, and one for the prompt. */
    private static final int FREE_LINES = 2;

    private static final int HEADER_LINES = 2;
    /** One refresh prints all rows since the last one. */
    private static final int MAX_PENDING_ROWS = 1000;

    private final PrintStream out;
    private final int screenLines;
    private final int screenColumns;
    private final ZoneId zone;

    private final List<String> names;
    private final int[] widths;
    private final boolean[] isNumber;

    /** The newest rows, which can still change on the screen. */
    private final List<List<String>> rows = new ArrayList<>();

    private boolean headerIsFixed;
    private int shownLines;
    private boolean changed;

    /** @param zone the time zone in which times are shown */
    public LiveTable(PrintStream out, List<String> names, int screenLines, int screenColumns, ZoneId zone) {
        this.out = out;
        this.names = names;
        this.screenLines = Math.max(FREE_LINES + 1, screenLines) - FREE_LINES;
        this.screenColumns = screenColumns;
        this.zone = zone;
        widths = names.stream().mapToInt(String::length).toArray();
        isNumber = new boolean[widths.length];
    }

    @Override
    protected void insert(Row row) {
        rows.add(cells(row));
        changed = true;
        if (rows.size() >= MAX_PENDING_ROWS) {
            show();
        }
    }

    @Override
    protected void update(Row before, Row after) {
        int index = rows.lastIndexOf(cells(before));
        if (index < 0) {
            insert(after);
        } else {
            rows.set(index, cells(after));
            changed = true;
        }
    }

    @Override
    protected void delete(Row row) {
        int index = rows.lastIndexOf(cells(row));
        if (index >= 0) {
            rows.remove(index);
            changed = true;
        }
    }

    private List<String> cells(Row row) {
        List<String> cells = new ArrayList<>();
        for (int i = 0; i < widths.length; i++) {
            Object value = row.getField(i);
            isNumber[i] |= value instanceof Number;
            String cell = CellText.of(value, zone);
            widths[i] = Math.max(widths[i], cell.length());
            cells.add(cell);
        }
        return cells;
    }

    @Override
    protected void show() {
        if (!changed) {
            return;
        }
        if (shownLines > 0) {
            TerminalOutput.control(out, String.format(ERASE_LINES, shownLines));
        }
        StringBuilder text = new StringBuilder();
        if (!headerIsFixed) {
            appendLine(text, names);
            appendLine(text, Arrays.stream(widths).mapToObj("-"::repeat).toList());
        }
        rows.forEach(row -> appendLine(text, row));
        out.print(text);
        out.flush();
        changed = false;
        forgetHiddenLines();
    }

    /** Forgets lines that have scrolled off the screen, because they cannot be erased any more. */
    private void forgetHiddenLines() {
        int hidden = rows.size() + (headerIsFixed ? 0 : HEADER_LINES) - screenLines;
        if (hidden > 0 && !headerIsFixed) {
            headerIsFixed = true;
            hidden -= HEADER_LINES;
        }
        if (hidden > 0) {
            rows.subList(0, hidden).clear();
        }
        shownLines = rows.size() + (headerIsFixed ? 0 : HEADER_LINES);
    }

    private void appendLine(StringBuilder text, List<String> cells) {
        StringBuilder line = new StringBuilder();
        for (int i = 0; i < widths.length; i++) {
            String cell = cells.get(i);
            String space = " ".repeat(Math.max(0, widths[i] - cell.length()));
            line.append(i == 0 ? "" : GAP).append(isNumber[i] ? space + cell : cell + space);
        }
        String whole = line.toString().stripTrailing();
        text.append(whole.length() <= screenColumns ? whole : whole.substring(0, screenColumns - 1) + "…")
                .append('\n');
    }

    @Override
    protected void end() {
        if (shownLines == 0) {
            // The header of an empty table.
            changed = true;
            show();
        }
    }
}
