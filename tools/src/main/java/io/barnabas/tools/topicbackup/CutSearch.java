package io.barnabas.tools.topicbackup;

import io.barnabas.clients.admin.ProducerState;
import io.barnabas.clients.admin.TransactionState;
import io.barnabas.common.TopicPartition;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Looks for a moment in which no transaction is being committed. The order of the requests is the proof, which
 * docs/internals/design.md#record-a-cut-only-where-a-client-can-prove-it explains. An instance runs once, after the run has read the groups' offsets, and
 * before it reads the offsets up to which it copies.
 */
final class CutSearch {
    private static final long ATTEMPTS_MS = 2_000;

    /** The time for the last stable offsets to pass the cut. They trail it by the length of a transaction. */
    private static final long SETTLING_MS = 1_000;

    private static final long POLL_MS = 10;

    private final CutSource source;
    private final LongSupplier clockMs;
    private Map<TopicPartition, Map<String, SavedPartition.Commit>> knownOffsets;
    private Map<TopicPartition, Map<Long, Long>> firstOpen;
    private String obstacle;

    /**
     * The state of the logs and groups at one time.
     *
     * @param ends the high watermarks
     * @param open by partition and producer id, the first offset of each transaction that is known to be uncommitted
     * @param offsets the committed offsets, all of whose results are below the ends
     */
    record Moment(
            Map<TopicPartition, Long> ends,
            Map<TopicPartition, Map<Long, Long>> open,
            Map<TopicPartition, Map<String, SavedPartition.Commit>> offsets) {
        Map<Long, Long> openIn(TopicPartition partition) {
            return open.getOrDefault(partition, Map.of());
        }
    }

    /**
     * The result of a search.
     *
     * @param starts the log start offsets before the search
     * @param first the beginning of the search, which may split transactions
     * @param cut null if none was found
     * @param obstacle why none was found, as a clause
     */
    record Result(Map<TopicPartition, Long> starts, Moment first, Moment cut, String obstacle) {}

    /** @param offsets the groups' offsets that the run has read */
    CutSearch(CutSource source, Map<TopicPartition, Map<String, SavedPartition.Commit>> offsets, LongSupplier clockMs) {
        this.source = source;
        this.knownOffsets = offsets;
        this.clockMs = clockMs;
    }

    Result run() throws InterruptedException {
        var firstOffsets = knownOffsets;
        Map<TopicPartition, Long> starts = source.starts();
        Map<TopicPartition, Long> firstEnds = source.highWatermarks();
        Moment cut;
        try {
            cut = attempt();
            // The first attempt also opens connections, so it does not count.
            BooleanSupplier hasTime = within(ATTEMPTS_MS);
            while (cut == null && hasTime.getAsBoolean()) {
                cut = attempt();
            }
        } catch (ExecutionException e) {
            cut = failed("a request has failed (" + e.getCause().getMessage() + ")");
        }
        Map<TopicPartition, Long> ends = cut == null ? firstEnds : cut.ends;
        BooleanSupplier hasTime = within(SETTLING_MS);
        while (hasTime.getAsBoolean()
                && source.lastStableOffsets().entrySet().stream()
                        .anyMatch(stable -> stable.getValue() < ends.get(stable.getKey()))) {
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
        }
        Moment first = new Moment(firstEnds, firstOpen == null ? Map.of() : firstOpen, firstOffsets);
        return new Result(starts, first, cut, cut == null ? obstacle : null);
    }

    private BooleanSupplier within(long durationMs) {
        long beganMs = clockMs.getAsLong();
        return () -> clockMs.getAsLong() - beganMs < durationMs;
    }

    /** Returns null if it fails. */
    private Moment attempt() throws ExecutionException, InterruptedException {
        Map<TopicPartition, Map<Long, ProducerState>> before = producers();
        var offsets = source.stableOffsets(before.keySet().stream()
                .flatMap(partition -> groupsOf(knownOffsets, partition).stream())
                .collect(Collectors.toSet()));
        Map<TopicPartition, Long> ends = source.highWatermarks();
        Map<Long, TransactionState> states = source.states(
                before.values().stream().flatMap(each -> each.keySet().stream()).collect(Collectors.toSet()));
        Map<TopicPartition, Map<Long, ProducerState>> after = producers();
        boolean isUnchanged = before.equals(after) || haveOnlyGrown(before, after);
        Map<TopicPartition, Map<Long, Long>> open = new HashMap<>();
        boolean isEnding = states.containsValue(TransactionState.PREPARE_COMMIT);
        String unexplained = null;
        for (var partition : (isUnchanged ? after : before).entrySet()) {
            for (ProducerState producer : partition.getValue().values()) {
                long start = producer.currentTransactionStartOffset();
                TransactionState state = states.get(producer.producerId());
                if (start >= 0 && state == TransactionState.ONGOING) {
                    open.computeIfAbsent(partition.getKey(), first -> new HashMap<>())
                            .put(producer.producerId(), start);
                } else if (start >= 0 && state == null) {
                    unexplained = "a transaction is open in " + partition.getKey()
                            + ", and this user lacks the permission Describe on its transactional id";
                } else if (start >= 0) {
                    isEnding = true;
                }
            }
        }
        firstOpen = firstOpen == null ? open : firstOpen;
        if (unexplained != null) {
            return failed(unexplained);
        }
        if (!isUnchanged || isEnding) {
            return failed("transactions were beginning or ending during each attempt to find one");
        }
        // A response leaves an unstable offset out, and a new group was not asked. Only a further listing shows both.
        knownOffsets = source.offsets();
        for (TopicPartition partition : ends.keySet()) {
            if (!groupsOf(offsets, partition).containsAll(groupsOf(knownOffsets, partition))) {
                return failed("a transaction was about to change a group's offset in " + partition);
            }
        }
        return new Moment(ends, open, offsets);
    }

    /**
     * Whether the only change is that open transactions have written to further partitions. Busy producers do that all
     * the time, so hardly any attempt would succeed without this exception.
     */
    private boolean haveOnlyGrown(
            Map<TopicPartition, Map<Long, ProducerState>> before, Map<TopicPartition, Map<Long, ProducerState>> after)
            throws InterruptedException {
        Set<Long> grown = new HashSet<>();
        for (var partition : after.entrySet()) {
            Map<Long, ProducerState> earlier = before.get(partition.getKey());
            for (ProducerState now : partition.getValue().values()) {
                ProducerState old = earlier.get(now.producerId());
                if (!now.equals(old)) {
                    if (!isOpen(now) || isOpen(old)) {
                        return false;
                    }
                    grown.add(now.producerId());
                }
            }
            if (!partition.getValue().keySet().containsAll(earlier.keySet())) {
                return false;
            }
        }
        // The new records could belong to the producer's next transaction, unless the old one is open even now.
        producers()
                .forEach((partition, last) -> last.forEach((id, state) -> {
                    if (isOpen(state) && state.equals(before.get(partition).get(id))) {
                        grown.remove(id);
                    }
                }));
        return grown.isEmpty();
    }

    private static boolean isOpen(ProducerState producer) {
        return producer != null && producer.currentTransactionStartOffset() >= 0;
    }

    private Moment failed(String reason) {
        obstacle = reason;
        return null;
    }

    private static Set<String> groupsOf(
            Map<TopicPartition, Map<String, SavedPartition.Commit>> offsets, TopicPartition partition) {
        return offsets.getOrDefault(partition, Map.of()).keySet();
    }

    /** Returns the transactional producers, in a form that changes only when a transaction begins or ends. */
    private Map<TopicPartition, Map<Long, ProducerState>> producers() throws InterruptedException {
        Map<TopicPartition, Map<Long, ProducerState>> all = new HashMap<>();
        source.producers().forEach((partition, producers) -> {
            Map<Long, ProducerState> transactional = new HashMap<>();
            for (ProducerState each : producers) {
                long start = each.currentTransactionStartOffset();
                if (start >= 0) {
                    transactional.put(each.producerId(), new ProducerState(each.producerId(), 0, 0, 0, 0, start));
                } else if (each.coordinatorEpoch() >= 0) {
                    // Only a marker sets the coordinator's epoch.
                    transactional.put(each.producerId(), each);
                }
            }
            all.put(partition, transactional);
        });
        return all;
    }
}
