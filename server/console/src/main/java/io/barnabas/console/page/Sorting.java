package io.barnabas.console.page;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The columns by which a list can be sorted, and the one that the user has chosen. The template {@code th} shows their headers.
 *
 * <p>{@code sort=size} is a column's usual order: texts from A to Z, and the largest numbers first. {@code sort=-size} is the reverse.
 * Unknown values are null, and come last in both. Equal rows keep their order.
 */
public final class Sorting<T> {
    /** The name of the parameter. */
    public static final String SORT = "sort";

    private record Column<T>(boolean isNumber, boolean isDescending, UnaryOperator<List<T>> sort) {}

    private final Map<String, Column<T>> columns = new HashMap<>();
    private final String chosen;
    private final boolean isReversed;
    private final UnaryOperator<String> address;

    /**
     * Creates it without columns.
     *
     * @param value the value of the parameter. One that names no column leaves the list as it is
     * @param address returns the address of the list's first page with this value of the parameter
     */
    public Sorting(String value, UnaryOperator<String> address) {
        this.isReversed = value.startsWith("-");
        this.chosen = value.substring(isReversed ? 1 : 0);
        this.address = address;
    }

    /** Adds a column that begins with A. */
    public Sorting<T> text(String name, Function<T, String> value) {
        return add(name, false, false, value, String.CASE_INSENSITIVE_ORDER);
    }

    /** Adds a column of amounts, which begins with the largest. */
    public <N extends Comparable<N>> Sorting<T> number(String name, Function<T, N> value) {
        return add(name, true, true, value, Comparator.naturalOrder());
    }

    /** Adds a column of ids, which begins with the lowest. */
    public <N extends Comparable<N>> Sorting<T> id(String name, Function<T, N> value) {
        return add(name, true, false, value, Comparator.naturalOrder());
    }

    private <V> Sorting<T> add(
            String name, boolean isNumber, boolean beginsDescending, Function<T, V> value, Comparator<V> ascending) {
        boolean isDescending = beginsDescending != isReversed;
        Comparator<V> order = Comparator.nullsLast(isDescending ? ascending.reversed() : ascending);
        columns.put(name, new Column<>(isNumber, isDescending, rows -> sorted(rows, value, order)));
        return this;
    }

    /** Sorts the rows. It computes each sort key once, because that may be costly. */
    private static <T, V> List<T> sorted(List<T> rows, Function<T, V> value, Comparator<V> order) {
        record Keyed<T, V>(T row, V key) {}
        List<Keyed<T, V>> keyed = new ArrayList<>(rows.size());
        rows.forEach(row -> keyed.add(new Keyed<>(row, value.apply(row))));
        keyed.sort(Comparator.comparing(Keyed::key, order));
        return keyed.stream().map(Keyed::row).toList();
    }

    /** Whether one of these columns is chosen. Then its values are needed for all rows, not only for those of the page. */
    public boolean isBy(String... names) {
        return List.of(names).contains(chosen);
    }

    public List<T> sort(List<T> rows) {
        Column<T> column = columns.get(chosen);
        return column == null ? rows : column.sort().apply(rows);
    }

    /** The address that sorts by this column, or reverses the order if it is already chosen. */
    public String address(String name) {
        return address.apply(name.equals(chosen) && !isReversed ? "-" + name : name);
    }

    public boolean isNumber(String name) {
        return columns.get(name).isNumber();
    }

    /** The value of {@code aria-sort}; null unless this column is chosen. */
    public String direction(String name) {
        if (!name.equals(chosen)) {
            return null;
        }
        return columns.get(name).isDescending() ? "descending" : "ascending";
    }
}
