package io.barnabas.controller;

import io.barnabas.common.TopicPartition;
import io.barnabas.metadata.BrokerRegistration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Combines the notices of one decision into at most one LeaderAndIsr, one UpdateMetadata and one StopReplica request
 * per broker, sent in this order.
 *
 * <p>A broker that has just started gets its UpdateMetadata first. It already has clients, and for them a topic without
 * a leader is better than a missing topic.
 */
public final class ControllerBrokerRequestBatch {
    private final ControllerContext context;
    private final ControllerRequests requests;
    private final List<ControllerEffect> membership = new ArrayList<>();
    private final Map<Integer, Map<TopicPartition, Boolean>> leaderAndIsr = new TreeMap<>();
    private final Set<TopicPartition> metadata = new TreeSet<>();
    private final Set<Integer> arrived = new TreeSet<>();
    private final Map<Integer, Map<TopicPartition, Boolean>> stops = new TreeMap<>();
    private final Set<String> uncleanCandidates = new TreeSet<>();
    private boolean tellLiveBrokers;

    ControllerBrokerRequestBatch(ControllerContext context, ControllerRequests requests) {
        this.context = context;
        this.requests = requests;
    }

    void add(ControllerEffect change) {
        membership.add(change);
    }

    void addLeadership(Set<TopicPartition> partitions, boolean isNew) {
        partitions.forEach(partition -> addLeadership(partition, isNew));
        metadata.addAll(partitions);
    }

    void addMetadata(Set<TopicPartition> partitions) {
        metadata.addAll(partitions);
    }

    void addNewReplicas(Set<PartitionAndReplica> replicas) {
        replicas.stream()
                .filter(r -> isTellable(r.partition()) && context.isLiveOrShuttingDown(r.replica()))
                .forEach(r -> leaderAndIsr(r.replica()).put(r.partition(), true));
    }

    void addArrived(Set<Integer> brokers) {
        arrived.addAll(brokers);
        addAllReplicasOf(brokers);
    }

    void addLiveBrokers() {
        tellLiveBrokers = true;
    }

    void addStops(Set<PartitionAndReplica> replicas, boolean delete) {
        replicas.forEach(
                r -> stops.computeIfAbsent(r.replica(), b -> new TreeMap<>()).put(r.partition(), delete));
    }

    void addUncleanCandidates(Set<String> topics) {
        uncleanCandidates.addAll(topics);
    }

    private void addLeadership(TopicPartition partition, boolean isNew) {
        if (context.registration(partition).isPresent()) {
            context.replicas(partition).stream()
                    .filter(context::isLiveOrShuttingDown)
                    .forEach(broker -> leaderAndIsr(broker).merge(partition, isNew, Boolean::logicalOr));
        }
    }

    void addAllReplicasOf(Collection<Integer> brokers) {
        for (int broker : brokers) {
            for (TopicPartition partition : context.partitionsOnBroker(broker)) {
                if (isTellable(partition)) {
                    leaderAndIsr(broker).merge(partition, isStillToCome(partition, broker), Boolean::logicalOr);
                }
            }
        }
    }

    private boolean isTellable(TopicPartition partition) {
        return context.registration(partition).isPresent() && !context.isQueuedForDeletion(partition.topic());
    }

    /** A replica that a reassignment adds and that has never been in sync may not exist on its broker. */
    private boolean isStillToCome(TopicPartition partition, int broker) {
        return context.assignment(partition).orElseThrow().addingReplicas().contains(broker)
                && !context.registration(partition)
                        .orElseThrow()
                        .leaderAndIsr()
                        .isr()
                        .contains(broker);
    }

    private Map<TopicPartition, Boolean> leaderAndIsr(int broker) {
        return leaderAndIsr.computeIfAbsent(broker, b -> new TreeMap<>());
    }

    /** Brokers whose replicas stop but are not deleted. They do not need to know the new leaders. */
    private List<BrokerRegistration> stopsOnly() {
        List<BrokerRegistration> stopping = new ArrayList<>();
        for (BrokerRegistration broker : context.liveOrShuttingDownBrokers().values()) {
            Map<TopicPartition, Boolean> stopped = stops.get(broker.id());
            if (stopped != null && !stopped.containsValue(true)) {
                stopping.add(broker);
                leaderAndIsr(broker.id()).keySet().removeAll(stopped.keySet());
            }
        }
        return stopping;
    }

    /** The effects, in the order they must be carried out. */
    List<ControllerEffect> effects() {
        List<ControllerEffect> effects = new ArrayList<>(membership);
        Collection<BrokerRegistration> live =
                context.liveOrShuttingDownBrokers().values();
        ControllerRequests.Metadata all = arrived.isEmpty() ? null : requests.metadata(context.partitions());
        boolean anybodyElse = live.stream().anyMatch(broker -> !arrived.contains(broker.id()));
        ControllerRequests.Metadata some = anybodyElse ? requests.metadata(metadata) : null;
        // This comes first. A replica that still fetches when its leader has the next epoch would log an error.
        stopsOnly().forEach(broker -> effects.addAll(requests.stopReplica(broker, stops.remove(broker.id()))));
        for (BrokerRegistration broker : live) {
            if (arrived.contains(broker.id())) {
                effects.add(requests.fullUpdateMetadata(broker, all));
            }
            Map<TopicPartition, Boolean> leaderships = leaderAndIsr.get(broker.id());
            if (leaderships != null && !leaderships.isEmpty()) {
                effects.add(requests.leaderAndIsr(broker, leaderships));
            }
            if (!arrived.contains(broker.id()) && (!metadata.isEmpty() || tellLiveBrokers)) {
                effects.add(requests.updateMetadata(broker, some));
            }
            if (stops.containsKey(broker.id())) {
                effects.addAll(requests.stopReplica(broker, stops.get(broker.id())));
            }
        }
        if (!uncleanCandidates.isEmpty()) {
            effects.add(new ControllerEffect.ReadUncleanElectionConfig(uncleanCandidates));
        }
        return effects;
    }
}
