package io.barnabas.storage.log.segment;

import io.barnabas.common.record.CorruptRecordException;
import io.barnabas.common.record.FileBatchCursor;
import io.barnabas.common.record.FileRecords;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.storage.encryption.SegmentKey;
import io.barnabas.storage.encryption.TopicKey;
import io.barnabas.storage.file.PlatformFiles;
import io.barnabas.storage.log.index.OffsetIndex;
import io.barnabas.storage.log.index.OffsetPosition;
import io.barnabas.storage.log.index.TimeIndex;
import io.barnabas.storage.log.index.TimeIndexEntry;
import io.barnabas.storage.log.index.TransactionIndex;
import io.barnabas.storage.space.NoSpace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;

/**
 * A segment of a log: the batches from its base offset on in {@code .log}, and its index files.
 *
 * <p>The log guarantees one writer at a time. Reads ({@link #read}, {@link #translateOffset}, the largest time stamp)
 * are safe from any thread and take no lock. They see everything that was appended before {@link #size} was read.
 */
public final class LogSegment {
    private final LogFile log;
    private final OffsetIndex offsetIndex;
    private final TimeIndex timeIndex;
    private final TransactionIndex txnIndex;
    private final BatchSearch search;
    private final long baseOffset;
    private final SegmentConfig config;

    private volatile long created;
    private int bytesSinceLastIndexEntry;
    private boolean appended;

    /** The largest time stamp of the first batch. -1 if there is none, -2 until it has been looked up. */
    private long rollingBasedTimestamp = -2L;

    /** The positions of the newest batches; null while nothing is appended. */
    private volatile @Nullable RecentBatches recentBatches;

    /** The largest time stamp with its offset; null until it has been read from the time index. */
    private volatile @Nullable TimeIndexEntry maxTimestampSoFar;

    private volatile @Nullable Unindexed unindexed;

    /** The result of {@link #unindexedTimestamp} while the segment has this size. */
    private record Unindexed(int segmentBytes, long timestamp) {}

    LogSegment(Path directory, long baseOffset, SegmentConfig config, LogFile log, String mark) {
        this.log = log;
        this.baseOffset = baseOffset;
        this.config = config;
        this.created = config.time().milliseconds();
        offsetIndex = new OffsetIndex(
                LogFileNames.file(directory, baseOffset, LogFileNames.INDEX + mark), baseOffset, config.maxIndexSize());
        timeIndex = new TimeIndex(
                LogFileNames.file(directory, baseOffset, LogFileNames.TIME_INDEX + mark),
                baseOffset,
                config.maxIndexSize());
        txnIndex = new TransactionIndex(LogFileNames.file(directory, baseOffset, LogFileNames.TXN_INDEX + mark));
        search = new BatchSearch(log, offsetIndex, timeIndex);
    }

    /** A new segment, with its files. What is there under their names is emptied. */
    public static LogSegment create(Path directory, long baseOffset, SegmentConfig config) throws IOException {
        return create(directory, baseOffset, config, "", config.preallocateBytes());
    }

    /** A new segment that is no part of a log yet: its files are marked {@code .cleaned}. */
    public static LogSegment createCleaned(Path directory, long baseOffset, SegmentConfig config) throws IOException {
        return create(directory, baseOffset, config, LogFileNames.CLEANED, 0);
    }

    private static LogSegment create(Path directory, long base, SegmentConfig config, String mark, int preallocated)
            throws IOException {
        LogFile log = LogFile.create(LogFileNames.file(directory, base, LogFileNames.LOG + mark), preallocated);
        LogSegment segment = new LogSegment(directory, base, config, log, mark);
        try {
            segment.offsetIndex.create();
            segment.timeIndex.create();
            segment.txnIndex.deleteIfExists();
        } catch (IOException e) {
            // After a crash, recovery would treat an empty file as the end of the log.
            segment.deleteIfExists();
            throw e;
        }
        segment.maxTimestampSoFar = TimeIndexEntry.UNKNOWN;
        return segment;
    }

    /**
     * The segment whose {@code .log} is there. No file is opened before it is needed.
     *
     * @param key the key in the file's header; null if it is not encrypted
     */
    public static LogSegment open(Path directory, long baseOffset, SegmentConfig config, @Nullable SegmentKey key)
            throws IOException {
        LogFile log = LogFile.existing(LogFileNames.file(directory, baseOffset, LogFileNames.LOG), key);
        LogSegment segment = new LogSegment(directory, baseOffset, config, log, "");
        if (log.size() == 0) {
            segment.maxTimestampSoFar = TimeIndexEntry.UNKNOWN;
        }
        return segment;
    }

    public long baseOffset() {
        return baseOffset;
    }

    /** Bytes appended. */
    public int size() {
        return log.size();
    }

    public boolean isEncrypted() {
        return key() != null;
    }

    /** The key of the segment; null if it is not encrypted. */
    public @Nullable SegmentKey key() {
        return log.key();
    }

    /**
     * Whether records may be appended under this key, or without encryption if it is null. An encrypted segment takes none after a restart
     * or a rotation, or after it was shortened.
     */
    public boolean takesAppends(@Nullable TopicKey topicKey) {
        return log.takesAppends(topicKey);
    }

    /**
     * Prepares an empty segment for its first append. It gets a new key, or none if {@code topicKey} is null.
     *
     * @throws IllegalStateException if the segment has records
     */
    public void begin(@Nullable TopicKey topicKey) throws IOException {
        log.begin(topicKey);
    }

    public Path logFile() {
        return log.path();
    }

    public OffsetIndex offsetIndex() {
        return offsetIndex;
    }

    public TimeIndex timeIndex() {
        return timeIndex;
    }

    public TransactionIndex txnIndex() {
        return txnIndex;
    }

    BatchSearch search() {
        return search;
    }

    LogFile log() {
        return log;
    }

    /**
     * True if the append that {@code params} describes needs a new segment: this one would grow too large or has grown
     * too old, an index is full, or an offset is too far from the base offset.
     */
    public boolean shouldRoll(RollParams params) throws IOException {
        int size = size();
        return size > params.maxSegmentBytes() - params.messagesSize()
                || !offsetIndex.canAppendOffset(params.maxOffsetInMessages())
                || offsetIndex.isFull()
                || timeIndex.isFull()
                || size > 0
                        && timeWaitedForRoll(params.now(), params.maxTimestampInMessages())
                                > params.maxSegmentMs() - config.rollJitterMs();
    }

    /**
     * How old the segment is, in milliseconds: by the time stamps of its first batch and of {@code messageTimestamp}
     * if both exist, else by the clock.
     */
    public long timeWaitedForRoll(long now, long messageTimestamp) throws IOException {
        long first = firstBatchTimestamp();
        return first >= 0 && messageTimestamp >= 0 ? messageTimestamp - first : now - created;
    }

    /** Reads from the disk what the next append needs, because appends run on event loops. */
    public void prepareForAppends() throws IOException {
        if (size() > 0) {
            offsetIndex.entries();
            timeIndex.entries();
            maxTimestampSoFar();
            firstBatchTimestamp();
        }
    }

    /** Makes the next append, which begins at this offset and monotonic time, a part of the {@link #isWarm warm} tail. */
    public void beforeAppend(long offset, long nowNs) {
        recentBatches().beforeAppend(log.size(), nowNs);
        txnIndex.rememberFrom(offset);
    }

    private RecentBatches recentBatches() {
        RecentBatches recent = recentBatches;
        if (recent == null) {
            recent = new RecentBatches();
            recentBatches = recent;
        }
        return recent;
    }

    /** Whether {@link #read} and {@link #positionOf} need only memory and recently appended bytes for this offset. */
    public boolean isWarm(long offset, long nowNs) {
        RecentBatches recent = recentBatches;
        if (recent == null || offset < baseOffset) {
            return false;
        }
        RecentBatches.Place known = recent.find(offset);
        int position = known != null ? known.position() : offsetIndex.positionInMemory(offset - 1);
        return recent.isWarm(position, nowNs);
    }

    /** Whether the aborted transactions for a read from this offset are found without an index file. */
    public boolean hasAbortsInMemory(long offset) {
        return txnIndex.isInMemoryFrom(offset) && offsetIndex.positionInMemory(offset) >= 0;
    }

    /** Whether the records are a slice of this segment. */
    public boolean isSourceOf(FileRecords records) {
        return log.isSourceOf(records);
    }

    /** Appends batches whose offsets are final, in one write; returns their size in bytes. */
    public int append(List<MemoryRecords> records) throws IOException {
        int start = log.size();
        int position = start;
        // May open the time index. After the write, a failure would leave records beyond the end of the log.
        maxTimestampSoFar();
        appended = true;
        log.append(records);
        RecentBatches recent = recentBatches();
        for (MemoryRecords each : records) {
            for (RecordBatch batch : each.batches()) {
                index(position, batch.sizeInBytes(), batch.lastOffset(), timestampOf(batch));
                recent.add(new RecentBatches.Place(batch.baseOffset(), position, batch.sizeInBytes()));
                position += batch.sizeInBytes();
            }
        }
        return position - start;
    }

    /**
     * The time stamp of a batch for the time index. A batch that compaction has emptied has none, because Apache's dump
     * tool looks for a record with that time stamp.
     */
    static long timestampOf(RecordBatch batch) {
        return batch.count() == 0 ? RecordBatch.NO_TIMESTAMP : batch.maxTimestamp();
    }

    /** Notes a batch that is, or is about to be, in the file at {@code position}. */
    void index(int position, int size, long lastOffset, long maxTimestamp) throws IOException {
        if (position == 0) {
            rollingBasedTimestamp = maxTimestamp;
        }
        if (maxTimestamp > maxTimestampSoFar().timestamp()) {
            maxTimestampSoFar = new TimeIndexEntry(maxTimestamp, lastOffset);
        }
        // A full index makes the next append roll the segment, but the index can become full within one append.
        if (bytesSinceLastIndexEntry > config.indexIntervalBytes() && !offsetIndex.isFull() && !timeIndex.isFull()) {
            try {
                // In this order, because recovery trusts the time index as far as the offset index goes.
                timeIndex.maybeAppend(maxTimestampSoFar(), false);
                offsetIndex.append(lastOffset, position);
                bytesSinceLastIndexEntry = 0;
            } catch (IOException e) {
                // The indexes are sparse, so a later batch can get the entry.
                if (!NoSpace.lacksDescriptors(e) && !PlatformFiles.isMissing(e)) {
                    throw e;
                }
            }
        }
        bytesSinceLastIndexEntry += size;
    }

    /** The largest time stamp, with the last offset of the first batch that has it. */
    public TimeIndexEntry maxTimestampSoFar() throws IOException {
        TimeIndexEntry known = maxTimestampSoFar;
        if (known == null) {
            known = timeIndex.isMissing() ? new SegmentScan(this).maxTimestamp() : timeIndex.lastEntry();
            maxTimestampSoFar = known;
        }
        return known;
    }

    /**
     * The largest time stamp in milliseconds; that of emptied batches if there are no records, or when the file was last
     * written if nothing has one.
     */
    public long largestTimestamp() throws IOException {
        long timestamp = maxTimestampSoFar().timestamp();
        if (timestamp < 0) {
            timestamp = unindexedTimestamp();
        }
        return timestamp >= 0 ? timestamp : lastModified();
    }

    /**
     * Whether a search for this time stamp must read the segment. Apache's upgrade from 0.10.0 leaves records with time stamps behind an
     * empty time index. As in Apache Kafka, a search skips such a file if it is older, so that it does not read all of an old log.
     */
    public boolean mayHaveTimestampFrom(long timestamp) throws IOException {
        long indexed = maxTimestampSoFar().timestamp();
        return indexed >= timestamp
                || (indexed < 0 && size() > 0 && lastModified() >= timestamp && unindexedTimestamp() >= timestamp);
    }

    /**
     * The largest time stamp of a segment with an empty time index, or -1. Such an index is right for the records of Kafka 0.9 and before.
     * Callers may hold the log's lock, so all batches are read only if one at either end has a time stamp.
     */
    private long unindexedTimestamp() throws IOException {
        int size = size();
        Unindexed known = unindexed;
        if (known == null || known.segmentBytes() != size) {
            OffsetPosition last = offsetIndex.lastEntry();
            boolean hasNone = last != null
                    && firstBatchTimestamp() < 0
                    && search.confirms(last)
                    && largestTimestampFrom(last.position()) < 0;
            known = new Unindexed(size, hasNone ? RecordBatch.NO_TIMESTAMP : largestTimestampFrom(0));
            unindexed = known;
        }
        return known.timestamp();
    }

    private long largestTimestampFrom(int position) throws IOException {
        long timestamp = RecordBatch.NO_TIMESTAMP;
        FileBatchCursor cursor = batches(Math.max(0, position));
        while (BatchSearch.tryNext(cursor)) {
            timestamp = Math.max(timestamp, cursor.header().maxTimestamp());
        }
        return timestamp;
    }

    /** When this process created, loaded or emptied the segment, in milliseconds since 1970. */
    public long createdMs() {
        return created;
    }

    public long lastModified() throws IOException {
        return Files.getLastModifiedTime(log.path()).toMillis();
    }

    /** Sets the file's modification time in milliseconds. A cleaned segment inherits it from those it replaces. */
    public void setLastModified(long timestamp) throws IOException {
        Files.setLastModifiedTime(log.path(), FileTime.fromMillis(timestamp));
    }

    /** All batches, as bytes of the file. */
    public FileRecords records() throws IOException {
        return log.slice(0, log.size());
    }

    /**
     * The batch that holds {@code offset}, or the first one after it; null if there is none.
     *
     * @throws CorruptRecordException if damage hides it
     */
    public @Nullable FileBatchCursor translateOffset(long offset) throws IOException {
        return search.find(offset);
    }

    /** The position of the batch that {@link #translateOffset} finds; -1 if there is none. */
    public int positionOf(long offset) throws IOException {
        RecentBatches recent = recentBatches;
        RecentBatches.Place known = recent == null ? null : recent.find(offset);
        if (known != null) {
            return known.position();
        }
        FileBatchCursor batch = translateOffset(offset);
        return batch == null ? -1 : batch.position();
    }

    /**
     * Reads the batches from the one that holds {@code startOffset} on.
     *
     * @param endOffset the first offset above this segment
     * @param maxSize a limit in bytes
     * @param maxPosition where reading must stop in the file
     * @param minOneMessage true to return the first batch even if it is larger than {@code maxSize}
     * @return null if all offsets of this segment are below {@code startOffset}
     * @throws CorruptRecordException if damage hides the first batch
     */
    public @Nullable SegmentSlice read(
            long startOffset, long endOffset, int maxSize, int maxPosition, boolean minOneMessage) throws IOException {
        RecentBatches recent = recentBatches;
        RecentBatches.Place known = recent == null ? null : recent.find(startOffset);
        RecentBatches.Place first = known != null ? known : search.findForRead(startOffset, endOffset);
        if (first == null) {
            return null;
        }
        int start = first.position();
        int firstSize = first.sizeInBytes();
        int size = minOneMessage ? Math.max(maxSize, firstSize) : maxSize;
        int available = Math.max(0, Math.min(maxPosition, log.size()) - start);
        boolean incomplete = size < firstSize;
        return new SegmentSlice(start, log.slice(start, Math.min(size, available)), incomplete);
    }

    /** A cursor over the batches from {@code position} on, which must be where one starts. */
    public FileBatchCursor batches(int position) throws IOException {
        return search.batches(position);
    }

    /**
     * Returns an offset that a read of {@code size} bytes from {@code startOffset}'s batch cannot pass, if the index
     * has one.
     */
    public OptionalLong fetchUpperBoundOffset(long startOffset, int position, int size) throws IOException {
        OffsetPosition bound = offsetIndex.fetchUpperBound(new OffsetPosition(startOffset, position), size);
        // With a bound that is too low, a read would lack aborted transactions.
        return bound == null || !search.confirms(bound) ? OptionalLong.empty() : OptionalLong.of(bound.offset());
    }

    /** The offset after the last batch; -1 if the last index entry or the headers from there on are damaged. */
    public long readNextOffset() throws IOException {
        return search.nextOffset();
    }

    /**
     * Drops the batches from the one that holds {@code offset} on, with their index entries; returns the bytes
     * dropped.
     */
    public int truncateTo(long offset) throws IOException {
        recentBatches = null;
        FileBatchCursor batch = translateOffset(offset);
        TimeIndexEntry before = maxTimestampSoFar;
        offsetIndex.truncateTo(offset);
        timeIndex.truncateTo(offset);
        txnIndex.truncateTo(offset);
        int dropped = 0;
        if (batch != null) {
            dropped = log.size() - batch.position();
            log.truncate(batch.position());
        }
        if (log.size() == 0) {
            created = config.time().milliseconds();
            rollingBasedTimestamp = -1L;
        }
        bytesSinceLastIndexEntry = 0;
        unindexed = null;
        // The scan begins at the last entry of the time index, so it would read all records without time stamps.
        maxTimestampSoFar = before != null && before.timestamp() < 0 && unindexedTimestamp() < 0
                ? before
                : new SegmentScan(this).maxTimestamp();
        prepareForAppends();
        return dropped;
    }

    /** Appends the last time index entry and removes preallocated space, because the segment becomes inactive. */
    public void onBecomeInactiveSegment() throws IOException {
        timeIndex.maybeAppend(maxTimestampSoFar(), true);
        offsetIndex.trimToValidSize();
        timeIndex.trimToValidSize();
        log.trim();
        recentBatches = null;
        txnIndex.forgetRecent();
        appended = false;
    }

    /** Makes the index files of a rolled segment equal to their entries. A crash or a full disk may have prevented that. */
    public void trimIndexes() throws IOException {
        offsetIndex.entries();
        offsetIndex.trimToValidSize();
        timeIndex.entries();
        timeIndex.trimToValidSize();
    }

    /** Forces batches and index entries to the device. */
    public void flush() throws IOException {
        log.force();
        offsetIndex.flush();
        timeIndex.flush();
        txnIndex.flush();
    }

    /** Gives all files another suffix, such as {@code .deleted}. Slices already handed out stay readable. */
    public void changeFileSuffixes(String oldSuffix, String newSuffix) throws IOException {
        for (Rename rename : renames(oldSuffix, newSuffix)) {
            rename.run();
        }
    }

    /** The steps of {@link #changeFileSuffixes}, in their order. */
    public List<Rename> renames(String oldSuffix, String newSuffix) {
        return List.of(
                Rename.of(log.path(), oldSuffix, newSuffix, log::renameTo),
                Rename.of(offsetIndex.file(), oldSuffix, newSuffix, offsetIndex::renameTo),
                Rename.of(timeIndex.file(), oldSuffix, newSuffix, timeIndex::renameTo),
                Rename.of(txnIndex.file(), oldSuffix, newSuffix, txnIndex::renameTo));
    }

    /** Gives one file another name. */
    public record Rename(Path from, Path to, Renamed file) {
        /** The file of a segment. */
        @FunctionalInterface
        public interface Renamed {
            void renameTo(Path newPath) throws IOException;
        }

        private static Rename of(Path file, String oldSuffix, String newSuffix, Renamed renamed) {
            String name = file.getFileName().toString();
            if (!name.endsWith(oldSuffix)) {
                throw new IllegalArgumentException("Expected suffix " + oldSuffix + " on " + file);
            }
            String stem = name.substring(0, name.length() - oldSuffix.length());
            return new Rename(file, file.resolveSibling(stem + newSuffix), renamed);
        }

        public void run() throws IOException {
            file.renameTo(to);
        }

        public void undo() throws IOException {
            file.renameTo(from);
        }
    }

    /** Follows a rename of the partition's directory that has already happened. */
    public void updateParentDir(Path directory) {
        log.updatePath(directory.resolve(log.path().getFileName()));
        offsetIndex.updatePath(directory.resolve(offsetIndex.file().getFileName()));
        timeIndex.updatePath(directory.resolve(timeIndex.file().getFileName()));
        txnIndex.updatePath(directory.resolve(txnIndex.file().getFileName()));
    }

    /** Writes what waits in memory, cuts the indexes to size, and closes the {@code .log}. */
    public void close() throws IOException {
        if (appended) {
            timeIndex.maybeAppend(maxTimestampSoFar(), true);
        }
        offsetIndex.trimToValidSize();
        timeIndex.trimToValidSize();
        log.trim();
        log.close();
    }

    /** Closes the {@code .log} and leaves the files as they are. */
    public void closeHandlers() throws IOException {
        log.close();
    }

    /** Closes the {@code .log} until its next use. */
    public void closeUntilUse() throws IOException {
        log.closeUntilUse();
    }

    /** Whether the {@code .log} is open, and so keeps its records if it is removed. */
    public boolean isOpen() {
        return log.isOpen();
    }

    /**
     * Writes the {@code .log} again after another program has removed it. It must be open or empty. Nothing changes if the segment does
     * during the copy. Slices that readers have are not readable any more.
     *
     * @param logLock is taken only to switch to the copy
     */
    public void restore(Lock logLock, Runnable beforeSwitch) throws IOException {
        log.restore(logLock, beforeSwitch);
    }

    /** Closes and unlinks all files. */
    public void deleteIfExists() throws IOException {
        log.close();
        PlatformFiles.deleteIfExists(log.path());
        offsetIndex.deleteIfExists();
        timeIndex.deleteIfExists();
        txnIndex.deleteIfExists();
    }

    @Override
    public String toString() {
        return "LogSegment(baseOffset=" + baseOffset + ", size=" + size() + ")";
    }

    /** Sets the bytes since the last index entry, after a recovery. */
    void recovered(int bytesSinceLastEntry) {
        bytesSinceLastIndexEntry = bytesSinceLastEntry;
    }

    int bytesSinceLastIndexEntry() {
        return bytesSinceLastIndexEntry;
    }

    int indexIntervalBytes() {
        return config.indexIntervalBytes();
    }

    int preallocateBytes() {
        return config.preallocateBytes();
    }

    /** Sets the largest time stamp to that of the part which recovery does not read again. */
    void resumeMaxTimestamp(TimeIndexEntry max) {
        maxTimestampSoFar = max;
    }

    /** Forgets what the offset index and the time index hold, before they are built again. */
    void resetIndexes() throws IOException {
        offsetIndex.truncate();
        timeIndex.truncate();
        maxTimestampSoFar = TimeIndexEntry.UNKNOWN;
        rollingBasedTimestamp = -1L;
        bytesSinceLastIndexEntry = 0;
    }

    /** The largest time stamp of the first batch in milliseconds, -1 if there is none. */
    public long firstBatchTimestamp() throws IOException {
        if (rollingBasedTimestamp == -2L) {
            FileBatchCursor cursor = batches(0);
            // Damage must not stop appends.
            rollingBasedTimestamp =
                    BatchSearch.tryNext(cursor) ? cursor.header().maxTimestamp() : -1L;
        }
        return rollingBasedTimestamp;
    }
}
