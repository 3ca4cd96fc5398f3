package io.barnabas.tools.console;

import io.barnabas.cli.StandardStream;
import io.barnabas.tools.TerminalLine;
import java.io.PrintStream;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Shows the progress of a search on a terminal, without mixing it with the records. */
final class SearchProgress {
    private static final long REDRAW_NS = TimeUnit.MILLISECONDS.toNanos(250);
    /** A pipe may end at the same terminal, as with jq. After this many records it more likely copies or saves them. */
    private static final int MAX_READ_BY_PEOPLE = 1000;

    private final boolean isShown = StandardStream.ERR.isTerminal();
    private final boolean printsToTerminal = StandardStream.OUT.isTerminal();
    private final TerminalLine line;
    private long changedNs = System.nanoTime();
    private long printed;

    SearchProgress(PrintStream err) {
        line = new TerminalLine(err);
    }

    void show(Supplier<String> text) {
        if (isShown && System.nanoTime() - changedNs >= REDRAW_NS) {
            line.show(text.get());
            changedNs = System.nanoTime();
        }
    }

    void beforePrinting(int records) {
        if (printsToTerminal || printed < MAX_READ_BY_PEOPLE) {
            erase();
        }
        printed += records;
    }

    void erase() {
        line.erase();
        changedNs = System.nanoTime();
    }
}
