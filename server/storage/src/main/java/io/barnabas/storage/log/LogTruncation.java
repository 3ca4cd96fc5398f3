package io.barnabas.storage.log;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.storage.file.PlatformFiles;
import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.storage.log.epoch.LeaderEpochFileCache;
import io.barnabas.storage.log.segment.LogSegment;
import io.barnabas.storage.producer.CorruptSnapshotException;
import io.barnabas.storage.producer.ProducerSnapshotFile;
import io.barnabas.storage.producer.ProducerStateEntry;
import io.barnabas.storage.space.FileDescriptors;
import io.barnabas.storage.space.NoSpace;
import io.barnabas.storage.space.NoSpace.ForceFailedException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes records at the end of a log that the partition's leader does not have.
 *
 * <p>Records below the high watermark may have been acknowledged, so a follower calls {@link #setAsideFrom} before it truncates. For
 * example, a log ends at 120 and has the high watermark 100. If it must end at 110, the offsets 110 to 119 are deleted. If it must end at
 * 90, as after an unclean election, the offsets 90 to 119 are moved into a stray directory, where an operator can still read them.
 */
public final class LogTruncation {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.log.UnifiedLog");
    private static final int MIN_FREE_DESCRIPTORS = 8;

    private final LogLock lock;
    private final LocalLog local;
    private final LogOffsets offsets;
    private final LeaderEpochFileCache epochs;
    private final ProducerState producers;
    private final TierEpochs tierEpochs;
    private final SegmentDeleter deleter;
    private final SegmentReplacements replacements;
    private volatile PlatformFiles.Change checkpointer = () -> {};
    private final AtomicInteger truncations = new AtomicInteger();
    /**
     * The offset below which records may have been acknowledged, even if they are above the high watermark. A follower's high watermark
     * lags behind the leader's, and acks=1 does not wait for it at all. It is 0 until {@link #doubtTail} is called.
     */
    private final AtomicLong doubtedEnd = new AtomicLong();

    @GuardedBy("lock")
    private long lowestOffset = Long.MAX_VALUE;

    @GuardedBy("lock")
    private boolean warnedOfWait;

    LogTruncation(
            LogLock lock,
            LocalLog local,
            LogOffsets offsets,
            LeaderEpochFileCache epochs,
            ProducerState producers,
            TierEpochs tierEpochs,
            SegmentDeleter deleter,
            SegmentReplacements replacements) {
        this.lock = lock;
        this.local = local;
        this.offsets = offsets;
        this.epochs = epochs;
        this.producers = producers;
        this.tierEpochs = tierEpochs;
        this.deleter = deleter;
        this.replacements = replacements;
    }

    /** Sets the action that writes the log's recovery point to the checkpoint file, after a truncation has lowered it. */
    public void setCheckpointer(PlatformFiles.Change action) {
        checkpointer = action;
    }

    /** Treats all present records as possibly acknowledged. See {@link PartitionLog#doubtTail}. */
    void doubtTail() {
        doubtedEnd.set(local.logEndOffset());
    }

    /** Makes the copy in another log directory doubt the same records. */
    public void passDoubtTo(LogTruncation copy) {
        copy.doubtedEnd.set(doubtedEnd.get());
    }

    /** Moves possibly acknowledged records into a stray directory. See {@link PartitionLog#setAsideFrom}. */
    void setAsideFrom(long offset, Optional<Uuid> topicId) {
        lock.lock();
        try {
            // The oldest segments may be missing.
            long start =
                    Math.max(offsets.logStartOffset(), local.segments().first().baseOffset());
            long from = Math.max(offset, start);
            long end = local.logEndOffset();
            long highWatermark = offsets.highWatermark();
            if (from >= Math.min(end, Math.max(highWatermark, doubtedEnd.get()))) {
                if (offsets.isOnlyRemote(offset)) {
                    // The records stay in the tier. Their leader epochs and producers must leave the log all the same.
                    truncateTo(offset, null);
                }
                return;
            }
            local.throwIfClosed();
            throwIfShortOfDescriptors();
            StrayTail tail = new StrayTail(local, topicId, from);
            boolean done = local.logDir().strays().tryChange(tail.directory(), () -> {
                tail.create();
                truncateTo(from, tail);
                // This only removes the gap at the start, if there is one.
                truncateTo(Math.max(offset, offsets.logStartOffset()), null);
            });
            if (!done) {
                throw new DiskFullException(tail.directory() + " is being rewritten", null);
            }
            LOG.warn(
                    "{} Set the offsets {} to {} aside in {}. The leader may lack them, and they may have been"
                            + " acknowledged (high watermark {}). See \"Stray logs\" in docs/repair/disks.md",
                    local.logIdent(),
                    from,
                    end - 1,
                    tail.directory(),
                    highWatermark);
        } catch (DiskFullException e) {
            if (!warnedOfWait) {
                warnedOfWait = true;
                LOG.warn("{} Cannot set records aside yet: {}", local.logIdent(), e.getMessage());
            }
            throw e;
        } catch (IOException e) {
            throw local.failed("Error while setting records of " + local.topicPartition() + " aside", e);
        } finally {
            lock.unlock();
        }
    }

    /** Deletes the records from an offset on. */
    void truncateTo(long targetOffset) {
        truncateTo(targetOffset, null);
    }

    /**
     * Removes the records from an offset on.
     *
     * @param tail takes the whole segments; null if they are deleted
     */
    private void truncateTo(long offset, @Nullable StrayTail tail) {
        long targetOffset = local.gaps().truncationPoint(offset);
        lock.lock();
        try {
            if (targetOffset < 0) {
                throw new IllegalArgumentException("Cannot truncate partition " + local.topicPartition()
                        + " to a negative offset (" + targetOffset + ").");
            }
            if (targetOffset >= local.logEndOffset()) {
                // A leader that was elected and deposed before it appended leaves an epoch at the end of its log.
                epochs.truncateFromEnd(local.logEndOffset());
                return;
            }
            throwIfShortOfDescriptors();
            LogSegment last = local.segments().floor(targetOffset);
            if (last != null) {
                // Throws at damage, before anything has changed.
                last.translateOffset(targetOffset);
            }
            // For example, the log starts at 0, its local segments start at 500, and the target is 300. An empty log at
            // 300 would have the log start offset 300. If this replica became the leader, it would delete the remote
            // segments below 300. So it starts again at 0.
            long restartOffset = offsets.isOnlyRemote(targetOffset) ? offsets.logStartOffset() : targetOffset;
            lowerRecoveryPoint(restartOffset);
            LOG.info("{} Truncating to offset {}", local.logIdent(), restartOffset);
            if (local.segments().first().baseOffset() > targetOffset) {
                restartAt(restartOffset);
                return;
            }
            removeSegmentsAbove(targetOffset, tail);
            local.truncateTo(targetOffset);
            local.gaps().removeFrom(local.directory(), targetOffset);
            epochs.truncateFromEnd(targetOffset);
            if (offsets.logStartOffset() > targetOffset) {
                offsets.moveLogStartOffset(targetOffset);
            }
            onTruncated(targetOffset);
        } catch (IOException e) {
            throw failed("Error while truncating log to offset " + targetOffset + " for " + local.topicPartition(), e);
        } finally {
            lock.unlock();
        }
    }

    /** Deletes all records. The log continues at this offset. */
    void truncateFullyAndStartAt(long newOffset) {
        lock.lock();
        try {
            throwIfShortOfDescriptors();
            lowerRecoveryPoint(newOffset);
            LOG.info("{} Truncate and start at offset {}", local.logIdent(), newOffset);
            restartAt(newOffset);
        } catch (IOException e) {
            throw failed("Error while truncating the entire log for " + local.topicPartition(), e);
        } finally {
            lock.unlock();
        }
    }

    /** See {@link PartitionLog#startFromTier}. After a crash the log is the old one, an empty one, or the new one. */
    void startFromTier(long logStartOffset, TierStart start) {
        List<ProducerStateEntry> tierProducers = producersOf(start);
        List<EpochEntry> older = new ArrayList<>(start.epochs());
        older.removeIf(entry -> entry.startOffset() >= start.offset());
        LeaderEpochFileCache.raiseStart(older, logStartOffset);
        lock.lock();
        try {
            truncateFullyAndStartAt(logStartOffset);
            if (start.offset() <= logStartOffset) {
                return;
            }
            // The producer snapshot and the leader epochs must be durable before the segment at the new offset exists,
            // because no local batch could restore them. A crash in between does no harm: the log is still empty, and
            // loading it drops the snapshot and the epochs, which lie above its end.
            PlatformFiles.flushDirectory(local.directory());
            producers.snapshots().put(start.offset(), tierProducers);
            epochs.restore(older);
            epochs.flush();
            tierEpochs.keep(start.offset());
            PlatformFiles.flushDirectory(local.directory());
            List<LogSegment> gone = local.truncateFullyAndStartAt(start.offset());
            offsets.moveLocalStartOffset(start.offset());
            deleter.delete(gone);
            local.onRestarted(start.offset());
            onTruncated(0);
            LOG.info(
                    "{} Continuing at offset {}. The older records are in tiered storage",
                    local.logIdent(),
                    start.offset());
        } catch (IOException e) {
            // The log must not go on with epochs for records that it does not have.
            forgetEpochsAboveEnd(e);
            throw failed("Error while starting the log of " + local.topicPartition() + " from tiered storage", e);
        } finally {
            lock.unlock();
        }
    }

    private List<ProducerStateEntry> producersOf(TierStart start) {
        try {
            ByteBuffer snapshot = start.producerSnapshot();
            return snapshot.hasRemaining() ? ProducerSnapshotFile.parse(snapshot.slice()) : List.of();
        } catch (CorruptSnapshotException e) {
            throw new ApiException(
                    Errors.CORRUPT_MESSAGE,
                    "The producer snapshot for offset " + start.offset() + " is damaged: " + e.getMessage());
        }
    }

    private void forgetEpochsAboveEnd(IOException failure) {
        try {
            epochs.truncateFromEnd(local.logEndOffset());
            producers.rebuild(local.segments(), local.logEndOffset());
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
    }

    /**
     * The lowest offset that the log was truncated to since the last call. A copy of the log must be truncated as well.
     *
     * @return 0 when all records were deleted, {@code Long.MAX_VALUE} when the log was not truncated
     */
    public long takeLowestOffset() {
        lock.lock();
        try {
            long lowest = lowestOffset;
            lowestOffset = Long.MAX_VALUE;
            return lowest;
        } finally {
            lock.unlock();
        }
    }

    int truncations() {
        return truncations.get();
    }

    /**
     * Lowers the recovery point and checkpoints it, before any segment changes. Recovery does not check the records below the checkpointed
     * point. For example, the point is 100, the log is truncated to 80, and new records are appended up to 110. With the old checkpoint,
     * the recovery after a power failure would trust the offsets 80 to 99, although their new records were never flushed.
     */
    private void lowerRecoveryPoint(long offset) throws IOException {
        local.updateRecoveryPoint(Math.min(local.recoveryPoint(), offset));
        checkpointer.run();
    }

    private void throwIfShortOfDescriptors() {
        if (FileDescriptors.PROCESS.free() < MIN_FREE_DESCRIPTORS) {
            throw LogDir.withoutDescriptors("The log of " + local.topicPartition() + " cannot be truncated", null);
        }
    }

    /**
     * Returns the exception for a failed truncation, in which a lack of file descriptors counts as a disk failure. A truncation that has
     * begun cannot wait: segments, indexes and producers no longer match.
     */
    private ApiException failed(String what, IOException cause) {
        return local.failed(
                what, NoSpace.lacksDescriptors(cause) ? new ForceFailedException(cause.toString(), cause) : cause);
    }

    /** Removes the segments above the offset, from the end backwards, so that a crash leaves no hole in the log. */
    private void removeSegmentsAbove(long offset, @Nullable StrayTail tail) throws ForceFailedException {
        try {
            List<LogSegment> gone = local.removeSegmentsAbove(offset);
            if (tail == null) {
                // A log that is emptied is copied again at once. With the usual delay, the disk would need room for
                // both copies.
                boolean empties = offset <= offsets.logStartOffset();
                deleter.delete(gone, empties ? 0 : local.config().fileDeleteDelayMs());
            } else {
                tail.take(gone);
                deleter.deleteMarked(gone, gone);
            }
        } catch (IOException e) {
            // Even on a disk that is only full, the segments and their files no longer match.
            throw new ForceFailedException(e.toString(), e);
        }
    }

    @GuardedBy("lock")
    private void restartAt(long newOffset) throws IOException {
        tierEpochs.delete();
        List<LogSegment> gone = local.truncateFullyAndStartAt(newOffset);
        deleter.delete(gone);
        local.gaps().removeFrom(local.directory(), 0);
        epochs.clearAndFlush();
        local.onRestarted(newOffset);
        producers.snapshots().truncateFullyAndStartAt(producers.manager(), newOffset);
        offsets.moveLogStartOffset(newOffset);
        offsets.moveLocalStartOffset(0);
        onTruncated(0);
    }

    @GuardedBy("lock")
    private void onTruncated(long offset) throws IOException {
        lowestOffset = Math.min(lowestOffset, offset);
        doubtedEnd.accumulateAndGet(offset, Math::min);
        warnedOfWait = false;
        truncations.incrementAndGet();
        offsets.onTruncated();
        long end = local.logEndOffset();
        producers.rebuild(local.segments(), end);
        // The position of the old high watermark may be gone even if the offset still exists.
        offsets.updateHighWatermark(new LogOffsetMetadata(Math.min(offsets.highWatermark(), end)));
        replacements.onTruncated();
    }
}
