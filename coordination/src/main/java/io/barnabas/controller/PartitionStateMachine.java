package io.barnabas.controller;

import io.barnabas.common.TopicPartition;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.EligibleReplicas;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.metadata.PartitionRegistration;
import io.barnabas.metadata.RestoredEpochs;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Decides the leaders and ISRs of partitions. Changes nothing: it reads the context and returns records. */
final class PartitionStateMachine {
    private final ControllerContext context;
    private final InterBrokerProtocol protocol;
    private final ReplicaTrust trust;
    private final LastResortElections lastResort;

    PartitionStateMachine(ControllerContext context, InterBrokerProtocol protocol) {
        this.context = context;
        this.protocol = protocol;
        this.trust = context.trust();
        this.lastResort = new LastResortElections(context);
    }

    /** Elects the first leaders: all online replicas form the ISR, and the first of them leads. Partitions without any stay NEW. */
    List<ControllerRecord> initialize(Collection<TopicPartition> partitions) {
        List<ControllerRecord> records = new ArrayList<>();
        for (TopicPartition partition : partitions) {
            if (context.registration(partition).isPresent() || context.isQueuedForDeletion(partition.topic())) {
                continue;
            }
            List<Integer> isr = context.online(context.replicas(partition), partition);
            if (!isr.isEmpty()) {
                int leader = context.electionOrder(isr, partition).get(0);
                records.add(new ControllerRecord.PartitionCreated(partition, written(new LeaderAndIsr(leader, isr))));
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
     *   <li>there is no leader already: see {@link LastResortElections}
     * </ul>
     *
     * A replica that may have lost records counts as failed. One whose log is gone also leaves a set that has no leader, unless the logs of
     * all members are gone.
     */
    List<ControllerRecord> reassess(Collection<TopicPartition> partitions) {
        return changes(partitions, this::reassessed);
    }

    private Optional<LeaderAndIsr> reassessed(TopicPartition partition, LeaderAndIsr now) {
        List<Integer> isr =
                now.isr().stream().filter(r -> mayStay(r, partition)).toList();
        Optional<LeaderAndIsr> next;
        if (mayStay(now.leader(), partition)) {
            next = isr.size() == now.isr().size()
                    ? Optional.empty()
                    : Optional.of(now.newLeaderAndIsr(now.leader(), isr));
        } else {
            next = elect(partition, now, isr)
                    .or(() -> now.hasLeader()
                            ? Optional.of(now.newLeader(LeaderAndIsr.NO_LEADER))
                            : lastResort.atOnce(partition, now));
        }
        return next.or(() -> hasNewLoss(partition, now) ? Optional.of(now.newEpoch()) : Optional.empty())
                .map(state -> withoutEmpty(partition, state));
    }

    private LeaderAndIsr withoutEmpty(TopicPartition partition, LeaderAndIsr state) {
        List<Integer> isr = new ArrayList<>(state.isr());
        isr.removeAll(trust.yielding(partition, context.replicas(partition)));
        return isr.isEmpty() ? state : state.withIsr(isr);
    }

    /** Takes the leaders from the partitions whose states are from a backup of ZooKeeper, so that their logs are compared. */
    List<ControllerRecord> withoutRestoredLeaders() {
        return changes(
                trust.justRestored(),
                (partition, now) -> Optional.of(now.newLeader(LeaderAndIsr.NO_LEADER)
                        .withLeaderEpoch(RestoredEpochs.ofComparison(now.leaderEpoch()))));
    }

    private boolean mayStay(int replica, TopicPartition partition) {
        return context.isReplicaPresent(replica, partition) && !trust.isUnverified(replica, partition);
    }

    private Optional<LeaderAndIsr> elect(TopicPartition partition, LeaderAndIsr now, List<Integer> complete) {
        List<Integer> isr = context.online(complete, partition);
        return Election.offline(context.electionOrder(context.replicas(partition), partition), isr, r -> true)
                .map(leader -> now.newLeaderAndIsr(leader, isr));
    }

    /** Whether a replica has just started uncleanly, and the store or the leader may still take it for complete. */
    private boolean hasNewLoss(TopicPartition partition, LeaderAndIsr now) {
        if (now.hasLeader()
                && protocol.alterPartitionVersion(true) < AlterPartition.BROKER_EPOCH_VERSION
                && context.replicas(partition).stream().anyMatch(r -> trust.hasJustStarted(r, partition))) {
            // Without KIP-903, only a new leader epoch stops a proposal that rests on a fetch of the old process.
            return true;
        }
        EligibleReplicas known = trust.eligible(partition);
        List<Integer> yielding = trust.yielding(partition, context.replicas(partition));
        if (known == null) {
            return yielding.stream().anyMatch(now.isr()::contains);
        }
        // Candidates that all yield need a write too, which makes the other replicas candidates. Otherwise nobody could
        // be elected.
        List<Integer> candidates = known.candidates(context.replicas(partition), now.isr());
        return (!candidates.isEmpty() && yielding.containsAll(candidates))
                || candidates.stream()
                        .anyMatch(r -> trust.hasJustStarted(r, partition) && isOverrated(r, partition, known));
    }

    /** Whether the stored standing of a replica is better than its unclean start allows. */
    private boolean isOverrated(int replica, TopicPartition partition, EligibleReplicas known) {
        return !(trust.lacksLog(replica, partition) ? known.empty() : known.unverified()).contains(replica)
                || (known.killed().contains(replica) && !trust.wasOnlyKilled(replica, partition));
    }

    /** Elects the most complete log of each partition of which enough candidates have reported theirs. */
    List<ControllerRecord> electMostComplete(
            Map<TopicPartition, List<ReportedLog>> reports, Set<TopicPartition> overdue) {
        return changes(
                new TreeSet<>(reports.keySet()),
                (partition, now) -> lastResort.amongCandidates(
                        partition, now, reports.getOrDefault(partition, List.of()), overdue.contains(partition)));
    }

    /** Gives leaderless partitions a leader if any replica is online. Records may be lost. */
    List<ControllerRecord> electUnclean(
            Collection<TopicPartition> partitions, Map<TopicPartition, List<ReportedLog>> reports) {
        List<ControllerRecord> records = new ArrayList<>(changes(partitions, (partition, now) -> reassessed(
                        partition, now)
                .filter(LeaderAndIsr::hasLeader)
                .or(() -> lastResort.amongCandidates(partition, now, reports.getOrDefault(partition, List.of()), false))
                .or(() -> lastResort.eligible(partition, now))));
        Set<TopicPartition> rest = new TreeSet<>(partitions);
        rest.removeAll(Decision.partitions(records));
        Rule unclean = (partition, now) -> lastResort
                .unclean(partition, now, reports.getOrDefault(partition, List.of()))
                .map(leader -> protocol.isLeaderRecoverySupported()
                        ? now.newRecoveringLeaderAndIsr(leader, List.of(leader))
                        : now.newLeaderAndIsr(leader, List.of(leader)))
                .map(next ->
                        lastResort.aboveLostLogs(partition, now, next, reports.getOrDefault(partition, List.of())));
        records.addAll(changes(rest, unclean, true));
        return records;
    }

    /** By partition, the replicas whose logs an election needs. See {@link LastResortElections#toQuery}. */
    Map<TopicPartition, List<Integer>> logsToCompare(Collection<TopicPartition> partitions, boolean unclean) {
        Map<TopicPartition, List<Integer>> replicas = new TreeMap<>();
        for (TopicPartition partition : partitions) {
            List<Integer> toAsk = lastResort.toQuery(partition, unclean);
            if (!toAsk.isEmpty()) {
                replicas.put(partition, toAsk);
            }
        }
        return replicas;
    }

    /**
     * Removes members from leaderships and in-sync sets that restarted while there was no controller. They may have
     * lost acknowledged records that were not flushed. This happens only if another live member did not restart, or is
     * one of our brokers and has not reported an unclean start.
     */
    List<ControllerRecord> withoutRestarted() {
        // A broker's epoch is the id of the transaction that registered it.
        long latestEpoch = context.liveOrShuttingDownBrokers().values().stream()
                .mapToLong(BrokerRegistration::epoch)
                .max()
                .orElse(0);
        Set<TopicPartition> suspects = context.partitionsWhere(
                state -> state.zxid() < latestEpoch && state.isr().stream().anyMatch(r -> hasRestarted(r, state)));
        return changes(suspects, (partition, now) -> {
            PartitionImage state = Objects.requireNonNull(context.image().partition(partition));
            List<Integer> present =
                    now.isr().stream().filter(r -> mayStay(r, partition)).toList();
            List<Integer> stayed =
                    present.stream().filter(r -> !hasRestarted(r, state)).toList();
            if (stayed.isEmpty()) {
                stayed = present.stream().filter(trust::isOurs).toList();
            }
            if (stayed.equals(now.isr())) {
                return Optional.empty();
            }
            return stayed.contains(now.leader())
                    ? Optional.of(now.newLeaderAndIsr(now.leader(), stayed))
                    : elect(partition, now, stayed);
        });
    }

    private boolean hasRestarted(int replica, PartitionImage state) {
        BrokerRegistration broker = context.liveOrShuttingDownBrokers().get(replica);
        return broker != null && broker.epoch() > state.zxid();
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
        return context.online(context.replicas(partition), partition).size() > 0
                && isr.stream().noneMatch(r -> context.canLead(r, partition));
    }

    /** Elects the preferred leaders that {@link #mayTakeOver may take over}. */
    List<ControllerRecord> electPreferred(Collection<TopicPartition> partitions) {
        return changes(partitions, (partition, now) -> preferredLeader(partition, now)
                .filter(preferred -> preferred != now.leader())
                .map(now::newLeader));
    }

    /** Never a damaged one. A leader with a full disk counts as damaged too, and would get the lead back after each rebalance. */
    private Optional<Integer> preferredLeader(TopicPartition partition, LeaderAndIsr now) {
        return Election.preferredReplica(
                context.replicas(partition),
                now.isr(),
                r -> mayTakeOver(r, partition, now) && !context.isDamaged(r, partition));
    }

    /** Replaces a demoted leader, if another in-sync replica can take over. The ISR stays as it is. */
    Optional<LeaderAndIsr> handOver(TopicPartition partition, LeaderAndIsr now) {
        return context.demotedBrokers().contains(now.leader())
                ? Election.offline(context.replicas(partition), now.isr(), r -> mayTakeOver(r, partition, now))
                        .map(now::newLeader)
                : Optional.empty();
    }

    /** Whether an in-sync replica may replace a leader that has not failed. A damaged one would hand back to a whole leader. */
    private boolean mayTakeOver(int replica, TopicPartition partition, LeaderAndIsr now) {
        return context.canLead(replica, partition)
                && !context.demotedBrokers().contains(replica)
                && (!context.isDamaged(replica, partition) || context.isDamaged(now.leader(), partition));
    }

    /** Moves leaderships and in-sync memberships away from a broker that is shutting down, if another replica can take over. */
    List<ControllerRecord> moveAway(int broker, Collection<TopicPartition> partitions) {
        Set<Integer> leaving = new TreeSet<>(context.shuttingDownBrokers());
        leaving.add(broker);
        return changes(partitions, (partition, now) -> {
            List<Integer> isr =
                    now.isr().stream().filter(r -> !leaving.contains(r)).toList();
            if (isr.isEmpty() || !now.isr().contains(broker) || !now.hasLeader()) {
                return Optional.empty();
            }
            return now.leader() == broker
                    ? Election.controlledShutdown(
                                    context.electionOrder(context.replicas(partition), partition),
                                    now.isr(),
                                    r -> context.isReplicaPresent(r, partition),
                                    leaving)
                            .map(leader -> now.newLeaderAndIsr(leader, isr))
                    : Optional.of(now.newLeaderAndIsr(now.leader(), isr));
        });
    }

    /** Decides the change for one partition. Empty when there is none. */
    @FunctionalInterface
    interface Rule {
        Optional<LeaderAndIsr> next(TopicPartition partition, LeaderAndIsr now);
    }

    /** Applies a rule to the partitions that have a state and are not being deleted. */
    List<ControllerRecord> changes(Collection<TopicPartition> partitions, Rule rule) {
        return changes(partitions, rule, false);
    }

    private List<ControllerRecord> changes(Collection<TopicPartition> partitions, Rule rule, boolean unclean) {
        List<ControllerRecord> records = new ArrayList<>();
        for (TopicPartition partition : partitions) {
            Optional<PartitionRegistration> registration = context.registration(partition);
            if (registration.isEmpty() || context.isQueuedForDeletion(partition.topic())) {
                continue;
            }
            rule.next(partition, registration.get().leaderAndIsr())
                    .ifPresent(state -> records.add(new ControllerRecord.PartitionChanged(
                            partition,
                            written(state),
                            unclean,
                            !state.hasLeader() && trust.isRestored(partition)
                                    ? trust.afterRestore(partition, context.replicas(partition))
                                    : null)));
        }
        return records;
    }

    /** Returns the state with this controller's epoch. Its partition epoch is that of the previous state. */
    private PartitionRegistration written(LeaderAndIsr leaderAndIsr) {
        return new PartitionRegistration(leaderAndIsr, context.controllerEpoch());
    }
}
