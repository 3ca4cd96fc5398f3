package io.barnabas.metadata;

import java.util.List;

/**
 * The leader epochs after ZooKeeper was restored from a backup. The logs have used epochs that the backup does not know, and a
 * replica may return long after the election. So the epochs jump further than a partition gets in its life.
 *
 * <p>A broker that has seen no change since the backup cannot notice the restore, and may lead before another one does. The
 * history of its partitions has then <em>forked</em>: one epoch stands for different records in different logs.
 */
public final class RestoredEpochs {
    /** The last epoch that a replica reports if it has the new branch of a fork. It wins, because clients rely on it now. */
    public static final int FORKED = Integer.MAX_VALUE;

    private static final int JUMP = 1_000_000;

    private RestoredEpochs() {}

    /** The epoch in which a partition has no leader, and its logs are compared. */
    public static int ofComparison(int storedEpoch) {
        return storedEpoch + JUMP;
    }

    /** Whether a replica that goes from one epoch to the other has had a role before the restore was noticed. */
    public static boolean isJump(int from, int to) {
        return from >= 0 && to - from >= JUMP;
    }

    /** The epoch of the first leader: the next multiple of the jump, and half a jump more after a fork. */
    public static int ofElection(int storedEpoch, List<LogEnd> logs) {
        int highest = logs.stream()
                .mapToInt(LogEnd::lastEpoch)
                .filter(epoch -> epoch != FORKED)
                .reduce(storedEpoch, Math::max);
        boolean forked = logs.stream().anyMatch(log -> log.lastEpoch() == FORKED);
        return (highest / JUMP + 1) * JUMP + (forked ? JUMP / 2 : 0);
    }

    /** Whether a leader in this epoch has the new branch of a fork, so that older epochs do not show where logs diverge. */
    public static boolean followsFork(int leaderEpoch) {
        return leaderEpoch % JUMP >= JUMP / 2;
    }
}
