package io.barnabas.connect.elasticsearch;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Holds the actions that the server has refused because the version of their document is higher than their offset.
 *
 * <p>Connect does not tell a task why that is so, and timestamps do not either, because producers choose them. Waiting
 * does:
 *
 * <ul>
 *   <li>If the record is a repetition after a restart, the newer record of its key follows soon, and takes its place.
 *   <li>If another task has taken over the partition, Connect closes the partition in this task.
 *   <li>Otherwise the record is the newest of its key: its topic was created again, or the key has moved to another
 *       partition. Then it is sent with the version after the stored one.
 * </ul>
 *
 * <p>A repetition whose successor takes too long is sent too. The successor then replaces it in the same way.
 */
final class DeferredActions {
    static final long WAIT_MS = 10_000;
    /** Above this size, the oldest actions are due at once. */
    private static final long MAX_BYTES = 16 << 20;

    private final LongSupplier nanoTime;
    /** By document, in the order in which they are due. */
    private final Map<String, Deferred> waiting = new LinkedHashMap<>();

    private long bytes;

    private record Deferred(BulkAction action, long dueNanos) {}

    DeferredActions(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /**
     * The action takes the place and the time of an earlier one, so that a key that changes all the time is written
     * too.
     */
    void add(BulkAction refused, long storedVersion) {
        forget(refused);
        BulkAction action = new BulkAction(
                refused.record(), refused.index(), refused.id(), refused.mode(), storedVersion + 1, refused.source());
        Deferred earlier = waiting.get(action.document());
        long dueNanos =
                earlier == null ? nanoTime.getAsLong() + TimeUnit.MILLISECONDS.toNanos(WAIT_MS) : earlier.dueNanos();
        waiting.put(action.document(), new Deferred(action, dueNanos));
        bytes += action.size() - (earlier == null ? 0 : earlier.action().size());
    }

    /** Removes the action that waits for a document, because the server has stored that action or a later one. */
    void remove(String document) {
        Deferred removed = waiting.remove(document);
        if (removed != null) {
            bytes -= removed.action().size();
        }
    }

    /** Removes exactly this action, if it is one of the {@link #due} ones. */
    void forget(BulkAction action) {
        Deferred deferred = waiting.get(action.document());
        if (deferred != null && deferred.action().equals(action)) {
            remove(action.document());
        }
    }

    /** Drops the actions of partitions that the task has lost. Their next owner reads the records again. */
    void close(Collection<TopicPartition> partitions) {
        for (Deferred deferred : List.copyOf(waiting.values())) {
            if (partitions.contains(partition(deferred.action()))) {
                remove(deferred.action().document());
            }
        }
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** The actions to send now. They stay here until the server has answered. */
    List<BulkAction> due() {
        List<BulkAction> due = new ArrayList<>();
        long now = nanoTime.getAsLong();
        long left = bytes;
        for (Deferred deferred : waiting.values()) {
            if (deferred.dueNanos() - now > 0 && left <= MAX_BYTES) {
                break;
            }
            due.add(deferred.action());
            left -= deferred.action().size();
        }
        return due;
    }

    /** Lowers the offsets to commit, so that the waiting records are read again after a crash. */
    Map<TopicPartition, OffsetAndMetadata> limit(Map<TopicPartition, OffsetAndMetadata> offsets) {
        Map<TopicPartition, OffsetAndMetadata> limited = new HashMap<>(offsets);
        for (Deferred deferred : waiting.values()) {
            long offset = deferred.action().record().originalKafkaOffset();
            limited.computeIfPresent(
                    partition(deferred.action()),
                    (partition, next) -> offset < next.offset() ? new OffsetAndMetadata(offset) : next);
        }
        return limited;
    }

    private static TopicPartition partition(BulkAction action) {
        return new TopicPartition(
                action.record().originalTopic(), action.record().originalKafkaPartition());
    }
}
