package io.barnabas.server.coordinator.group;

import io.barnabas.common.Time;
import io.barnabas.common.message.GroupMetadataValue;
import io.barnabas.common.message.OffsetCommitValue;
import io.barnabas.common.metrics.Gauge;
import io.barnabas.common.metrics.Meter;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.coordinator.common.CoordinatorRecord;
import io.barnabas.coordinator.group.GroupCounts;
import io.barnabas.server.coordinator.runtime.ShardMeters;
import io.barnabas.server.metrics.PurgatoryMetrics;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;

/**
 * Publishes how many groups and offsets this coordinator has. Only events of a partition's owner may access its groups,
 * so such an event counts them. A reader does not wait for a partition that is busy: it gets the last known number.
 */
final class GroupMetrics {
    /** Many values are read together. They are counted once. */
    private static final long MAX_AGE_NS = 1_000_000_000;

    private final Consumer<Consumer<GroupCounts>> source;
    private final Time time;
    private volatile GroupCounts last = GroupCounts.NONE;
    private volatile long countedNs;

    private GroupMetrics(Consumer<Consumer<GroupCounts>> source, Time time) {
        this.source = source;
        this.time = time;
        this.countedNs = time.nanoseconds() - MAX_AGE_NS;
    }

    /**
     * Publishes the numbers of groups.
     *
     * @param source counts, and passes the result on as soon as all partitions have answered
     */
    static void register(Metrics metrics, Consumer<Consumer<GroupCounts>> source, Time time) {
        GroupMetrics groups = new GroupMetrics(source, time);
        groups.add(metrics, "NumGroups", GroupCounts::groups);
        groups.add(metrics, "NumOffsets", GroupCounts::offsets);
        for (String state : List.of("PreparingRebalance", "CompletingRebalance", "Stable", "Dead", "Empty")) {
            groups.add(metrics, "NumGroups" + state, counts -> counts.groupsIn(state));
        }
        PurgatoryMetrics.register(metrics, "Rebalance", () -> {
            GroupCounts counts = groups.counts();
            return counts.groupsIn("PreparingRebalance") + counts.groupsIn("CompletingRebalance");
        });
    }

    private void add(Metrics metrics, String name, ToIntFunction<GroupCounts> value) {
        metrics.gauge(
                MetricName.of("kafka.coordinator.group", "GroupMetadataManager", name),
                () -> value.applyAsInt(counts()));
    }

    private GroupCounts counts() {
        long now = time.nanoseconds();
        if (now - countedNs >= MAX_AGE_NS) {
            countedNs = now;
            source.accept(counts -> last = counts);
        }
        return last;
    }

    /** Counts commits and rebalances by their records. A commit counts once, also for many partitions. */
    static ShardMeters meters(Metrics metrics) {
        Meter commits = metrics.attribute(new Meter("commits"));
        Meter rebalances = metrics.attribute(new Meter("rebalances"));
        Map<String, Gauge> attributes = Map.of(
                "offset-commit-count", () -> (double) commits.count(),
                "offset-commit-rate", () -> commits.rate(1),
                "group-completed-rebalance-count", () -> (double) rebalances.count(),
                "group-completed-rebalance-rate", () -> rebalances.rate(1));
        return ShardMeters.register(
                metrics, "group-coordinator-metrics", attributes, records -> count(records, commits, rebalances));
    }

    private static void count(List<CoordinatorRecord> records, Meter commits, Meter rebalances) {
        if (records.stream().anyMatch(record -> record.value() instanceof OffsetCommitValue)) {
            commits.mark();
        }
        for (CoordinatorRecord record : records) {
            if (record.value() instanceof GroupMetadataValue group
                    && !group.members().isEmpty()) {
                // Written when the leader of a new generation has assigned the partitions.
                rebalances.mark();
            }
        }
    }
}
