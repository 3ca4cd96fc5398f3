package io.barnabas.tools.console;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.protocol.ApiException;
import java.io.PrintStream;

/** Knows how far a copy has come. Records are sent before the earlier ones are stored, and they fail in any order. Thread-safe. */
final class CopyOutcome {
    private static final long NONE = Long.MAX_VALUE;

    @GuardedBy("this")
    private long lastSent;

    @GuardedBy("this")
    private long firstFailed = NONE;

    /** Whether that line may have been stored all the same, as after a timeout. */
    @GuardedBy("this")
    private boolean isInDoubt;

    @GuardedBy("this")
    private boolean isReported;

    synchronized boolean hasFailed() {
        return firstFailed != NONE;
    }

    synchronized void onSend(long line) {
        lastSent = line;
    }

    /** Returns whether no earlier line has failed so far. */
    synchronized boolean onFailure(long line, Exception failure) {
        if (line > firstFailed) {
            return false;
        }
        firstFailed = line;
        isInDoubt = !(failure instanceof ApiException api) || api.error().retriable();
        return true;
    }

    /** Says once where a failed copy has stopped. Call it when all records have an outcome. */
    synchronized void report(PrintStream err) {
        if (hasFailed() && !isReported) {
            isReported = true;
            err.println("The copy has stopped. Line " + firstFailed + " is the first that "
                    + (isInDoubt ? "may not have been" : "was not") + " stored. "
                    + (lastSent == firstFailed
                            ? "No later line was sent."
                            : "Later lines, up to line " + lastSent + ", were sent already and may have been stored."));
        }
    }
}
