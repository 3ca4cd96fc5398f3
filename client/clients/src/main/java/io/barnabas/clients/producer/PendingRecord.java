package io.barnabas.clients.producer;

import io.barnabas.common.record.Header;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.Varints;
import java.nio.charset.StandardCharsets;

/**
 * A record that is being added to a batch.
 *
 * @param partition the target partition; -1 to let the producer choose
 * @param timestamp ms since the epoch
 * @param key null for none
 * @param value null for none
 * @param callback null for none
 * @param sizeUpperBound its largest possible size in a batch of its own, in bytes
 */
record PendingRecord(
        String topic,
        int partition,
        long timestamp,
        byte[] key,
        byte[] value,
        Header[] headers,
        Callback callback,
        int sizeUpperBound) {
    /** The size of a batch without records. */
    static final int EMPTY_BATCH_BYTES = RecordBatch.RECORD_BATCH_OVERHEAD;

    /** The largest possible size of a record's length, attributes, timestamp and offset. */
    private static final int MAX_RECORD_OVERHEAD = 21;

    /** The largest possible size of a record in a batch of its own, in bytes. */
    static int sizeUpperBound(byte[] key, byte[] value, Header[] headers) {
        long bytes = EMPTY_BATCH_BYTES + MAX_RECORD_OVERHEAD + sizeOf(key) + sizeOf(value);
        bytes += Varints.sizeOf(headers.length);
        for (Header header : headers) {
            bytes += sizeOf(header.key().getBytes(StandardCharsets.UTF_8)) + sizeOf(header.value());
        }
        return (int) Math.min(bytes, Integer.MAX_VALUE);
    }

    private static long sizeOf(byte[] field) {
        return field == null ? 1 : Varints.sizeOf(field.length) + (long) field.length;
    }

    /** The most bytes that the record adds to a batch. */
    int recordSizeUpperBound() {
        return sizeUpperBound - EMPTY_BATCH_BYTES;
    }

    /** Whether the producer may choose any partition. */
    boolean isUnpartitioned() {
        return partition < 0;
    }
}
