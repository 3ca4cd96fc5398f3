package io.barnabas.storage.log;

import io.barnabas.common.record.CorruptRecordException;
import io.barnabas.common.record.FileBatchCursor;
import io.barnabas.common.record.FileRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.storage.log.FetchDataInfo.Cut;
import io.barnabas.storage.log.segment.LogFileNames;
import io.barnabas.storage.log.segment.LogSegment;
import io.barnabas.storage.log.segment.LogSegments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Keeps the empty batches that erasures and holds on tombstones have left away from consumers.
 * kafka-go panics at two in a row, and jumps back to offset 1 after
 * a response without a record. So a response has an empty batch only between two others, or alone if nothing else can advance the
 * consumer's position.
 *
 * <p>That takes a look at each header. An empty file marks the logs that need it.
 */
final class EmptyBatches {
    /** The most empty batches that one read skips. The consumer then gets the last of them, and fetches again. */
    private static final int MAX_SKIPPED = 100_000;

    private final LogLock lock;
    private final LogSegments segments;
    private final AtomicBoolean isMarkUnflushed = new AtomicBoolean();
    /** The offset below which all empty batches lie. 0 while the log has no mark. */
    private volatile long endOffset;

    EmptyBatches(LogLock lock, LogSegments segments) {
        this.lock = lock;
        this.segments = segments;
    }

    /** Assumes empty batches anywhere in a log that has the mark, because the mark does not say where they are. */
    void onMarkFound(long logEndOffset) {
        endOffset = logEndOffset;
    }

    /** Marks the log as having empty batches below this offset. Call it before they are written. */
    void expectBelow(Path directory, long offset) throws IOException {
        assert lock.isHeldByCurrentThread();
        if (endOffset == 0) {
            Files.write(directory.resolve(LogFileNames.EMPTY_BATCHES), new byte[0]);
            isMarkUnflushed.set(true);
        }
        endOffset = Math.max(endOffset, offset);
    }

    /** Removes the mark if all empty batches were below this offset, where none is left. */
    void onNoneBelow(Path directory, long offset) throws IOException {
        assert lock.isHeldByCurrentThread();
        if (endOffset > 0 && endOffset <= offset) {
            Files.deleteIfExists(directory.resolve(LogFileNames.EMPTY_BATCHES));
            endOffset = 0;
        }
    }

    /** Returns once that the mark was written, after which the caller has to flush the directory. */
    boolean takeUnflushedMark() {
        return isMarkUnflushed.getAndSet(false);
    }

    boolean mayFollow(long offset) {
        return offset < endOffset;
    }

    /**
     * Returns the offset at which a consumer's read begins: behind the empty batches at this offset, or at the last of them if no other
     * follows.
     */
    long skip(long startOffset, long limitOffset) throws IOException {
        long next = startOffset;
        int skipped = 0;
        for (LogSegment segment : segments.between(startOffset, Long.MAX_VALUE)) {
            FileBatchCursor cursor = segment.translateOffset(startOffset);
            for (; cursor != null; cursor = cursor.next() ? cursor : null) {
                RecordBatch batch = cursor.header();
                if (batch.lastOffset() >= limitOffset || skipped++ == MAX_SKIPPED) {
                    return Math.max(startOffset, next - 1);
                }
                if (skipped > 1 && batch.headerOffset() < next) {
                    throw new CorruptRecordException(
                            "An offset near " + next + " in " + segment.logFile() + " is damaged");
                }
                // No checksum is checked here, so a damaged count alone must not hide records.
                if (batch.count() != 0 || batch.sizeInBytes() > RecordBatch.RECORD_BATCH_OVERHEAD) {
                    return next;
                }
                next = batch.nextOffset();
            }
            LogSegment following = segments.higher(segment.baseOffset());
            if (following != null) {
                // A cursor also ends at a damaged length, or where the file was cut. A read throws then, so no records
                // are skipped.
                segment.read(next, following.baseOffset(), 0, 0, false);
            }
        }
        return Math.max(startOffset, next - 1);
    }

    /** Ends a read before two empty batches in a row, and before one at its end. */
    FetchDataInfo cut(FetchDataInfo read) throws IOException {
        if (!(read.records() instanceof FileRecords records)) {
            return read;
        }
        FileBatchCursor cursor = records.batches(0);
        int firstEmpty = -1;
        try {
            while (cursor.next()
                    && (firstEmpty >= 0 || mayFollow(cursor.header().lastOffset()))) {
                if (cursor.header().count() != 0) {
                    firstEmpty = -1;
                } else if (cursor.position() == 0) {
                    return upTo(read, records, cursor.nextPosition(), Cut.ONLY_EMPTY_BATCH);
                } else if (firstEmpty >= 0) {
                    return upTo(read, records, firstEmpty, Cut.BEFORE_EMPTY_BATCHES);
                } else {
                    firstEmpty = cursor.position();
                }
            }
        } catch (CorruptRecordException e) {
            // As in other logs, the consumer gets the batches before the damage, and then finds it.
        }
        return firstEmpty < 0 ? read : upTo(read, records, firstEmpty, Cut.NONE);
    }

    private static FetchDataInfo upTo(FetchDataInfo read, FileRecords records, int size, Cut cut) {
        return new FetchDataInfo(
                new FileRecords(records.channel(), records.position(), size),
                false,
                read.abortedTransactions(),
                cut,
                null);
    }
}
