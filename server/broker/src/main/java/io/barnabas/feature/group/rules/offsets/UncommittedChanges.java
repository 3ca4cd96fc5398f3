package io.barnabas.feature.group.rules.offsets;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.TopicPartition;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The previous values of offsets whose changes are not committed yet. Readers get these values, because a change above
 * the high watermark can still be lost.
 */
final class UncommittedChanges {
    /** The most changes that are tracked. With more, readers wait for the high watermark. */
    static final int MAX_CHANGES = 100_000;

    /**
     * A change of one offset above the high watermark.
     *
     * @param recordOffset the offset of the record that made the change
     * @param before null when there was no offset
     * @param byTransaction whether the end of a transaction made it
     */
    private record Change(
            long recordOffset,
            String groupId,
            TopicPartition partition,
            @Nullable OffsetAndMetadata before,
            boolean byTransaction) {}

    /** The changes, oldest first as in {@link #byGroup}. */
    private final Deque<Change> all = new ArrayDeque<>();

    private final Map<String, Deque<Change>> byGroup = new HashMap<>();
    /** The last known high watermark. Records that are replayed before the first high watermark is known count as committed. */
    private long highWatermark = Long.MAX_VALUE;
    /** The offset below which changes are committed or no longer tracked. */
    private long forgottenEnd;

    void add(
            long recordOffset,
            String groupId,
            TopicPartition partition,
            @Nullable OffsetAndMetadata before,
            boolean byTxn) {
        if (recordOffset < highWatermark) {
            return;
        }
        if (all.size() == MAX_CHANGES) {
            all.clear();
            byGroup.clear();
            forgottenEnd = recordOffset;
        }
        Change change = new Change(recordOffset, groupId, partition, before, byTxn);
        all.add(change);
        byGroup.computeIfAbsent(groupId, id -> new ArrayDeque<>()).add(change);
    }

    void onHighWatermark(long newHighWatermark) {
        highWatermark = newHighWatermark;
        while (!all.isEmpty() && all.peek().recordOffset < highWatermark) {
            String groupId = all.remove().groupId;
            Deque<Change> ofGroup = requireNonNull(byGroup.get(groupId));
            ofGroup.remove();
            if (ofGroup.isEmpty()) {
                byGroup.remove(groupId);
            }
        }
    }

    /** Whether every change is remembered. */
    boolean areComplete() {
        return forgottenEnd <= highWatermark;
    }

    /** The offsets of a group without these changes. */
    Map<TopicPartition, OffsetAndMetadata> undo(String groupId, Map<TopicPartition, OffsetAndMetadata> offsets) {
        Deque<Change> changes = byGroup.get(groupId);
        if (changes == null) {
            return offsets;
        }
        Map<TopicPartition, OffsetAndMetadata> committed = new HashMap<>(offsets);
        for (Iterator<Change> newestFirst = changes.descendingIterator(); newestFirst.hasNext(); ) {
            Change change = newestFirst.next();
            if (change.before == null) {
                committed.remove(change.partition);
            } else {
                committed.put(change.partition, change.before);
            }
        }
        return committed;
    }

    /** The partitions of a group that transactions changed whose end is not committed. */
    Set<TopicPartition> byTransactions(String groupId) {
        Deque<Change> changes = byGroup.get(groupId);
        return changes == null
                ? Set.of()
                : changes.stream()
                        .filter(Change::byTransaction)
                        .map(Change::partition)
                        .collect(Collectors.toSet());
    }
}
