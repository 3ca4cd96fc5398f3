package io.barnabas.tools;

import io.barnabas.cli.TerminalOutput;
import java.io.PrintStream;

/** The last line of a terminal, which is redrawn to show progress. It needs no escape sequences. */
public final class TerminalLine {
    private final PrintStream terminal;
    private int width;

    public TerminalLine(PrintStream terminal) {
        this.terminal = terminal;
    }

    /** Replaces the line. The text must be shorter than the terminal is wide. */
    public void show(String text) {
        TerminalOutput.control(terminal, "\r");
        terminal.print(Columns.pad(text, width));
        terminal.flush();
        width = text.length();
    }

    /** Erases the line, so that other output can follow. */
    public void erase() {
        if (width > 0) {
            TerminalOutput.control(terminal, "\r" + " ".repeat(width) + "\r");
            terminal.flush();
            width = 0;
        }
    }
}
