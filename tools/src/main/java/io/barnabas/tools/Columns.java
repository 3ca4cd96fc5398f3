package io.barnabas.tools;

/** Lays words out in columns without the formatter of the JDK, whose loading costs more than a short command's work. */
public final class Columns {
    private Columns() {}

    /** Pads the word with spaces to the width. A longer word is not cut. */
    public static String pad(String word, int width) {
        int missing = width - word.length();
        return missing <= 0 ? word : word + " ".repeat(missing);
    }
}
