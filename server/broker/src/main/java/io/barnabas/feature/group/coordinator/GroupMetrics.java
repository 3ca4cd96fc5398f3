package io.barnabas.feature.group.coordinator;

import io.barnabas.common.Time;
import io.barnabas.common.message.ConsumerGroupTargetAssignmentMetadataValue;
import io.barnabas.common.message.GroupMetadataValue;
import io.barnabas.common.message.OffsetCommitValue;
import io.barnabas.common.message.ShareGroupTargetAssignmentMetadataValue;
import io.barnabas.common.metrics.Gauge;
import io.barnabas.common.metrics.Meter;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.metrics.Readings;
import io.barnabas.coordinator.common.CoordinatorRecord;
import io.barnabas.feature.group.rules.GroupCounts;
import io.barnabas.server.coordinator.runtime.ShardMeters;
import io.barnabas.server.metrics.PurgatoryMetrics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;

/**
 * Publishes how many groups and offsets this coordinator has. Only events of a partition's owner may access its groups,
 * so such an event counts them. A reader does not wait for a partition that is busy: it gets the last known number.
 */
final class GroupMetrics {
    /** How long a count is reused, so that values that are read together are counted once. */
    private static final long MAX_AGE_NS = 1_000_000_000;

    private static final String TYPE = "group-coordinator-metrics";
    private static final String CLASSIC = "classic";
    private static final Map<String, List<String>> STATES = Map.of(
            CLASSIC,
            List.of("PreparingRebalance", "CompletingRebalance", "Stable", "Dead", "Empty"),
            "consumer",
            List.of("Assigning", "Reconciling", "Stable", "Dead", "Empty"),
            "share",
            List.of("Stable", "Dead", "Empty"));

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
        // As in Apache Kafka 4, the older names count only classic groups.
        groups.add(metrics, "NumGroups", counts -> counts.groups(CLASSIC));
        groups.add(metrics, "NumOffsets", GroupCounts::offsets);
        for (String state : STATES.get(CLASSIC)) {
            groups.add(metrics, "NumGroups" + state, counts -> counts.groupsIn(CLASSIC, state));
        }
        PurgatoryMetrics.register(metrics, "Rebalance", () -> {
            GroupCounts counts = groups.counts();
            return counts.groupsIn(CLASSIC, "PreparingRebalance") + counts.groupsIn(CLASSIC, "CompletingRebalance");
        });
        groups.addByType(metrics);
    }

    /** Registers the MBeans of Apache Kafka 4: one for each type, and one for each state with an attribute for each type. */
    private void addByType(Metrics metrics) {
        MetricName name = MetricName.of("kafka.server", TYPE, "");
        Map<String, Map<String, Gauge>> byState = new HashMap<>();
        for (Map.Entry<String, List<String>> states : STATES.entrySet()) {
            String type = states.getKey();
            Gauge all = () -> counts().groups(type);
            metrics.readings(name.with("protocol", type), new Readings(Map.of("group-count", all)));
            for (String state : states.getValue()) {
                byState.putIfAbsent(state, new HashMap<>());
                byState.get(state).put(type + "-group-count", () -> counts().groupsIn(type, state));
            }
        }
        for (Map.Entry<String, Map<String, Gauge>> state : byState.entrySet()) {
            metrics.readings(name.with("state", state.getKey()), new Readings(state.getValue()));
        }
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

    /** Counts commits and rebalances by their records. In Kafka 4's groups, each new target is a rebalance. A commit counts once, also for many partitions. */
    static ShardMeters meters(Metrics metrics) {
        Map<String, Gauge> attributes = new HashMap<>();
        Meter commits = meter(metrics, "offset-commit", attributes);
        Meter classic = meter(metrics, "group-completed-rebalance", attributes);
        Meter consumer = meter(metrics, "consumer-group-rebalance", attributes);
        Meter share = meter(metrics, "share-group-rebalance", attributes);
        return ShardMeters.register(
                metrics, TYPE, attributes, records -> count(records, commits, classic, consumer, share));
    }

    private static Meter meter(Metrics metrics, String name, Map<String, Gauge> attributes) {
        Meter meter = metrics.attribute(new Meter("events"));
        attributes.put(name + "-count", () -> (double) meter.count());
        attributes.put(name + "-rate", () -> meter.rate(1));
        return meter;
    }

    private static void count(
            List<CoordinatorRecord> records, Meter commits, Meter classic, Meter consumer, Meter share) {
        boolean isCommit = false;
        for (CoordinatorRecord record : records) {
            if (record.value() instanceof OffsetCommitValue) {
                isCommit = true;
            } else if (record.value() instanceof GroupMetadataValue group
                    && !group.members().isEmpty()) {
                // Written when the leader of a new generation has assigned the partitions.
                classic.mark();
            } else if (record.value() instanceof ConsumerGroupTargetAssignmentMetadataValue target
                    && target.assignmentTimestamp() > 0) {
                // The empty target of a new group has no timestamp, because it was not computed.
                consumer.mark();
            } else if (record.value() instanceof ShareGroupTargetAssignmentMetadataValue target
                    && target.assignmentTimestamp() > 0) {
                share.mark();
            }
        }
        if (isCommit) {
            commits.mark();
        }
    }
}
