package io.barnabas.controller;

import io.barnabas.common.TopicPartition;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.EligibleReplicas;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.LogEnd;
import java.util.List;
import java.util.Optional;

/**
 * Elects a leader for a partition that has none, and no complete in-sync replica online (KIP-966). In this order:
 *
 * <ol>
 *   <li>an eligible replica
 *   <li>an in-sync replica that may have lost records, as Apache does. Only if the minimum is 1, if there is no other
 *       candidate, or if a candidate is one of Apache's brokers
 *   <li>the candidate with the most complete log, when all candidates have reported theirs
 *   <li>the online replica with the most complete log, if an unclean election is allowed
 * </ol>
 */
final class LastResortElections {
    private final ControllerContext context;
    private final ReplicaTrust trust;

    LastResortElections(ControllerContext context) {
        this.context = context;
        this.trust = context.trust();
    }

    /** The first two steps, which need no answers. */
    Optional<LeaderAndIsr> atOnce(TopicPartition partition, LeaderAndIsr now) {
        EligibleReplicas known = trust.eligible(partition);
        List<Integer> replicas = context.replicas(partition);
        Optional<Integer> eligible = Election.offline(
                replicas,
                known == null ? List.of() : known.eligible(),
                r -> context.canLead(r, partition) && trust.isOurs(r));
        if (eligible.isPresent()) {
            return Optional.of(now.newLeaderAndIsr(eligible.get(), List.of(eligible.get())));
        }
        return comparable(partition, now).isEmpty()
                ? Election.offline(replicas, now.isr(), r -> context.isReplicaOnline(r, partition))
                        .map(leader -> now.newLeaderAndIsr(leader, context.online(now.isr(), partition)))
                : Optional.empty();
    }

    /** The candidates, or none if their logs are not compared. */
    private List<Integer> comparable(TopicPartition partition, LeaderAndIsr now) {
        EligibleReplicas known = trust.eligible(partition);
        List<Integer> candidates = known == null ? List.of() : known.candidates(context.replicas(partition), now.isr());
        return candidates.size() > 1 && candidates.stream().allMatch(trust::isOurs) ? candidates : List.of();
    }

    /** The replicas whose logs the third or the fourth step needs. Empty if that step cannot be taken or needs none. */
    List<Integer> toAsk(TopicPartition partition, boolean unclean) {
        if (context.state(partition) != PartitionState.OFFLINE || context.isQueuedForDeletion(partition.topic())) {
            return List.of();
        }
        List<Integer> online = context.online(context.replicas(partition), partition);
        if (unclean) {
            return online.size() > 1 && online.stream().allMatch(trust::isOurs) ? online : List.of();
        }
        List<Integer> candidates = comparable(
                partition, context.registration(partition).orElseThrow().leaderAndIsr());
        return online.containsAll(candidates) ? candidates : List.of();
    }

    /** The third step. */
    Optional<LeaderAndIsr> amongCandidates(TopicPartition partition, LeaderAndIsr now, List<ReportedLog> reports) {
        List<Integer> candidates = toAsk(partition, false);
        List<LogEnd> ends = current(candidates, now, reports).stream()
                .filter(end -> !end.equals(LogEnd.unknown(end.brokerId())))
                .toList();
        return LogEnd.mostComplete(ends.size() == candidates.size() ? ends : List.of())
                .map(best -> now.newLeaderAndIsr(best.brokerId(), List.of(best.brokerId())));
    }

    /** The fourth step. It needs a report of each replica to ask, if only that it has not answered. */
    Optional<Integer> unclean(TopicPartition partition, LeaderAndIsr now, List<ReportedLog> reports) {
        List<Integer> asked = toAsk(partition, true);
        List<LogEnd> ends = current(asked, now, reports);
        return asked.isEmpty()
                ? context.online(context.replicas(partition), partition).stream()
                        .findFirst()
                : LogEnd.mostComplete(ends.size() == asked.size() ? ends : List.of())
                        .map(LogEnd::brokerId);
    }

    /** The reports of these replicas that still count, in their order. */
    private List<LogEnd> current(List<Integer> replicas, LeaderAndIsr now, List<ReportedLog> reports) {
        return replicas.stream()
                .flatMap(replica -> reports.stream()
                        .filter(report -> report.end().brokerId() == replica && isCurrent(report, now))
                        .limit(1))
                .map(ReportedLog::end)
                .toList();
    }

    private boolean isCurrent(ReportedLog report, LeaderAndIsr now) {
        BrokerRegistration broker =
                context.liveOrShuttingDownBrokers().get(report.end().brokerId());
        return broker != null && broker.epoch() == report.brokerEpoch() && now.leaderEpoch() == report.leaderEpoch();
    }
}
