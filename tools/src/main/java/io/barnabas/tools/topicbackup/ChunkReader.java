package io.barnabas.tools.topicbackup;

import io.barnabas.common.record.Compression;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.Record;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.common.record.TimestampType;
import io.barnabas.common.record.compression.Zstd;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Decompresses the object of a {@link Chunk}, one batch at a time. */
final class ChunkReader {
    private ChunkReader() {}

    /** Receives batches that are valid until it drops them, and that it may change. */
    @FunctionalInterface
    interface BatchConsumer {
        void accept(RecordBatch batch) throws IOException, InterruptedException;
    }

    /** Reads the batches of an intact object, without the records outside the chunk's range. */
    static void read(Chunk chunk, byte[] object, BatchConsumer consumer) throws IOException, InterruptedException {
        try (var in = new DataInputStream(new BufferedInputStream(Zstd.decompress(ByteBuffer.wrap(object))))) {
            for (int left = chunk.objectBytes(); left > 0; ) {
                RecordBatch batch = next(in);
                left -= batch.sizeInBytes();
                if (batch.baseOffset() >= chunk.from() && batch.lastOffset() < chunk.to()) {
                    consumer.accept(batch);
                } else if (batch.lastOffset() >= chunk.from() && batch.baseOffset() < chunk.to()) {
                    RecordBatch part = cut(batch, Math.max(chunk.from(), batch.baseOffset()), chunk.to());
                    if (part != null) {
                        consumer.accept(part);
                    }
                }
            }
        }
    }

    private static RecordBatch next(DataInputStream in) throws IOException {
        long baseOffset = in.readLong();
        int length = in.readInt();
        ByteBuffer batch = ByteBuffer.allocate(RecordBatch.LOG_OVERHEAD + length)
                .putLong(baseOffset)
                .putInt(length);
        in.readFully(batch.array(), RecordBatch.LOG_OVERHEAD, length);
        return new MemoryRecords(batch.rewind()).firstBatch();
    }

    /** Returns a batch of the records in a range of offsets, or null if there are none. */
    private static RecordBatch cut(RecordBatch batch, long from, long to) {
        RecordBatchBuilder part = new RecordBatchBuilder(Compression.of(batch.compressionType())).baseOffset(from);
        if (batch.isTransactional()) {
            // A cut tells transactions apart by their producer.
            part.producerState(batch.producerId(), batch.producerEpoch(), batch.baseSequence())
                    .transactional(true);
        }
        if (batch.timestampType() == TimestampType.LOG_APPEND_TIME) {
            part.logAppendTime(batch.maxTimestamp());
        }
        for (Record record : batch) {
            if (record.offset() >= from && record.offset() < to) {
                part.append(record);
            }
        }
        return part.build().firstBatch();
    }
}
