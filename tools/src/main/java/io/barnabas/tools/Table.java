package io.barnabas.tools;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.Function;

/**
 * Lays rows out in columns with a blank between them.
 *
 * @param <R> the type of a row
 */
public final class Table<R> {
    /** The usual least width of a column. */
    public static final int WIDTH = 15;

    private final Collection<R> rows;
    private final List<StringJoiner> lines = new ArrayList<>();

    public Table(Collection<R> rows) {
        this.rows = rows;
        for (int i = 0; i <= rows.size(); i++) {
            lines.add(new StringJoiner(" "));
        }
    }

    /** Adds a column that is as wide as its longest value, and at least {@code minWidth}. */
    public Table<R> growing(String title, int minWidth, Function<R, String> value) {
        int width = minWidth;
        for (R row : rows) {
            width = Math.max(width, shown(value.apply(row)).length());
        }
        return fixed(title, width, value::apply);
    }

    /** Adds a column in which a longer value moves the rest of its line. A null value is shown as a dash. */
    public Table<R> fixed(String title, int width, Function<R, Object> value) {
        lines.get(0).add(Columns.pad(title, width));
        int line = 1;
        for (R row : rows) {
            lines.get(line++).add(Columns.pad(shown(value.apply(row)), width));
        }
        return this;
    }

    private static String shown(Object value) {
        return value == null ? "-" : Columns.cell(value.toString());
    }

    /** The titles and the rows. Each line has its line break in front, as Apache's commands print them. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        lines.forEach(line -> text.append('\n').append(line));
        return text.toString();
    }
}
