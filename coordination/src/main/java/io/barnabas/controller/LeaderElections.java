package io.barnabas.controller;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.controller.ControllerEvent.ReplicaLeaderElection;
import io.barnabas.metadata.PartitionRegistration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Decides requested and scheduled elections. It only reads the context. */
final class LeaderElections {
    private static final double PERCENT = 100;

    private final ControllerContext context;
    private final PartitionStateMachine states;

    LeaderElections(ControllerContext context, PartitionStateMachine states) {
        this.context = context;
        this.states = states;
    }

    Decision onElection(ReplicaLeaderElection election) {
        Collection<TopicPartition> asked = requested(election);
        return Decision.ofLeadership(
                election.unclean()
                        ? states.electUnclean(withoutLeader(asked), election.reports())
                        : states.electPreferred(asked));
    }

    private Collection<TopicPartition> requested(ReplicaLeaderElection election) {
        return election.partitions() == null ? context.partitions() : new TreeSet<>(election.partitions());
    }

    private List<TopicPartition> withoutLeader(Collection<TopicPartition> partitions) {
        return partitions.stream()
                .filter(p -> context.state(p) == PartitionState.OFFLINE)
                .toList();
    }

    /** Returns for each partition why the election cannot succeed, or null if it can. Call before the election. */
    Map<TopicPartition, ApiException> verdicts(ReplicaLeaderElection election) {
        Map<TopicPartition, ApiException> verdicts = new TreeMap<>();
        Set<TopicPartition> changing = Decision.partitions(onElection(election).records());
        for (TopicPartition partition : requested(election)) {
            verdicts.put(partition, changing.contains(partition) ? null : refusal(partition, election.unclean()));
        }
        return verdicts;
    }

    private ApiException refusal(TopicPartition partition, boolean unclean) {
        if (context.assignment(partition).isEmpty()) {
            return new ApiException(Errors.UNKNOWN_TOPIC_OR_PARTITION, "The partition does not exist.");
        }
        if (context.isQueuedForDeletion(partition.topic())) {
            return new ApiException(Errors.INVALID_TOPIC_EXCEPTION, "The topic is being deleted");
        }
        Optional<Integer> leader =
                context.registration(partition).map(r -> r.leaderAndIsr().leader());
        boolean done = unclean
                ? context.state(partition) == PartitionState.ONLINE
                : leader.equals(context.replicas(partition).stream().findFirst());
        if (done) {
            return new ApiException(Errors.ELECTION_NOT_NEEDED);
        }
        if (!unclean && context.replicas(partition).stream().limit(1).anyMatch(context.demotedBrokers()::contains)) {
            return new ApiException(
                    Errors.PREFERRED_LEADER_NOT_AVAILABLE,
                    "The preferred leader of " + partition + " is demoted: see kafka-balance.sh --undemote.");
        }
        if (!unclean && context.replicas(partition).stream().limit(1).anyMatch(r -> context.isDamaged(r, partition))) {
            // The balancer would repeat the election after the usual error.
            return new ApiException(
                    Errors.KAFKA_STORAGE_ERROR,
                    "The preferred leader of " + partition
                            + " has a full disk, or a log that is damaged or not served: see kafka-doctor.sh.");
        }
        return new ApiException(
                unclean ? Errors.ELIGIBLE_LEADERS_NOT_AVAILABLE : Errors.PREFERRED_LEADER_NOT_AVAILABLE,
                "Failed to elect leader for partition " + partition + " under strategy "
                        + (unclean
                                ? "OfflinePartitionLeaderElectionStrategy(true)"
                                : "PreferredReplicaPartitionLeaderElectionStrategy"));
    }

    /**
     * Elects the preferred leaders that the old znode requests. The znode is deleted whatever the result is: it is a one-time request and
     * not retried.
     */
    Decision onLegacyPreferredElection(Set<TopicPartition> partitions) {
        List<ControllerRecord> changed = states.electPreferred(new TreeSet<>(partitions));
        List<ControllerRecord> records = new ArrayList<>(changed);
        records.add(new ControllerRecord.LegacyElectionsHeld());
        return new Decision(
                records,
                List.of(new AffectedBrokers.LeadershipChanged(Decision.partitions(changed), false)),
                List.of());
    }

    /**
     * Elects preferred leaders for each broker whose imbalance exceeds this percentage. The imbalance is the share of its
     * preferred partitions that other brokers lead. Does nothing during reassignments, because it would disturb them.
     */
    Decision onRebalance(int imbalancePercentage) {
        if (!context.partitionsBeingReassigned().isEmpty()) {
            return Decision.NONE;
        }
        Map<Integer, List<TopicPartition>> elsewhere = new TreeMap<>();
        Map<Integer, Integer> preferring = new TreeMap<>();
        for (TopicPartition partition : context.partitions()) {
            List<Integer> replicas = context.replicas(partition);
            if (replicas.isEmpty() || context.isQueuedForDeletion(partition.topic())) {
                continue;
            }
            int preferred = replicas.get(0);
            preferring.merge(preferred, 1, Integer::sum);
            if (context.registration(partition)
                    .filter(r -> r.leaderAndIsr().leader() != preferred)
                    .isPresent()) {
                elsewhere.computeIfAbsent(preferred, b -> new ArrayList<>()).add(partition);
            }
        }
        Set<TopicPartition> candidates = new TreeSet<>();
        elsewhere.forEach((broker, partitions) -> {
            if (partitions.size() / (double) requireNonNull(preferring.get(broker)) > imbalancePercentage / PERCENT) {
                candidates.addAll(partitions);
            }
        });
        return Decision.ofLeadership(states.electPreferred(candidates));
    }

    /** Takes the leadership from the brokers that have just been demoted. The balancer gives it back to undemoted ones. */
    Decision onDemotionsChanged(Set<Integer> demoted) {
        Set<Integer> added = new TreeSet<>(demoted);
        added.removeAll(context.demotedBrokers());
        return new Decision(
                List.of(new ControllerRecord.DemotionsObserved(demoted)),
                List.of(),
                List.of(new ControllerEvent.HandoversDue(ledBy(added))));
    }

    Decision onHandoversDue(Map<TopicPartition, Integer> partitionEpochs) {
        return Decision.ofLeadership(states.changes(
                partitionEpochs.keySet(),
                (partition, now) -> Objects.equals(partitionEpochs.get(partition), now.partitionEpoch())
                        ? states.handOver(partition, now)
                        : Optional.empty()));
    }

    /** The partitions that these brokers lead, in order and with their partition epochs. */
    Map<TopicPartition, Integer> ledBy(Set<Integer> brokers) {
        Map<TopicPartition, Integer> epochs = new TreeMap<>();
        for (TopicPartition partition : context.partitionsWhere(state -> brokers.contains(state.leader()))) {
            context.registration(partition)
                    .ifPresent(
                            state -> epochs.put(partition, state.leaderAndIsr().partitionEpoch()));
        }
        return epochs;
    }

    /** Elects leaders at once for the leaderless partitions of these topics, which allow unclean elections. */
    Decision onUncleanElectionEnabled(Set<String> topics, Map<TopicPartition, List<ReportedLog>> reports) {
        List<TopicPartition> partitions = new ArrayList<>();
        new TreeSet<>(topics).forEach(topic -> partitions.addAll(context.partitionsOf(topic)));
        return Decision.ofLeadership(states.electUnclean(withoutLeader(partitions), reports));
    }

    Decision onLogsReported(Map<TopicPartition, List<ReportedLog>> reports, Set<TopicPartition> overdue) {
        return Decision.ofLeadership(states.electMostComplete(reports, overdue));
    }

    /**
     * Raises the leader epoch of partitions whose min.insync.replicas was lowered. A new leader epoch is enough: the tracker then writes
     * what is left of the eligible replicas.
     */
    Decision onMinIsrLowered(Collection<TopicPartition> partitions) {
        return Decision.ofLeadership(states.changes(partitions, (partition, now) -> Optional.of(now.newEpoch())));
    }

    /** The topics with partitions that only an unclean election could give a leader. Checks the given topic, or all. */
    Set<String> uncleanCandidates(Optional<String> topic) {
        return states.uncleanCandidates(topic.map(context::partitionsOf).orElseGet(context::partitions));
    }

    /** Takes over the states that differ from the known ones, and sends them as if they had just been decided. */
    Decision onPartitionsReread(Map<TopicPartition, PartitionRegistration> found) {
        List<ControllerRecord> records = new ArrayList<>();
        Set<TopicPartition> created = new TreeSet<>();
        Set<TopicPartition> changed = new TreeSet<>();
        new TreeMap<>(found).forEach((partition, state) -> {
            Optional<PartitionRegistration> known = context.registration(partition);
            if (!known.equals(Optional.of(state))) {
                records.add(new ControllerRecord.PartitionObserved(partition, state));
                (known.isEmpty() ? created : changed).add(partition);
            }
        });
        return new Decision(
                records,
                List.of(
                        new AffectedBrokers.LeadershipChanged(created, true),
                        new AffectedBrokers.LeadershipChanged(changed, false)),
                List.of(new ControllerEvent.ReassignmentsProgressed(changed)));
    }

    /** Takes over the ISR changes that leaders without AlterPartition have written themselves, and sends them to all brokers. */
    Decision onIsrChanges(ControllerEvent.IsrChangeNotification event) {
        List<ControllerRecord> records = new ArrayList<>();
        Set<TopicPartition> told = new TreeSet<>();
        new TreeMap<>(event.states()).forEach((partition, state) -> {
            // A notification may arrive after this controller has elected another leader.
            int knownEpoch = context.registration(partition)
                    .map(known -> known.leaderAndIsr().partitionEpoch())
                    .orElse(-1);
            if (context.assignment(partition).isPresent()
                    && state.leaderAndIsr().partitionEpoch() >= knownEpoch) {
                if (!context.registration(partition).equals(Optional.of(state))) {
                    records.add(new ControllerRecord.PartitionObserved(partition, state));
                }
                told.add(partition);
            }
        });
        records.add(new ControllerRecord.NotificationsHandled(
                ControllerRecord.NotificationsHandled.Kind.ISR_CHANGE, event.notifications()));
        Set<TopicPartition> moving = new TreeSet<>(told);
        moving.retainAll(context.partitionsBeingReassigned());
        return new Decision(
                records,
                List.of(new AffectedBrokers.MetadataChanged(told)),
                moving.isEmpty() ? List.of() : List.of(new ControllerEvent.ReassignmentsProgressed(moving)));
    }
}
