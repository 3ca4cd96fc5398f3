package io.barnabas.feature.share.delivery;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The fetches that wait for one share partition, oldest first. New records wake only the first one. It keeps its place until it has its
 * response, and the next one is woken then if records are left. Thread-safe.
 */
public final class WaitingFetches {
    /** A waiting fetch. Its methods are called under locks, on any thread. They must not block. */
    public interface Fetch {
        /** Makes the fetch try again soon, on its own thread. */
        void wake();

        /** Whether the fetch may leave records, because it waits for more bytes. It must not hold up the others then. */
        boolean mayDecline();
    }

    @GuardedBy("this")
    private final Set<Fetch> fetches = new LinkedHashSet<>();

    WaitingFetches() {}

    synchronized void add(Fetch fetch) {
        fetches.add(fetch);
    }

    synchronized void remove(Fetch fetch) {
        fetches.remove(fetch);
    }

    synchronized boolean isEmpty() {
        return fetches.isEmpty();
    }

    synchronized void wakeNext() {
        for (Fetch fetch : fetches) {
            fetch.wake();
            if (!fetch.mayDecline()) {
                return;
            }
        }
    }

    synchronized void wakeAll() {
        fetches.forEach(Fetch::wake);
    }
}
