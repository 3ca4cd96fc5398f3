package io.barnabas.feature.tier.reads;

import io.barnabas.common.record.FileBatchCursor;
import io.barnabas.common.record.FileRecords;
import io.barnabas.storage.log.index.AbortedTxn;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * A part of a remote segment that was downloaded into a file, and checked. It has whole batches, and at least one. Thread-safe.
 *
 * @param endOffset the offset after its last batch
 * @param recordsEndOffset the offset after its last batch that is not empty; -1 if all are
 * @param hasEmptyBatches whether an erasure or compaction has left batches without records in it
 * @param marks some of its batches, including the first, which shorten searches
 * @param aborted the transactions that have records and an abort marker in it. Their first offsets are those within the chunk
 * @param open the transactions that have records but no marker in it: their first offsets within the chunk, by producer id
 */
record Chunk(
        ChunkRange range,
        FileRecords records,
        long endOffset,
        long recordsEndOffset,
        boolean hasEmptyBatches,
        Marks marks,
        List<AbortedTxn> aborted,
        Map<Long, Long> open) {
    private static final int HEAP_PER_MARK = 12;
    private static final int HEAP_PER_TRANSACTION = 80;

    /** The positions and the last offsets of some batches, in ascending order. */
    static final class Marks {
        private final int[] positions;
        private final long[] lastOffsets;

        Marks(int[] positions, long[] lastOffsets) {
            this.positions = positions;
            this.lastOffsets = lastOffsets;
        }

        private int atOrBeforeOffset(long offset) {
            return floor(Arrays.binarySearch(lastOffsets, offset));
        }

        private int atOrBeforePosition(int position) {
            return floor(Arrays.binarySearch(positions, position));
        }

        private int floor(int found) {
            return positions[found >= 0 ? found : Math.max(0, -found - 2)];
        }
    }

    /**
     * Whole batches of a chunk.
     *
     * @param endOffset the offset after the last of them
     * @param isTooLarge whether there are none because the first one exceeds the byte limit
     * @param isOnlyEmptyBatch whether they are one empty batch
     */
    record Slice(FileRecords records, long endOffset, boolean isTooLarge, boolean isOnlyEmptyBatch) {}

    /**
     * Returns the batches from the one that has an offset, or follows it. It reads some headers from the file. As in a local read,
     * an empty batch comes only between two others, or alone if no other follows: kafka-go panics otherwise.
     *
     * @param offset an offset below {@link #endOffset}
     * @param limitOffset batches that reach it are left out
     */
    Slice slice(long offset, long limitOffset, int maxBytes, boolean minOneBatch) throws IOException {
        FileBatchCursor cursor = records.batches(marks.atOrBeforeOffset(offset));
        do {
            if (!cursor.next()) {
                throw new IOException("The cached batches end before offset " + offset);
            }
        } while (cursor.header().lastOffset() < offset);
        int start;
        int end;
        long sliceEndOffset;
        boolean isEmpty;
        do {
            start = cursor.position();
            end = cursor.nextPosition();
            sliceEndOffset = cursor.header().nextOffset();
            isEmpty = cursor.header().count() == 0;
        } while (isEmpty && cursor.next() && cursor.header().nextOffset() <= limitOffset);
        if (sliceEndOffset > limitOffset || (end - start > maxBytes && !minOneBatch)) {
            return new Slice(records.slice(start, 0), offset, sliceEndOffset <= limitOffset, false);
        }
        int maxEnd = (int) Math.min(records.sizeInBytes(), (long) start + maxBytes);
        // The batch before a mark is the last one that is known to fit.
        int mark = Math.min(marks.atOrBeforePosition(maxEnd), marks.atOrBeforeOffset(limitOffset - 1));
        cursor = records.batches(hasEmptyBatches ? end : Math.max(end, marks.atOrBeforePosition(mark - 1)));
        int emptyInARow = 0;
        while (emptyInARow < 2
                && cursor.next()
                && cursor.nextPosition() <= maxEnd
                && cursor.header().nextOffset() <= limitOffset) {
            emptyInARow = cursor.header().count() == 0 ? emptyInARow + 1 : 0;
            if (emptyInARow == 0) {
                end = cursor.nextPosition();
                sliceEndOffset = cursor.header().nextOffset();
            }
        }
        return new Slice(records.slice(start, end - start), sliceEndOffset, false, isEmpty);
    }

    /** An estimate of its memory. */
    int heapBytes() {
        return marks.positions.length * HEAP_PER_MARK + (aborted.size() + open.size()) * HEAP_PER_TRANSACTION;
    }
}
