package io.barnabas.controller;

import io.barnabas.common.TopicPartition;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.EligibleReplicas;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.LogEnd;
import io.barnabas.metadata.RestoredEpochs;
import java.util.List;
import java.util.Optional;

/**
 * Elects a leader for a partition that has none, and no complete in-sync replica online (KIP-966). In this order:
 *
 * <ol>
 *   <li>an eligible replica. While an ISR member may return, the election waits and compares as in the third step
 *   <li>an in-sync replica that may have lost records, as Apache does. Only if the minimum is 1, if there is no other
 *       candidate, or if a candidate is one of Apache's brokers. Never one that {@link ReplicaTrust#yielding yields}
 *   <li>the candidate with the most complete log, when all candidates have reported theirs. As many as the minimum
 *       are enough if the others are late, or on failed log directories. So is one whose process was only killed
 *   <li>the online replica with the most complete log, if an unclean election is allowed
 * </ol>
 *
 * The first and the third step wait for a last leader that has stopped cleanly with records that the others may lack. All steps
 * ignore demotions, because the safest leader counts more.
 */
final class LastResortElections {
    private final ControllerContext context;
    private final ReplicaTrust trust;

    LastResortElections(ControllerContext context) {
        this.context = context;
        this.trust = context.trust();
    }

    /** Elects a leader by the first two steps, which need no log ends. */
    Optional<LeaderAndIsr> atOnce(TopicPartition partition, LeaderAndIsr now) {
        Optional<LeaderAndIsr> eligible = eligible(partition, now);
        if (eligible.isPresent()) {
            return awaitsLeader(partition, now) || awaitsIsr(partition, now) ? Optional.empty() : eligible;
        }
        List<Integer> online = context.online(now.isr(), partition);
        List<Integer> empty = trust.yielding(partition, context.replicas(partition));
        return comparable(partition, now).isEmpty()
                ? Election.offline(context.replicas(partition), online, r -> !empty.contains(r))
                        .map(leader -> now.newLeaderAndIsr(leader, online))
                : Optional.empty();
    }

    /** Elects an eligible replica (the first step) without any wait. It may lack records that the ISR has acknowledged with acks=1. */
    Optional<LeaderAndIsr> eligible(TopicPartition partition, LeaderAndIsr now) {
        return onlineEligible(partition, now).stream().findFirst().map(now::newDoubtfulLeader);
    }

    private List<Integer> onlineEligible(TopicPartition partition, LeaderAndIsr now) {
        return context.online(context.replicas(partition), partition).stream()
                .filter(r -> !now.hasLeader() && trust.isEligible(r, partition))
                .toList();
    }

    /** Whether an ISR member may still lead with its acks=1 records. It may be paused, cut off, or back from a kill. */
    private boolean awaitsIsr(TopicPartition partition, LeaderAndIsr now) {
        boolean compares = !comparable(partition, now).isEmpty();
        return now.isr().stream()
                .filter(r -> !hasFailedDir(r, partition))
                .anyMatch(r -> !trust.isUnverified(r, partition) || (compares && trust.wasOnlyKilled(r, partition)));
    }

    private boolean hasFailedDir(int replica, TopicPartition partition) {
        return context.replicasOnOfflineDirs(replica).contains(partition);
    }

    /** Whether the election waits for the last leader. It does so only while Apache would wait too: no replica of the ISR is online. */
    private boolean awaitsLeader(TopicPartition partition, LeaderAndIsr now) {
        EligibleReplicas known = trust.eligible(partition);
        return known != null
                && known.awaitsLeader()
                && !trust.isUnverified(known.leader(), partition)
                && context.online(now.isr(), partition).isEmpty();
    }

    private List<Integer> candidates(TopicPartition partition, LeaderAndIsr now) {
        EligibleReplicas known = trust.eligible(partition);
        return known == null ? List.of() : known.candidates(context.replicas(partition), now.isr());
    }

    /** The candidates, or none if their logs are not compared. */
    private List<Integer> comparable(TopicPartition partition, LeaderAndIsr now) {
        List<Integer> candidates = candidates(partition, now);
        return areWorthQuerying(partition, candidates) ? candidates : List.of();
    }

    /**
     * Whether the log ends of these replicas should be requested. After a restore of ZooKeeper even a single one is, because the new epoch
     * must be above that log's.
     */
    private boolean areWorthQuerying(TopicPartition partition, List<Integer> replicas) {
        return (replicas.size() > 1 || trust.isRestored(partition))
                && replicas.stream().allMatch(trust::isOurs);
    }

    /**
     * Returns the replicas whose log ends an election needs. There are none unless the partition is offline, and its topic is not being
     * deleted.
     *
     * <ul>
     *   <li>The fourth step ({@code unclean}) asks all online replicas, if they {@link #areWorthQuerying are worth querying}.
     *   <li>The third step asks the online candidates, or only the online eligible replicas if the candidates are not {@link #comparable}.
     *       It asks none while the last leader is awaited. It also asks none unless the answers can decide: all comparable candidates are
     *       online, or {@link ReplicaTrust#areEnough enough} of them, or one whose process was only killed.
     * </ul>
     */
    List<Integer> toQuery(TopicPartition partition, boolean unclean) {
        if (context.state(partition) != PartitionState.OFFLINE || context.isQueuedForDeletion(partition.topic())) {
            return List.of();
        }
        List<Integer> online = context.online(context.replicas(partition), partition);
        if (unclean) {
            return areWorthQuerying(partition, online) ? online : List.of();
        }
        LeaderAndIsr now = context.registration(partition).orElseThrow().leaderAndIsr();
        List<Integer> candidates = comparable(partition, now);
        List<Integer> asked =
                candidates.isEmpty() ? onlineEligible(partition, now) : context.online(candidates, partition);
        boolean mayDecide = asked.equals(candidates)
                || trust.areEnough(partition, asked)
                || asked.stream().anyMatch(r -> trust.wasOnlyKilled(r, partition));
        return mayDecide && !awaitsLeader(partition, now) ? asked : List.of();
    }

    /**
     * Elects the candidate with the most complete log (the third step). It does so at once if all candidates have reported their logs.
     * Otherwise both of these must hold:
     *
     * <ul>
     *   <li>The wait is over, or all missing candidates are on failed log directories.
     *   <li>Those that have reported {@link ReplicaTrust#areEnough are enough}. Or one of their logs is known to be complete, and no
     *       missing candidate is present.
     * </ul>
     *
     * @param overdue whether the wait for the candidates that have not answered is over
     */
    Optional<LeaderAndIsr> amongCandidates(
            TopicPartition partition, LeaderAndIsr now, List<ReportedLog> reports, boolean overdue) {
        List<LogEnd> ends = current(toQuery(partition, false), now, reports).stream()
                .filter(end -> !end.equals(LogEnd.unknown(end.brokerId())))
                .toList();
        Optional<Integer> best = LogEnd.mostComplete(ends).map(LogEnd::brokerId);
        List<Integer> answered = ends.stream().map(LogEnd::brokerId).toList();
        List<Integer> missing = candidates(partition, now).stream()
                .filter(r -> !answered.contains(r))
                .toList();
        boolean waited = overdue || missing.stream().allMatch(r -> hasFailedDir(r, partition));
        // There are two ways to know that one of the reported logs has all committed records. The first is to count:
        // with min.insync.replicas=2, one of any two candidates is complete, unless both have lost data. The second is
        // a log that is known to be complete, such as the intact log of a broker that was only killed. But files that
        // were cut after the kill can look intact too, so the second way also needs the answers of all candidates that
        // are running.
        boolean enough = trust.areEnough(partition, answered)
                || (ends.stream().anyMatch(end -> trust.isComplete(end, partition))
                        && missing.stream().noneMatch(r -> context.isReplicaPresent(r, partition)));
        boolean decided = missing.isEmpty() || (waited && enough);
        // A candidate that has not answered may have acknowledged records that the new leader lacks. So the leader
        // epoch jumps in that case, which tells the candidate on its return to set its tail aside instead of deleting
        // it.
        return best.filter(leader -> decided)
                .map(leader -> missing.isEmpty()
                        ? now.newLeaderAndIsr(leader, List.of(leader))
                        : now.newDoubtfulLeader(leader))
                .map(next -> aboveLostLogs(partition, now, next, reports));
    }

    /**
     * Chooses the leader of an unclean election (the fourth step). It needs a report for each replica whose log is compared, even one that
     * only notes a missing response.
     */
    Optional<Integer> unclean(TopicPartition partition, LeaderAndIsr now, List<ReportedLog> reports) {
        List<Integer> asked = toQuery(partition, true);
        List<LogEnd> ends = current(asked, now, reports);
        return asked.isEmpty()
                ? context.online(context.replicas(partition), partition).stream()
                        .findFirst()
                : LogEnd.mostComplete(ends.size() == asked.size() ? ends : List.of())
                        .map(LogEnd::brokerId);
    }

    /**
     * The same election, with a higher epoch after a loss. The first one after a restore of ZooKeeper needs an epoch that no log has. After
     * the loss of all complete logs the epoch jumps, because a disk may only be unmounted: its replica must set its tail aside when it
     * returns, and not delete it.
     */
    LeaderAndIsr aboveLostLogs(
            TopicPartition partition, LeaderAndIsr now, LeaderAndIsr next, List<ReportedLog> reports) {
        if (trust.isRestored(partition)) {
            List<LogEnd> ends = reports.stream().map(ReportedLog::end).toList();
            return next.withLeaderEpoch(RestoredEpochs.ofElection(next.leaderEpoch(), ends));
        }
        List<Integer> replicas = context.replicas(partition);
        boolean lostAll = !trust.yielding(partition, replicas).isEmpty()
                && candidates(partition, now).stream().allMatch(r -> trust.isUncounted(r, partition));
        return lostAll ? next.withLeaderEpoch(now.leaderEpoch() + LeaderAndIsr.DOUBTFUL_EPOCH_GAP) : next;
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

    /**
     * Whether a report still describes the replica's log. For example, broker 2 reports the end offset 500, loses its unflushed records in
     * a power failure, and registers again. Its old report must not win the election, so a report counts only for one broker epoch. It also
     * counts only for one leader epoch, because a leader in between may have made the log grow or shrink.
     */
    private boolean isCurrent(ReportedLog report, LeaderAndIsr now) {
        BrokerRegistration broker =
                context.liveOrShuttingDownBrokers().get(report.end().brokerId());
        return broker != null && broker.epoch() == report.brokerEpoch() && now.leaderEpoch() == report.leaderEpoch();
    }
}
