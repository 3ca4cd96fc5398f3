package io.barnabas.server.fetcher;

import io.barnabas.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** The progress of a followed partition, for metrics, the throttle and the broker's report of problems. Thread-safe. */
final class FetchProgress {
    private volatile long lag;
    private volatile boolean caughtUp;
    private volatile @Nullable Errors repeatedError;

    /** @param caughtUp whether the partition counts as caught up until the first response */
    FetchProgress(boolean caughtUp) {
        this.caughtUp = caughtUp;
    }

    /** Notes that the log has all records of a response. */
    void onResponse(long leaderHighWatermark, long logEndOffset) {
        lag = Math.max(0, leaderHighWatermark - logEndOffset);
        caughtUp = lag == 0;
        repeatedError = null;
    }

    void onStuck(Errors error) {
        repeatedError = error;
    }

    /** The lag behind the leader's high watermark after the last response, in offsets. */
    long lag() {
        return lag;
    }

    /** Whether the log had everything up to the leader's high watermark after the last response. */
    boolean isCaughtUp() {
        return caughtUp;
    }

    /** The error that has long kept the partition from making progress, or null. */
    @Nullable
    Errors repeatedError() {
        return repeatedError;
    }
}
