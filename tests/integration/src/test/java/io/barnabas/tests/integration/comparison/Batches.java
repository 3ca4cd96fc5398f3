package io.barnabas.tests.integration.comparison;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.CompressionType;
import org.apache.kafka.common.record.MemoryRecords;
import org.apache.kafka.common.record.RecordBatch;
import org.apache.kafka.common.record.SimpleRecord;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.utils.Crc32C;

/** Generates random record batches, valid and invalid. */
final class Batches {
    /** An hour before the test. Record timestamps then differ from the broker's clock, and no producer expires. */
    static final long FIRST_TIME = System.currentTimeMillis() - 3_600_000;

    /** All record timestamps are within this many milliseconds after {@link #FIRST_TIME}. */
    static final long LONGEST = 10_000;

    /** Byte positions of the fields in a batch. */
    private static final int LENGTH = 8;

    private static final int MAGIC = 16;
    private static final int CRC = 17;
    private static final int ATTRIBUTES = 21;
    private static final int LAST_OFFSET_DELTA = 23;
    private static final int FIRST_TIMESTAMP = 27;
    private static final int MAX_TIMESTAMP = 35;
    private static final int COUNT = 57;
    private static final int RECORDS = 61;
    private static final int CODEC_BITS = 7;

    private final Choices choices;

    Batches(Choices choices) {
        this.choices = choices;
    }

    /** @param producer an id, an epoch and the first sequence number; null for a batch without them */
    MemoryRecords good(Producer.Stamp producer) {
        SimpleRecord[] records = new SimpleRecord[choices.percent(60) ? 1 : choices.between(2, 8)];
        long time = FIRST_TIME + choices.between(0, 300);
        for (int i = 0; i < records.length; i++) {
            records[i] = record(time + choices.between(-3, 10));
        }
        CompressionType codec = choices.percent(60) ? CompressionType.NONE : choices.oneOf(CompressionType.values());
        Producer.Stamp stamp = producer == null ? Producer.Stamp.NONE : producer;
        return MemoryRecords.withRecords(
                RecordBatch.MAGIC_VALUE_V2,
                choices.percent(95) ? 0 : 7,
                Compression.of(codec).build(),
                TimestampType.CREATE_TIME,
                stamp.id(),
                stamp.epoch(),
                stamp.sequence(),
                RecordBatch.NO_PARTITION_LEADER_EPOCH,
                stamp.transactional(),
                records);
    }

    private SimpleRecord record(long time) {
        byte[] key = choices.percent(15) ? null : text("k" + choices.between(0, 9));
        byte[] value = choices.percent(15) ? null : text("v".repeat(choices.oneOf(1, 5, 40, 300)));
        List<Header> headers = new ArrayList<>();
        if (choices.percent(10)) {
            headers.add(new RecordHeader("h", choices.percent(50) ? null : text("x")));
        }
        return new SimpleRecord(time, key, value, headers.toArray(Header[]::new));
    }

    private static byte[] text(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the batch with one defect, or more than one batch. */
    MemoryRecords odd(MemoryRecords good) {
        ByteBuffer batch = ByteBuffer.allocate(good.sizeInBytes());
        batch.put(good.buffer()).flip();
        // The batch must have only one defect. Otherwise the response depends on the order of the checks.
        batch.putLong(0, 0);
        switch (choices.between(0, 13)) {
            case 0 -> batch.putInt(CRC, batch.getInt(CRC) + 1);
            case 1 -> batch.putInt(LENGTH, batch.getInt(LENGTH) + choices.oneOf(-60, -1, 1, 1_000_000));
            case 2 -> batch.put(MAGIC, choices.oneOf((byte) 0, (byte) 1));
            case 3 -> batch.limit(choices.between(0, batch.limit() - 1));
            case 4 -> {
                return twice(batch);
            }
            case 5 -> change(batch, COUNT, batch.getInt(COUNT) + choices.oneOf(-1, 1, 100_000, -1_000));
            case 6 -> change(batch, LAST_OFFSET_DELTA, choices.oneOf(-1, 0, 1, 5, Integer.MAX_VALUE));
            case 7 -> {
                // For a producer of very old records, our DescribeProducers shows the broker's time.
                long old = good.firstBatch().hasProducerId() ? FIRST_TIME - 60_000 : 1_000L;
                batch.putLong(FIRST_TIMESTAMP, choices.oneOf(old, FIRST_TIME - 5));
                seal(batch);
            }
            case 8 -> {
                batch.putLong(MAX_TIMESTAMP, choices.oneOf(-1L, 0L, Long.MAX_VALUE, FIRST_TIME + 400));
                seal(batch);
            }
            // The bits are codec, timestamp type, transactional, control, delete horizon, and an unused one.
            case 9, 10 -> {
                int bit = choices.oneOf(0, 1, 2, 3, 4, 5, 6, 7);
                batch.putShort(ATTRIBUTES, (short) (batch.getShort(ATTRIBUTES) ^ 1 << bit));
                seal(batch);
            }
            default -> {
                // For uncompressed records, Apache does not validate everything that consumers rely on.
                if ((batch.getShort(ATTRIBUTES) & CODEC_BITS) != 0) {
                    int at = choices.between(RECORDS, batch.limit() - 1);
                    batch.put(at, (byte) choices.between(-128, 127));
                    seal(batch);
                }
            }
        }
        return MemoryRecords.readableRecords(batch);
    }

    private static MemoryRecords twice(ByteBuffer batch) {
        ByteBuffer both = ByteBuffer.allocate(2 * batch.limit());
        both.put(batch.duplicate()).put(batch.duplicate()).flip();
        return MemoryRecords.readableRecords(both);
    }

    private static void change(ByteBuffer batch, int at, int value) {
        batch.putInt(at, value);
        seal(batch);
    }

    private static void seal(ByteBuffer batch) {
        batch.putInt(CRC, (int) Crc32C.compute(batch, ATTRIBUTES, batch.limit() - ATTRIBUTES));
    }
}
