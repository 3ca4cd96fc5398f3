package io.barnabas.common.record;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

/**
 * Writes messages of magic 0 or 1: one per record, or a single one with all records compressed in it. Compaction needs it for old
 * segments, and fetches of consumers older than Kafka 0.11 do. The formats have no headers, so headers are lost. Not thread-safe.
 */
public final class LegacyBatchBuilder {
    private static final int NULL_SIZE = -1;

    private final byte magic;
    private final Compression compression;
    private final TimestampType timestampType;
    private final ByteArrayOutput out = new ByteArrayOutput(512);
    /** The stream that compresses the messages; null when nothing is compressed. */
    private final OutputStream compressed;

    private final ByteArrayOutput scratch = new ByteArrayOutput(64);
    private int count;
    private long firstOffset;
    private long lastOffset;
    private long maxTimestamp = RecordBatch.NO_TIMESTAMP;

    /**
     * Creates an empty builder.
     *
     * @param magic 0 or 1
     * @param compression any codec but zstd, which these formats do not have
     * @param timestampType the meaning of the records' timestamps; magic 0 drops them
     * @throws IllegalArgumentException for magic 2 or zstd
     */
    public LegacyBatchBuilder(byte magic, Compression compression, TimestampType timestampType) {
        if (magic >= RecordBatch.MAGIC_VALUE_V2 || compression.type() == CompressionType.ZSTD) {
            throw new IllegalArgumentException("Messages of magic " + magic + " with " + compression.type());
        }
        this.magic = magic;
        this.compression = compression;
        this.timestampType = timestampType;
        this.compressed = compression == Compression.NONE ? null : startCompressed();
    }

    private OutputStream startCompressed() {
        out.skip(RecordBatch.headerSize(magic));
        try {
            return compression.wrapForLegacyOutput(magic, out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Appends a record at its own offset, which must be above the last one. */
    public LegacyBatchBuilder append(Record record) {
        if (count == 0) {
            firstOffset = record.offset();
        }
        if (compressed == null) {
            writeMessage(out, record.offset(), record);
        } else {
            scratch.reset();
            // Magic 1 uses offsets relative to the first message.
            // So a broker can assign offsets without compressing again (KIP-31).
            boolean relative = magic == RecordBatch.MAGIC_VALUE_V1;
            writeMessage(scratch, relative ? record.offset() - firstOffset : record.offset(), record);
            try {
                compressed.write(scratch.array(), 0, scratch.size());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        lastOffset = record.offset();
        maxTimestamp = Math.max(maxTimestamp, record.timestamp());
        count++;
        return this;
    }

    private void writeMessage(ByteArrayOutput target, long offset, Record record) {
        int start = target.size();
        int header = RecordBatch.headerSize(magic) - 2 * Integer.BYTES;
        target.skip(header);
        write(record.key(), target);
        write(record.value(), target);
        writeHeader(target.buffer(), start, offset, CompressionType.NONE, record.timestamp());
    }

    private static void write(ByteBuffer field, ByteArrayOutput target) {
        int sizeAt = target.size();
        target.skip(Integer.BYTES);
        target.buffer().putInt(sizeAt, field == null ? NULL_SIZE : field.remaining());
        if (field != null) {
            target.write(field);
        }
    }

    /** Writes everything before the key of the message that begins at {@code start} and ends with the buffer. */
    private void writeHeader(ByteBuffer message, int start, long offset, CompressionType codec, long timestamp) {
        int size = message.limit() - start;
        message.putLong(start, offset);
        message.putInt(start + RecordBatch.LENGTH_OFFSET, size - RecordBatch.LOG_OVERHEAD);
        message.put(start + RecordBatch.MAGIC_OFFSET, magic);
        int attributes = codec.id();
        if (magic == RecordBatch.MAGIC_VALUE_V1) {
            attributes |= timestampType == TimestampType.LOG_APPEND_TIME ? RecordBatch.TIMESTAMP_TYPE_MASK : 0;
            message.putLong(start + LegacyBatch.TIMESTAMP_OFFSET, timestamp);
        }
        message.put(start + LegacyBatch.ATTRIBUTES_OFFSET, (byte) attributes);
        message.putInt(start + LegacyBatch.CRC_OFFSET, (int) LegacyBatch.computeCrc(message, start, size));
    }

    /** Ends the messages. Call it once. Without records there are none. */
    public MemoryRecords build() {
        if (count == 0) {
            return MemoryRecords.EMPTY;
        }
        if (compressed != null) {
            try {
                compressed.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            ByteBuffer wrapper = out.buffer();
            int headerSize = RecordBatch.headerSize(magic);
            wrapper.putInt(headerSize - 2 * Integer.BYTES, NULL_SIZE);
            wrapper.putInt(headerSize - Integer.BYTES, wrapper.limit() - headerSize);
            writeHeader(wrapper, 0, lastOffset, compression.type(), maxTimestamp);
        }
        return new MemoryRecords(out.buffer());
    }
}
