package io.barnabas.tools;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.cli.BaseCommand;
import java.io.PrintStream;
import java.util.HashSet;
import java.util.Set;

/** Counts the records that a command has sent and that were not stored, and derives the exit code. Thread-safe. */
public final class SendFailures {
    private final boolean showsRepeats;

    @GuardedBy("this")
    private final Set<String> kinds = new HashSet<>();

    @GuardedBy("this")
    private long failed;

    @GuardedBy("this")
    private boolean reported;

    /** @param showsRepeats whether each failed record gets its own error, as a script may expect, or only the first of each kind */
    public SendFailures(boolean showsRepeats) {
        this.showsRepeats = showsRepeats;
    }

    /** Counts a record, and returns whether its error should be printed. */
    public synchronized boolean add(Throwable failure) {
        failed++;
        return kinds.add(Tool.kafkaName(failure)) || showsRepeats;
    }

    /**
     * Prints the count unless it is 0 or was printed before, and returns the exit code. Call it when all records have an outcome.
     *
     * @param sent the records that the command has tried to send, which may be fewer than its input has
     */
    public synchronized int report(long sent, PrintStream err) {
        if (failed > 0 && !reported) {
            reported = true;
            err.println(
                    failed + (failed == 1 ? " record was" : " records were") + " not stored, of " + sent + " sent.");
            err.flush();
        }
        return failed > 0 ? BaseCommand.FAILURE : BaseCommand.SUCCESS;
    }
}
