package io.barnabas.feature.balancer;

import static java.util.Objects.requireNonNull;

import io.barnabas.balancer.Move;
import io.barnabas.feature.balancer.rules.Racks;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.metadata.ReplicaAssignment;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** A stored move, and what the balancer has seen of it. All of that can be found out again, so a successor starts with the move alone. */
final class RunningMove {
    /** How long a request may take to show in the store, and a result to reach the brokers. */
    private static final long TIMEOUT_MS = 10_000;

    final Move move;
    private final long startMs;
    private boolean accepted;
    private boolean seen;
    private @Nullable Long arrivedMs;
    private long copiedBytes;
    private long leastMissing = Long.MAX_VALUE;
    private long progressMs;
    private int lastLeader = -1;
    private long lastLeaderBytes;
    private long lastLookMs;
    private long grownBytes;
    private long grownMs;

    /** The progress of a move. */
    enum Phase {
        /** It was requested, and does not show yet. */
        REQUESTED,
        COPYING,
        /** The replicas are in place, but the leader or this broker's metadata is not. */
        SETTLING,
        COMPLETED,
        /** Its request was lost, or its topic was deleted. */
        LOST,
        /** It was cancelled, or an operator has reassigned the partition. */
        UNDONE
    }

    RunningMove(Move move, long nowMs) {
        this.move = move;
        this.startMs = nowMs;
        this.progressMs = nowMs;
    }

    void onAccepted() {
        accepted = true;
    }

    /**
     * Determines the phase of the move.
     *
     * @param stored the partition in the store
     * @param known the same in this broker's metadata, from which the next plan is made
     * @param isDown whether a broker is not expected back soon
     */
    Phase follow(
            @Nullable PartitionImage stored,
            @Nullable PartitionImage known,
            Map<Integer, LogDirs> logDirs,
            IntPredicate isDown,
            long nowMs) {
        if (stored == null) {
            return Phase.LOST;
        }
        if (stored.assignment().isBeingReassigned() && !isOurs(stored.assignment())) {
            return Phase.UNDONE;
        }
        boolean copying = stored.assignment().isBeingReassigned();
        boolean arrived = stored.replicas().equals(move.to());
        for (int broker : move.betweenDirs()) {
            LogDirs dirs = logDirs.get(broker);
            boolean right = dirs != null
                    && dirs.destination(move.partition()).equals(move.copies().get(broker));
            arrived &= right;
            copying |= dirs == null
                    ? !isDown.test(broker)
                    : right && dirs.futures().containsKey(move.partition());
        }
        if (copying) {
            seen = true;
            measure(stored, logDirs, nowMs);
            return Phase.COPYING;
        }
        if (arrived) {
            copiedBytes = move.bytes();
            arrivedMs = arrivedMs == null ? nowMs : arrivedMs;
            boolean settled =
                    !needsElection(stored) && known != null && known.replicas().equals(move.to());
            return settled || nowMs - arrivedMs > TIMEOUT_MS ? Phase.COMPLETED : Phase.SETTLING;
        }
        if (!seen && nowMs - startMs <= TIMEOUT_MS) {
            return Phase.REQUESTED;
        }
        return seen || accepted ? Phase.UNDONE : Phase.LOST;
    }

    /** Whether a running reassignment is the one that this move has requested. */
    boolean isOurs(ReplicaAssignment assignment) {
        return assignment.isBeingReassigned()
                && assignment.targetReplicas().equals(move.to())
                && Set.copyOf(assignment.originReplicas()).equals(Set.copyOf(move.from()));
    }

    /**
     * Returns another target for a move that waits only for drained brokers, which may never return. Members of the ISR that were to leave
     * take their places, so the reassignment ends at once. Empty if there is no need, if the ISR is too small, or if the partition would
     * lose a rack that it has while the drained broker runs.
     *
     * @param racks returns the racks of those replicas whose brokers are live
     */
    Optional<List<Integer>> withoutDrained(
            @Nullable PartitionImage stored,
            Set<Integer> drained,
            Function<List<Integer>, List<Optional<String>>> racks) {
        if (stored == null || !isOurs(stored.assignment()) || stored.isr().containsAll(move.to())) {
            return Optional.empty();
        }
        List<Integer> target = new ArrayList<>(move.to());
        for (int leaving : move.from()) {
            if (stored.isr().contains(leaving)) {
                target.replaceAll(id ->
                        drained.contains(id) && !stored.isr().contains(id) && !target.contains(leaving) ? leaving : id);
            }
        }
        return Optional.of(target)
                .filter(stored.isr()::containsAll)
                .filter(kept -> move.lowersFactor() || Racks.isAsSafe(racks.apply(move.from()), racks.apply(kept)));
    }

    /** Whether the new preferred leader still has to be elected. A reassignment keeps a leader that stays a replica. */
    boolean needsElection(PartitionImage stored) {
        int preferred = move.to().get(0);
        return preferred != move.from().get(0) && preferred != stored.leader();
    }

    /** Measures the copied bytes and the write rate. A copy that grows no faster than its source makes no progress. */
    private void measure(PartitionImage stored, Map<Integer, LogDirs> logDirs, long nowMs) {
        LogDirs source = logDirs.get(stored.leader());
        if (source == null || !logDirs.keySet().containsAll(move.copies().keySet())) {
            return;
        }
        long leaderBytes = source.bytes(move.partition());
        // A log that has shrunk was written too, but nobody knows how much. So that time does not count either.
        if (stored.leader() == lastLeader && leaderBytes >= lastLeaderBytes) {
            grownBytes += leaderBytes - lastLeaderBytes;
            grownMs += nowMs - lastLookMs;
        }
        lastLookMs = nowMs;
        lastLeader = stored.leader();
        lastLeaderBytes = leaderBytes;
        copiedBytes = move.copies().keySet().stream()
                .mapToLong(broker -> requireNonNull(logDirs.get(broker)).copiedBytes(move.partition()))
                .sum();
        long missing = leaderBytes * move.copies().size() - copiedBytes;
        if (missing < leastMissing) {
            leastMissing = missing;
            progressMs = nowMs;
        }
    }

    /**
     * The partition's write rate in bytes per second, from the growth of the leader's log in each round. Plans look too seldom for a log
     * that is compacted often. Its writes could then use up the throttle, and the copy would never catch up.
     */
    long writeRate() {
        return Math.max(move.writeRate(), grownBytes * 1_000 / Math.max(1_000, grownMs));
    }

    /** The bytes copied so far. It is at most the planned bytes, although the partition may have grown. */
    long copiedBytes() {
        return Math.min(copiedBytes, move.bytes());
    }

    long stalledMs(long nowMs) {
        return nowMs - progressMs;
    }
}
