package io.barnabas.console.messages;

import io.barnabas.common.search.Message;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;

/**
 * Finds the messages that have arrived since a browser last asked. The browser keeps the positions, so a tail holds nothing in the
 * broker between its steps. It asks once a second, or at once while it is behind. Thread-safe.
 */
final class Tail {
    /** The most messages of a step. The browser keeps twice as many rows. */
    static final int STEP_MESSAGES = 500;
    /** Half of the page threads. */
    static final int MAX_CONCURRENT_STEPS = 2;
    /** A tail skips to the end if it needs more steps than this to catch up. Otherwise it could fall behind a busy topic forever. */
    static final int MAX_STEPS_BEHIND = 60;

    private static final long STEP_BYTES = 8_000_000;
    private static final long STEP_MS = 1_000;
    // The limits for counting the messages in or after open transactions, which each step does again.
    private static final long COUNT_BYTES = 2_000_000;
    private static final long COUNT_MS = 200;

    private final MessageSearch search;
    private final Semaphore steps = new Semaphore(MAX_CONCURRENT_STEPS);

    /**
     * The result of a step.
     *
     * @param messages the newest one is the first
     * @param next the positions for the next step
     * @param behind the number of offsets that wait for the next step; 0 if this step has not advanced
     * @param skipped the offsets between these messages and the next positions
     * @param isDense whether each offset of this step had a message to show, so that the skipped offsets are likely to have one too
     * @param deleted the number of offsets that were deleted before this step could read them
     * @param unstable counts the messages that wait for the end of a transaction. A later step finds them if it commits
     */
    record Step(
            List<Message> messages,
            Map<Integer, Long> next,
            long behind,
            OffsetRanges skipped,
            boolean isDense,
            long deleted,
            Tally tally,
            Tally unstable,
            List<String> problems) {}

    Tail(MessageSearch search) {
        this.search = search;
    }

    /** @param query asks for the messages from its positions on, or for the latest ones in the first step */
    Step step(MessageSearch.Query query) {
        if (!steps.tryAcquire()) {
            return new Step(
                    List.of(),
                    query.positions(),
                    0,
                    new OffsetRanges(),
                    false,
                    0,
                    new Tally(),
                    new Tally(),
                    List.of("Other users follow topics, too. New messages appear later."));
        }
        try {
            Budget budget = search.newBudget(STEP_BYTES, STEP_MS);
            MessageSearch.Result result =
                    search.search(query, query.newestFirst() ? budget : budget.keepingAtMost(STEP_BYTES));
            Tally unstable = search.countUnstable(query, result.extents(), search.newBudget(COUNT_BYTES, COUNT_MS));
            return query.newestFirst() ? first(query, result, unstable) : later(query, result, unstable);
        } finally {
            steps.release();
        }
    }

    private static Step first(MessageSearch.Query query, MessageSearch.Result result, Tally unstable) {
        Map<Integer, Long> next = new TreeMap<>(query.positions());
        result.extents().forEach((partition, extent) -> next.put(partition, extent.endFor(query.filter())));
        return new Step(
                result.messages(), next, 0, new OffsetRanges(), false, 0, result.tally(), unstable, result.problems());
    }

    private static Step later(MessageSearch.Query query, MessageSearch.Result result, Tally unstable) {
        Map<Integer, Long> next = new TreeMap<>(query.positions());
        OffsetRanges rest = new OffsetRanges();
        long advanced = 0;
        long deleted = 0;
        for (int partition : result.extents().keySet()) {
            Extent extent = result.extents().get(partition);
            long asked = query.positions().get(partition);
            long from = extent.clamp(asked);
            long end = Math.max(from, extent.endFor(query.filter()));
            long reached = result.next().getOrDefault(partition, end);
            next.put(partition, reached);
            rest.add(partition, reached, end);
            advanced += reached - from;
            deleted += Math.max(0, from - asked);
        }
        // One slow step, such as the first one with a filter, must not skip a few messages.
        boolean skips = advanced > 0 && rest.size() > MAX_STEPS_BEHIND * Math.max(advanced, STEP_MESSAGES);
        if (skips) {
            next.putAll(rest.ends());
        }
        List<Message> messages = new ArrayList<>(result.messages());
        Collections.reverse(messages);
        List<String> problems = new ArrayList<>(result.problems());
        // The next step continues where this one was cut.
        problems.remove(MessageSearch.CUT);
        return new Step(
                messages,
                next,
                skips || advanced == 0 ? 0 : rest.size(),
                skips ? rest : new OffsetRanges(),
                query.filter().isEmpty() && advanced == result.tally().total(),
                deleted,
                result.tally(),
                unstable,
                problems);
    }
}
