package io.barnabas.storage.log;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.storage.encryption.TopicKey;
import io.barnabas.storage.file.PlatformFiles;
import io.barnabas.storage.log.segment.LogSegment;
import io.barnabas.storage.log.segment.LogSegments;
import io.barnabas.storage.log.segment.RollParams;
import io.barnabas.storage.log.segment.SegmentConfig;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directory of a log: its segments, their end, and whether they may still be used. {@link UnifiedLog} decides what to append, delete
 * or flush, and makes one change at a time. Reading is thread-safe.
 */
final class LocalLog {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.log.LocalLog");

    private final LogLock lock;
    private final LogContext context;
    private final LogTopicId topicId;
    private final LogSegments segments;
    private final RollMarkFiles markFiles;
    private final LogGaps gaps;
    private final TxnIndexChecksums checksums;
    private final SegmentList segmentList;
    private final EmptyBatches emptyBatches;
    private final Object directoryLock = new Object();
    private volatile Path directory;
    private volatile LogConfig config;
    /** The topic key of the log; null if the directory has no key file. */
    private volatile @Nullable TopicKey key;

    @SuppressWarnings("NullAway.Init") // set by the loader
    private volatile LogOffsetMetadata logEndOffset;

    private volatile long recoveryPoint;
    private volatile long lastFlushedTime;

    /** Bytes appended since the log was loaded, and how many of them were there when the last flush began. */
    private volatile long appendedBytes;

    private volatile long flushedBytes;

    private volatile boolean closed;
    private volatile Runnable missingFileListener = () -> {};

    LocalLog(
            LogLock lock,
            LogContext context,
            Path directory,
            LogConfig config,
            LogTopicId topicId,
            LogSegments segments,
            RollMarkFiles markFiles,
            TxnIndexChecksums checksums,
            SegmentList segmentList) {
        this.segmentList = segmentList;
        this.lock = lock;
        this.checksums = checksums;
        this.markFiles = markFiles;
        this.context = context;
        this.directory = directory;
        this.config = config;
        this.topicId = topicId;
        this.segments = segments;
        this.gaps = new LogGaps(lock, segments);
        this.emptyBatches = new EmptyBatches(lock, segments);
        this.lastFlushedTime = context.time().milliseconds();
    }

    /** Whether this thread holds the log's lock. For assertions. */
    boolean holdsLock() {
        return lock.isHeldByCurrentThread();
    }

    LogContext context() {
        return context;
    }

    TopicPartition topicPartition() {
        return context.topicPartition();
    }

    LogDir logDir() {
        return context.logDir();
    }

    LogTopicId topicId() {
        return topicId;
    }

    LogSegments segments() {
        return segments;
    }

    LogGaps gaps() {
        return gaps;
    }

    EmptyBatches emptyBatches() {
        return emptyBatches;
    }

    Path directory() {
        return directory;
    }

    LogConfig config() {
        return config;
    }

    void updateConfig(LogConfig newConfig) {
        config = newConfig;
    }

    /** Whether the log's segments should be copied to tiered storage. */
    boolean isTierEnabled() {
        return context.isTierEnabled(config);
    }

    /** The monitor that prevents a rename of the directory. It is taken after the log's lock. */
    Object directoryLock() {
        return directoryLock;
    }

    @Nullable
    TopicKey key() {
        return key;
    }

    void useKey(@Nullable TopicKey newKey) {
        key = newKey;
    }

    /** The key for new segments; null if they are not encrypted. */
    @Nullable
    TopicKey keyForNewSegments() {
        return config.encrypted() ? key : null;
    }

    /** Refuses a write to an encrypted log that has no key yet. The setting arrives on one thread, and another then has to get the key. */
    void throwIfKeyIsMissing() {
        if (config.encrypted() && key == null) {
            throw new DiskFullException(
                    "Nothing is written to " + context.topicPartition() + " until it has its encryption key", null);
        }
    }

    /** Whether appends are refused for lack of disk space. */
    boolean isFull() {
        return context.mayUseReserve()
                ? logDir().space().isExhausted()
                : logDir().space().isFull();
    }

    LogOffsetMetadata logEndOffsetMetadata() {
        return logEndOffset;
    }

    long logEndOffset() {
        return logEndOffset.messageOffset();
    }

    /** The offset below which everything is on the device. */
    long recoveryPoint() {
        return recoveryPoint;
    }

    long lastFlushedTime() {
        return lastFlushedTime;
    }

    String logIdent() {
        return "[UnifiedLog partition=" + context.topicPartition() + ", dir=" + context.logDir() + "]";
    }

    /** Publishes a new end: readers may now read up to it. */
    void updateLogEndOffset(long endOffset) {
        assert holdsLock();
        LogSegment active = segments.last();
        logEndOffset = new LogOffsetMetadata(endOffset, active.baseOffset(), active.size());
        if (recoveryPoint > endOffset) {
            recoveryPoint = endOffset;
        }
    }

    /** Counts appended bytes that are not flushed yet. */
    void noteUnflushed(long bytes) {
        assert holdsLock();
        appendedBytes = appendedBytes + bytes;
    }

    long unflushedBytes() {
        return appendedBytes - flushedBytes;
    }

    void updateRecoveryPoint(long offset) throws IOException {
        assert holdsLock();
        markFiles.removeUpTo(directory, offset);
        recoveryPoint = offset;
        writeSegmentList();
    }

    /** Notes for the next start which segments the log has. */
    void writeSegmentList() throws IOException {
        assert holdsLock();
        segmentList.write(directory, segments, recoveryPoint);
    }

    /** Appends with one write. */
    void append(List<MemoryRecords> records, long lastOffset) throws IOException {
        assert holdsLock();
        LogSegment active = segments.last();
        if (active.size() == 0) {
            active.begin(keyForNewSegments());
        }
        noteUnflushed(active.append(records));
        updateLogEndOffset(lastOffset + 1);
    }

    boolean shouldRoll(int size, long maxTimestamp, long lastOffset) throws IOException {
        LogConfig now = config;
        LogSegment active = segments.last();
        // A truncation into a gap leaves such a segment. It counts as flushed, so it must not get a new header.
        boolean isEmptied = active.size() == 0 && active.baseOffset() < logEndOffset.messageOffset();
        return isEmptied
                || !active.takesAppends(keyForNewSegments())
                || active.shouldRoll(new RollParams(
                        now.maxSegmentMs(),
                        now.segmentBytes(),
                        maxTimestamp,
                        lastOffset,
                        size,
                        context.time().milliseconds()));
    }

    /** Closes the active segment to appends and opens a new one at {@code expectedNextOffset}, or at the end. */
    LogSegment roll(long expectedNextOffset) throws IOException {
        assert holdsLock();
        long start = context.time().milliseconds();
        long baseOffset = Math.max(expectedNextOffset, logEndOffset.messageOffset());
        LogSegment active = segments.last();
        if (active.baseOffset() == baseOffset) {
            if (active.size() > 0) {
                throw new IllegalStateException("Trying to roll a new log segment for " + context.topicPartition()
                        + " with start offset " + baseOffset + " while it already exists");
            }
            // Recreate an empty segment whose index is full, for example because segment.index.bytes is too small.
            active.deleteIfExists();
        } else {
            active.onBecomeInactiveSegment();
            if (recoveryPoint < logEndOffset.messageOffset()) {
                markFiles.add(directory, logEndOffset.messageOffset());
            }
        }
        LogSegment rolled = LogSegment.create(directory, baseOffset, segmentConfig());
        segments.add(rolled);
        updateLogEndOffset(logEndOffset.messageOffset());
        LOG.debug(
                "{} Rolled new log segment at offset {} in {} ms.",
                logIdent(),
                baseOffset,
                context.time().milliseconds() - start);
        return rolled;
    }

    /** Flushes everything below {@code offset} to the device, then moves the recovery point. May run during appends. */
    void flush(long offset) throws IOException {
        long from = recoveryPoint;
        long appended = appendedBytes;
        boolean newFiles = false;
        for (LogSegment segment : segments.between(from, offset)) {
            try {
                segment.flush();
            } catch (IOException e) {
                if (segments.all().contains(segment)) {
                    throw e;
                }
                // Deleted meanwhile: there is nothing left to keep.
            }
            newFiles |= segment.baseOffset() >= from;
        }
        writeChecksums();
        if (emptyBatches.takeUnflushedMark() || newFiles) {
            PlatformFiles.flushDirectory(directory);
        }
        lastFlushedTime = context.time().milliseconds();
        flushedBytes = Math.max(
                0,
                appended
                        - (offset < logEndOffset.messageOffset()
                                ? segments.last().size()
                                : 0));
    }

    /** Notes the checksums of the transaction indexes for the next start. */
    void writeChecksums() throws IOException {
        synchronized (directoryLock) {
            checksums.write(directory);
        }
    }

    /** The first offset above the segment. */
    long endOf(LogSegment segment) {
        LogSegment next = segments.higher(segment.baseOffset());
        return next == null ? logEndOffset.messageOffset() : next.baseOffset();
    }

    /** Removes segments from the log. The caller deletes their files. */
    void removeSegments(List<LogSegment> gone) {
        assert holdsLock();
        segments.removeAll(gone);
    }

    /** Removes the segments that begin above {@code offset}, and returns them, newest first. */
    List<LogSegment> removeSegmentsAbove(long offset) {
        List<LogSegment> gone = segments.all().stream()
                .filter(segment -> segment.baseOffset() > offset)
                .sorted(Comparator.comparingLong(LogSegment::baseOffset).reversed())
                .toList();
        removeSegments(gone);
        return gone;
    }

    /** Truncates the log to {@code offset}, which must be in the last segment. */
    void truncateTo(long offset) throws IOException {
        assert holdsLock();
        markFiles.removeAbove(directory, offset);
        segments.last().truncateTo(offset);
        updateLogEndOffset(offset);
    }

    /** Deletes everything. The log continues at {@code offset}. Returns the removed segments. */
    List<LogSegment> truncateFullyAndStartAt(long offset) throws IOException {
        assert holdsLock();
        markFiles.removeAbove(directory, -1);
        // Until the old segments are gone, recovery must not take the distance to the new one for a gap of compaction.
        markFiles.add(directory, offset < segments.first().baseOffset() ? offset + 1 : offset);
        List<LogSegment> gone = new ArrayList<>(segments.all());
        LogSegment replaced = segments.floor(offset);
        if (replaced != null && replaced.baseOffset() == offset) {
            // Delete it now, because the new segment needs the same file names.
            replaced.deleteIfExists();
            gone.remove(replaced);
        }
        segments.replaceAll(List.of(LogSegment.create(directory, offset, segmentConfig())));
        logEndOffset = new LogOffsetMetadata(offset, offset, 0);
        recoveryPoint = Math.min(recoveryPoint, offset);
        return gone;
    }

    /** Removes the roll mark of {@link #truncateFullyAndStartAt}, after the segments that it has returned are deleted. */
    void onRestarted(long offset) throws IOException {
        assert holdsLock();
        markFiles.removeUpTo(directory, offset + 1);
    }

    /** The configuration of a new segment. */
    SegmentConfig segmentConfig() {
        return segmentConfig(config, context);
    }

    static SegmentConfig segmentConfig(LogConfig config, LogContext context) {
        long jitter = config.segmentJitterMs();
        return new SegmentConfig(
                config.segmentIndexBytes(),
                config.indexIntervalBytes(),
                config.preallocate() ? config.segmentBytes() : 0,
                jitter <= 0 ? 0 : ThreadLocalRandom.current().nextLong(jitter),
                context.time());
    }

    /** Renames the partition's directory. See {@link PlatformFiles#renameInUse} for {@code closeFiles}. */
    void renameDir(String newName, PlatformFiles.Change closeFiles) throws IOException {
        assert holdsLock();
        Path target = directory.resolveSibling(newName);
        synchronized (directoryLock) {
            logDir().takeName(newName, () -> PlatformFiles.renameInUse(directory, target, closeFiles));
            directory = target;
        }
        for (LogSegment segment : segments.all()) {
            segment.updateParentDir(target);
        }
    }

    void closeUntilUse() throws IOException {
        assert holdsLock();
        for (LogSegment segment : segments.all()) {
            segment.closeUntilUse();
        }
    }

    /** Marks the log as closed. Nothing is appended any more, and failures of the disk no longer count. */
    void markClosed() {
        assert holdsLock();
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

    void onFileMissing() {
        missingFileListener.run();
    }

    /** The exception for a failure of the disk. It takes the log directory offline, unless the log is closed or only lacks a file. */
    ApiException failed(String what, IOException cause) {
        if (closed) {
            return new ApiException(
                    Errors.KAFKA_STORAGE_ERROR, "The log for partition " + topicPartition() + " is closed", cause);
        }
        boolean isEmptied =
                cause instanceof EOFException && segments.all().stream().anyMatch(gaps::isEmptied);
        if (isEmptied || logDir().isOnlyFileMissing(directory, cause)) {
            onFileMissing();
            // Like a lack of file descriptors, it has left the log consistent, and the caller can try again.
            String missing = isEmptied ? "the content of a segment" : cause.getMessage();
            return new DiskFullException(what + ": " + missing + " is missing", cause);
        }
        return logDir().failed(what, cause);
    }

    void close() throws IOException {
        for (LogSegment segment : segments.all()) {
            segment.close();
        }
        writeChecksums();
        writeSegmentList();
    }

    void closeHandlers() throws IOException {
        for (LogSegment segment : segments.all()) {
            segment.closeHandlers();
        }
    }

    /** Deletes the partition's directory with all that is in it. */
    void deleteDir() throws IOException {
        closeHandlers();
        PlatformFiles.deleteTree(directory);
    }
}
