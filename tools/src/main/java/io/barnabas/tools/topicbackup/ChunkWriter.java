package io.barnabas.tools.topicbackup;

import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.compression.Zstd;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Compresses the batches of one partition into {@link Chunk}s. It holds one object in memory, and must be closed. */
final class ChunkWriter implements Closeable {
    /** The size of the batches from which an object is stored. It bounds the heap, and the records that one damaged object takes with it. */
    static final int CHUNK_BYTES = 16 << 20;

    /** The fastest regular level of zstd. Higher ones gain little, and would be slower than a consumer. */
    private static final int LEVEL = 1;

    private final BackupStore store;
    private final String run;
    private final AtomicLong numbers;
    private final List<Chunk> chunks = new ArrayList<>();
    private ObjectBuffer stored = new ObjectBuffer();

    /** Null while the next object has no batch. */
    private OutputStream compressor;

    private long from;
    private long to;
    private long records;
    private long maxTimestamp;
    private int bytes;

    /** @param numbers counts the objects of the run */
    ChunkWriter(BackupStore store, String run, AtomicLong numbers) {
        this.store = store;
        this.run = run;
        this.numbers = numbers;
    }

    /** Adds a batch from the heap, of which only the offsets in a range belong to the backup. */
    void add(RecordBatch batch, long batchFrom, long batchTo) throws IOException {
        if (compressor == null) {
            compressor = Zstd.compress(stored, LEVEL);
            from = batchFrom;
            records = 0;
            maxTimestamp = RecordBatch.NO_TIMESTAMP;
            bytes = 0;
        }
        ByteBuffer buffer = batch.buffer();
        compressor.write(buffer.array(), buffer.arrayOffset(), buffer.remaining());
        to = batchTo;
        records += Math.min(batch.count(), batchTo - batchFrom);
        maxTimestamp = Math.max(maxTimestamp, batch.maxTimestamp());
        bytes += batch.sizeInBytes();
        if (bytes >= CHUNK_BYTES) {
            flush();
        }
    }

    /** The chunks that are in the store. */
    List<Chunk> stored() {
        return chunks;
    }

    /** Stores what is left, and returns all chunks. */
    List<Chunk> finish() throws IOException {
        flush();
        return chunks;
    }

    private void flush() throws IOException {
        if (compressor != null) {
            close();
            Chunk chunk = new Chunk(
                    run,
                    numbers.incrementAndGet(),
                    from,
                    to,
                    records,
                    bytes,
                    maxTimestamp,
                    bytes,
                    stored.size(),
                    stored.checksum());
            store.put(chunk, stored::open);
            stored = new ObjectBuffer();
            chunks.add(chunk);
        }
    }

    /** Frees the native memory of the compressor. */
    @Override
    public void close() throws IOException {
        OutputStream open = compressor;
        compressor = null;
        if (open != null) {
            open.close();
        }
    }
}
