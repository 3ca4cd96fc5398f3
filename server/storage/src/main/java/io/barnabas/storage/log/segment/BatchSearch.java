package io.barnabas.storage.log.segment;

import io.barnabas.common.record.CorruptRecordException;
import io.barnabas.common.record.FileBatchCursor;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.storage.log.index.OffsetIndex;
import io.barnabas.storage.log.index.OffsetPosition;
import io.barnabas.storage.log.index.TimeIndex;
import io.barnabas.storage.log.index.TimeIndexEntry;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Finds batches in a segment by their offsets. No checksum covers the indexes, or a batch's offset and length. So a search checks
 * that they agree, and throws {@link CorruptRecordException} where damage would look like a gap of compaction. Thread-safe.
 */
final class BatchSearch {
    private static final int LARGE_BATCH = 16 << 20;

    private final LogFile log;
    private final OffsetIndex offsetIndex;
    private final TimeIndex timeIndex;

    BatchSearch(LogFile log, OffsetIndex offsetIndex, TimeIndex timeIndex) {
        this.log = log;
        this.offsetIndex = offsetIndex;
        this.timeIndex = timeIndex;
    }

    /** Returns a cursor over the batches from a position on. */
    FileBatchCursor batches(int position) throws IOException {
        int size = log.size();
        if (position < 0) {
            throw damaged(position);
        }
        return log.slice(0, size).batches(Math.min(position, size));
    }

    /** Finds the batch that holds the offset, or the first one after it; null if there is none. */
    @Nullable
    FileBatchCursor find(long offset) throws IOException {
        // An entry below the offset, so that the wanted batch can be compared with the one before it.
        OffsetPosition entry = offsetIndex.lookup(offset - 1);
        try {
            return find(offset, entry.position());
        } catch (CorruptRecordException e) {
            // Perhaps only the entry is damaged.
            return find(offset, offsetIndex.lookup(entry.offset() - 1).position());
        }
    }

    private @Nullable FileBatchCursor find(long offset, int from) throws IOException {
        int size = log.size();
        FileBatchCursor cursor = batches(from);
        long next = offsetIndex.baseOffset();
        while (tryNext(cursor)) {
            RecordBatch header = cursor.header();
            boolean beginsTooLate = from > 0 && cursor.position() == from && header.headerOffset() >= offset;
            if (beginsTooLate || !follows(header, next)) {
                throw damaged(cursor.position());
            }
            if (header.lastOffset() >= offset) {
                return cursor;
            }
            next = header.nextOffset();
        }
        if (cursor.nextPosition() < size || (from > 0 && from >= size)) {
            throw damaged(cursor.nextPosition());
        }
        return null;
    }

    /**
     * Finds a batch like {@link #find(long)}, for a reader that goes on behind the result. It also checks what follows.
     *
     * @param endOffset the first offset above the segment
     */
    RecentBatches.@Nullable Place findForRead(long offset, long endOffset) throws IOException {
        FileBatchCursor cursor = find(offset);
        if (cursor == null) {
            // A file that is cut between two batches still has its indexes.
            OffsetPosition last = offsetIndex.lastEntry();
            TimeIndexEntry latest = timeIndex.lastEntry();
            long indexed = Math.max(last == null ? -1 : last.offset(), latest.timestamp() < 0 ? -1 : latest.offset());
            if (indexed >= offset && indexed < endOffset) {
                throw damaged(log.size());
            }
            return null;
        }
        return checked(cursor, offset, endOffset);
    }

    /**
     * Finds a batch that must exist like {@link #findForRead(long, long)}, but without the index.
     *
     * @param from the position of a batch below the offset
     */
    RecentBatches.Place findForRead(long offset, long endOffset, int from) throws IOException {
        FileBatchCursor cursor = find(offset, from);
        if (cursor == null) {
            throw damaged(from);
        }
        return checked(cursor, offset, endOffset);
    }

    private RecentBatches.Place checked(FileBatchCursor cursor, long offset, long endOffset) throws IOException {
        RecentBatches.Place place = new RecentBatches.Place(
                offset, cursor.position(), cursor.header().sizeInBytes());
        long next = cursor.header().nextOffset();
        boolean hasNext = tryNext(cursor);
        if (next > endOffset || (hasNext && cursor.header().headerOffset() < next)) {
            throw damaged(place.position());
        }
        boolean isLast = next == endOffset || place.position() + place.sizeInBytes() == log.size();
        if (!isLast && !(hasNext && follows(cursor.header(), next))) {
            // Its length may be the damage, and some readers load the first batch whatever its size.
            throwIfLargeAndDamaged(place.position(), place.sizeInBytes());
        }
        return place;
    }

    void throwIfLargeAndDamaged(int position, int size) throws IOException {
        if (size > LARGE_BATCH && new BatchReader(log).readValid(position) == null) {
            throw new CorruptRecordException("The batch of " + size + " bytes at position " + position + " is damaged");
        }
    }

    /** Whether the entry leads to a batch that is not above its offset. */
    boolean confirms(OffsetPosition entry) throws IOException {
        FileBatchCursor cursor = batches(Math.max(0, entry.position()));
        return tryNext(cursor)
                && follows(cursor.header(), offsetIndex.baseOffset())
                && cursor.header().lastOffset() <= entry.offset();
    }

    /** Returns the offset after the last batch; -1 if the end of the segment is damaged. */
    long nextOffset() throws IOException {
        if (log.size() == 0) {
            return offsetIndex.baseOffset();
        }
        OffsetPosition last = offsetIndex.lastEntry();
        int from = last == null ? 0 : last.position();
        if (from < 0 || from >= log.size()) {
            return -1L;
        }
        FileBatchCursor cursor = batches(from);
        long next = offsetIndex.baseOffset();
        while (tryNext(cursor)) {
            if (!follows(cursor.header(), next)) {
                return -1L;
            }
            next = cursor.header().nextOffset();
        }
        return cursor.nextPosition() == log.size() && (last == null || last.offset() < next) ? next : -1L;
    }

    /** Whether the batch's offsets can come after those below {@code nextOffset}. */
    boolean follows(RecordBatch batch, long nextOffset) {
        return batch.headerOffset() >= nextOffset
                && batch.lastOffset() >= batch.headerOffset()
                && offsetIndex.canAppendOffset(batch.lastOffset());
    }

    CorruptRecordException damaged(int position) {
        return new CorruptRecordException("Segment " + log.path() + " or its index is damaged at position " + position
                + ". See \"Damaged files\" in docs/repair/disks.md");
    }

    /** Moves the cursor, and returns false at the end of the file or at damage. */
    static boolean tryNext(FileBatchCursor cursor) throws IOException {
        try {
            return cursor.next();
        } catch (CorruptRecordException e) {
            return false;
        }
    }
}
