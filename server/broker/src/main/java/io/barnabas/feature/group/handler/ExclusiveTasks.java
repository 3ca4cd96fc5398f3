package io.barnabas.feature.group.handler;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.Queue;

/** Runs memory-intensive work for one request at a time. Other requests wait in the order of their arrival. Thread-safe. */
final class ExclusiveTasks {
    @GuardedBy("this")
    private final Queue<Runnable> waiting = new ArrayDeque<>();

    @GuardedBy("this")
    private boolean taken;

    /** Begins the work now, or after the earlier work has ended. The work has to call {@link #end} once. */
    void begin(Runnable work) {
        synchronized (this) {
            if (taken) {
                waiting.add(work);
                return;
            }
            taken = true;
        }
        work.run();
    }

    /** Ends the current work and starts the next on this thread. */
    void end() {
        Runnable next;
        synchronized (this) {
            next = waiting.poll();
            taken = next != null;
        }
        if (next != null) {
            next.run();
        }
    }
}
