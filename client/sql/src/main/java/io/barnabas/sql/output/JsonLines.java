package io.barnabas.sql.output;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.sql.format.RowToJson;
import java.io.PrintStream;
import java.util.List;
import org.apache.flink.types.Row;

/**
 * Prints one JSON object per row. An object that changes an earlier one has the field {@code _change}: {@code update} replaces the
 * row of the same group, and {@code delete} removes it.
 */
public final class JsonLines extends ResultPrinter {
    private static final String CHANGE = "_change";

    private final PrintStream out;
    private final List<String> names;

    /**
     * @param out a buffered stream
     * @param names the names of the columns
     */
    public JsonLines(PrintStream out, List<String> names) {
        this.out = out;
        this.names = List.copyOf(names);
    }

    @Override
    protected void insert(Row row) {
        print(RowToJson.object(row, names));
    }

    @Override
    protected void update(Row before, Row after) {
        print(RowToJson.object(after, names).put(CHANGE, "update"));
    }

    @Override
    protected void delete(Row row) {
        print(RowToJson.object(row, names).put(CHANGE, "delete"));
    }

    private void print(ObjectNode row) {
        out.print(RowToJson.text(row));
        out.print('\n');
    }

    @Override
    protected void show() {
        out.flush();
    }

    @Override
    protected void end() {
        // The stream belongs to the caller.
    }
}
