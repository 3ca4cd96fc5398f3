package io.barnabas.server.handler;

import java.util.ArrayDeque;
import java.util.Queue;

/** Work that takes much memory, done by one request at a time; the others wait in their order. Safe for any thread. */
final class ExclusiveTasks {
    private final Queue<Runnable> waiting = new ArrayDeque<>();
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

    /** The work is done: the next begins, on this thread. */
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
