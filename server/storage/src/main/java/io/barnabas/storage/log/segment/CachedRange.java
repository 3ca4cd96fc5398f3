package io.barnabas.storage.log.segment;

import io.barnabas.common.record.FileBatchCursor;
import io.barnabas.common.record.FileRecords;
import io.barnabas.storage.log.index.CorruptIndexException;
import io.barnabas.storage.log.index.OffsetPosition;
import java.io.IOException;
import java.util.List;

/** A part of a segment that was loaded into the page cache. It finds its batches without the index file. Thread-safe. */
public final class CachedRange {
    /** The least distance between the index entries that it keeps. */
    private static final int ENTRY_SPACING_BYTES = 8 * 1024;

    /** The bytes that are loaded behind the range. A search checks the header after its result, and reads headers in chunks. */
    private static final int MARGIN_BYTES = 16 * 1024;

    private static final int HEAP_PER_ENTRY = 32;

    private final LogSegment segment;
    private final FileRecords records;
    private final List<OffsetPosition> entries;
    private final RecentBatches.Place first;
    private final long secondOffset;
    private long endOffset;
    private int endPosition;

    /**
     * Loads records into the page cache. It waits for the disk.
     *
     * @param records the result of a read of this segment, with at least one whole batch
     * @param segmentEnd the first offset above the segment
     */
    public CachedRange(LogSegment segment, FileRecords records, long segmentEnd) throws IOException {
        this.segment = segment;
        this.records = records;
        int start = (int) records.position();
        segment.log().load(start, (long) records.sizeInBytes() + MARGIN_BYTES);
        FileBatchCursor cursor = records.batches(0);
        if (!cursor.next()) {
            throw segment.search().damaged(start);
        }
        first = new RecentBatches.Place(cursor.header().headerOffset(), start, cursor.nextPosition());
        secondOffset = cursor.header().nextOffset();
        entries = readEntries(start);
        endOffset = secondOffset;
        endPosition = start + first.sizeInBytes();
        // The last entry may be that of a batch which the range cuts.
        if (entries.size() >= 2) {
            findEnd(entries.get(entries.size() - 2).position(), segmentEnd);
        }
        // Also if that entry or its batch is damaged.
        if (endOffset == secondOffset) {
            findEnd(endPosition, segmentEnd);
        }
    }

    /** Returns none if the index cannot be read. They only shorten searches, and the next lookup that needs the file reports it. */
    private List<OffsetPosition> readEntries(int start) {
        try {
            return segment.offsetIndex()
                    .entriesAfter(secondOffset - 1, start, start + records.sizeInBytes(), ENTRY_SPACING_BYTES);
        } catch (IOException | CorruptIndexException e) {
            return List.of();
        }
    }

    private void findEnd(int from, long segmentEnd) throws IOException {
        FileBatchCursor cursor = records.batches(from - first.position());
        while (BatchSearch.tryNext(cursor)
                && segment.search().follows(cursor.header(), endOffset)
                && cursor.header().nextOffset() <= segmentEnd) {
            endOffset = cursor.header().nextOffset();
            endPosition = first.position() + cursor.nextPosition();
        }
    }

    /** The offset after the last whole batch. */
    public long endOffset() {
        return endOffset;
    }

    /** The position after the last whole batch. */
    public int endPosition() {
        return endPosition;
    }

    /** Whether its segment has batches behind it. */
    public boolean isContinued() {
        return endPosition < segment.size();
    }

    /** An estimate of its memory. */
    public int heapBytes() {
        return entries.size() * HEAP_PER_ENTRY;
    }

    /**
     * Reads like {@link LogSegment#read}, at most to the end of the range.
     *
     * @param offset an offset from that of the original read on, and below {@link #endOffset}
     * @throws io.barnabas.common.record.CorruptRecordException if damage hides the first batch
     */
    public SegmentSlice read(long offset, int maxSize, boolean minOneMessage) throws IOException {
        RecentBatches.Place place =
                offset < secondOffset ? first : segment.search().findForRead(offset, endOffset, positionBefore(offset));
        int size = minOneMessage ? Math.max(maxSize, place.sizeInBytes()) : maxSize;
        int available = first.position() + records.sizeInBytes() - place.position();
        if (available < place.sizeInBytes()) {
            throw segment.search().damaged(place.position());
        }
        return new SegmentSlice(
                place.position(),
                new FileRecords(records.channel(), place.position(), Math.min(size, available)),
                size < place.sizeInBytes());
    }

    private int positionBefore(long offset) {
        int position = first.position();
        for (int i = 0; i < entries.size() && entries.get(i).offset() < offset; i++) {
            position = entries.get(i).position();
        }
        return position;
    }
}
