package io.barnabas.controller;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.MetadataDelta;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.metadata.PartitionRegistration;
import io.barnabas.metadata.ReplicaAssignment;
import io.barnabas.metadata.TopicAssignment;
import io.barnabas.metadata.TopicImage;
import io.barnabas.metadata.UncleanStart;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The controller's knowledge of the cluster: a {@link MetadataImage}, and what matters only during its term. Only {@link
 * ControllerRecord#replay} changes it.
 */
public final class ControllerContext {
    private MetadataImage image = MetadataImage.EMPTY;
    /** The changes since the image was last read. The records of a decision share one delta. */
    private @Nullable MetadataDelta pending;

    private final FullStates fullStates = new FullStates();
    private final ReplicaTrust trust = new ReplicaTrust();
    private final Set<Integer> shuttingDown = new TreeSet<>();
    /** The live brokers that are not shutting down, in the order of the image. Hashed, because each replica is looked up in it. */
    private final Set<Integer> staying = new LinkedHashSet<>();
    /** Replicas in failed log directories, by broker. A restarted broker begins without any. */
    private final Map<Integer, Set<TopicPartition>> offlineDirs = new TreeMap<>();

    /** Replicas with damaged logs, by broker. */
    private final Map<Integer, Set<TopicPartition>> damaged = new HashMap<>();

    private final Set<TopicPartition> reassigning = new TreeSet<>();
    private final Set<String> topicsToDelete = new TreeSet<>();
    private final Map<PartitionAndReplica, ReplicaState> deletions = new HashMap<>();
    /**
     * Reassignments that are complete except for the removed replicas, whose deletion their brokers have not confirmed
     * yet.
     */
    private final Map<TopicPartition, Set<Integer>> completing = new TreeMap<>();
    /** The content of {@code /admin/reassign_partitions} when it was last read. */
    private final Map<TopicPartition, List<Integer>> legacyReassignments = new TreeMap<>();

    private Set<Integer> demoted = Set.of();
    private int controllerEpoch;
    private boolean complete;

    // Changes, called by ControllerRecord.replay alone.

    private MetadataDelta delta() {
        if (pending == null) {
            pending = new MetadataDelta(image);
        }
        return pending;
    }

    void create(TopicPartition partition, PartitionRegistration registration) {
        put(partition, registration);
        registration.leaderAndIsr().isr().forEach(replica -> fullStates.onPartitionCreated(partition, replica));
    }

    void put(TopicPartition partition, PartitionRegistration registration) {
        delta().setRegistration(partition, registration, PartitionImage.NO_ZXID);
        fullStates.onLeader(partition, registration.leaderAndIsr().leader());
    }

    void put(TopicAssignment topic) {
        delta().setTopicId(topic.topic(), topic.topicId().orElse(Uuid.ZERO_UUID));
        topic.partitions().forEach((index, assignment) -> assign(new TopicPartition(topic.topic(), index), assignment));
    }

    private void assign(TopicPartition partition, ReplicaAssignment assignment) {
        delta().setAssignment(partition.topic(), partition.partition(), assignment);
        if (assignment.isBeingReassigned()) {
            reassigning.add(partition);
        } else {
            reassigning.remove(partition);
        }
    }

    void shutDown(int brokerId) {
        shuttingDown.add(brokerId);
        staying.remove(brokerId);
    }

    void setDemoted(Set<Integer> brokers) {
        demoted = Collections.unmodifiableSet(new TreeSet<>(brokers));
    }

    void setReplicasOffline(int brokerId, Set<TopicPartition> offline) {
        offlineDirs.put(brokerId, new TreeSet<>(offline));
    }

    void setDamaged(int brokerId, Set<TopicPartition> partitions) {
        damaged.put(brokerId, partitions);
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
        changed.forEach((index, assignment) -> {
            TopicPartition partition = new TopicPartition(topic, index);
            assign(partition, assignment);
            completing.remove(partition);
        });
    }

    void completeReassignment(TopicPartition partition, List<Integer> target, Set<Integer> removing) {
        completing.put(partition, new TreeSet<>(removing));
        assign(partition, ReplicaAssignment.of(target));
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

    /** Begins with this state. The context must be new. */
    void load(ClusterState state) {
        controllerEpoch = state.controllerEpoch();
        complete = state.complete();
        setDemoted(state.demoted());
        image = state.image();
        staying.addAll(image.brokers().keySet());
        staying.forEach(fullStates::onRegistered);
        state.runningBrokers().forEach(fullStates::onFoundRunning);
        reassigning.addAll(partitionsWhere(partition -> partition.assignment().isBeingReassigned()));
        trust.onLive(image.brokers().values());
        state.eligible().forEach(trust::setEligible);
        observe(state.starts(), state.lastOwnEpoch());
    }

    /**
     * Records what brokers have published, and which partitions each unclean start affects.
     *
     * @param lastOwnEpoch see {@link ClusterState}. Later controllers were Apache's. They delete no marks, but have dealt with a start in
     *     their own way, and it may be months ago
     */
    void observe(BrokerStarts starts, int lastOwnEpoch) {
        trust.onStarts(starts);
        for (UncleanStart start : starts.unclean()) {
            Set<TopicPartition> partitions = partitionsWhere(partition -> {
                PartitionRegistration state = partition.registration();
                List<Integer> replicas = partition.replicas();
                boolean concerned = start.isRestore()
                        ? replicas.stream().allMatch(trust::isOurs)
                        : replicas.size() > 1 && replicas.contains(start.brokerId());
                return concerned
                        && state != null
                        && (state.controllerEpoch() <= lastOwnEpoch || partition.zxid() < start.brokerEpoch());
            });
            partitions.removeIf(start.intact()::contains);
            trust.onUncleanStart(start, partitions);
        }
    }

    void observe(Collection<BrokerRegistration> live) {
        Map<Integer, BrokerRegistration> before = image().brokers();
        delta().setBrokers(live);
        trust.onLive(live);
        Map<Integer, BrokerRegistration> after = image().brokers();
        for (BrokerRegistration broker : before.values()) {
            if (hasNewEpoch(broker, after)) {
                // A restarted broker is no longer shutting down, and its log directories may work again.
                shuttingDown.remove(broker.id());
                offlineDirs.remove(broker.id());
                fullStates.remove(broker.id());
            }
        }
        live.stream()
                .filter(broker -> hasNewEpoch(broker, before))
                .forEach(broker -> fullStates.onRegistered(broker.id()));
        staying.clear();
        staying.addAll(after.keySet());
        staying.removeAll(shuttingDown);
    }

    private static boolean hasNewEpoch(BrokerRegistration broker, Map<Integer, BrokerRegistration> others) {
        BrokerRegistration other = others.get(broker.id());
        return other == null || other.epoch() != broker.epoch();
    }

    void forget(String topic) {
        TopicImage known = image().topic(topic);
        for (PartitionImage state : known == null ? List.<PartitionImage>of() : known.partitions()) {
            TopicPartition partition = new TopicPartition(topic, state.partitionIndex());
            reassigning.remove(partition);
            completing.remove(partition);
            trust.setEligible(partition, null);
            legacyReassignments.remove(partition);
            offlineDirs.values().forEach(offline -> offline.remove(partition));
            state.replicas().forEach(replica -> deletions.remove(new PartitionAndReplica(partition, replica)));
        }
        delta().removeTopic(topic);
        topicsToDelete.remove(topic);
    }

    /** The live brokers, and the topics. It differs from the store only in the reassignments that are completing. */
    public MetadataImage image() {
        if (pending != null) {
            image = pending.apply();
            pending = null;
        }
        return image;
    }

    public FullStates fullStates() {
        return fullStates;
    }

    public ReplicaTrust trust() {
        return trust;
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
        return image().brokers();
    }

    /** Brokers that may be given leadership, in order. */
    public Set<Integer> liveBrokerIds() {
        return Collections.unmodifiableSet(staying);
    }

    public Set<Integer> shuttingDownBrokers() {
        return Collections.unmodifiableSet(shuttingDown);
    }

    /** The brokers that lead only where no other in-sync replica can, in order. They need not be alive. */
    public Set<Integer> demotedBrokers() {
        return demoted;
    }

    /** Whether the replica has reported a damaged or withheld log, or a full disk. As the leader, it would hand over to a healthy one. */
    boolean isDamaged(int replica, TopicPartition partition) {
        return damaged.getOrDefault(replica, Set.of()).contains(partition);
    }

    /** The order in which elections try these replicas: their own, then demoted ones, then damaged ones. */
    List<Integer> electionOrder(List<Integer> replicas, TopicPartition partition) {
        return demoted.isEmpty() && damaged.isEmpty()
                ? replicas
                : replicas.stream()
                        .sorted(Comparator.comparing((Integer r) -> isDamaged(r, partition))
                                .thenComparing(demoted::contains))
                        .toList();
    }

    public boolean isLiveOrShuttingDown(int broker) {
        return image().brokers().containsKey(broker);
    }

    /** Whether the replica's broker is alive and not shutting down, and its log directory has not failed. */
    public boolean isReplicaOnline(int replica, TopicPartition partition) {
        return staying.contains(replica) && !isOnOfflineDir(replica, partition);
    }

    /** Those of the replicas that are {@link #isReplicaOnline online}, in their order. */
    List<Integer> online(List<Integer> replicas, TopicPartition partition) {
        return replicas.stream().filter(r -> isReplicaOnline(r, partition)).toList();
    }

    /** Whether an in-sync or eligible replica can be elected: it is online, and has not lost records. */
    boolean canLead(int replica, TopicPartition partition) {
        return isReplicaOnline(replica, partition) && !trust.isUnverified(replica, partition);
    }

    /** Whether the replica's broker is alive or shutting down, and its log directory has not failed. */
    public boolean isReplicaPresent(int replica, TopicPartition partition) {
        return isLiveOrShuttingDown(replica) && !isOnOfflineDir(replica, partition);
    }

    private boolean isOnOfflineDir(int replica, TopicPartition partition) {
        Set<TopicPartition> offline = offlineDirs.get(replica);
        return offline != null && offline.contains(partition);
    }

    /** Replicas of that broker on directories that have failed. */
    public Set<TopicPartition> replicasOnOfflineDirs(int broker) {
        return Collections.unmodifiableSet(offlineDirs.getOrDefault(broker, Set.of()));
    }

    public boolean hasTopic(String topic) {
        return image().topic(topic) != null;
    }

    /** The name of the topic with that id. */
    public Optional<String> topicName(Uuid topicId) {
        return Optional.ofNullable(image().topicName(topicId));
    }

    public Optional<ReplicaAssignment> assignment(TopicPartition partition) {
        return Optional.ofNullable(image().partition(partition)).map(PartitionImage::assignment);
    }

    public List<Integer> replicas(TopicPartition partition) {
        return assignment(partition).map(ReplicaAssignment::replicas).orElse(List.of());
    }

    public Optional<PartitionRegistration> registration(TopicPartition partition) {
        return Optional.ofNullable(image().partition(partition)).map(PartitionImage::registration);
    }

    public PartitionState state(TopicPartition partition) {
        PartitionRegistration registration = registration(partition).orElse(null);
        if (registration == null) {
            return PartitionState.NEW;
        }
        return isReplicaPresent(registration.leaderAndIsr().leader(), partition)
                ? PartitionState.ONLINE
                : PartitionState.OFFLINE;
    }

    /** All assigned partitions, in order. */
    public List<TopicPartition> partitions() {
        return image().topicNames().stream()
                .sorted()
                .flatMap(topic -> partitionsOf(topic).stream())
                .toList();
    }

    public List<TopicPartition> partitionsOf(String topic) {
        TopicImage known = image().topic(topic);
        return known == null
                ? List.of()
                : known.partitions().stream()
                        .map(state -> new TopicPartition(topic, state.partitionIndex()))
                        .toList();
    }

    /** The partitions that pass a test, in order. A scan of 200,000 takes milliseconds, so there is no index by broker. */
    Set<TopicPartition> partitionsWhere(Predicate<PartitionImage> test) {
        Set<TopicPartition> found = new TreeSet<>();
        image().forEachTopic(topic -> {
            for (PartitionImage partition : topic.partitions()) {
                if (test.test(partition)) {
                    found.add(new TopicPartition(topic.name(), partition.partitionIndex()));
                }
            }
        });
        return found;
    }

    /** Partitions with a replica on that broker, in order. */
    public Set<TopicPartition> partitionsOnBroker(int broker) {
        return partitionsOnBrokers(Set.of(broker));
    }

    /** Partitions with a replica on one of those brokers, in order. */
    public Set<TopicPartition> partitionsOnBrokers(Set<Integer> brokers) {
        return brokers.isEmpty()
                ? Set.of()
                : partitionsWhere(partition -> !Collections.disjoint(brokers, partition.replicas()));
    }

    /** Partitions whose replicas are being changed, in order. */
    public Set<TopicPartition> partitionsBeingReassigned() {
        return Collections.unmodifiableSet(reassigning);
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
