package io.barnabas.storage.log;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.storage.file.PlatformFiles;
import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.storage.log.epoch.LeaderEpochFileCache;
import io.barnabas.storage.producer.ProducerStateManager;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The offsets that limit reads: log start offset, last stable offset and high watermark. It also knows for how long a position on disk
 * stays valid. Reads are safe from any thread.
 */
final class LogOffsets {
    private final LocalLog local;
    private final LeaderEpochFileCache epochs;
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
    /** The version of the segments' layout, which is odd while a segment is replaced. */
    private volatile int layout;

    LogOffsets(
            LocalLog local,
            LeaderEpochFileCache epochs,
            ProducerStateManager producers,
            LogReader reader,
            long logStartOffset) {
        this.local = local;
        this.epochs = epochs;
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

    /** Whether some records are only in tiered storage. */
    boolean hasRemoteRecords() {
        return logStartOffset() < localStartOffset();
    }

    /**
     * The leader epochs, of which the first also covers the local offsets before it. Those have no records after a compaction, or are in a
     * format without epochs. Tiered storage finds a segment by its epoch.
     */
    List<EpochEntry> epochsFromLocalStart() {
        long start = localStartOffset();
        List<EpochEntry> known = epochs.epochEntries();
        if (known.isEmpty() || known.get(0).startOffset() <= start) {
            return known;
        }
        List<EpochEntry> extended = new ArrayList<>(known);
        extended.set(0, new EpochEntry(known.get(0).epoch(), start));
        return extended;
    }

    /** Whether the offset lies between the log start offset and the local start offset. */
    boolean isOnlyRemote(long offset) {
        return offset < remoteEnd && offset >= logStartOffset;
    }

    void throwIfOnlyRemote(long offset) {
        if (isOnlyRemote(offset)) {
            throw new ApiException(
                    Errors.OFFSET_MOVED_TO_TIERED_STORAGE,
                    "Offset " + offset + " of " + local.topicPartition() + " is only in tiered storage");
        }
    }

    void throwIfBelowStart(long offset) {
        throwIfOnlyRemote(offset);
        if (offset < logStartOffset()) {
            throw new ApiException(
                    Errors.OFFSET_OUT_OF_RANGE,
                    "Received request for offset " + offset + " for partition " + local.topicPartition()
                            + ", but we only have log segments from offset " + logStartOffset() + " to "
                            + local.logEndOffset() + ".");
        }
    }

    /** Moves the local start past records that stay in tiered storage. The log start offset and the leader epochs stay. */
    void raiseLocalStartOffset(long offset) throws IOException {
        List<EpochEntry> covering = epochsFromLocalStart();
        if (!covering.equals(epochs.epochEntries())) {
            epochs.restore(covering);
        }
        moveLocalStartOffset(offset);
        local.gaps().removeBelow(local.directory(), offset);
    }

    /** Moves the local start offset, up or down; the high watermark is never below it. */
    void moveLocalStartOffset(long offset) {
        assert local.holdsLock();
        remoteEnd = offset;
        if (highWatermark() < offset) {
            updateHighWatermark(new LogOffsetMetadata(offset));
        }
    }

    long highWatermark() {
        return requireNonNull(highWatermark.get()).messageOffset();
    }

    long lastStableOffset() {
        // The high watermark first. If it were read later, it could be above a transaction that has begun meanwhile.
        long high = highWatermark();
        LogOffsetMetadata unstable = firstUnstableOffset.get();
        return unstable != null && unstable.messageOffset() < high ? unstable.messageOffset() : high;
    }

    /** Moves the high watermark, up or down, but within the log. */
    void updateHighWatermark(LogOffsetMetadata offset) {
        assert local.holdsLock();
        LogOffsetMetadata end = local.logEndOffsetMetadata();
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

    /** Moves the log's start past records that were deleted. */
    void raiseLogStartOffset(long offset) throws IOException {
        assert local.holdsLock();
        epochs.truncateFromStart(offset);
        producers.onLogStartOffsetIncremented(offset);
        moveLogStartOffset(offset);
        local.gaps().removeBelow(local.directory(), offset);
    }

    /**
     * Makes sure that no crash brings back the epochs below the log start. Call it before a tiered log deletes segments for good. Such a log
     * takes its start from the epochs after a crash, and its readers would wait for records that are neither local nor remote.
     */
    void forgetEpochsBelowStart() throws IOException {
        assert local.holdsLock();
        epochs.writeOrDelete();
    }

    /** Moves the start; the high watermark is never below it. */
    void moveLogStartOffset(long offset) {
        assert local.holdsLock();
        logStartOffset = offset;
        if (highWatermark() < offset) {
            updateHighWatermark(new LogOffsetMetadata(offset));
        } else {
            updateFirstUnstableOffset();
        }
    }

    /** Updates the start of the first transaction that is open or not fully replicated. */
    void updateFirstUnstableOffset() {
        assert local.holdsLock();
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

    /** Changes segments. The high watermark or the start of an open transaction may lie in them, and have another position now. */
    void changeLayout(PlatformFiles.Change change) throws IOException {
        assert local.holdsLock();
        int before = layout;
        layout = before + 1;
        try {
            change.run();
        } finally {
            forgetPositions();
            layout = before + 2;
        }
    }

    /**
     * Returns the version of the segments' layout. A read without the lock is valid if this number is even before it, and the same after
     * it.
     */
    int layout() {
        return layout;
    }

    /** Makes the results of earlier reads invalid, because their records may be gone. */
    void onTruncated() {
        assert local.holdsLock();
        int before = layout;
        layout = before + 2;
    }

    /** Forgets the positions of the read limits on disk, so that the next read looks them up again. */
    private void forgetPositions() {
        highWatermark.set(new LogOffsetMetadata(highWatermark()));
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
            return local.logEndOffsetMetadata();
        }
        LogOffsetMetadata high = requireNonNull(highWatermark.get());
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
