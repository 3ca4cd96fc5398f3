package io.barnabas.feature.balancer.rules;

import io.barnabas.common.TopicPartition;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The planner's view of a cluster. Running moves count as finished. Sizes are in bytes.
 *
 * @param brokers all that run, have replicas or are drained
 * @param caughtUp the restarting brokers that run again, and whose replicas are all in sync. Their load says little yet, and they may
 *     restart again, so nothing moves to even it out. But they take part in drains and in changes of replication factors
 * @param factors the replication factors that topics should get
 */
public record Snapshot(
        List<Broker> brokers, List<Partition> partitions, Set<Integer> caughtUp, Map<String, Integer> factors) {
    /**
     * A broker.
     *
     * @param rack null if it has none, or if it does not run
     * @param alive whether it runs and has described its log directories
     * @param restarting whether it has left or returned a short time ago, or is demoted. It then neither gives nor gets anything, unless it is in {@link Snapshot#caughtUp}
     * @param drained whether it has to give away all its replicas, also if it is restarting or down
     * @param dirs its log directories that work
     */
    public record Broker(
            int id, @Nullable String rack, boolean alive, boolean restarting, boolean drained, List<LogDir> dirs) {}

    /**
     * A log directory.
     *
     * @param totalBytes the size of its volume; -1 if unknown, as with Apache Kafka before 3.3
     * @param otherBytes the part of the volume that is neither free nor taken by the replicas of its log directories
     * @param sharedVolume a name that all directories have which may be on this volume; null if there is no other
     */
    public record LogDir(String path, long totalBytes, long otherBytes, @Nullable String sharedVolume) {
        /** The bytes above a share of a volume. Negative if there is room, as there always is in a volume of unknown size. */
        public static long excess(long totalBytes, long usedBytes, double maxFill) {
            return totalBytes <= 0 ? -Long.MAX_VALUE : usedBytes - (long) (maxFill * totalBytes);
        }
    }

    /**
     * A partition.
     *
     * @param replicas broker ids, the preferred leader first
     * @param dirs the log directory of each replica, or an empty string if it is unknown
     * @param bytes the size of one replica
     * @param writeRate bytes per second
     * @param movable false while it moves already, or while a move would make it less safe
     * @param barred the brokers that must not get a new replica, because they lack the encryption or the tiered storage that it needs
     */
    public record Partition(
            TopicPartition name,
            List<Integer> replicas,
            List<String> dirs,
            long bytes,
            long writeRate,
            boolean movable,
            Set<Integer> barred) {}
}
