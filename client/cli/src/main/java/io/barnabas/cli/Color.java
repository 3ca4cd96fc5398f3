package io.barnabas.cli;

import java.io.PrintStream;
import picocli.CommandLine.Help.Ansi.Style;

/**
 * The colours of our own lines, on a terminal and without {@code NO_COLOR}. Apache Kafka's lines get none, because scripts match them
 * also on a terminal. The text does not pass through Picocli, which would take a name such as {@code @|red x|@} for markup.
 */
public enum Color {
    GOOD,
    WARNING,
    BAD,
    ADVICE,
    NONE;

    public void print(PrintStream stream, String text) {
        if (this == NONE || !TerminalOutput.hasColors(stream)) {
            stream.print(text);
        } else {
            TerminalOutput.control(stream, style().on());
            stream.print(text);
            TerminalOutput.control(stream, Style.reset.on());
        }
    }

    public void println(PrintStream stream, String line) {
        if (TerminalOutput.hasColors(stream)) {
            print(stream, line);
            stream.println();
        } else {
            // One write, so that no line of another thread or process gets between the text and its line break.
            stream.println(line);
        }
    }

    /** Not a field, so that Picocli's classes for styles are loaded only when something is coloured. */
    private Style style() {
        return switch (this) {
            case GOOD -> Style.fg_green;
            case WARNING -> Style.fg_yellow;
            case BAD -> Style.fg_red;
            case ADVICE -> Style.fg_cyan;
            case NONE -> Style.reset;
        };
    }
}
