package io.barnabas.coordination.controller;

import io.barnabas.common.Time;
import io.barnabas.common.metrics.Histogram;
import io.barnabas.common.metrics.Meter;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.metrics.Timer;
import io.barnabas.controller.ClusterCounts;
import io.barnabas.controller.ControllerEvent;
import io.barnabas.controller.ControllerRecord;
import io.barnabas.diagnosis.ProblemGauge;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.ToIntFunction;

/**
 * Publishes the numbers of the cluster and the work of the controller. Brokers that are not the controller show 0, as
 * Apache Kafka's do. The {@code on} methods are called on the controller's thread.
 */
final class ControllerMetrics {
    private static final double MILLISECONDS_PER_MICROSECOND = 0.001;
    /** The value of Apache Kafka's {@code ZkMigrationState} in a cluster that does not migrate to KRaft. */
    private static final int ZOOKEEPER_MODE = 4;

    private final Time time;
    private final BooleanSupplier isActive;
    private final Map<ControllerActivity, Timer> timers = new EnumMap<>(ControllerActivity.class);
    private final Meter uncleanElections;
    private final Histogram queueTimes;
    private final AtomicInteger waiting = new AtomicInteger();
    private volatile ClusterCounts counts = ClusterCounts.NONE;
    private volatile ControllerActivity activity = ControllerActivity.IDLE;
    /** The number of events that are not applied yet: the current one and its follow-ups. */
    private int unfinished;

    private long beganNs;

    /**
     * Registers the metrics.
     *
     * @param isActive whether this broker is the controller now
     */
    ControllerMetrics(Metrics metrics, Time time, BooleanSupplier isActive) {
        this.time = time;
        this.isActive = isActive;
        for (ControllerActivity each : ControllerActivity.values()) {
            if (each != ControllerActivity.IDLE) {
                timers.put(each, metrics.timer(name("ControllerStats", each.timerName())));
            }
        }
        this.uncleanElections = metrics.meter(name("ControllerStats", "UncleanLeaderElectionsPerSec"), "elections");
        this.queueTimes =
                metrics.histogram(name("ControllerEventManager", "EventQueueTimeMs"), MILLISECONDS_PER_MICROSECOND);
        metrics.gauge(name("ControllerEventManager", "EventQueueSize"), waiting::get);
        metrics.gauge(name("KafkaController", "ActiveControllerCount"), () -> isActive.getAsBoolean() ? 1 : 0);
        metrics.gauge(name("KafkaController", "ControllerState"), () -> (byte) activity.id());
        metrics.gauge(name("KafkaController", "ZkMigrationState"), () -> ZOOKEEPER_MODE);
        // Only KRaft has fenced brokers. Apache's brokers show 0 with ZooKeeper, too.
        metrics.gauge(name("KafkaController", "FencedBrokerCount"), () -> 0);
        registerCounts(metrics);
    }

    private void registerCounts(Metrics metrics) {
        count(metrics, "ActiveBrokerCount", ClusterCounts::brokers);
        count(metrics, "GlobalTopicCount", ClusterCounts::topics);
        count(metrics, "GlobalPartitionCount", ClusterCounts::partitions);
        count(metrics, "OfflinePartitionsCount", ClusterCounts::offlinePartitions);
        count(metrics, "PreferredReplicaImbalanceCount", ClusterCounts::notPreferredLeaders);
        count(metrics, "TopicsToDeleteCount", now -> now.deletions().topics());
        count(metrics, "ReplicasToDeleteCount", now -> now.deletions().replicas());
        count(metrics, ProblemGauge.BLOCKED_DELETIONS.metricName(), now -> now.blockedDeletions()
                .topics());
        count(metrics, "ReplicasIneligibleToDeleteCount", now -> now.blockedDeletions()
                .replicas());
    }

    private void count(Metrics metrics, String name, ToIntFunction<ClusterCounts> value) {
        count(metrics, name("KafkaController", name), value);
    }

    private void count(Metrics metrics, MetricName name, ToIntFunction<ClusterCounts> value) {
        metrics.gauge(name, () -> isActive.getAsBoolean() ? value.applyAsInt(counts) : 0);
    }

    private static MetricName name(String type, String name) {
        return MetricName.of("kafka.controller", type, name);
    }

    /** Counts an event that has to wait for those before it. Returns the time, for {@link #onBegin}. */
    long onQueued() {
        waiting.incrementAndGet();
        return time.nanoseconds();
    }

    /**
     * Records an event's time in the queue, and starts to time it unless it is a follow-up.
     *
     * @param queuedNs the result of {@link #onQueued}
     */
    void onBegin(ControllerEvent event, long queuedNs) {
        waiting.decrementAndGet();
        long now = time.nanoseconds();
        queueTimes.update((now - queuedNs) / 1_000);
        if (unfinished == 0) {
            unfinished = 1;
            activity = ControllerActivity.of(event);
            beganNs = now;
        }
    }

    /** Notes that an event's changes are applied. Its follow-ups come next, and their time counts for it, too. */
    void onApplied(int followUps) {
        unfinished += followUps - 1;
        if (unfinished == 0) {
            Timer timer = timers.get(activity);
            if (timer != null) {
                timer.record(time.nanoseconds() - beganNs);
            }
            activity = ControllerActivity.IDLE;
        }
    }

    /** Called with the number of dropped events when the controller reloads its state or resigns. */
    void onDropped(int events) {
        waiting.addAndGet(-events);
        unfinished = 0;
        activity = ControllerActivity.IDLE;
    }

    /** Counts the record if it is an unclean election. */
    void onRecord(ControllerRecord record) {
        if (record instanceof ControllerRecord.PartitionChanged changed && changed.unclean()) {
            uncleanElections.mark();
        }
    }

    /** Updates the cluster's counts. */
    void onCounts(ClusterCounts now) {
        counts = now;
    }
}
