package io.barnabas.console.settings;

import io.barnabas.console.page.Address;
import io.barnabas.console.page.Slice;
import io.barnabas.console.page.Sorting;
import io.barnabas.http.Request;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A table that can be searched, and sorted by every column. Cells are made when they are needed, because there can be 100,000 rows.
 *
 * @param rows the rows in their usual order
 * @param actions the links that change a row
 */
public record Listing<T>(List<Column<T>> columns, List<T> rows, Function<T, List<Link>> actions) {
    static final String SEARCH = "search";

    /**
     * A column.
     *
     * @param name its value of the parameter {@code sort}
     * @param amount returns the number by which a row is sorted; null for a column of texts
     */
    public record Column<T>(String name, String title, Function<T, Cell> cell, Function<T, Double> amount) {
        static <T> Column<T> of(String name, String title, Function<T, Cell> cell) {
            return new Column<>(name, title, cell, null);
        }
    }

    /**
     * A cell.
     *
     * @param badge the class of the badge that shows the text; null for plain text
     * @param note follows in small letters; empty for none
     */
    public record Cell(String text, String badge, String note) {
        static Cell of(String text) {
            return new Cell(text, null, "");
        }
    }

    /** A link beside a row. */
    public record Link(String title, String address) {}

    /** A row of the page. */
    public record Row(List<Cell> cells, List<Link> actions) {}

    /** The part of the table that a page shows. */
    public record View(List<? extends Column<?>> columns, String search, String sort, Sorting<?> by, Slice<Row> rows) {}

    /** @param broker the parameter that all addresses keep; empty for none */
    View view(Request request, String path, String broker) {
        String search = request.parameter(SEARCH).strip();
        String sort = request.parameter(Sorting.SORT);
        Sorting<T> by =
                new Sorting<>(sort, value -> Address.of(path, "broker", broker, SEARCH, search, Sorting.SORT, value));
        for (Column<T> column : columns) {
            if (column.amount() == null) {
                by.text(column.name(), row -> column.cell().apply(row).text());
            } else {
                by.number(column.name(), column.amount());
            }
        }
        String wanted = search.toLowerCase(Locale.ROOT);
        List<T> found = rows.stream()
                .filter(row -> cells(row).anyMatch(cell -> (cell.text() + " " + cell.note())
                        .toLowerCase(Locale.ROOT)
                        .contains(wanted)))
                .toList();
        Slice<T> slice = Slice.of(
                by.sort(found),
                request.parameter(Slice.FROM),
                from -> Address.of(path, "broker", broker, SEARCH, search, Sorting.SORT, sort, Slice.FROM, from));
        return new View(
                columns, search, sort, by, slice.map(row -> new Row(cells(row).toList(), actions.apply(row))));
    }

    private Stream<Cell> cells(T row) {
        return columns.stream().map(column -> column.cell().apply(row));
    }
}
