package io.barnabas.tools.load;

import io.barnabas.tools.TerminalLine;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Shows the progress of a long run on one line of a terminal. */
final class ProgressLine {
    private static final long EVERY_MS = 500;
    private static final Path STDERR = Path.of("/proc/self/fd/2");

    /** Null without a terminal. */
    private final TerminalLine line;

    private long shownMs;

    private ProgressLine(PrintStream terminal) {
        this.line = terminal == null ? null : new TerminalLine(terminal);
    }

    /** Shows nothing unless standard error is a terminal. */
    static ProgressLine onTerminal(PrintStream err) {
        return new ProgressLine(isTerminal() ? err : null);
    }

    static ProgressLine on(PrintStream terminal) {
        return new ProgressLine(terminal);
    }

    static ProgressLine none() {
        return new ProgressLine(null);
    }

    private static boolean isTerminal() {
        if (System.console() != null) {
            return true;
        }
        try {
            String target = Files.readSymbolicLink(STDERR).toString();
            return target.startsWith("/dev/pts/") || target.startsWith("/dev/tty");
        } catch (IOException e) {
            // Without this file system the terminal cannot be detected, so nothing is shown.
            return false;
        }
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
