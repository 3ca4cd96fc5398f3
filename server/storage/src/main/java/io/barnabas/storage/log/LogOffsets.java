package io.barnabas.storage.log;

import io.barnabas.storage.producer.ProducerStateManager;
import java.io.IOException;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The offsets that limit reads: log start offset, last stable offset and high watermark. Changes need the log's lock.
 * Reads are safe from any thread.
 */
final class LogOffsets {
    private final LocalLog local;
    private final ProducerStateManager producers;
    private final LogReader reader;
    private volatile long logStartOffset;

    /** The offset below which the records that are not deleted are only in tiered storage. 0 in a log that was never tiered. */
    private volatile long remoteEnd;

    private final AtomicReference<LogOffsetMetadata> highWatermark;

    /** The first unstable offset; null while no transaction holds back {@code read_committed}. */
    private final AtomicReference<LogOffsetMetadata> firstUnstableOffset = new AtomicReference<>();

    /** The time at which the first unstable offset became the present one, ms since the epoch. */
    private volatile long unstableSinceMs;

    LogOffsets(LocalLog local, ProducerStateManager producers, LogReader reader, long logStartOffset) {
        this.local = local;
        this.producers = producers;
        this.reader = reader;
        this.logStartOffset = logStartOffset;
        this.highWatermark = new AtomicReference<>(new LogOffsetMetadata(logStartOffset));
        updateFirstUnstableOffset();
    }

    long logStartOffset() {
        return logStartOffset;
    }

    long localStartOffset() {
        return Math.max(logStartOffset, remoteEnd);
    }

    /** Whether the offset lies between the log start offset and the local start offset. */
    boolean isOnlyRemote(long offset) {
        return offset < remoteEnd && offset >= logStartOffset;
    }

    /** Moves the local start offset, up or down; the high watermark is never below it. */
    void moveLocalStartOffset(long offset) {
        remoteEnd = offset;
        if (highWatermark.get().messageOffset() < offset) {
            updateHighWatermark(new LogOffsetMetadata(offset));
        }
    }

    LogOffsetMetadata highWatermark() {
        return highWatermark.get();
    }

    long lastStableOffset() {
        // The high watermark first. If it were read later, it could be above a transaction that has begun meanwhile.
        long high = highWatermark.get().messageOffset();
        LogOffsetMetadata unstable = firstUnstableOffset.get();
        return unstable != null && unstable.messageOffset() < high ? unstable.messageOffset() : high;
    }

    /** Moves the high watermark, up or down, but within the log. */
    void updateHighWatermark(LogOffsetMetadata offset) {
        LogOffsetMetadata end = local.logEndOffset();
        LogOffsetMetadata next = offset;
        if (offset.messageOffset() < localStartOffset()) {
            next = new LogOffsetMetadata(localStartOffset());
        } else if (offset.messageOffset() >= end.messageOffset()) {
            next = end;
        }
        highWatermark.set(next);
        producers.onHighWatermarkUpdated(next.messageOffset());
        updateFirstUnstableOffset();
    }

    /** Moves the start; the high watermark is never below it. */
    void moveLogStartOffset(long offset) {
        logStartOffset = offset;
        if (highWatermark.get().messageOffset() < offset) {
            updateHighWatermark(new LogOffsetMetadata(offset));
        } else {
            updateFirstUnstableOffset();
        }
    }

    /** Updates the start of the first transaction that is open or not fully replicated. */
    void updateFirstUnstableOffset() {
        OptionalLong unstable = producers.firstUnstableOffset();
        if (unstable.isEmpty()) {
            firstUnstableOffset.set(null);
            return;
        }
        long offset = Math.max(unstable.getAsLong(), logStartOffset);
        LogOffsetMetadata known = firstUnstableOffset.get();
        if (known == null || known.messageOffset() != offset) {
            unstableSinceMs = local.context().time().milliseconds();
            firstUnstableOffset.set(new LogOffsetMetadata(offset));
        }
    }

    /** Forgets the positions of the read limits on disk, so that the next read looks them up again. */
    void forgetPositions() {
        highWatermark.set(new LogOffsetMetadata(highWatermark.get().messageOffset()));
        LogOffsetMetadata unstable = firstUnstableOffset.get();
        if (unstable != null) {
            firstUnstableOffset.set(new LogOffsetMetadata(unstable.messageOffset()));
        }
    }

    /** Whether the same transaction has held back {@code read_committed} for longer than this time. */
    boolean isUnstableFor(long ms) {
        return firstUnstableOffset.get() != null && local.context().time().milliseconds() - unstableSinceMs > ms;
    }

    /** The end of a read, perhaps without its position on disk. */
    LogOffsetMetadata knownLimit(FetchIsolation isolation) {
        if (isolation == FetchIsolation.LOG_END) {
            return local.logEndOffset();
        }
        LogOffsetMetadata high = highWatermark.get();
        LogOffsetMetadata unstable = isolation == FetchIsolation.TXN_COMMITTED ? firstUnstableOffset.get() : null;
        return unstable != null && unstable.messageOffset() < high.messageOffset() ? unstable : high;
    }

    /** The end of a read with its position on disk, which is looked up at most once. */
    LogOffsetMetadata readLimit(FetchIsolation isolation) throws IOException {
        LogOffsetMetadata limit = knownLimit(isolation);
        if (!limit.messageOffsetOnly()) {
            return limit;
        }
        LogOffsetMetadata located = reader.locate(limit.messageOffset());
        if (!highWatermark.compareAndSet(limit, located)) {
            firstUnstableOffset.compareAndSet(limit, located);
        }
        return located;
    }
}
