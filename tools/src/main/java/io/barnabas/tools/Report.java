package io.barnabas.tools;

import io.barnabas.common.Quantities;
import java.io.PrintStream;
import java.util.List;
import java.util.function.Function;

/** The base of the output of the commands that Apache Kafka does not have. An empty line precedes each table and list. */
public abstract class Report {
    protected final PrintStream out;

    /** A column of a table whose rows have the type {@code R}. */
    public record Column<R>(String title, Function<R, String> value) {}

    protected Report(PrintStream out) {
        this.out = out;
    }

    /** Names the first few things: {@code orders-0, orders-1, orders-2 and 47 more}. */
    public static String some(List<?> things) {
        int shown = things.size() <= 5 ? things.size() : 3;
        return String.join(
                        ", ", things.stream().limit(shown).map(String::valueOf).toList())
                + (shown == things.size() ? "" : " and " + Quantities.count(things.size() - shown) + " more");
    }

    protected final <R> void table(List<R> rows, List<Column<R>> columns) {
        if (!rows.isEmpty()) {
            Table<R> table = new Table<>(rows);
            // Values contain blanks, so columns are two blanks apart.
            columns.forEach(column -> table.growing(
                    column.title(), column.title().length() + 1, column.value().andThen(text -> text + " ")));
            table.toString().lines().map(String::stripTrailing).forEach(out::println);
        }
    }

    public final void sentences(String heading, List<String> sentences) {
        if (!sentences.isEmpty()) {
            out.println();
            out.println(heading + ":");
            sentences.forEach(sentence -> out.println("  " + sentence));
        }
    }
}
