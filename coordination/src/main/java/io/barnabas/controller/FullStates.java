package io.barnabas.controller;

import io.barnabas.common.InternalTopics;
import io.barnabas.common.TopicPartition;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The brokers that have not got the full state from this controller yet. In a large cluster they get it in waves.
 *
 * <p>A broker that has just registered gets no metadata and no roles until then. One that was running under an earlier
 * controller gets changes at once. It still needs the full state, because that controller may have written what it never
 * sent.
 */
public final class FullStates {
    private final Set<Integer> waiting = new TreeSet<>();
    /** The waiting brokers that have just registered, with their replicas of the partitions that were created since. */
    private final Map<Integer, Set<PartitionAndReplica>> registered = new TreeMap<>();
    /** The waiting brokers that have been elected to lead a partition of an internal topic. */
    private final Set<Integer> coordinators = new TreeSet<>();

    void onRegistered(int broker) {
        waiting.add(broker);
        registered.put(broker, new HashSet<>());
    }

    void onFoundRunning(int broker) {
        registered.remove(broker);
    }

    void onPartitionCreated(TopicPartition partition, int replica) {
        Set<PartitionAndReplica> created = registered.get(replica);
        if (created != null) {
            created.add(new PartitionAndReplica(partition, replica));
        }
    }

    void onLeader(TopicPartition partition, int leader) {
        if (holdsBackLeadership(partition, leader)) {
            coordinators.add(leader);
        }
    }

    /** Forgets a broker that has got the full state, or is gone. */
    void remove(int broker) {
        waiting.remove(broker);
        registered.remove(broker);
        coordinators.remove(broker);
    }

    /** All waiting brokers, in order. */
    public Set<Integer> waiting() {
        return Collections.unmodifiableSet(waiting);
    }

    /** The waiting brokers from which something is held back, in order. */
    public Set<Integer> urgent() {
        Set<Integer> urgent = new TreeSet<>(registered.keySet());
        urgent.addAll(coordinators);
        return urgent;
    }

    /** Whether the broker must get the full state before any other metadata or role. */
    boolean holdsBackAll(int broker) {
        return registered.containsKey(broker);
    }

    /**
     * Whether the broker must get the full state before it leads this partition of an internal topic. A coordinator must know all topics.
     * It takes a missing one for deleted, and would complete a transaction without writing its markers there. Apache's brokers do the same.
     */
    boolean holdsBackLeadership(TopicPartition partition, int leader) {
        return InternalTopics.contains(partition.topic()) && waiting.contains(leader);
    }

    /** The replicas that were created while the broker was waiting. */
    Set<PartitionAndReplica> newReplicas(int broker) {
        return registered.getOrDefault(broker, Set.of());
    }
}
