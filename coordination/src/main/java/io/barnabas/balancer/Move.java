package io.barnabas.balancer;

import io.barnabas.common.TopicPartition;
import java.util.List;
import java.util.SortedMap;

/**
 * The planned change of one partition's replicas, log directories or leader.
 *
 * @param from the replicas before the move, the preferred leader first
 * @param to the replicas after it
 * @param copies the log directory on each broker that gets a copy: as a new replica, or from another of its directories
 * @param replicaBytes the size of one replica
 * @param writeRate the partition's write rate, in bytes per second
 * @param reason a clause for the operator
 */
public record Move(
        TopicPartition partition,
        List<Integer> from,
        List<Integer> to,
        SortedMap<Integer, String> copies,
        long replicaBytes,
        long writeRate,
        Goal goal,
        String reason) {

    /** The bytes to copy; 0 for a leader change. */
    public long bytes() {
        return replicaBytes * copies.size();
    }

    /** The brokers that get a new replica. */
    public List<Integer> added() {
        return to.stream().filter(broker -> !from.contains(broker)).toList();
    }

    /** Whether it changes the number of replicas. */
    public boolean changesFactor() {
        return to.size() != from.size();
    }

    /** Whether the partition has fewer replicas afterwards. */
    public boolean lowersFactor() {
        return to.size() < from.size();
    }

    /** Whether all replicas that stay are in this ISR. Otherwise the reassignment waits for them, perhaps forever. */
    public boolean keepsOnly(List<Integer> isr) {
        return to.stream().filter(from::contains).allMatch(isr::contains);
    }

    /** The brokers whose replica goes to another of their log directories. */
    public List<Integer> betweenDirs() {
        return copies.keySet().stream().filter(from::contains).toList();
    }
}
