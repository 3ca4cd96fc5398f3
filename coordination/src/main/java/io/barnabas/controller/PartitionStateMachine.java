package io.barnabas.controller;

import io.barnabas.common.TopicPartition;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.metadata.PartitionRegistration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Decides leaders and in-sync sets of partitions. Changes nothing: it reads the context and returns records. */
final class PartitionStateMachine {
    private final ControllerContext context;
    private final InterBrokerProtocol protocol;

    PartitionStateMachine(ControllerContext context, InterBrokerProtocol protocol) {
        this.context = context;
        this.protocol = protocol;
    }

    /** First leaders: all live replicas are in sync, the first of them leads. Partitions without any stay NEW. */
    List<ControllerRecord> initialize(Collection<TopicPartition> partitions) {
        List<ControllerRecord> records = new ArrayList<>();
        for (TopicPartition partition : partitions) {
            if (context.registration(partition).isPresent() || context.isQueuedForDeletion(partition.topic())) {
                continue;
            }
            List<Integer> isr = online(context.replicas(partition), partition);
            if (!isr.isEmpty()) {
                records.add(
                        new ControllerRecord.PartitionCreated(partition, written(new LeaderAndIsr(isr.get(0), isr))));
            }
        }
        return records;
    }

    /**
     * Elects leaders for partitions without one, and removes failed brokers from in-sync sets. The cases:
     *
     * <ul>
     *   <li>leader and in-sync set live: nothing to do
     *   <li>the leader is alive, an in-sync replica is not: it leaves the set, and the leader epoch increases
     *   <li>the leader failed, an in-sync replica is alive: it leads, and the live replicas stay in the set
     *   <li>the leader failed, no in-sync replica is alive: there is no leader, and the set stays, because each of its
     *       members has every committed record
     * </ul>
     */
    List<ControllerRecord> reassess(Collection<TopicPartition> partitions) {
        return changes(partitions, (partition, now) -> reassessed(partition, now, false));
    }

    /**
     * Like {@link #reassess}, but if no in-sync replica is alive, the first live replica leads alone. Records may be
     * lost.
     */
    List<ControllerRecord> electUnclean(Collection<TopicPartition> partitions) {
        return changes(partitions, (partition, now) -> reassessed(partition, now, true));
    }

    private Optional<LeaderAndIsr> reassessed(TopicPartition partition, LeaderAndIsr now, boolean uncleanAllowed) {
        if (context.isReplicaPresent(now.leader(), partition)) {
            List<Integer> isr = now.isr().stream()
                    .filter(r -> context.isReplicaPresent(r, partition))
                    .toList();
            return isr.size() == now.isr().size()
                    ? Optional.empty()
                    : Optional.of(now.newLeaderAndIsr(now.leader(), isr));
        }
        Optional<Election.Outcome> elected = Election.offline(
                context.replicas(partition), now.isr(), r -> context.isReplicaOnline(r, partition), uncleanAllowed);
        if (elected.isEmpty()) {
            return now.leader() == LeaderAndIsr.NO_LEADER
                    ? Optional.empty()
                    : Optional.of(now.newLeader(LeaderAndIsr.NO_LEADER));
        }
        int leader = elected.get().leader();
        if (!elected.get().unclean()) {
            return Optional.of(now.newLeaderAndIsr(leader, online(now.isr(), partition)));
        }
        return Optional.of(
                protocol.isLeaderRecoverySupported()
                        ? now.newRecoveringLeaderAndIsr(leader, List.of(leader))
                        : now.newLeaderAndIsr(leader, List.of(leader)));
    }

    /**
     * Removes members from leaderships and in-sync sets that restarted while there was no controller. They may have
     * lost acknowledged records that were not flushed. This happens only if another live member did not restart.
     *
     * @param firstEpochs see {@link ClusterState}. It matters if all members have registered again
     */
    List<ControllerRecord> withoutRestarted(Map<Long, Long> firstEpochs) {
        // A broker's epoch is the id of the transaction that registered it.
        long latestEpoch = context.liveOrShuttingDownBrokers().values().stream()
                .mapToLong(BrokerRegistration::epoch)
                .max()
                .orElse(0);
        Set<TopicPartition> suspects = context.partitionsWhere(state ->
                state.zxid() < latestEpoch && state.isr().stream().anyMatch(r -> hasRestarted(r, state, Map.of())));
        return changes(suspects, (partition, now) -> {
            PartitionImage state = Objects.requireNonNull(context.image().partition(partition));
            List<Integer> stayed = stayed(partition, state, Map.of());
            if (stayed.isEmpty()) {
                stayed = stayed(partition, state, firstEpochs);
            }
            List<Integer> isr = online(stayed, partition);
            if (stayed.contains(now.leader())) {
                return Optional.of(now.newLeaderAndIsr(now.leader(), stayed));
            }
            return Election.offline(
                            context.replicas(partition), stayed, r -> context.isReplicaOnline(r, partition), false)
                    .map(elected -> now.newLeaderAndIsr(elected.leader(), isr));
        });
    }

    private List<Integer> stayed(TopicPartition partition, PartitionImage state, Map<Long, Long> firstEpochs) {
        return state.isr().stream()
                .filter(r -> !hasRestarted(r, state, firstEpochs) && context.isReplicaPresent(r, partition))
                .toList();
    }

    private boolean hasRestarted(int replica, PartitionImage state, Map<Long, Long> firstEpochs) {
        BrokerRegistration broker = context.liveOrShuttingDownBrokers().get(replica);
        return broker != null && firstEpochs.getOrDefault(broker.epoch(), broker.epoch()) > state.zxid();
    }

    /** Topics of those partitions that only an unclean election could give a leader. */
    Set<String> uncleanCandidates(Collection<TopicPartition> partitions) {
        Set<String> topics = new TreeSet<>();
        for (TopicPartition partition : partitions) {
            if (context.state(partition) == PartitionState.OFFLINE
                    && !context.isQueuedForDeletion(partition.topic())
                    && !topics.contains(partition.topic())
                    && needsUncleanElection(partition)) {
                topics.add(partition.topic());
            }
        }
        return topics;
    }

    private boolean needsUncleanElection(TopicPartition partition) {
        List<Integer> isr =
                context.registration(partition).orElseThrow().leaderAndIsr().isr();
        return online(context.replicas(partition), partition).size() > 0
                && isr.stream().noneMatch(r -> context.isReplicaOnline(r, partition));
    }

    /** Elects the preferred leaders that can lead. */
    List<ControllerRecord> electPreferred(Collection<TopicPartition> partitions) {
        return changes(partitions, (partition, now) -> preferredLeader(partition, now)
                .filter(preferred -> preferred != now.leader())
                .map(now::newLeader));
    }

    private Optional<Integer> preferredLeader(TopicPartition partition, LeaderAndIsr now) {
        return Election.preferredReplica(
                context.replicas(partition), now.isr(), r -> context.isReplicaOnline(r, partition));
    }

    /**
     * Moves leaderships and in-sync memberships away from a broker that is shutting down, if another replica can take
     * over.
     */
    List<ControllerRecord> moveAway(int broker, Collection<TopicPartition> partitions) {
        Set<Integer> leaving = new TreeSet<>(context.shuttingDownBrokers());
        leaving.add(broker);
        return changes(partitions, (partition, now) -> {
            List<Integer> isr =
                    now.isr().stream().filter(r -> !leaving.contains(r)).toList();
            if (isr.isEmpty() || !now.isr().contains(broker)) {
                return Optional.empty();
            }
            return now.leader() == broker
                    ? Election.controlledShutdown(
                                    context.replicas(partition),
                                    now.isr(),
                                    r -> context.isReplicaPresent(r, partition),
                                    leaving)
                            .map(leader -> now.newLeaderAndIsr(leader, isr))
                    : Optional.of(now.newLeaderAndIsr(now.leader(), isr));
        });
    }

    private List<Integer> online(List<Integer> replicas, TopicPartition partition) {
        return replicas.stream()
                .filter(r -> context.isReplicaOnline(r, partition))
                .toList();
    }

    /** Decides the change for one partition. Empty when there is none. */
    @FunctionalInterface
    interface Rule {
        Optional<LeaderAndIsr> next(TopicPartition partition, LeaderAndIsr now);
    }

    /** Applies a rule to the partitions that have a state and are not being deleted. */
    List<ControllerRecord> changes(Collection<TopicPartition> partitions, Rule rule) {
        List<ControllerRecord> records = new ArrayList<>();
        for (TopicPartition partition : partitions) {
            Optional<PartitionRegistration> registration = context.registration(partition);
            if (registration.isEmpty() || context.isQueuedForDeletion(partition.topic())) {
                continue;
            }
            rule.next(partition, registration.get().leaderAndIsr())
                    .ifPresent(state -> records.add(new ControllerRecord.PartitionChanged(partition, written(state))));
        }
        return records;
    }

    /** Returns the state with this controller's epoch. Its partition epoch is that of the previous state. */
    private PartitionRegistration written(LeaderAndIsr leaderAndIsr) {
        return new PartitionRegistration(leaderAndIsr, context.controllerEpoch());
    }
}
