package io.barnabas.controller;

import io.barnabas.common.TopicPartition;
import io.barnabas.metadata.EligibleReplicas;
import io.barnabas.metadata.UncleanStart;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What the controller knows about the completeness of replicas, beyond the in-sync sets. */
public final class ReplicaTrust {
    private final Map<TopicPartition, EligibleReplicas> eligible = new TreeMap<>();

    /** Our brokers, live or not, with the min.insync.replicas of their server.properties. */
    private final Map<Integer, Integer> minIsrDefaults = new HashMap<>();

    /** The replicas of brokers that have just started uncleanly, until the states of their partitions show it. */
    private final Map<Integer, Set<TopicPartition>> justStarted = new HashMap<>();

    /** The defaults with which those brokers have led before they started. */
    private final Map<Integer, Integer> lastMinIsrDefaults = new HashMap<>();

    void setEligible(TopicPartition partition, @Nullable EligibleReplicas replicas) {
        if (replicas == null) {
            eligible.remove(partition);
        } else {
            eligible.put(partition, replicas);
        }
    }

    void onStarts(BrokerStarts starts) {
        minIsrDefaults.putAll(starts.minIsrDefaults());
        minIsrDefaults.keySet().removeAll(starts.foreign());
    }

    void onUncleanStart(UncleanStart start, Set<TopicPartition> partitions) {
        justStarted.computeIfAbsent(start.brokerId(), id -> new HashSet<>()).addAll(partitions);
        lastMinIsrDefaults.merge(start.brokerId(), start.lastMinIsr(), Math::max);
    }

    void onUncleanStartsHandled() {
        justStarted.clear();
        lastMinIsrDefaults.clear();
    }

    public @Nullable EligibleReplicas eligible(TopicPartition partition) {
        return eligible.get(partition);
    }

    /** The partitions that have {@link #eligible} replicas in the store, in order. */
    public Set<TopicPartition> tracked() {
        return Collections.unmodifiableSet(eligible.keySet());
    }

    /** Whether the broker reports its unclean starts. Apache's brokers do not. */
    boolean isOurs(int broker) {
        return minIsrDefaults.containsKey(broker);
    }

    int minIsrDefault(int broker) {
        return Math.max(minIsrDefaults.getOrDefault(broker, 1), lastMinIsrDefaults.getOrDefault(broker, 1));
    }

    boolean hasJustStarted(int replica, TopicPartition partition) {
        Set<TopicPartition> partitions = justStarted.get(replica);
        return partitions != null && partitions.contains(partition);
    }

    /** Whether the replica may have lost records, even if it is in the in-sync set. */
    public boolean isUnverified(int replica, TopicPartition partition) {
        EligibleReplicas known = eligible.get(partition);
        return hasJustStarted(replica, partition)
                || (known != null && known.unverified().contains(replica));
    }
}
