package io.barnabas.tools;

import io.barnabas.common.concurrent.Sleep;
import java.io.PrintStream;
import java.util.concurrent.TimeUnit;

/** Paces a command that polls, and shows its progress. A terminal gets one line that is redrawn, and other output a line now and then. */
public final class Progress {
    /** The usual pause between two polls. */
    public static final long POLL_MS = 500;

    private static final int POLLS_PER_LINE = 20;

    private final PrintStream out;
    private final boolean terminal;
    private final long pollMs;
    private final TerminalLine line;
    private String printed = "";
    private long printedNanos = System.nanoTime();

    public Progress(PrintStream out, boolean terminal, long pollMs) {
        this.out = out;
        this.terminal = terminal;
        this.pollMs = pollMs;
        this.line = new TerminalLine(out);
    }

    /** The text must be shorter than the terminal is wide. */
    public void show(String text) {
        if (terminal) {
            line.show(text);
        } else if (!text.equals(printed)
                && System.nanoTime() - printedNanos >= TimeUnit.MILLISECONDS.toNanos(POLLS_PER_LINE * pollMs)) {
            out.println(text);
            printed = text;
            printedNanos = System.nanoTime();
        }
    }

    /** Waits until the next poll is due. */
    public void pause() {
        Sleep.unlessInterrupted(pollMs);
    }

    /** Erases the line of a terminal, so that other output can follow. */
    public void erase() {
        line.erase();
    }
}
