package io.barnabas.tests.architecture;

import java.util.Collections;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats the parts of generated pages. */
final class Markdown {
    private Markdown() {}

    /** A heading, and the head of a table below it. */
    static String table(String heading, String... columns) {
        return "\n## " + heading + "\n" + head(columns);
    }

    /** The head of a table. */
    static String head(String... columns) {
        return "\n" + row(columns) + "|" + String.join("", Collections.nCopies(columns.length, "---|")) + "\n";
    }

    static String row(String... cells) {
        return Stream.of(cells)
                .map(cell -> cell.isEmpty() ? " " : " " + cell.replace("|", "\\|") + " ")
                .collect(Collectors.joining("|", "|", "|\n"));
    }

    /** Plain text, on one line. Options and sample URLs become code, and no other character keeps a meaning in Markdown or HTML. */
    static String text(String plain) {
        return plain.strip()
                .replaceAll("\\s+", " ")
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replaceAll("[\\\\`*\\[]|(?<![A-Za-z0-9])_", "\\\\$0")
                .replaceAll("\\w+://[\\w:@/.-]*\\w", "`$0`")
                .replaceAll("(?<![\\w-])--[a-z][a-z0-9]*([.-][a-z0-9]+)*", "`$0`");
    }

    static String code(Object text) {
        return "`" + text + "`";
    }
}
