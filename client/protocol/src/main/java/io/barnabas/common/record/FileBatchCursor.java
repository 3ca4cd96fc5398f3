package io.barnabas.common.record;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Iterates over the batches of a file. It reads only headers, several at once if they are close together. It reads the records of
 * a batch on request. The views that it returns are valid until the next move. Not thread-safe.
 */
public final class FileBatchCursor {
    /** The size of a read among large batches. It is enough for one header, because the bytes between headers are not worth reading. */
    private static final int SMALL_CHUNK = 64;
    /** The size of a read among small batches, which brings many headers. */
    private static final int LARGE_CHUNK = 8 * 1024;

    private static final int SMALL_BATCH = 1024;

    private final FileRecords records;
    private ByteBuffer chunk = ByteBuffer.allocate(SMALL_CHUNK);
    /** Distance into the slice of the chunk's first byte. */
    private int chunkStart;

    private int position;
    private int nextPosition;
    private RecordBatch header;

    FileBatchCursor(FileRecords records, int from) {
        this.records = records;
        this.chunkStart = from;
        this.nextPosition = from;
        this.chunk.limit(0);
    }

    /**
     * Moves to the next batch.
     *
     * @return false if no complete batch is left; {@link #nextPosition} is then the end of the complete ones
     * @throws CorruptRecordException when the length or magic there cannot be those of a batch; the cursor stays where
     *     it was
     */
    public boolean next() throws IOException {
        int left = records.sizeInBytes() - nextPosition;
        if (left < RecordBatch.HEADER_SIZE_UP_TO_MAGIC) {
            return false;
        }
        int at = require(nextPosition, Math.min(left, RecordBatch.RECORD_BATCH_OVERHEAD));
        if (RecordBatch.sizeAt(chunk, at) > left) {
            return false;
        }
        RecordBatch next = new RecordBatch(chunk, at);
        header = next;
        position = nextPosition;
        nextPosition += next.sizeInBytes();
        return true;
    }

    /** Where the current batch begins, in bytes from the start of the slice. */
    public int position() {
        return position;
    }

    /** Where the current batch ends and the next one would begin. */
    public int nextPosition() {
        return nextPosition;
    }

    /** The current batch with its header's bytes only: no checksum, no records. */
    public RecordBatch header() {
        return header;
    }

    /**
     * Loads the whole current batch. The cursor reuses the memory for the next batch.
     *
     * @throws CorruptRecordException when the batch is larger than {@code maxBytes}, before anything is allocated
     */
    public RecordBatch load(int maxBytes) throws IOException {
        int size = nextPosition - position;
        if (size > maxBytes) {
            throw new CorruptRecordException("Batch of " + size + " bytes exceeds the limit of " + maxBytes + " bytes");
        }
        int at = require(position, size);
        header = new RecordBatch(chunk, at);
        return header;
    }

    /** Loads the bytes at a distance into the slice, and returns their position in the chunk. */
    private int require(int from, int length) throws IOException {
        boolean present = from >= chunkStart && from + (long) length <= chunkStart + (long) chunk.limit();
        if (!present) {
            boolean amongSmallOnes = header != null && header.sizeInBytes() <= SMALL_BATCH;
            int wanted = Math.max(length, amongSmallOnes ? LARGE_CHUNK : SMALL_CHUNK);
            if (wanted > chunk.capacity()) {
                chunk = ByteBuffer.allocate(wanted);
            }
            chunk.clear().limit(wanted);
            records.readInto(chunk, from);
            chunk.flip();
            chunkStart = from;
        }
        return from - chunkStart;
    }
}
