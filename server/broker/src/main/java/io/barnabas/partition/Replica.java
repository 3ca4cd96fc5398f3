package io.barnabas.partition;

/** A follower's progress as its leader knows it from fetch requests. Every update replaces the whole object. */
public final class Replica {
    /**
     * The position of a follower.
     *
     * @param logStartOffset its log start offset, -1 while unknown
     * @param logEndOffset its log end offset (the offset it fetches), -1 while it has not fetched in this leader epoch
     * @param lastFetchLeaderEndOffset the leader's log end offset when it fetched last
     * @param lastFetchTimeMs when it fetched last
     * @param lastCaughtUpTimeMs the last time at which it had everything the leader had
     * @param brokerEpoch the registration under which it fetched last, -1 while unknown
     */
    public record Progress(
            long logStartOffset,
            long logEndOffset,
            long lastFetchLeaderEndOffset,
            long lastFetchTimeMs,
            long lastCaughtUpTimeMs,
            long brokerEpoch) {
        /** The content of its log is unknown. It counts as caught up at that time. */
        static Progress unknown(long lastCaughtUpTimeMs) {
            return new Progress(-1, -1, -1, 0, lastCaughtUpTimeMs, -1);
        }

        /** Whether the follower has everything, or had it less than replica.lag.time.max.ms ago. */
        public boolean isCaughtUp(long leaderEndOffset, long nowMs, long lagTimeMaxMs) {
            return logEndOffset == leaderEndOffset || nowMs - lastCaughtUpTimeMs <= lagTimeMaxMs;
        }

        /**
         * The progress after a fetch. A follower that fetches from the leader's end has caught up now. One that fetches
         * from the end at the time of its previous fetch had caught up then. One with a full disk cannot catch up, so it gets no time for
         * that, and lags as soon as it lacks a record.
         */
        Progress onFetch(FollowerFetch fetch, long nowMs, long leaderEndOffset) {
            long caughtUp = lastCaughtUpTimeMs;
            if (fetch.isFull()) {
                caughtUp = 0;
            } else if (fetch.fetchOffset() >= leaderEndOffset) {
                caughtUp = Math.max(caughtUp, nowMs);
            } else if (fetch.fetchOffset() >= lastFetchLeaderEndOffset) {
                caughtUp = Math.max(caughtUp, lastFetchTimeMs);
            }
            long lastLeaderEnd = Math.max(leaderEndOffset, lastFetchLeaderEndOffset);
            long epoch = Math.max(brokerEpoch, fetch.brokerEpoch());
            return new Progress(fetch.logStartOffset(), fetch.fetchOffset(), lastLeaderEnd, nowMs, caughtUp, epoch);
        }

        /**
         * The progress after a fetch that does not match the leader's log. The end offset is unknown until the follower
         * truncates.
         */
        Progress onDisagreement() {
            return new Progress(
                    logStartOffset, -1, lastFetchLeaderEndOffset, lastFetchTimeMs, lastCaughtUpTimeMs, brokerEpoch);
        }

        /** Whether the earlier position was known, and this one is not behind it. */
        public boolean continues(Progress earlier) {
            return earlier.logEndOffset >= 0
                    && logEndOffset >= earlier.logEndOffset
                    && logStartOffset >= earlier.logStartOffset;
        }

        /** Whether a fetch with this broker epoch was sent before the follower registered again. */
        boolean isNewerThan(long fetchBrokerEpoch) {
            return fetchBrokerEpoch != -1 && fetchBrokerEpoch < brokerEpoch;
        }
    }

    private final int brokerId;
    private volatile Progress progress;
    private volatile boolean isFull;

    public Replica(int brokerId, Progress progress) {
        this.brokerId = brokerId;
        this.progress = progress;
    }

    public int brokerId() {
        return brokerId;
    }

    public Progress progress() {
        return progress;
    }

    /** Whether its disk was full at its last fetch. */
    boolean isFull() {
        return isFull;
    }

    synchronized void onFetch(FollowerFetch fetch, long nowMs, long leaderEndOffset) {
        isFull = fetch.isFull();
        progress = progress.onFetch(fetch, nowMs, leaderEndOffset);
    }

    synchronized void onDisagreement() {
        progress = progress.onDisagreement();
    }

    /**
     * Makes up for the fetches that did not visit an {@link InSyncSet#idleFollower idle follower}. Thread-safe.
     *
     * @param lastFetchMs the last of them. The follower was at the leader's log end until then
     * @param fetchBrokerEpoch the registration under which they were sent
     */
    public synchronized void onIdleUntil(long lastFetchMs, long fetchBrokerEpoch) {
        Progress known = progress;
        if (!known.isNewerThan(fetchBrokerEpoch)) {
            progress = new Progress(
                    known.logStartOffset,
                    known.logEndOffset,
                    known.lastFetchLeaderEndOffset,
                    Math.max(known.lastFetchTimeMs, lastFetchMs),
                    Math.max(known.lastCaughtUpTimeMs, lastFetchMs),
                    known.brokerEpoch);
        }
    }

    /** The broker and its log end offset, for logs. */
    @Override
    public String toString() {
        return brokerId + "@" + progress.logEndOffset();
    }
}
