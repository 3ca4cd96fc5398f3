package io.barnabas.storage.log;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.CorruptRecordException;
import io.barnabas.common.record.FileRecords;
import io.barnabas.storage.log.FetchDataInfo.Cut;
import io.barnabas.storage.log.index.AbortedTxn;
import io.barnabas.storage.log.index.CorruptIndexException;
import io.barnabas.storage.log.segment.CachedRange;
import io.barnabas.storage.log.segment.LogSegment;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a log for event loops, which must not wait for the disk or the log's lock. See {@link PartitionLog#tryRead}. Thread-safe.
 *
 * <p>The <i>warm tail</i> was appended in the last seconds, and is read directly. All other records come from a {@link PreparedRead}.
 * Serving one starts the read-ahead of the records behind it, so that a sequential reader seldom waits.
 */
final class NonBlockingReader {
    /** The most bytes of one preparation, apart from a larger first batch. */
    static final int MAX_PREPARED_BYTES = 8 << 20;

    /** The most unfinished preparations of a log in one {@link DiskReaders}. */
    static final int MAX_UNFINISHED = 32;

    /** The most preparations that a log keeps. Each sequential reader needs up to three. */
    private static final int MAX_KEPT = 256;

    /** The bytes that are worth a response while the rest of a larger read is not ready. */
    private static final int ENOUGH_BYTES = 1 << 20;

    /** The size of a read-ahead doubles up to this multiple of the reader's byte limit. */
    private static final int MAX_READ_AHEAD_FACTOR = 8;

    /** The least cost of a preparation, in bytes. */
    private static final int PAGE_BYTES = 4096;

    private final LocalLog local;
    private final LogOffsets offsets;
    private final LogReader reader;
    private final BlockingReader blocking;
    private final Runnable listener;
    /** Oldest first. Additions need this object's monitor. */
    private final CopyOnWriteArrayList<PreparedRead> reads = new CopyOnWriteArrayList<>();

    /** @param listener runs after each preparation, on its thread */
    NonBlockingReader(
            LocalLog local, LogOffsets offsets, LogReader reader, BlockingReader blocking, Runnable listener) {
        this.local = local;
        this.offsets = offsets;
        this.reader = reader;
        this.blocking = blocking;
        this.listener = listener;
    }

    FetchDataInfo read(long offset, int maxBytes, FetchIsolation isolation, boolean minOneMessage, int prepareBytes) {
        FetchDataInfo read = readOrPrepare(offset, maxBytes, isolation, minOneMessage, prepareBytes);
        int bytes = read.records().sizeInBytes();
        // A throttled follower reads with a limit of 0, and must wait.
        boolean isFull = bytes > 0 && !read.endsEarly() && (bytes >= maxBytes || hasLaterSegment(offset, isolation));
        return isFull ? read.withCut(Cut.FULL) : read;
    }

    private boolean hasLaterSegment(long offset, FetchIsolation isolation) {
        LogSegment next = local.segments().higher(offset);
        return next != null && next.baseOffset() < offsets.knownLimit(isolation).messageOffset();
    }

    private FetchDataInfo readOrPrepare(
            long offset, int maxBytes, FetchIsolation isolation, boolean minOneMessage, int prepareBytes) {
        offsets.throwIfBelowStart(offset);
        int layout = offsets.layout();
        try {
            FetchDataInfo read = readTail(offset, maxBytes, isolation, minOneMessage);
            if (read == null) {
                read = readPrepared(offset, maxBytes, isolation, minOneMessage, prepareBytes);
            }
            if (read != null && layout % 2 == 0 && layout == offsets.layout()) {
                return read;
            }
        } catch (IOException | CorruptIndexException | CorruptRecordException e) {
            // Only a read with the log's lock can tell damage from a concurrent change.
            PreparedRead checked = find(offset, isolation);
            if (checked != null && checked.startOffset == offset) {
                checked.throwIfFailed();
                return readChecked(checked, maxBytes, minOneMessage);
            }
        }
        return prepare(offset, isolation, Math.min(Math.max(1, maxBytes), prepareBytes), false);
    }

    private FetchDataInfo readChecked(PreparedRead checked, int maxBytes, boolean minOneMessage) {
        try {
            return checked.read(checked.startOffset, maxBytes, minOneMessage, local.emptyBatches());
        } catch (IOException e) {
            throw new ApiException(Errors.KAFKA_STORAGE_ERROR, "Error while reading " + local.topicPartition(), e);
        }
    }

    /** Reads directly if that needs only memory and the warm tail. Returns null otherwise. */
    private @Nullable FetchDataInfo readTail(long offset, int maxBytes, FetchIsolation isolation, boolean minOneMessage)
            throws IOException {
        LogOffsetMetadata limit = offsets.knownLimit(isolation);
        if (offset < limit.messageOffset()) {
            if (!isInWarmTail(offset, limit, isolation)) {
                return null;
            }
            limit = offsets.readLimit(isolation);
        }
        return reader.read(offset, maxBytes, minOneMessage, limit, isolation);
    }

    private boolean isInWarmTail(long offset, LogOffsetMetadata limit, FetchIsolation isolation) {
        LogSegment active = local.segments().last();
        long nowNs = nowNs();
        boolean needsLookup = limit.messageOffsetOnly() && limit.messageOffset() < local.logEndOffset();
        // On a stalled disk, even a read from the page cache may need an index that a blocked writer holds.
        return !local.logDir().watch().state().isStalled()
                && active.isWarm(offset, nowNs)
                && (!needsLookup || active.isWarm(limit.messageOffset(), nowNs))
                && (isolation != FetchIsolation.TXN_COMMITTED || active.hasAbortsInMemory(offset))
                && !reader.hidesEmptyBatches(offset, isolation);
    }

    /** Returns null if no preparation has the offset. */
    private @Nullable FetchDataInfo readPrepared(
            long offset, int maxBytes, FetchIsolation isolation, boolean minOneMessage, int prepareBytes)
            throws IOException {
        if (maxBytes <= 0 && !minOneMessage) {
            return LogReader.empty(isolation == FetchIsolation.TXN_COMMITTED);
        }
        PreparedRead part = find(offset, isolation);
        if (part == null) {
            return null;
        }
        part.throwIfFailed();
        boolean mayPrepare = prepareBytes > 0;
        int limitBytes = mayPrepare ? Math.min(maxBytes, prepareBytes) : maxBytes;
        FetchDataInfo read = part.read(offset, limitBytes, minOneMessage, local.emptyBatches());
        if (part.isDivisible()) {
            read = extend(read, part, limitBytes, mayPrepare);
        } else if (mayPrepare && part.maxBytes < Math.min(limitBytes, ENOUGH_BYTES)) {
            return null;
        }
        boolean isCut = limitBytes < maxBytes && read.records().sizeInBytes() >= limitBytes && !read.endsEarly();
        return isCut ? read.withCut(Cut.BEFORE_UNPREPARED) : read;
    }

    /** Adds the records that follow a preparation in its segment, up to the byte limit, and reads ahead. */
    private FetchDataInfo extend(FetchDataInfo begun, PreparedRead firstPart, int maxBytes, boolean mayPrepare)
            throws IOException {
        FetchIsolation isolation = firstPart.isolation;
        FetchDataInfo read = begun;
        PreparedRead part = firstPart;
        while (true) {
            CachedRange range = part.range();
            long next = range.endOffset();
            if (next >= offsets.knownLimit(isolation).messageOffset()) {
                return read;
            }
            FileRecords records = (FileRecords) read.records();
            int restBytes = maxBytes - (int) (range.endPosition() - records.position());
            if (records.sizeInBytes() >= maxBytes || !range.isContinued()) {
                readAhead(part, mayPrepare ? Math.max(maxBytes, records.sizeInBytes()) : 0);
                return read;
            }
            FetchDataInfo tail = readTail(next, restBytes, isolation, false);
            if (tail != null) {
                return join(read, range, tail);
            }
            PreparedRead following = find(next, isolation);
            if (following == null) {
                boolean isEnough = records.sizeInBytes() >= ENOUGH_BYTES;
                // A reader that waited for all records of a growing log would never get any.
                if (isEnough || part.hasReachedLimit()) {
                    readAhead(part, mayPrepare ? maxBytes : 0);
                    return isEnough ? read.withCut(Cut.BEFORE_UNPREPARED) : read;
                }
                return prepare(next, isolation, mayPrepare ? restBytes : 0, false);
            }
            if (!following.isDivisible()) {
                return read.withCut(Cut.BEFORE_UNPREPARED);
            }
            FetchDataInfo joined = join(read, range, following.read(next, restBytes, false, local.emptyBatches()));
            if (joined == read) {
                return read;
            }
            read = joined;
            part = following;
        }
    }

    /** Returns both reads as one, or the first if the second does not begin at the end of the first one's range. */
    private static FetchDataInfo join(FetchDataInfo first, CachedRange range, FetchDataInfo second) {
        FileRecords head = (FileRecords) first.records();
        if (!(second.records() instanceof FileRecords rest)
                || rest.channel() != head.channel()
                || rest.position() != range.endPosition()) {
            return first;
        }
        List<AbortedTxn> aborted = first.abortedTransactions() == null
                ? null
                : Stream.concat(
                                first.abortedTransactions().stream()
                                        .filter(txn -> txn.lastOffset() < range.endOffset()),
                                requireNonNull(second.abortedTransactions()).stream())
                        .toList();
        int size = (int) (rest.position() - head.position()) + rest.sizeInBytes();
        return new FetchDataInfo(new FileRecords(head.channel(), head.position(), size), false, aborted);
    }

    /** @param readerBytes the size of the reader's fetches; 0 for no read-ahead */
    private void readAhead(PreparedRead served, int readerBytes) {
        long next = served.range().endOffset();
        FetchIsolation isolation = served.isolation;
        if (!isInWarmTail(next, offsets.knownLimit(isolation), isolation) && find(next, isolation) == null) {
            long grown = Math.max(readerBytes, served.isReadAhead ? 2L * served.maxBytes : 0);
            long bytes = Math.min(grown, (long) MAX_READ_AHEAD_FACTOR * readerBytes);
            prepare(next, isolation, (int) Math.min(bytes, MAX_PREPARED_BYTES), true);
        }
    }

    /** The newest valid preparation that contains the offset, or null. */
    private @Nullable PreparedRead find(long offset, FetchIsolation isolation) {
        long limit = offsets.knownLimit(isolation).messageOffset();
        long nowNs = nowNs();
        PreparedRead found = null;
        for (PreparedRead read : reads) {
            if (read.isolation == isolation && read.contains(offset) && read.isValid(offsets.layout(), limit, nowNs)) {
                found = read;
            }
        }
        return found;
    }

    /**
     * Starts a preparation, unless it runs already or a limit is reached. The limits apply only while the log has another unfinished one,
     * whose end notifies the reader.
     *
     * @param bytes 0 to start none
     * @return the result for a reader that has to wait for it
     */
    private synchronized FetchDataInfo prepare(long offset, FetchIsolation isolation, int bytes, boolean isReadAhead) {
        if (bytes <= 0) {
            return FetchDataInfo.notReady(0, false);
        }
        int maxBytes = Math.min(bytes, MAX_PREPARED_BYTES);
        int expectedBytes = expectedBytes(offset, maxBytes);
        DiskReaders readers = local.logDir().readers(isolation);
        int unfinished = 0;
        for (PreparedRead read : reads) {
            if (!read.isDone() && read.startOffset == offset && read.isolation == isolation) {
                return FetchDataInfo.notReady(expectedBytes, false);
            }
            unfinished += !read.isDone() && local.logDir().readers(read.isolation) == readers ? 1 : 0;
        }
        if (unfinished >= MAX_UNFINISHED || (readers.isBusy() && (unfinished > 0 || isReadAhead))) {
            return FetchDataInfo.notReady(expectedBytes, false);
        }
        if (reads.size() >= MAX_KEPT) {
            reads.stream().filter(PreparedRead::isDone).findFirst().ifPresent(reads::remove);
        }
        PreparedRead read = new PreparedRead(offset, isolation, maxBytes, isReadAhead);
        reads.add(read);
        if (!readers.execute(expectedBytes, () -> run(read))) {
            reads.remove(read);
            throw new ApiException(Errors.NOT_LEADER_OR_FOLLOWER, "The broker is stopping");
        }
        return FetchDataInfo.notReady(expectedBytes, true);
    }

    private void run(PreparedRead read) {
        DiskWatch watch = local.logDir().watch();
        watch.beginRead();
        try {
            read.prepare(local, offsets, reader, blocking);
        } finally {
            watch.end();
            // The directory must not keep a deleted log in memory.
            List<PreparedRead> ofLog = reads;
            local.logDir().readers(read.isolation).keep(nowNs(), read.heapBytes(), () -> ofLog.remove(read));
            listener.run();
        }
    }

    /** Estimates the size of a read from the average size of its segment's records. */
    private int expectedBytes(long offset, int maxBytes) {
        LogSegment segment = local.segments().floor(offset);
        if (segment == null) {
            return PAGE_BYTES;
        }
        long end = local.endOf(segment);
        double share = (double) (end - offset) / Math.max(1, end - segment.baseOffset());
        return (int) Math.max(PAGE_BYTES, Math.min(maxBytes, share * segment.size()));
    }

    private long nowNs() {
        return local.context().time().nanoseconds();
    }
}
