package io.barnabas.clients.producer;

import io.barnabas.clients.ClusterMetadata;
import io.barnabas.clients.PartitionMetadata;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;

/**
 * Chooses the next partition for records without a fixed one (KIP-794). It picks at random among the partitions with an available
 * leader. In adaptive mode, a partition with more waiting batches is less likely.
 */
final class PartitionChooser {
    private final boolean adaptive;
    private final IntPredicate available;
    private final IntUnaryOperator chance;

    /**
     * @param adaptive whether the lengths of queues count
     * @param available whether a broker, by its id, takes requests
     * @param chance returns a random number from 0 to (argument - 1)
     */
    PartitionChooser(boolean adaptive, IntPredicate available, IntUnaryOperator chance) {
        this.adaptive = adaptive;
        this.available = available;
        this.chance = chance;
    }

    /**
     * A partition's number.
     *
     * @param queueLength batches that wait for a partition
     */
    int next(String topic, ClusterMetadata cluster, IntUnaryOperator queueLength) {
        List<PartitionMetadata> partitions = cluster.topic(topic).partitions();
        int[] candidates = new int[partitions.size()];
        int count = 0;
        for (PartitionMetadata partition : partitions) {
            if (partition.hasLeader() && available.test(partition.leader())) {
                candidates[count++] = partition.partition();
            }
        }
        if (count == 0) {
            return chance.applyAsInt(partitions.size());
        }
        return candidates[adaptive ? weighted(candidates, count, queueLength) : chance.applyAsInt(count)];
    }

    /** Draws the index of a candidate. The longest queue has weight 1, and each batch less adds 1 to the weight. */
    private int weighted(int[] candidates, int count, IntUnaryOperator queueLength) {
        int[] lengths = new int[count];
        int longest = 0;
        for (int i = 0; i < count; i++) {
            lengths[i] = queueLength.applyAsInt(candidates[i]);
            longest = Math.max(longest, lengths[i]);
        }
        int sum = 0;
        for (int i = 0; i < count; i++) {
            sum += longest + 1 - lengths[i];
        }
        int drawn = chance.applyAsInt(sum);
        int place = 0;
        for (drawn -= longest + 1 - lengths[0]; drawn >= 0; drawn -= longest + 1 - lengths[place]) {
            place++;
        }
        return place;
    }
}
