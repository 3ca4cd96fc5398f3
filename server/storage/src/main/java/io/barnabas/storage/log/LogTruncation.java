package io.barnabas.storage.log;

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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes records at the end of a log that the partition's leader does not have. */
final class LogTruncation {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.log.UnifiedLog");
    private static final int MIN_FREE_DESCRIPTORS = 8;

    private final LogState log;
    private final LocalLog local;
    private final SegmentDeleter deleter;
    private final SegmentReplacements replacements;
    private volatile PlatformFiles.Change checkpointer = () -> {};
    private final AtomicInteger truncations = new AtomicInteger();
    private long lowestOffset = Long.MAX_VALUE;

    LogTruncation(LogState log, SegmentDeleter deleter, SegmentReplacements replacements) {
        this.log = log;
        this.local = log.local;
        this.deleter = deleter;
        this.replacements = replacements;
    }

    void setCheckpointer(PlatformFiles.Change action) {
        checkpointer = action;
    }

    /** Treats all present records as possibly acknowledged. See {@link PartitionLog#doubtTail}. */
    void doubtTail() {
        log.doubtedEnd.set(log.logEndOffset());
    }

    /** Moves possibly acknowledged records into a stray directory. See {@link PartitionLog#setAsideFrom}. */
    void setAsideFrom(long offset, Optional<Uuid> topicId) {
        log.lock.lock();
        try {
            // The oldest segments may be missing.
            long start = Math.max(log.logStartOffset(), local.segments().first().baseOffset());
            long from = Math.max(offset, start);
            long end = log.logEndOffset();
            long highWatermark = log.highWatermark();
            if (from >= Math.min(end, Math.max(highWatermark, log.doubtedEnd.get()))) {
                if (log.offsets.isOnlyRemote(offset)) {
                    // The records stay in the tier. Their leader epochs and producers must leave the log all the same.
                    truncateTo(offset, null);
                }
                return;
            }
            log.throwIfClosed();
            throwIfShortOfDescriptors();
            StrayTail tail = new StrayTail(log, topicId, from);
            boolean done = log.logDir().strays().tryChange(tail.directory(), () -> {
                tail.create();
                truncateTo(from, tail);
                // This only removes the gap at the start, if there is one.
                truncateTo(Math.max(offset, log.logStartOffset()), null);
            });
            if (!done) {
                throw new ApiException(Errors.KAFKA_STORAGE_ERROR, tail.directory() + " is being rewritten");
            }
            LOG.warn(
                    "{} Set the offsets {} to {} aside in {}. The leader lacks them, but they may have been"
                            + " acknowledged (high watermark {}). See \"Stray logs\" in docs/storage.md",
                    local.logIdent(),
                    from,
                    end - 1,
                    tail.directory(),
                    highWatermark);
        } catch (IOException e) {
            throw log.failed("Error while setting records of " + log.topicPartition() + " aside", e);
        } finally {
            log.lock.unlock();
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
    private void truncateTo(long offset, StrayTail tail) {
        long targetOffset = local.gaps().truncationPoint(offset);
        log.lock.lock();
        try {
            if (targetOffset < 0) {
                throw new IllegalArgumentException("Cannot truncate partition " + log.topicPartition()
                        + " to a negative offset (" + targetOffset + ").");
            }
            if (targetOffset >= log.logEndOffset()) {
                // A leader that was elected and deposed before it appended leaves an epoch at the end of its log.
                log.epochs.truncateFromEnd(log.logEndOffset());
                return;
            }
            throwIfShortOfDescriptors();
            LogSegment last = local.segments().floor(targetOffset);
            if (last != null) {
                // Throws at damage, before anything has changed.
                last.translateOffset(targetOffset);
            }
            // A log that started at an offset in the tier would delete the older remote segments as a leader.
            long restartOffset = log.offsets.isOnlyRemote(targetOffset) ? log.logStartOffset() : targetOffset;
            lowerRecoveryPoint(restartOffset);
            LOG.info("{} Truncating to offset {}", local.logIdent(), restartOffset);
            if (local.segments().first().baseOffset() > targetOffset) {
                restartAt(restartOffset);
                return;
            }
            removeSegmentsAbove(targetOffset, tail);
            local.truncateTo(targetOffset);
            local.gaps().removeFrom(local.directory(), targetOffset);
            log.epochs.truncateFromEnd(targetOffset);
            if (log.logStartOffset() > targetOffset) {
                log.offsets.moveLogStartOffset(targetOffset);
            }
            onTruncated(targetOffset);
        } catch (IOException e) {
            throw failed("Error while truncating log to offset " + targetOffset + " for " + log.topicPartition(), e);
        } finally {
            log.lock.unlock();
        }
    }

    /** Deletes all records. The log continues at this offset. */
    void truncateFullyAndStartAt(long newOffset) {
        log.lock.lock();
        try {
            throwIfShortOfDescriptors();
            lowerRecoveryPoint(newOffset);
            LOG.info("{} Truncate and start at offset {}", local.logIdent(), newOffset);
            restartAt(newOffset);
        } catch (IOException e) {
            throw failed("Error while truncating the entire log for " + log.topicPartition(), e);
        } finally {
            log.lock.unlock();
        }
    }

    /** See {@link PartitionLog#startFromTier}. After a crash the log is the old one, an empty one, or the new one. */
    void startFromTier(long logStartOffset, TierStart start) {
        List<ProducerStateEntry> producers = producersOf(start);
        List<EpochEntry> epochs = new ArrayList<>(start.epochs());
        epochs.removeIf(entry -> entry.startOffset() >= start.offset());
        LeaderEpochFileCache.raiseStart(epochs, logStartOffset);
        log.lock.lock();
        try {
            truncateFullyAndStartAt(logStartOffset);
            if (start.offset() <= logStartOffset) {
                return;
            }
            // A start removes the snapshot and the epochs again while they lie above the end of the empty log.
            PlatformFiles.flushDirectory(local.directory());
            log.producers.snapshots().put(start.offset(), producers);
            log.epochs.restore(epochs);
            log.epochs.flush();
            TierEpochs.keep(log, start.offset());
            PlatformFiles.flushDirectory(local.directory());
            List<LogSegment> gone = local.truncateFullyAndStartAt(start.offset());
            log.offsets.moveLocalStartOffset(start.offset());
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
            throw failed("Error while starting the log of " + log.topicPartition() + " from tiered storage", e);
        } finally {
            log.lock.unlock();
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
            log.epochs.truncateFromEnd(log.logEndOffset());
            log.producers.rebuild(local.segments(), log.logEndOffset());
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
    }

    /** Returns the lowest offset of a truncation since the last call. See {@link UnifiedLog#takeTruncation}. */
    long takeLowestOffset() {
        log.lock.lock();
        try {
            long lowest = lowestOffset;
            lowestOffset = Long.MAX_VALUE;
            return lowest;
        } finally {
            log.lock.unlock();
        }
    }

    int truncations() {
        return truncations.get();
    }

    /**
     * Lowers the recovery point and checkpoints it. This comes first, so that recovery checks everything that a crash may leave half done.
     */
    private void lowerRecoveryPoint(long offset) throws IOException {
        local.updateRecoveryPoint(Math.min(local.recoveryPoint(), offset));
        checkpointer.run();
    }

    private void throwIfShortOfDescriptors() {
        if (FileDescriptors.PROCESS.free() < MIN_FREE_DESCRIPTORS) {
            throw LogDir.withoutDescriptors("The log of " + log.topicPartition() + " cannot be truncated", null);
        }
    }

    /**
     * Returns the exception for a failed truncation, in which a lack of file descriptors counts as a disk failure. A truncation that has
     * begun cannot wait: segments, indexes and producers no longer match.
     */
    private ApiException failed(String what, IOException cause) {
        return log.failed(
                what, NoSpace.lacksDescriptors(cause) ? new ForceFailedException(cause.toString(), cause) : cause);
    }

    /** Removes the segments above the offset, from the end backwards, so that a crash leaves no hole in the log. */
    private void removeSegmentsAbove(long offset, StrayTail tail) throws ForceFailedException {
        try {
            List<LogSegment> gone = local.removeSegmentsAbove(offset);
            if (tail == null) {
                deleter.delete(gone);
            } else {
                tail.take(gone);
                deleter.deleteMarked(gone, gone);
            }
        } catch (IOException e) {
            // Even on a disk that is only full, the segments and their files no longer match.
            throw new ForceFailedException(e.toString(), e);
        }
    }

    private void restartAt(long newOffset) throws IOException {
        TierEpochs.delete(log);
        List<LogSegment> gone = local.truncateFullyAndStartAt(newOffset);
        deleter.delete(gone);
        local.gaps().removeFrom(local.directory(), 0);
        log.epochs.clearAndFlush();
        local.onRestarted(newOffset);
        log.producers.snapshots().truncateFullyAndStartAt(log.producers.manager(), newOffset);
        log.offsets.moveLogStartOffset(newOffset);
        log.offsets.moveLocalStartOffset(0);
        onTruncated(0);
    }

    private void onTruncated(long offset) throws IOException {
        lowestOffset = Math.min(lowestOffset, offset);
        log.doubtedEnd.accumulateAndGet(offset, Math::min);
        truncations.incrementAndGet();
        log.onTruncated();
        long end = log.logEndOffset();
        log.producers.rebuild(local.segments(), end);
        // The position of the old high watermark may be gone even if the offset still exists.
        log.offsets.updateHighWatermark(new LogOffsetMetadata(Math.min(log.highWatermark(), end)));
        replacements.onTruncated();
    }
}
