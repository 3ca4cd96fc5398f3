package io.barnabas.controller;

import io.barnabas.common.TopicPartition;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.CleanStop;
import io.barnabas.metadata.EligibleReplicas;
import io.barnabas.metadata.LogEnd;
import io.barnabas.metadata.UncleanStart;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Tracks what the controller knows about the completeness of replicas, beyond the ISRs. */
public final class ReplicaTrust {
    private final Map<TopicPartition, EligibleReplicas> eligible = new TreeMap<>();

    /** Our brokers, live or not, with the min.insync.replicas of their server.properties. */
    private final Map<Integer, Integer> minIsrDefaults = new HashMap<>();

    /** The replicas of brokers that have just started uncleanly, until the states of their partitions show it. */
    private final Map<Integer, Set<TopicPartition>> justStarted = new HashMap<>();

    /** The brokers that have just started uncleanly, and cannot prove that their last process was only killed. */
    private final Set<Integer> withoutProof = new HashSet<>();

    /** The replicas that have just started uncleanly and whose logs were gone. */
    private final Set<PartitionAndReplica> withoutLog = new HashSet<>();

    /** The latest registration of each broker that has been live for this controller. */
    private final Map<Integer, Long> lastEpochs = new HashMap<>();

    /** The defaults of min.insync.replicas that brokers had before their unclean start. */
    private final Map<Integer, Integer> lastMinIsrDefaults = new HashMap<>();

    /** The partitions whose states have just turned out to be from a backup, until those states show it. */
    private final Set<TopicPartition> justRestored = new TreeSet<>();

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
        if (start.isRestore()) {
            justRestored.addAll(partitions);
            return;
        }
        justStarted.computeIfAbsent(start.brokerId(), id -> new HashSet<>()).addAll(partitions);
        partitions.stream()
                .filter(start::lacksLog)
                .forEach(partition -> withoutLog.add(new PartitionAndReplica(partition, start.brokerId())));
        if (!start.killed()) {
            withoutProof.add(start.brokerId());
        }
        lastMinIsrDefaults.merge(start.brokerId(), start.lastMinIsr(), Math::max);
    }

    void onUncleanStartsHandled() {
        justStarted.clear();
        justRestored.clear();
        withoutLog.clear();
        withoutProof.clear();
        lastMinIsrDefaults.clear();
    }

    void onLive(Collection<BrokerRegistration> brokers) {
        brokers.forEach(broker -> lastEpochs.put(broker.id(), broker.epoch()));
    }

    /** Whether the broker's last leaderships ended with this stop. It may have registered again, unnoticed so far. */
    boolean isCurrent(int broker, CleanStop stop) {
        Long lastEpoch = lastEpochs.get(broker);
        return stop.isLatest() || (lastEpoch != null && lastEpoch == stop.brokerEpoch());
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

    /** Whether the replica has {@link #hasJustStarted just started} with an empty or replaced disk. */
    boolean lacksLog(int replica, TopicPartition partition) {
        return withoutLog.contains(new PartitionAndReplica(partition, replica));
    }

    /** The replicas whose log was gone at a start, and that have not been in sync since. */
    List<Integer> emptyAmong(TopicPartition partition, List<Integer> replicas) {
        EligibleReplicas known = eligible.get(partition);
        return replicas.stream()
                .filter(r -> lacksLog(r, partition)
                        || (known != null && known.empty().contains(r)))
                .toList();
    }

    /**
     * Returns the empty replicas, which must leave the lead to the other replicas. There are none if no replica has a log, or if one is on
     * an Apache broker, which cannot report its log for a comparison.
     */
    List<Integer> yielding(TopicPartition partition, List<Integer> replicas) {
        List<Integer> empty = emptyAmong(partition, replicas);
        return empty.size() < replicas.size() && replicas.stream().allMatch(this::isOurs) ? empty : List.of();
    }

    /** Whether the replica does not count towards the minimum. See {@link EligibleReplicas#uncounted}. */
    boolean isUncounted(int replica, TopicPartition partition) {
        EligibleReplicas known = eligible.get(partition);
        return lacksLog(replica, partition)
                || (known != null && known.uncounted().contains(replica));
    }

    /** Whether kills of its process are the only reason why the replica is unverified. */
    boolean wasOnlyKilled(int replica, TopicPartition partition) {
        EligibleReplicas known = eligible.get(partition);
        boolean started = hasJustStarted(replica, partition);
        if (!isOurs(replica)
                || isRestored(partition)
                || lacksLog(replica, partition)
                || (started && withoutProof.contains(replica))) {
            return false;
        }
        return known != null && known.unverified().contains(replica)
                ? known.killed().contains(replica)
                : started;
    }

    /** Whether the log of a candidate is known to have all committed records. */
    public boolean isComplete(LogEnd log, TopicPartition partition) {
        return isEligible(log.brokerId(), partition) || (log.intact() && wasOnlyKilled(log.brokerId(), partition));
    }

    Set<TopicPartition> justRestored() {
        return Collections.unmodifiableSet(justRestored);
    }

    /** Whether the partition's state is from a backup of ZooKeeper, and no leader has been elected since. */
    boolean isRestored(TopicPartition partition) {
        EligibleReplicas known = eligible.get(partition);
        return justRestored.contains(partition) || (known != null && known.isRestored());
    }

    /** The candidates of a partition that {@link #isRestored is restored}. */
    EligibleReplicas afterRestore(TopicPartition partition, List<Integer> replicas) {
        List<Integer> uncounted =
                replicas.stream().filter(r -> isUncounted(r, partition)).toList();
        return EligibleReplicas.afterRestore(replicas, uncounted);
    }

    /** Whether the replica may have lost records, even if it is in the in-sync set. */
    public boolean isUnverified(int replica, TopicPartition partition) {
        EligibleReplicas known = eligible.get(partition);
        return hasJustStarted(replica, partition)
                || isRestored(partition)
                || (known != null && known.unverified().contains(replica));
    }

    /** Whether the replica is outside the ISR, and known to have all committed records. */
    boolean isEligible(int replica, TopicPartition partition) {
        EligibleReplicas known = eligible.get(partition);
        return known != null
                && known.eligible().contains(replica)
                && isOurs(replica)
                && !isUnverified(replica, partition);
    }

    /** Whether one of these candidates has all committed records, unless as many replicas as the minimum have lost data. */
    public boolean areEnough(TopicPartition partition, List<Integer> candidates) {
        EligibleReplicas known = eligible.get(partition);
        return known != null
                && (known.counted(candidates).size() >= known.minIsr()
                        || candidates.stream().anyMatch(replica -> isEligible(replica, partition)));
    }
}
