package io.barnabas.console.messages;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;

/**
 * Finds the messages that have arrived since a browser last asked. It asks once a second and keeps the positions, so a tail holds
 * nothing in the broker between its steps. Thread-safe.
 */
final class Tail {
    /** The most steps of a tail, which take ten minutes. */
    static final int MAX_STEPS = 600;
    /** Half of the page threads. */
    static final int MAX_CONCURRENT_STEPS = 2;

    private static final long STEP_BYTES = 8_000_000;
    private static final long STEP_MS = 1_000;

    private final MessageSearch search;
    private final Semaphore steps = new Semaphore(MAX_CONCURRENT_STEPS);

    /**
     * The result of a step.
     *
     * @param messages the newest one is the first
     * @param next the positions for the next step
     * @param hasGap whether messages between these and the next ones are left out
     */
    record Step(List<Message> messages, Map<Integer, Long> next, boolean hasGap, Tally tally, List<String> problems) {}

    Tail(MessageSearch search) {
        this.search = search;
    }

    /** @param query asks for the messages from its positions on, or for the latest ones in the first step */
    Step step(MessageSearch.Query query) {
        if (!steps.tryAcquire()) {
            return new Step(
                    List.of(),
                    query.positions(),
                    false,
                    new Tally(),
                    List.of("Other users follow topics, too. New messages appear later."));
        }
        try {
            MessageSearch.Result result = search.search(query, search.newBudget(STEP_BYTES, STEP_MS));
            List<Message> messages = new ArrayList<>(result.messages());
            if (!query.newestFirst()) {
                Collections.reverse(messages);
            }
            // It continues at the ends, because it would fall behind a busy topic forever.
            Map<Integer, Long> next = new TreeMap<>(query.positions());
            next.putAll(result.ends());
            return new Step(
                    messages, next, !query.newestFirst() && result.left() > 0, result.tally(), result.problems());
        } finally {
            steps.release();
        }
    }
}
