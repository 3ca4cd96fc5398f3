package io.barnabas.partition;

import java.util.List;
import java.util.function.IntPredicate;

/** Calculates the high watermark. All in-sync replicas have the records below it, so a later leader cannot lose them. */
public final class HighWatermark {
    private HighWatermark() {}

    /**
     * Returns the high watermark after a log end offset has moved. It waits for replicas that are or may be in sync. It also
     * waits for those that have caught up and are about to join, which otherwise might never reach it.
     *
     * @param current the high watermark so far; the result is never lower
     * @param leader the leadership, with the followers' progress
     * @param leaderEndOffset the leader's log end offset
     * @param nowMs milliseconds, same origin as the followers' times
     * @param lagTimeMaxMs replica.lag.time.max.ms
     * @param isAlive whether a broker is alive, without which it cannot join
     */
    public static long next(
            long current, Leader leader, long leaderEndOffset, long nowMs, long lagTimeMaxMs, IntPredicate isAlive) {
        long lowest = leaderEndOffset;
        List<Replica> followers = leader.followers();
        for (int i = 0; i < followers.size(); i++) {
            Replica follower = followers.get(i);
            Replica.Progress progress = follower.progress();
            if (progress.logEndOffset() < lowest
                    && (leader.mayBeInSync(follower.brokerId())
                            || (progress.isCaughtUp(leaderEndOffset, nowMs, lagTimeMaxMs)
                                    && isAlive.test(follower.brokerId())))) {
                lowest = progress.logEndOffset();
            }
        }
        return Math.max(current, lowest);
    }

    /**
     * Returns the high watermark below min.insync.replicas. Replicas outside the in-sync set may be elected then (KIP-966), and the leader
     * does not know which. So it waits for all. Consumers go on while the followers copy a backlog.
     */
    static long nextUnderMinIsr(long current, Leader leader, long leaderEndOffset) {
        long lowest = leaderEndOffset;
        for (Replica follower : leader.followers()) {
            lowest = Math.min(lowest, follower.progress().logEndOffset());
        }
        return Math.max(current, lowest);
    }
}
