package io.barnabas.console.overview;

import io.barnabas.console.page.Format;
import java.util.List;
import java.util.stream.Stream;

/** Lists what a problem affects. Only the names are limited, never the count. */
final class Names {
    private static final int MAX_NAMES = 5;

    private Names() {}

    /** The first of the visible names, and the number of all others: {@code a, b and 7 more}. */
    static String of(Stream<String> visible, int count) {
        List<String> names = visible.limit(MAX_NAMES).toList();
        int others = count - names.size();
        return names.isEmpty()
                ? "them"
                : String.join(", ", names) + (others == 0 ? "" : " and " + Format.count(others) + " more");
    }
}
