package io.barnabas.storage.log;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.Failures;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.FileRecords;
import io.barnabas.storage.file.PageCache;
import io.barnabas.storage.log.index.AbortedTxn;
import io.barnabas.storage.log.segment.CachedRange;
import io.barnabas.storage.log.segment.LogSegment;
import io.barnabas.storage.log.segment.SegmentSlice;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A read of a log that a disk thread makes, so that event loops can serve its records from the page cache. It serves all readers with the
 * same isolation whose offset it contains. Thread-safe.
 */
final class PreparedRead {
    /** The time for which readers get a failure without a new attempt. It is short, because a repair may end the failure. */
    static final long FAILURE_LIFETIME_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final Logger LOG = LoggerFactory.getLogger("kafka.log.UnifiedLog");
    private static final int HEAP_BYTES = 512;
    private static final int HEAP_PER_TRANSACTION = 56;

    final long startOffset;
    final FetchIsolation isolation;
    final int maxBytes;
    final boolean isReadAhead;

    // The disk thread sets these fields before isDone.
    private int layout;
    private long limitOffset;
    private long doneNs;
    private @Nullable FetchDataInfo data;
    private @Nullable RuntimeException failure;
    /** Null without records. */
    private @Nullable CachedRange range;
    /** Whether {@link EmptyBatches} has shaped the result, which is then right only for its own start offset. */
    private boolean hidesEmpty;

    private volatile boolean isDone;

    PreparedRead(long startOffset, FetchIsolation isolation, int maxBytes, boolean isReadAhead) {
        this.startOffset = startOffset;
        this.isolation = isolation;
        this.maxBytes = maxBytes;
        this.isReadAhead = isReadAhead;
    }

    /** Reads the log, and loads the records into the page cache. It waits for the disk. */
    void prepare(LocalLog local, LogOffsets offsets, LogReader reader, BlockingReader blocking) {
        layout = offsets.layout();
        limitOffset = offsets.knownLimit(isolation).messageOffset();
        try {
            local.throwIfClosed();
            hidesEmpty = reader.hidesEmptyBatches(startOffset, isolation);
            data = blocking.read(startOffset, maxBytes, isolation, true);
            if (data.records() instanceof FileRecords records && records.sizeInBytes() > 0) {
                LogSegment segment = segmentOf(records, local);
                range = new CachedRange(segment, records, local.endOf(segment));
            }
        } catch (IOException e) {
            // As with a failure of sendfile, the directory stays online: the segment may just have been deleted.
            if (!(e instanceof ClosedChannelException) && layout == offsets.layout()) {
                LOG.warn(
                        "Could not read {} from offset {}. The client will retry",
                        local.topicPartition(),
                        startOffset,
                        e);
            }
            failure = new ApiException(Errors.KAFKA_STORAGE_ERROR, "Error while reading " + local.topicPartition(), e);
        } catch (RuntimeException | Error e) {
            // Set first, because triage throws a failed assertion again.
            failure = new IllegalStateException(e);
            failure = Failures.triage(e);
        } finally {
            doneNs = local.context().time().nanoseconds();
            isDone = true;
        }
    }

    private LogSegment segmentOf(FileRecords records, LocalLog log) throws IOException {
        for (LogSegment segment : log.segments().between(startOffset, Long.MAX_VALUE)) {
            if (segment.isSourceOf(records)) {
                return segment;
            }
        }
        throw new ClosedChannelException();
    }

    boolean isDone() {
        return isDone;
    }

    /** Whether it is done, and has the result for a read from this offset. */
    boolean contains(long offset) {
        return isDone
                && (isDivisible() ? startOffset <= offset && offset < range().endOffset() : offset == startOffset);
    }

    /** Whether it has records that can be served from any offset, and joined with those that follow. */
    boolean isDivisible() {
        return range != null && !hidesEmpty;
    }

    /**
     * Whether the result is still right, and its records are still cached.
     *
     * @param limitNow the offset at which reads of its isolation end now
     */
    boolean isValid(int layoutNow, long limitNow, long nowNs) {
        if (layout != layoutNow || layout % 2 != 0 || !PageCache.stillHas(doneNs, nowNs)) {
            return false;
        }
        if (failure != null) {
            return nowNs - doneNs < FAILURE_LIFETIME_NS;
        }
        FetchDataInfo result = requireNonNull(data);
        if (range == null || (result.cut() == FetchDataInfo.Cut.ONLY_EMPTY_BATCH && hasReachedLimit())) {
            return limitOffset == limitNow;
        }
        return Math.min(limitOffset, range.endOffset()) <= limitNow
                && ((FileRecords) result.records()).channel().isOpen();
    }

    /** The range of a read that {@link #isDivisible}. */
    CachedRange range() {
        return requireNonNull(range);
    }

    /** Whether a read with records has all that were visible when it began. */
    boolean hasReachedLimit() {
        return range().endOffset() >= limitOffset;
    }

    /** An estimate of the memory of a read that is done. */
    int heapBytes() {
        int aborted = data == null || data.abortedTransactions() == null
                ? 0
                : data.abortedTransactions().size();
        return HEAP_BYTES + aborted * HEAP_PER_TRANSACTION + (range == null ? 0 : range.heapBytes());
    }

    /** Throws what the read on the disk thread has thrown. */
    void throwIfFailed() {
        if (failure != null) {
            throw failure;
        }
    }

    /** Returns the records from an offset that it {@link #contains}. It reads only the page cache. */
    FetchDataInfo read(long offset, int limitBytes, boolean minOneMessage, EmptyBatches emptyBatches)
            throws IOException {
        FetchDataInfo result = requireNonNull(data);
        if (range == null) {
            return result;
        }
        SegmentSlice slice = range.read(offset, limitBytes, minOneMessage);
        if (offset == startOffset
                && slice.records().sizeInBytes() == result.records().sizeInBytes()) {
            return result;
        }
        // A transaction that has ended before the offset would make the consumer skip its producer's next one.
        List<AbortedTxn> aborted = result.abortedTransactions() == null
                ? null
                : result.abortedTransactions().stream()
                        .filter(txn -> txn.lastOffset() >= offset)
                        .toList();
        FetchDataInfo part = new FetchDataInfo(slice.records(), slice.firstEntryIncomplete(), aborted);
        return hidesEmpty ? emptyBatches.cut(part) : part;
    }
}
