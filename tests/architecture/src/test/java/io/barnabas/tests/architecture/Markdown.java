package io.barnabas.tests.architecture;

import java.util.Collections;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats the parts of generated pages. */
final class Markdown {
    private Markdown() {}

    /** A heading, and the head of a table below it. */
    static String table(String heading, String... columns) {
        return "\n## " + heading + "\n\n" + row(columns) + "|"
                + String.join("", Collections.nCopies(columns.length, "---|")) + "\n";
    }

    static String row(String... cells) {
        return Stream.of(cells)
                .map(cell -> cell.isEmpty() ? " " : " " + cell.replace("|", "\\|") + " ")
                .collect(Collectors.joining("|", "|", "|\n"));
    }

    static String code(Object text) {
        return "`" + text + "`";
    }
}
