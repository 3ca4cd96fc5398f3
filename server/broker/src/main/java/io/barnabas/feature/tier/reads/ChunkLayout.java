package io.barnabas.feature.tier.reads;

import io.barnabas.storage.log.index.OffsetIndex;
import io.barnabas.storage.log.index.OffsetPosition;
import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.RemoteStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.LongStream;

/** The chunks of a remote segment. It is all that the broker keeps of an offset index: one entry for each chunk. Thread-safe. */
final class ChunkLayout implements IndexCache.Value {
    private static final int HEAP_PER_CHUNK = 48;

    private record Entry(long offset, int position) {
        boolean isBetween(Entry low, Entry high) {
            return low.offset < offset && offset < high.offset && low.position < position && position < high.position;
        }

        ChunkRange upTo(Entry end, RemoteSegment segment) {
            return new ChunkRange(segment, position, end.position - position, offset);
        }
    }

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
     * Downloads the offset index, and cuts the segment at its entries. It passes over those that do not lie between their neighbours:
     * Apache Kafka copies damaged indexes, and the download checks each cut anyway.
     *
     * @param chunkBytes the least size of each chunk but the last
     */
    static ChunkLayout read(RemoteStore store, RemoteSegment segment, int chunkBytes) throws IOException {
        List<ChunkRange> chunks = new ArrayList<>();
        Entry end = new Entry(segment.endOffset() + 1, segment.sizeBytes());
        Entry cut = new Entry(-1, 0);
        try (IndexEntries entries =
                new IndexEntries(store, segment, RemoteStore.Index.OFFSET, OffsetIndex.ENTRY_SIZE)) {
            Entry previous = new Entry(segment.startOffset() - 1, -1);
            for (Entry entry = next(entries, segment, end); !entry.equals(end); ) {
                Entry next = next(entries, segment, end);
                if (entry.isBetween(previous, next)
                        && entry.isBetween(cut, end)
                        && entry.position() - cut.position() >= chunkBytes) {
                    chunks.add(cut.upTo(entry, segment));
                    cut = entry;
                }
                previous = entry;
                entry = next;
            }
        }
        chunks.add(cut.upTo(end, segment));
        return new ChunkLayout(chunks);
    }

    private static Entry next(IndexEntries entries, RemoteSegment segment, Entry end) throws IOException {
        while (entries.hasNext()) {
            ByteBuffer fields = entries.fields();
            OffsetPosition entry = OffsetIndex.parse(fields, fields.position(), segment.startOffset());
            fields.position(fields.position() + OffsetIndex.ENTRY_SIZE);
            // Apache Kafka may copy an index before it has trimmed it.
            if (entry.offset() != segment.startOffset() || entry.position() != 0) {
                return new Entry(entry.offset(), entry.position());
            }
        }
        return end;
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

    /** Records where the records of a chunk end, or -1 if it has none, so that a reader of the next one does not need it any more. */
    void setEndOffset(int chunk, long endOffset) {
        starts.accumulateAndGet(chunk + 1, Math.max(endOffset, starts.get(chunk)), Math::min);
    }

    @Override
    public int heapBytes() {
        return chunks.size() * HEAP_PER_CHUNK;
    }
}
