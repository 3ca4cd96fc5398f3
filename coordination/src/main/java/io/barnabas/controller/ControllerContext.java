package io.barnabas.controller;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.PartitionRegistration;
import io.barnabas.metadata.ReplicaAssignment;
import io.barnabas.metadata.TopicAssignment;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The controller's knowledge of the cluster. Only {@link ControllerRecord#replay} changes it. */
public final class ControllerContext {
    private final Map<Integer, BrokerRegistration> liveBrokers = new TreeMap<>();
    private final Set<Integer> shuttingDown = new TreeSet<>();
    /** Those of the live brokers that are not shutting down. */
    private final Set<Integer> staying = new TreeSet<>();
    /** Replicas in failed log directories, by broker. A restarted broker begins without any. */
    private final Map<Integer, Set<TopicPartition>> offlineDirs = new TreeMap<>();

    private final Assignments assignments = new Assignments();
    private final Map<TopicPartition, PartitionRegistration> partitions = new HashMap<>();
    private final Set<String> topicsToDelete = new TreeSet<>();
    private final Map<PartitionAndReplica, ReplicaState> deletions = new HashMap<>();
    /**
     * Reassignments that are complete except for the removed replicas, whose deletion their brokers have not confirmed
     * yet.
     */
    private final Map<TopicPartition, Set<Integer>> completing = new TreeMap<>();
    /** What {@code /admin/reassign_partitions} held when it was last read. */
    private final Map<TopicPartition, List<Integer>> legacyReassignments = new TreeMap<>();

    private int controllerEpoch;
    private boolean complete;

    // Changes, called by ControllerRecord.replay alone.

    void put(TopicPartition partition, PartitionRegistration registration) {
        partitions.put(partition, registration);
    }

    void put(TopicAssignment topic) {
        assignments.put(topic);
    }

    void shutDown(int brokerId) {
        shuttingDown.add(brokerId);
        staying.remove(brokerId);
    }

    void setReplicasOffline(int brokerId, Set<TopicPartition> offline) {
        offlineDirs.put(brokerId, new TreeSet<>(offline));
    }

    void markForDeletion(String topic) {
        topicsToDelete.add(topic);
    }

    void unmarkForDeletion(String topic) {
        topicsToDelete.remove(topic);
    }

    void setDeletion(PartitionAndReplica replica, ReplicaState state) {
        deletions.put(replica, state);
    }

    void removeDeletion(PartitionAndReplica replica) {
        deletions.remove(replica);
    }

    void changeAssignment(String topic, Map<Integer, ReplicaAssignment> changed) {
        assignments.change(topic, changed);
        changed.keySet().forEach(p -> completing.remove(new TopicPartition(topic, p)));
    }

    void completeReassignment(TopicPartition partition, List<Integer> target, Set<Integer> removing) {
        completing.put(partition, new TreeSet<>(removing));
        assignments.change(partition.topic(), Map.of(partition.partition(), ReplicaAssignment.of(target)));
    }

    void onRemovedReplicaGone(TopicPartition partition, int brokerId) {
        Set<Integer> waitingFor = completing.get(partition);
        if (waitingFor != null) {
            waitingFor.remove(brokerId);
        }
    }

    void setLegacyReassignments(Map<TopicPartition, List<Integer>> targets) {
        legacyReassignments.clear();
        legacyReassignments.putAll(targets);
    }

    void dropLegacyReassignments(Set<TopicPartition> dropped) {
        legacyReassignments.keySet().removeAll(dropped);
    }

    void load(ClusterState state) {
        controllerEpoch = state.controllerEpoch();
        complete = state.complete();
        liveBrokers.clear();
        shuttingDown.clear();
        offlineDirs.clear();
        assignments.clear();
        partitions.clear();
        topicsToDelete.clear();
        deletions.clear();
        completing.clear();
        legacyReassignments.clear();
        observe(state.liveBrokers());
        state.topics().forEach(assignments::put);
        partitions.putAll(state.partitions());
    }

    void observe(Collection<BrokerRegistration> live) {
        Map<Integer, Long> epochs = new HashMap<>();
        live.forEach(b -> epochs.put(b.id(), b.epoch()));
        // A restarted broker is no longer shutting down, and its log directories may work again.
        shuttingDown.removeIf(id -> isAnotherLife(id, epochs.get(id)));
        offlineDirs.keySet().removeIf(id -> isAnotherLife(id, epochs.get(id)));
        liveBrokers.clear();
        live.forEach(broker -> liveBrokers.put(broker.id(), broker));
        staying.clear();
        staying.addAll(liveBrokers.keySet());
        staying.removeAll(shuttingDown);
    }

    private boolean isAnotherLife(int broker, Long epoch) {
        BrokerRegistration known = liveBrokers.get(broker);
        return known == null || epoch == null || known.epoch() != epoch;
    }

    void forget(String topic) {
        for (TopicPartition partition : assignments.partitionsOf(topic)) {
            partitions.remove(partition);
            completing.remove(partition);
            legacyReassignments.remove(partition);
            offlineDirs.values().forEach(offline -> offline.remove(partition));
        }
        assignments.remove(topic);
        topicsToDelete.remove(topic);
        deletions.keySet().removeIf(r -> r.partition().topic().equals(topic));
    }

    public int controllerEpoch() {
        return controllerEpoch;
    }

    /** Whether all topics are known. A topic that could not be read when this controller began is missing. */
    public boolean isComplete() {
        return complete;
    }

    /** Live brokers by id, those that are shutting down included. */
    public Map<Integer, BrokerRegistration> liveOrShuttingDownBrokers() {
        return Collections.unmodifiableMap(liveBrokers);
    }

    /** Brokers that may be given leadership, in order. */
    public Set<Integer> liveBrokerIds() {
        return Collections.unmodifiableSet(staying);
    }

    public Set<Integer> shuttingDownBrokers() {
        return Collections.unmodifiableSet(shuttingDown);
    }

    public boolean isLiveOrShuttingDown(int broker) {
        return liveBrokers.containsKey(broker);
    }

    /** Whether the replica's broker is alive and not shutting down, and its log directory has not failed. */
    public boolean isReplicaOnline(int replica, TopicPartition partition) {
        return staying.contains(replica) && !isOnOfflineDir(replica, partition);
    }

    /** As {@link #isReplicaOnline}, but the broker may be shutting down. */
    public boolean isReplicaPresent(int replica, TopicPartition partition) {
        return liveBrokers.containsKey(replica) && !isOnOfflineDir(replica, partition);
    }

    private boolean isOnOfflineDir(int replica, TopicPartition partition) {
        Set<TopicPartition> offline = offlineDirs.get(replica);
        return offline != null && offline.contains(partition);
    }

    /** Replicas of that broker on directories that have failed. */
    public Set<TopicPartition> replicasOnOfflineDirs(int broker) {
        return Collections.unmodifiableSet(offlineDirs.getOrDefault(broker, Set.of()));
    }

    public Map<String, TopicAssignment> topics() {
        return assignments.topics();
    }

    public Optional<Uuid> topicId(String topic) {
        return Optional.ofNullable(topics().get(topic)).flatMap(TopicAssignment::topicId);
    }

    /** The name of the topic with that id. */
    public Optional<String> topicName(Uuid topicId) {
        return assignments.topicName(topicId);
    }

    public Optional<ReplicaAssignment> assignment(TopicPartition partition) {
        return assignments.of(partition);
    }

    public List<Integer> replicas(TopicPartition partition) {
        return assignment(partition).map(ReplicaAssignment::replicas).orElse(List.of());
    }

    public Optional<PartitionRegistration> registration(TopicPartition partition) {
        return Optional.ofNullable(partitions.get(partition));
    }

    public PartitionState state(TopicPartition partition) {
        PartitionRegistration registration = partitions.get(partition);
        if (registration == null) {
            return PartitionState.NEW;
        }
        return isReplicaPresent(registration.leaderAndIsr().leader(), partition)
                ? PartitionState.ONLINE
                : PartitionState.OFFLINE;
    }

    /** All assigned partitions, in order. */
    public List<TopicPartition> partitions() {
        return assignments.all();
    }

    public List<TopicPartition> partitionsOf(String topic) {
        return assignments.partitionsOf(topic);
    }

    /** Partitions with a replica on that broker, in order. */
    public Set<TopicPartition> partitionsOnBroker(int broker) {
        return assignments.onBroker(broker);
    }

    /** Partitions with a replica on one of those brokers, in order. */
    public Set<TopicPartition> partitionsOnBrokers(Collection<Integer> brokers) {
        if (brokers.size() == 1) {
            return partitionsOnBroker(brokers.iterator().next());
        }
        Set<TopicPartition> all = new TreeSet<>();
        brokers.forEach(broker -> all.addAll(partitionsOnBroker(broker)));
        return all;
    }

    /** Partitions whose replicas are being changed, in order. */
    public Set<TopicPartition> partitionsBeingReassigned() {
        return assignments.beingReassigned();
    }

    /** Reassignments whose removed replicas are being deleted, with the brokers that have not confirmed it. */
    public Map<TopicPartition, Set<Integer>> completingReassignments() {
        return Collections.unmodifiableMap(completing);
    }

    /** The unfinished target replicas by partition from Kafka's old reassignment znode. */
    public Map<TopicPartition, List<Integer>> legacyReassignments() {
        return Collections.unmodifiableMap(legacyReassignments);
    }

    public boolean isQueuedForDeletion(String topic) {
        return topicsToDelete.contains(topic);
    }

    public Set<String> topicsToDelete() {
        return Collections.unmodifiableSet(topicsToDelete);
    }

    public Optional<ReplicaState> deletion(PartitionAndReplica replica) {
        return Optional.ofNullable(deletions.get(replica));
    }

    public Map<PartitionAndReplica, ReplicaState> deletions() {
        return Collections.unmodifiableMap(deletions);
    }
}
