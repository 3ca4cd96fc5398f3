package io.barnabas.common.record;

import java.nio.ByteBuffer;

/**
 * A batch without records, which compaction or an erasure keeps for its producer's last sequence number and epoch. It is a header
 * with the original offsets, sequence numbers and largest time stamp. Magic 2 only.
 */
public final class EmptiedBatch {
    private static final int CLEARED = RecordBatch.COMPRESSION_CODEC_MASK | RecordBatch.DELETE_HORIZON_FLAG_MASK;
    private static final long ERASED_TIMESTAMP = 0;

    private EmptiedBatch() {}

    /** The batch without its records, in bytes of its own. */
    public static RecordBatch of(RecordBatch source) {
        return of(source, RecordBatch.NO_TIMESTAMP);
    }

    /**
     * Returns the batch without its records, marked as erased. The base time stamp has no other use without records, so it carries that
     * mark to followers.
     */
    public static RecordBatch erased(RecordBatch source) {
        return of(source, ERASED_TIMESTAMP);
    }

    /** Whether this is the header of an {@link #erased} batch. */
    public static boolean isErased(RecordBatch batch) {
        return batch.count() == 0 && batch.baseTimestamp() == ERASED_TIMESTAMP;
    }

    private static RecordBatch of(RecordBatch source, long baseTimestamp) {
        if (source.magic() != RecordBatch.MAGIC_VALUE_V2) {
            throw new IllegalArgumentException("A batch of magic " + source.magic() + " cannot be empty");
        }
        int size = RecordBatch.RECORD_BATCH_OVERHEAD;
        ByteBuffer bytes = ByteBuffer.allocate(size);
        bytes.put(0, source.buffer(), 0, size);
        bytes.putInt(RecordBatch.LENGTH_OFFSET, size - RecordBatch.LOG_OVERHEAD);
        bytes.putShort(RecordBatch.ATTRIBUTES_OFFSET, (short) (source.attributes() & ~CLEARED));
        bytes.putLong(RecordBatch.BASE_TIMESTAMP_OFFSET, baseTimestamp);
        bytes.putInt(RecordBatch.RECORDS_COUNT_OFFSET, 0);
        bytes.putInt(RecordBatch.CRC_OFFSET, (int) RecordBatch.crc32c(bytes, 0, size));
        return new RecordBatch(bytes, 0);
    }
}
