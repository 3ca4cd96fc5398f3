package io.barnabas.storage.log;

import io.barnabas.common.InternalTopics;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.CorruptRecordException;
import io.barnabas.storage.file.PlatformFiles;
import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.storage.log.epoch.LeaderEpochFileCache;
import io.barnabas.storage.log.index.CorruptIndexException;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state that the parts of a {@link UnifiedLog} share: segments, leader epochs, producers and offsets. Changes need
 * the lock.
 */
final class LogState {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.log.UnifiedLog");

    private static final String REMOTE_LOG_METADATA = "__remote_log_metadata";

    final LogLock lock;
    final LocalLog local;
    final LeaderEpochFileCache epochs;
    final ProducerState producers;
    final LogReader reader;
    final LogOffsets offsets;
    /** The offset below which records may have been acknowledged, whatever the high watermark says. */
    final AtomicLong doubtedEnd = new AtomicLong();
    /** See {@link LogTier#wasTiered}. */
    volatile boolean wasTiered;

    private volatile boolean closed;
    private volatile Runnable missingFileListener = () -> {};
    /** The version of the segments' layout, which is odd while a segment is replaced. */
    private volatile int layout;

    LogState(LocalLog local, LeaderEpochFileCache epochs, ProducerState producers, long logStartOffset) {
        this.lock = new LogLock(local.context().logDir().watch());
        this.local = local;
        this.epochs = epochs;
        this.producers = producers;
        this.reader = new LogReader(local);
        this.offsets = new LogOffsets(local, producers.manager(), reader, logStartOffset);
    }

    TopicPartition topicPartition() {
        return local.context().topicPartition();
    }

    LogDir logDir() {
        return local.context().logDir();
    }

    /** Whether coordinators keep their state here. */
    boolean isInternal() {
        return InternalTopics.contains(topicPartition().topic());
    }

    /** Whether its records may use the reserve of a full volume. Without the tier's metadata, no segment could leave that volume. */
    boolean mayUseReserve() {
        return isInternal() || isTierMetadata();
    }

    boolean isTierMetadata() {
        return topicPartition().topic().equals(REMOTE_LOG_METADATA);
    }

    long logStartOffset() {
        return offsets.logStartOffset();
    }

    long localStartOffset() {
        return offsets.localStartOffset();
    }

    /** Whether some records are only in tiered storage. */
    boolean hasRemoteRecords() {
        return logStartOffset() < localStartOffset();
    }

    /** Whether the log's segments should be copied to tiered storage. */
    boolean isTierEnabled() {
        return isTierEnabled(topicPartition().topic(), local.config());
    }

    static boolean isTierEnabled(String topic, LogConfig config) {
        return config.tiered() && mayBeTiered(topic);
    }

    static boolean mayBeTiered(String topic) {
        return !InternalTopics.contains(topic) && !topic.equals(REMOTE_LOG_METADATA);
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

    /** Moves the local start past records that stay in tiered storage. The log start offset and the leader epochs stay. */
    void moveLocalStartOffset(long offset) throws IOException {
        List<EpochEntry> covering = epochsFromLocalStart();
        if (!covering.equals(epochs.epochEntries())) {
            epochs.restore(covering);
        }
        offsets.moveLocalStartOffset(offset);
        local.gaps().removeBelow(local.directory(), offset);
    }

    long logEndOffset() {
        return local.logEndOffset().messageOffset();
    }

    long highWatermark() {
        return offsets.highWatermark().messageOffset();
    }

    /** Moves the log's start past records that were deleted. */
    void moveLogStartOffset(long offset) throws IOException {
        epochs.truncateFromStart(offset);
        producers.manager().onLogStartOffsetIncremented(offset);
        offsets.moveLogStartOffset(offset);
        local.gaps().removeBelow(local.directory(), offset);
    }

    /** Changes segments. The high watermark or the start of an open transaction may lie in them, and have another position now. */
    void changeLayout(PlatformFiles.Change change) throws IOException {
        int before = layout;
        layout = before + 1;
        try {
            change.run();
        } finally {
            offsets.forgetPositions();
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
        int before = layout;
        layout = before + 2;
    }

    /** See {@link PartitionLog#read}. */
    FetchDataInfo read(long startOffset, int maxBytes, FetchIsolation isolation, boolean minOneMessage) {
        try {
            return readFiles("reading from", () -> {
                throwIfBelowStart(startOffset);
                return reader.read(startOffset, maxBytes, minOneMessage, offsets.readLimit(isolation), isolation);
            });
        } catch (ApiException e) {
            // Local retention may have deleted the segment during the read.
            throwIfOnlyRemote(startOffset);
            throw e;
        }
    }

    private void throwIfOnlyRemote(long offset) {
        if (offsets.isOnlyRemote(offset)) {
            throw new ApiException(
                    Errors.OFFSET_MOVED_TO_TIERED_STORAGE,
                    "Offset " + offset + " of " + topicPartition() + " is only in tiered storage");
        }
    }

    void throwIfBelowStart(long offset) {
        throwIfOnlyRemote(offset);
        if (offset < logStartOffset()) {
            throw new ApiException(
                    Errors.OFFSET_OUT_OF_RANGE,
                    "Received request for offset " + offset + " for partition " + topicPartition()
                            + ", but we only have log segments from offset " + logStartOffset() + " to "
                            + logEndOffset() + ".");
        }
    }

    /**
     * Reads without the lock. Files that are truncated, renamed or deleted during the read look damaged, so a failed
     * read is repeated with the lock. Only a failure with the lock is reported as a disk failure.
     */
    <T> T readFiles(String what, FileRead<T> read) {
        try {
            int before = layout;
            T result = read.run();
            if (before % 2 == 0 && before == layout) {
                return result;
            }
        } catch (IOException | CorruptIndexException | CorruptRecordException e) {
            LOG.debug("Error while {} {}: it is tried again", what, topicPartition(), e);
        }
        lock.lock();
        try {
            return read.run();
        } catch (IOException e) {
            throw failed("Error while " + what + " " + topicPartition(), e);
        } catch (CorruptIndexException e) {
            // It may have been emptied together with its segment.
            missingFileListener.run();
            throw e;
        } finally {
            lock.unlock();
        }
    }

    /** Marks the log as closed. Nothing is appended any more, and failures of the disk no longer count. */
    void close() {
        closed = true;
    }

    boolean isClosed() {
        return closed;
    }

    void throwIfClosed() {
        if (closed || logDir().isOffline()) {
            throw new ApiException(
                    Errors.KAFKA_STORAGE_ERROR,
                    "The log for partition " + topicPartition() + " is " + (closed ? "closed" : "offline"));
        }
    }

    void setMissingFileListener(Runnable listener) {
        missingFileListener = listener;
    }

    /** The exception for a failure of the disk. It takes the log directory offline, unless the log is closed or only lacks a file. */
    ApiException failed(String what, IOException cause) {
        if (closed) {
            return new ApiException(
                    Errors.KAFKA_STORAGE_ERROR, "The log for partition " + topicPartition() + " is closed", cause);
        }
        boolean isEmptied =
                cause instanceof EOFException && local.segments().all().stream().anyMatch(local.gaps()::isEmptied);
        if (isEmptied || logDir().isOnlyFileMissing(local.directory(), cause)) {
            missingFileListener.run();
            // Like a lack of file descriptors, it has left the log consistent, and the caller can try again.
            String missing = isEmptied ? "the content of a segment" : cause.getMessage();
            return new DiskFullException(what + ": " + missing + " is missing", cause);
        }
        return logDir().failed(what, cause);
    }
}
