package io.barnabas.feature.group.rules.common;

import java.util.concurrent.TimeUnit;

/**
 * The estimated heap of a group and its members. The largest recent size stays counted when members leave. So other groups cannot take
 * that heap, and members that restart can always return.
 */
public final class GroupHeap {
    /** The least time for which heap stays counted after its last use. */
    private static final long HOLD_MS = TimeUnit.HOURS.toMillis(1);

    private long bytes;
    private long countedBytes;

    /** The largest size since {@link #periodStartMs}. */
    private long recentBytes;

    private long periodStartMs;

    /** The bytes that the group has in the shard's account. */
    public long countedBytes() {
        return countedBytes;
    }

    /** Changes the size, and returns the change of the counted bytes. */
    public long add(long change) {
        long more = Math.max(0, uncounted(change));
        bytes += change;
        countedBytes += more;
        recentBytes = Math.max(recentBytes, bytes);
        return more;
    }

    /** The part of this growth that is not counted already. It is zero or negative if the growth needs no room. */
    public long uncounted(long moreBytes) {
        return bytes + moreBytes - countedBytes;
    }

    /** Releases the heap that has been unused for at least an hour, and returns the change of the counted bytes. */
    public long releaseUnused(long nowMs) {
        if (nowMs - periodStartMs < HOLD_MS) {
            return 0;
        }
        long change = recentBytes - countedBytes;
        countedBytes = recentBytes;
        recentBytes = bytes;
        periodStartMs = nowMs;
        return change;
    }
}
