package io.barnabas.tools.load;

import io.barnabas.cli.StandardStream;
import io.barnabas.tools.TerminalLine;
import java.io.PrintStream;

/** Shows the progress of a long run on one line of a terminal. */
final class ProgressLine {
    private static final long EVERY_MS = 500;

    /** Null without a terminal. */
    private final TerminalLine line;

    private long shownMs;

    private ProgressLine(PrintStream terminal) {
        this.line = terminal == null ? null : new TerminalLine(terminal);
    }

    /** Shows nothing unless standard error is a terminal. */
    static ProgressLine onTerminal(PrintStream err) {
        return new ProgressLine(StandardStream.ERR.isTerminal() ? err : null);
    }

    static ProgressLine on(PrintStream terminal) {
        return new ProgressLine(terminal);
    }

    static ProgressLine none() {
        return new ProgressLine(null);
    }

    /** Shows the current and the wanted number of messages, at most twice a second. */
    void show(long nowMs, long messages, long wanted) {
        if (line == null || nowMs - shownMs < EVERY_MS) {
            return;
        }
        shownMs = nowMs;
        line.show(messages + " of " + wanted + " messages (" + 100 * messages / Math.max(1, wanted) + "%)");
    }

    /** Erases the line. */
    void end() {
        if (line != null) {
            line.erase();
        }
    }
}
