package io.barnabas.controller;

import io.barnabas.common.TopicPartition;
import io.barnabas.controller.ControllerRecord.PartitionChanged;
import io.barnabas.metadata.CleanStop;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.EligibleReplicas;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.PartitionRegistration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Adds the {@link EligibleReplicas} to every change of a partition, whichever rule has decided it. That needs the leader's
 * min.insync.replicas, called the minimum here, which the caller reads between the decision and its write.
 *
 * <p>For example, a partition has the replicas [1, 2, 3] and the minimum 2. Broker 3 leaves the ISR first. It is not eligible, because 1
 * and 2 go on committing records. Then broker 2 leaves. It is eligible, because below the minimum the leader commits nothing that a replica
 * lacks. If broker 1 now returns from a crash with an empty disk, broker 2 is elected, and no committed record is lost.
 *
 * <p>That holds only if the leader's minimum really was 2 all the time. So a partition first loses its leader, and only a later write gives
 * it one from outside the ISR. The minimum is read for the first of these writes, when the old leader can commit nothing more. No other
 * rule of the controller needs the setting.
 */
public final class EligibleReplicaTracker {
    private final ControllerContext context;
    private final ReplicaTrust trust;

    EligibleReplicaTracker(ControllerContext context) {
        this.context = context;
        this.trust = context.trust();
    }

    /** The configuration that {@link #track} needs. If it is empty, the decision is complete as it is. */
    public Set<ConfigEntity> sourcesFor(Decision decision) {
        Set<ConfigEntity> sources = new LinkedHashSet<>();
        for (ControllerRecord record : decision.records()) {
            if (record instanceof PartitionChanged changed) {
                LeaderAndIsr next = changed.registration().leaderAndIsr();
                int replicas = context.replicas(changed.partition()).size();
                if (replicas > 1 && (!next.hasLeader() || next.isr().size() < replicas)) {
                    addSources(changed.partition(), lastLeader(changed.partition()), sources);
                    addSources(changed.partition(), next.leader(), sources);
                    // Empty replicas are tracked even if the last leader is unknown, as with a minimum of 1.
                    trust.yielding(changed.partition(), context.replicas(changed.partition()))
                            .forEach(empty -> addSources(changed.partition(), empty, sources));
                }
            }
        }
        return sources;
    }

    /** The configuration that {@link ControllerEvent.MinIsrChanged} needs for these partitions. */
    public Set<ConfigEntity> sourcesFor(Collection<TopicPartition> partitions) {
        Set<ConfigEntity> sources = new LinkedHashSet<>();
        partitions.forEach(partition -> addSources(partition, lastLeader(partition), sources));
        return sources;
    }

    private void addSources(TopicPartition partition, int leader, Set<ConfigEntity> sources) {
        if (trust.isOurs(leader)) {
            sources.addAll(MinIsrSettings.sources(partition.topic(), leader));
        }
    }

    /** The leaders that a decision leaves without a successor. {@link #track} needs their clean stops. */
    public Set<Integer> lostLeaders(Decision decision) {
        Set<Integer> leaders = new TreeSet<>();
        for (ControllerRecord record : decision.records()) {
            if (record instanceof PartitionChanged changed
                    && !changed.registration().leaderAndIsr().hasLeader()
                    && state(changed.partition()).hasLeader()) {
                leaders.add(state(changed.partition()).leader());
            }
        }
        return leaders;
    }

    /** The same decision, with the eligible replicas in its records. */
    public Decision track(Decision decision, MinIsrSettings settings, Map<Integer, CleanStop> stops) {
        Map<TopicPartition, List<Integer>> reassigned = newReplicas(decision);
        List<ControllerRecord> records = new ArrayList<>(decision.records());
        records.replaceAll(
                record -> record instanceof PartitionChanged changed && !changed.unclean() && changed.eligible() == null
                        ? track(changed, reassigned.get(changed.partition()), settings, stops)
                        : record);
        return new Decision(records, decision.affected(), decision.followUps());
    }

    /** Adds the election for the partitions that a decision leaves without a leader. */
    public Decision withElections(Decision decision) {
        Set<TopicPartition> leaderless = new TreeSet<>();
        for (ControllerRecord record : decision.records()) {
            if (record instanceof PartitionChanged changed
                    && !changed.registration().leaderAndIsr().hasLeader()
                    && !context.online(context.replicas(changed.partition()), changed.partition())
                            .isEmpty()) {
                leaderless.add(changed.partition());
            }
        }
        return leaderless.isEmpty()
                ? decision
                : new Decision(List.of(), List.of(), List.of(new ControllerEvent.PartitionsLeaderless(leaderless)))
                        .and(decision);
    }

    private static Map<TopicPartition, List<Integer>> newReplicas(Decision decision) {
        Map<TopicPartition, List<Integer>> replicas = new HashMap<>();
        for (ControllerRecord record : decision.records()) {
            if (record instanceof ControllerRecord.AssignmentChanged changed) {
                changed.partitions()
                        .forEach((index, next) ->
                                replicas.put(new TopicPartition(changed.topic(), index), next.replicas()));
            } else if (record instanceof ControllerRecord.ReassignmentCompleting completing) {
                replicas.put(completing.partition(), completing.target());
            }
        }
        return replicas;
    }

    /**
     * Returns the change with the partition's eligible replicas, if it needs them. The minimum is that of the next leader, or else of the
     * last one. A partition that stays without a leader keeps its stored minimum. The first case that applies decides:
     *
     * <ol>
     *   <li>The change leaves no leader, and all {@link #candidates} {@link ReplicaTrust#yielding yield}: all replicas become candidates.
     *   <li>The minimum is 1, the change leaves no leader and reassigns nothing, and the last leader's replica is present and in sync: a
     *       current leader stays, with a new epoch. Without one, nothing is added.
     *   <li>The minimum is 1, or the change leaves a leader and at least that many in-sync replicas: nothing is added.
     *   <li>Otherwise the candidates are classified as below. If there is a leader and both lists are empty, nothing is added.
     * </ol>
     *
     * <p>The stored lists are <em>doubtful</em> if the replicas are reassigned, or if the current leader's minimum may have been lowered.
     * Records may then have been committed without the replicas outside the current ISR.
     *
     * <ul>
     *   <li>A candidate in the next ISR is listed only if there is no next leader and it may have lost records. It is then unverified.
     *   <li>Another candidate is eligible if it runs Barnabas and cannot have lost records. With doubtful lists it must also be in the
     *       current ISR. All others are unverified.
     *   <li>An unverified replica is uncounted if it already was, if its log is gone, or if the lists are doubtful and it is outside the
     *       current ISR. Otherwise it is marked as killed if kills are the only reason to doubt it.
     *   <li>The last leader is awaited if there is no next one, it stays in the ISR, and it {@link #hasStoppedAhead has stopped ahead}.
     * </ul>
     *
     * @param reassignedTo the replicas after the decision, or null if it leaves them alone
     */
    private PartitionChanged track(
            PartitionChanged changed,
            @Nullable List<Integer> reassignedTo,
            MinIsrSettings settings,
            Map<Integer, CleanStop> stops) {
        TopicPartition partition = changed.partition();
        LeaderAndIsr now = state(partition);
        LeaderAndIsr next = changed.registration().leaderAndIsr();
        List<Integer> replicas = reassignedTo == null ? context.replicas(partition) : reassignedTo;
        int leader = next.hasLeader() ? next.leader() : lastLeader(partition);
        EligibleReplicas known = trust.eligible(partition);
        List<Integer> candidates = candidates(partition, replicas, settings);
        List<Integer> yielding = trust.yielding(partition, replicas);
        if (!next.hasLeader() && !candidates.isEmpty() && yielding.containsAll(candidates)) {
            // The last leader may be unknown, and a record without one would stand for a restore.
            return changed.with(next, EligibleReplicas.afterLossOfLogs(candidates.get(0), replicas, yielding));
        }
        int minIsr = nextMinIsr(partition, next, leader, replicas, settings);
        if (minIsr == 1 && !next.hasLeader() && reassignedTo == null && context.isReplicaPresent(leader, partition)) {
            // The leader is running, and was only deposed for its unclean start. With a minimum of 1, no other replica
            // is known to be more complete, so it stays the leader.
            return now.hasLeader() && next.isr().contains(leader)
                    ? changed.with(now.newLeaderAndIsr(leader, next.isr()), null)
                    : changed;
        }
        if (minIsr == 1 || (next.hasLeader() && next.isr().size() >= minIsr)) {
            return changed;
        }
        boolean doubtful = known != null
                && (reassignedTo != null || (now.hasLeader() && mayHaveBeenLowered(partition, known, settings)));
        List<Integer> eligible = new ArrayList<>();
        List<Integer> unverified = new ArrayList<>();
        for (int replica : candidates) {
            if (next.isr().contains(replica)) {
                if (!next.hasLeader() && trust.isUnverified(replica, partition)) {
                    unverified.add(replica);
                }
            } else if (trust.isOurs(replica)
                    && !trust.isUnverified(replica, partition)
                    && (!doubtful || now.isr().contains(replica))) {
                eligible.add(replica);
            } else {
                unverified.add(replica);
            }
        }
        List<Integer> uncounted = unverified.stream()
                .filter(r -> trust.isUncounted(r, partition)
                        || (doubtful && !now.isr().contains(r)))
                .toList();
        List<Integer> empty = trust.emptyAmong(partition, uncounted);
        List<Integer> killed = unverified.stream()
                .filter(r -> trust.wasOnlyKilled(r, partition) && !uncounted.contains(r))
                .toList();
        boolean awaits = !next.hasLeader() && next.isr().contains(leader) && hasStoppedAhead(partition, stops);
        int version = settings.version(partition.topic(), leader);
        var tracked =
                new EligibleReplicas(leader, minIsr, version, eligible, unverified, uncounted, empty, killed, awaits);
        return next.hasLeader() && eligible.isEmpty() && unverified.isEmpty() ? changed : changed.with(next, tracked);
    }

    /** Without a leader the setting has no effect, so a change of it must not open the way for a replica that has lost data. */
    private int nextMinIsr(
            TopicPartition partition, LeaderAndIsr next, int leader, List<Integer> replicas, MinIsrSettings settings) {
        EligibleReplicas known = trust.eligible(partition);
        return known != null && !state(partition).hasLeader() && !next.hasLeader()
                ? Math.min(known.minIsr(), replicas.size())
                : minIsr(partition, leader, replicas, settings);
    }

    /** Whether the last leader has stopped cleanly with records above its high watermark, and still has them. */
    private boolean hasStoppedAhead(TopicPartition partition, Map<Integer, CleanStop> stops) {
        int leader = lastLeader(partition);
        if (trust.isUnverified(leader, partition)) {
            return false;
        }
        if (!state(partition).hasLeader()) {
            EligibleReplicas known = trust.eligible(partition);
            return known != null && known.awaitsLeader();
        }
        CleanStop stop = stops.get(leader);
        return stop != null && stop.includes(partition) && trust.isCurrent(leader, stop);
    }

    /** The replicas that had every committed record, unless they have lost some since. */
    private List<Integer> candidates(TopicPartition partition, List<Integer> replicas, MinIsrSettings settings) {
        LeaderAndIsr now = state(partition);
        EligibleReplicas known = trust.eligible(partition);
        // With a lower minimum, the leader has gone on to commit records without the others.
        return known == null || (now.hasLeader() && now.isr().size() >= minIsr(partition, settings))
                ? replicas.stream().filter(now.isr()::contains).toList()
                : known.candidates(replicas, now.isr());
    }

    /**
     * Whether min.insync.replicas may have been lowered since the eligible replicas were written. The current value alone does not tell.
     * For example, it goes from 2 to 1 and back to 2, and in between the leader commits records alone, which the eligible replicas lack. So
     * the writes to the configuration are counted: after more than one, a value in between is unknown. A negative count means that a znode
     * was deleted.
     */
    private boolean mayHaveBeenLowered(TopicPartition partition, EligibleReplicas known, MinIsrSettings settings) {
        int writes = settings.version(partition.topic(), known.leader()) - known.configVersion();
        return isLowered(partition, settings) || writes < 0 || writes > 1;
    }

    /** Whether the partition has a leader whose minimum is lower than when its eligible replicas were written. */
    boolean isLowered(TopicPartition partition, MinIsrSettings settings) {
        EligibleReplicas known = trust.eligible(partition);
        return known != null && state(partition).hasLeader() && minIsr(partition, settings) < known.minIsr();
    }

    private int minIsr(TopicPartition partition, MinIsrSettings settings) {
        return minIsr(partition, lastLeader(partition), context.replicas(partition), settings);
    }

    /**
     * Returns the effective min.insync.replicas under this leader. It is 1 for one of Apache's brokers: its default is unknown, and before
     * 3.7 it commits records below the minimum.
     */
    private int minIsr(TopicPartition partition, int leader, List<Integer> replicas, MinIsrSettings settings) {
        return trust.isOurs(leader)
                ? Math.min(replicas.size(), settings.value(partition.topic(), leader, trust.minIsrDefault(leader)))
                : 1;
    }

    private int lastLeader(TopicPartition partition) {
        EligibleReplicas known = trust.eligible(partition);
        return known == null ? state(partition).leader() : known.leader();
    }

    private LeaderAndIsr state(TopicPartition partition) {
        return context.registration(partition)
                .map(PartitionRegistration::leaderAndIsr)
                .orElseThrow();
    }
}
