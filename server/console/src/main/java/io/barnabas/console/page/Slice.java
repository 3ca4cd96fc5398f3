package io.barnabas.console.page;

import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * One page of a long list (pagination).
 *
 * @param range a text such as {@code 101 to 200 of 1,234}
 * @param previous address of the part before; null if this is the first one
 * @param next address of the part after; null if this is the last one
 */
public record Slice<T>(List<T> rows, String range, String previous, String next) {
    /** The parameter with the index of the first row. */
    public static final String FROM = "from";

    public static final int ROWS = 100;

    /**
     * Cuts a list.
     *
     * @param from the parameter {@link #FROM}. An index beyond the list shows its last part, and what is no number the first
     * @param address returns the address of the page with this value of the parameter
     */
    public static <T> Slice<T> of(List<T> all, String from, UnaryOperator<String> address) {
        int last = Math.max(0, (all.size() - 1) / ROWS * ROWS);
        int first = Math.min(index(from), last);
        int end = Math.min(all.size(), first + ROWS);
        return new Slice<>(
                all.subList(first, end),
                all.size() <= ROWS
                        ? Format.count(all.size())
                        : Format.count(first + 1) + " to " + Format.count(end) + " of " + Format.count(all.size()),
                first == 0 ? null : address.apply(Integer.toString(Math.max(0, first - ROWS))),
                end == all.size() ? null : address.apply(Integer.toString(end)));
    }

    private static int index(String from) {
        try {
            return Math.max(0, Integer.parseInt(from));
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    /** The same part with other rows. */
    public <R> Slice<R> map(Function<T, R> row) {
        return new Slice<>(rows.stream().map(row).toList(), range, previous, next);
    }
}
