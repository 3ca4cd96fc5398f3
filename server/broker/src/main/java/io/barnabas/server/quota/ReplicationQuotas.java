package io.barnabas.server.quota;

import static io.barnabas.metadata.ReplicationThrottles.FOLLOWER_RATE;
import static io.barnabas.metadata.ReplicationThrottles.FOLLOWER_REPLICAS;
import static io.barnabas.metadata.ReplicationThrottles.LEADER_RATE;
import static io.barnabas.metadata.ReplicationThrottles.LEADER_REPLICAS;
import static io.barnabas.metadata.ReplicationThrottles.LOG_DIRS_RATE;

import java.util.Map;
import java.util.function.LongSupplier;

/**
 * The limits of one broker for copying replicas: as a leader, as a follower, and between its own directories. The
 * topics' settings select the throttled replicas, and the brokers' settings the rate. Both are necessary.
 */
public final class ReplicationQuotas {
    private final int brokerId;
    private final ReplicationQuotaManager leader;
    private final ReplicationQuotaManager follower;
    private final ReplicationQuotaManager alterLogDirs;

    /**
     * Windows of time over which rates are counted.
     *
     * @param replicationWindows {@code replication.quota.window.num}
     * @param replicationWindowMs {@code replication.quota.window.size.seconds}, milliseconds
     * @param alterLogDirsWindows {@code alter.log.dirs.replication.quota.window.num}
     * @param alterLogDirsWindowMs {@code alter.log.dirs.replication.quota.window.size.seconds}, milliseconds
     */
    public record Windows(
            int replicationWindows, long replicationWindowMs, int alterLogDirsWindows, long alterLogDirsWindowMs) {}

    public ReplicationQuotas(int brokerId, Windows windows, LongSupplier clockMs) {
        this.brokerId = brokerId;
        this.leader = new ReplicationQuotaManager(windows.replicationWindows(), windows.replicationWindowMs(), clockMs);
        this.follower =
                new ReplicationQuotaManager(windows.replicationWindows(), windows.replicationWindowMs(), clockMs);
        this.alterLogDirs =
                new ReplicationQuotaManager(windows.alterLogDirsWindows(), windows.alterLogDirsWindowMs(), clockMs);
    }

    /** Applies a topic's current overrides. Thread-safe. */
    public void onTopicConfig(String topic, Map<String, String> overrides) {
        leader.markThrottled(topic, ThrottledReplicas.partitionsAt(brokerId, overrides.get(LEADER_REPLICAS)));
        follower.markThrottled(topic, ThrottledReplicas.partitionsAt(brokerId, overrides.get(FOLLOWER_REPLICAS)));
    }

    /** Drops the throttles of a deleted topic. Neither its deletion nor a new topic of that name announces a change of settings. */
    public void onTopicDeleted(String topic) {
        onTopicConfig(topic, Map.of());
    }

    /**
     * Applies this broker's overrides, with those of all brokers as defaults. As in Apache Kafka, only dynamic settings count,
     * not server.properties.
     */
    public void onBrokerConfig(Map<String, String> ofAll, Map<String, String> ofBroker) {
        leader.updateQuota(rate(LEADER_RATE, ofAll, ofBroker));
        follower.updateQuota(rate(FOLLOWER_RATE, ofAll, ofBroker));
        alterLogDirs.updateQuota(rate(LOG_DIRS_RATE, ofAll, ofBroker));
    }

    private static long rate(String name, Map<String, String> ofAll, Map<String, String> ofBroker) {
        String value = ofBroker.getOrDefault(name, ofAll.get(name));
        return value == null ? ReplicationQuotaManager.UNLIMITED : Long.parseLong(value.trim());
    }

    /** The quota on records sent to followers. */
    public ReplicationQuotaManager leader() {
        return leader;
    }

    /** The quota on records fetched from leaders. */
    public ReplicationQuotaManager follower() {
        return follower;
    }

    /** The quota on records copied between log directories. */
    public ReplicationQuotaManager alterLogDirs() {
        return alterLogDirs;
    }
}
