package io.barnabas.coordination.controller;

import io.barnabas.controller.ControllerContext;
import io.barnabas.controller.ControllerEffect.SendRequest;
import io.barnabas.controller.FullStates;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntConsumer;

/**
 * Decides when brokers get the full state, which takes 10 MB at 200,000 partitions. They get it in waves. Each wave is
 * built from the state of its moment. The metadata is encoded again only if that state has changed.
 *
 * <p>Brokers from which something is held back go first, and wait only for memory. The others also wait until all
 * requests are answered, so that they do not delay new leaders.
 */
final class FullStatePacer {
    /** The limit of the heap for metadata in requests without a response. No wave begins at or above it. */
    static final long MAX_OUTSTANDING_BYTES = 64 << 20;
    /** The longest time for which a broker that does not respond delays a wave. */
    static final long MAX_WAIT_MS = 1_000;
    /** The time without a response, while the memory is used up, after which a broker is treated as offline. */
    static final long STALLED_MS = 60_000;

    private static final int WAVES = 8;
    private static final int MIN_WAVE_SIZE = 2;

    private final TermContext term;
    private final OutstandingRequests outstanding;
    private final IntConsumer onStalled;
    private int waves;
    private int timedWave = -1;
    private boolean waitedEnough;
    private boolean watchingStalls;

    /**
     * Creates a pacer for one load of the cluster's state.
     *
     * @param onStalled gets the id of a broker whose requests must be dropped to free memory
     */
    FullStatePacer(TermContext term, OutstandingRequests outstanding, IntConsumer onStalled) {
        this.term = term;
        this.outstanding = outstanding;
        this.onStalled = onStalled;
    }

    /** The brokers that get the full state now. Call between two events, and after each answer. */
    Set<Integer> nextWave(ControllerContext context) {
        if (outstanding.bytes() >= MAX_OUTSTANDING_BYTES) {
            watchStalls();
            return Set.of();
        }
        FullStates brokers = context.fullStates();
        if (brokers.waiting().isEmpty()) {
            return Set.of();
        }
        Set<Integer> due = brokers.urgent();
        if (due.isEmpty() && isQuiet()) {
            due = brokers.waiting();
        }
        Set<Integer> wave = new TreeSet<>();
        due.stream()
                .limit(Math.max(
                        MIN_WAVE_SIZE, context.liveOrShuttingDownBrokers().size() / WAVES))
                .forEach(wave::add);
        if (!wave.isEmpty()) {
            waves++;
            waitedEnough = false;
        }
        return wave;
    }

    /** Whether all requests are answered, or the wait for that has ended. Otherwise the term is woken when it ends. */
    boolean isQuiet() {
        if (outstanding.isEmpty() || waitedEnough) {
            return true;
        }
        int wave = waves;
        if (timedWave != wave) {
            timedWave = wave;
            term.executeLater(
                    () -> {
                        waitedEnough |= wave == waves;
                        term.wake();
                    },
                    MAX_WAIT_MS);
        }
        return false;
    }

    private void watchStalls() {
        if (watchingStalls) {
            return;
        }
        watchingStalls = true;
        Set<SendRequest> before = Collections.newSetFromMap(new IdentityHashMap<>());
        before.addAll(outstanding.oldest());
        term.executeLater(
                () -> {
                    watchingStalls = false;
                    if (outstanding.bytes() >= MAX_OUTSTANDING_BYTES) {
                        outstanding.oldest().stream()
                                .filter(before::contains)
                                .forEach(request -> onStalled.accept(request.brokerId()));
                    }
                    term.wake();
                },
                STALLED_MS);
    }
}
