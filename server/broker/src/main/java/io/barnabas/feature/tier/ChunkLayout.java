package io.barnabas.feature.tier;

import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.RemoteStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.LongStream;

/** The chunks of a remote segment. It is all that the broker keeps of an offset index: one entry for each chunk. Thread-safe. */
final class ChunkLayout implements IndexCache.Value {
    private static final int ENTRY_BYTES = 8;
    private static final int HEAP_PER_CHUNK = 48;

    private final List<ChunkRange> chunks;

    /**
     * For each chunk, and for the segment's end, an offset from which on no earlier chunk has records. An index entry may name any offset of the batches that one
     * append has written, so these values fall as downloads show where the chunks end.
     */
    private final AtomicLongArray starts;

    private ChunkLayout(List<ChunkRange> chunks) {
        this.chunks = chunks;
        RemoteSegment segment = chunks.get(0).segment();
        this.starts = new AtomicLongArray(LongStream.concat(
                        chunks.stream().mapToLong(ChunkRange::indexedOffset),
                        LongStream.of(segment.sizeBytes() == 0 ? -1 : segment.endOffset() + 1))
                .toArray());
    }

    /** Returns the layout of a segment that is one chunk, which needs no index. */
    static ChunkLayout whole(RemoteSegment segment) {
        return new ChunkLayout(List.of(new ChunkRange(segment, 0, segment.sizeBytes(), -1)));
    }

    /**
     * Downloads the offset index, and cuts the segment at its entries.
     *
     * @param chunkBytes the least size of each chunk but the last
     * @throws IOException also if the index is damaged
     */
    static ChunkLayout read(RemoteStore store, RemoteSegment segment, int chunkBytes) throws IOException {
        List<ChunkRange> chunks = new ArrayList<>();
        int start = 0;
        long indexedOffset = -1;
        try (IndexEntries entries = new IndexEntries(store, segment, RemoteStore.Index.OFFSET, ENTRY_BYTES)) {
            long lastOffset = segment.startOffset() - 1;
            int lastPosition = -1;
            while (entries.hasNext()) {
                long offset = segment.startOffset() + entries.fields().getInt();
                int position = entries.fields().getInt();
                // Apache Kafka may copy an index before it has trimmed it.
                if (position == 0 && offset == segment.startOffset()) {
                    continue;
                }
                entries.check(offset > lastOffset && offset <= segment.endOffset());
                entries.check(position > lastPosition && position < segment.sizeBytes());
                lastOffset = offset;
                lastPosition = position;
                if (position - start >= chunkBytes) {
                    chunks.add(new ChunkRange(segment, start, position - start, indexedOffset));
                    start = position;
                    indexedOffset = offset;
                }
            }
        }
        chunks.add(new ChunkRange(segment, start, segment.sizeBytes() - start, indexedOffset));
        return new ChunkLayout(chunks);
    }

    int size() {
        return chunks.size();
    }

    ChunkRange range(int chunk) {
        return chunks.get(chunk);
    }

    /** Returns the number of the first chunk that may have this offset or a later one; {@link #size} if none has. */
    int floor(long offset) {
        int low = 0;
        for (int high = chunks.size(); low < high; ) {
            int middle = (low + high + 1) >>> 1;
            if (starts.get(middle) <= offset) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    /** Records where a chunk ends, so that a reader of the next one does not need it any more. */
    void setEndOffset(int chunk, long endOffset) {
        starts.accumulateAndGet(chunk + 1, endOffset, Math::min);
    }

    @Override
    public int heapBytes() {
        return chunks.size() * HEAP_PER_CHUNK;
    }
}
