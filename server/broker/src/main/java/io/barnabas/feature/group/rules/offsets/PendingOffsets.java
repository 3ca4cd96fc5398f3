package io.barnabas.feature.group.rules.offsets;

import io.barnabas.common.TopicPartition;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Offsets committed in open transactions. They are stored by producer, because a transaction ends as a whole, and
 * counted by group.
 */
final class PendingOffsets {
    /** The heap that a pending offset takes in addition to a committed one, without the group's id. */
    private static final long KEY_BYTES = 250;

    /** The group and partition of an offset. */
    private record Key(String groupId, TopicPartition partition) {}

    /** Receives what a transaction committed. */
    @FunctionalInterface
    interface Receiver {
        void accept(String groupId, TopicPartition partition, OffsetAndMetadata offset);
    }

    private final Map<Long, Map<Key, OffsetAndMetadata>> byProducer = new HashMap<>();
    /** How many producers have something pending, by group and partition. */
    private final Map<String, Map<TopicPartition, Integer>> byGroup = new HashMap<>();

    private final LongConsumer memory;

    PendingOffsets(LongConsumer memory) {
        this.memory = memory;
    }

    static long bytesOfKey(String groupId) {
        return KEY_BYTES + 2L * groupId.length();
    }

    /** Counts an offset that was added (1) or removed (-1). Returns whether there is one. */
    private boolean account(int sign, String groupId, @Nullable OffsetAndMetadata offset) {
        long change = offset == null ? 0 : sign * (bytesOfKey(groupId) + OffsetAndMetadata.bytesOf(offset));
        memory.accept(change);
        return offset != null;
    }

    void put(long producerId, String groupId, TopicPartition partition, OffsetAndMetadata offset) {
        OffsetAndMetadata before = byProducer
                .computeIfAbsent(producerId, id -> new LinkedHashMap<>())
                .put(new Key(groupId, partition), offset);
        account(1, groupId, offset);
        if (!account(-1, groupId, before)) {
            byGroup.computeIfAbsent(groupId, id -> new HashMap<>()).merge(partition, 1, Integer::sum);
        }
    }

    /** Forgets what one producer has pending there. */
    void remove(long producerId, String groupId, TopicPartition partition) {
        Map<Key, OffsetAndMetadata> pending = byProducer.get(producerId);
        if (pending != null && account(-1, groupId, pending.remove(new Key(groupId, partition)))) {
            uncount(groupId, partition);
            if (pending.isEmpty()) {
                byProducer.remove(producerId);
            }
        }
    }

    /** Removes all pending offsets of this partition. */
    void removeAll(String groupId, TopicPartition partition) {
        if (has(groupId, partition)) {
            Key key = new Key(groupId, partition);
            byProducer.values().removeIf(pending -> account(-1, groupId, pending.remove(key)) && pending.isEmpty());
            byGroup.computeIfPresent(groupId, (id, partitions) -> {
                partitions.remove(partition);
                return partitions.isEmpty() ? null : partitions;
            });
        }
    }

    /** Takes out all that the producer has pending. */
    void take(long producerId, Receiver receiver) {
        Map<Key, OffsetAndMetadata> pending = byProducer.remove(producerId);
        if (pending != null) {
            pending.forEach((key, offset) -> {
                account(-1, key.groupId, offset);
                uncount(key.groupId, key.partition);
                receiver.accept(key.groupId, key.partition, offset);
            });
        }
    }

    private void uncount(String groupId, TopicPartition partition) {
        byGroup.computeIfPresent(groupId, (id, partitions) -> {
            partitions.computeIfPresent(partition, (key, producers) -> producers == 1 ? null : producers - 1);
            return partitions.isEmpty() ? null : partitions;
        });
    }

    boolean has(String groupId, TopicPartition partition) {
        return byGroup.getOrDefault(groupId, Map.of()).containsKey(partition);
    }

    /** The groups with something pending; a live view. */
    Set<String> groupIds() {
        return Collections.unmodifiableSet(byGroup.keySet());
    }

    /** The partitions of the group with something pending; a live view. */
    Set<TopicPartition> of(String groupId) {
        return Collections.unmodifiableSet(
                byGroup.getOrDefault(groupId, Map.of()).keySet());
    }

    @Override
    public String toString() {
        return byProducer.toString();
    }
}
