package io.barnabas.clients.producer.transaction;

import io.barnabas.common.TopicPartition;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The partitions of a transaction in three sets: new ones, those in an AddPartitionsToTxn request, and those that the coordinator
 * has confirmed.
 */
final class TransactionPartitions {
    private final Set<TopicPartition> fresh = new LinkedHashSet<>();
    private final Set<TopicPartition> beingAdded = new HashSet<>();
    private final Set<TopicPartition> added = new HashSet<>();

    void maybeAdd(TopicPartition partition) {
        if (!added.contains(partition) && !beingAdded.contains(partition)) {
            fresh.add(partition);
        }
    }

    boolean hasFresh() {
        return !fresh.isEmpty();
    }

    /** Returns the partitions to add at the coordinator and marks them as being added. */
    Set<TopicPartition> takeFresh() {
        Set<TopicPartition> taken = new LinkedHashSet<>(fresh);
        beingAdded.addAll(fresh);
        fresh.clear();
        return taken;
    }

    void forgetFresh() {
        fresh.clear();
    }

    void onAdded(Set<TopicPartition> partitions) {
        added.addAll(partitions);
        beingAdded.removeAll(partitions);
    }

    /** Whether the coordinator has confirmed it. */
    boolean isAdded(TopicPartition partition) {
        return added.contains(partition);
    }

    /** Whether the coordinator has confirmed any partition. */
    boolean hasAdded() {
        return !added.isEmpty();
    }

    void clear() {
        fresh.clear();
        beingAdded.clear();
        added.clear();
    }
}
