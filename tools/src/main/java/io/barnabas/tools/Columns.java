package io.barnabas.tools;

import io.barnabas.cli.StandardStream;
import io.barnabas.common.logging.LogText;

/** Lays words out in columns without the formatter of the JDK, whose loading costs more than a short command's work. */
public final class Columns {
    private Columns() {}

    /** Returns a name for a row on standard output. On a terminal, a tab or line break in it must not look like a further column or row. */
    public static String cell(String name) {
        return StandardStream.OUT.isTerminal() ? LogText.escape(name) : name;
    }

    /** Pads the word with spaces to the width. A longer word is not cut. */
    public static String pad(String word, int width) {
        int missing = width - word.length();
        return missing <= 0 ? word : word + " ".repeat(missing);
    }
}
