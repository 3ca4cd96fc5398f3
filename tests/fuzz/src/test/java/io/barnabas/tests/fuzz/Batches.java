package io.barnabas.tests.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.record.Compression;
import io.barnabas.common.record.CompressionType;
import io.barnabas.common.record.ControlRecordType;
import io.barnabas.common.record.EndTransactionMarker;
import io.barnabas.common.record.Header;
import io.barnabas.common.record.LegacyBatchBuilder;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.Record;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.TimestampType;
import io.barnabas.common.record.compression.Gzip;
import io.barnabas.common.record.compression.Lz4;
import io.barnabas.common.record.compression.Snappy;
import io.barnabas.common.record.compression.Zstd;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;

/**
 * Makes record batches of a fuzzer's inputs, which would otherwise fail at the first checksum.
 *
 * <p>The first byte of an input belongs to the target. The second selects a repair: 0 for none, 1 for lengths and checksums, and 2
 * to 5 to also compress the records with a codec. So the fuzzer can change both compressed bytes and the records inside.
 */
public final class Batches {
    private static final int PREFIX = 2;
    private static final int LENGTH_AT = 8;
    private static final int MAGIC_AT = 16;
    private static final int CRC_AT = 17;
    private static final int ATTRIBUTES_AT = 21;
    private static final int OLD_CRC_AT = 12;
    private static final int OLD_ATTRIBUTES_AT = 17;
    /** Of a message of magic 0 without a key, up to its value. Magic 1 adds a timestamp. */
    private static final int OLD_HEADER_BYTES = 26;

    private Batches() {}

    /** Valid inputs: all formats with all their codecs, and a transaction marker. */
    public static List<byte[]> seeds() {
        ByteBuffer key = ByteBuffer.wrap("key".getBytes(UTF_8));
        ByteBuffer value = ByteBuffer.wrap("\0\0\0\0\1{\"a\":[1,1,1,1,1,1,1,1,1,1]}".getBytes(UTF_8));
        Record first = new Record(0, 1_000, key, value, new Header[0]);
        Record second = new Record(1, 2_000, key, null, new Header[0]);
        Record withHeader = new Record(2, 500, null, value, new Header[] {new Header("h", new byte[1])});
        List<byte[]> seeds = new ArrayList<>();
        for (CompressionType type : CompressionType.values()) {
            Compression codec = Compression.of(type);
            List<MemoryRecords> formats = new ArrayList<>();
            formats.add(MemoryRecords.withRecords(codec, List.of(first, second, withHeader)));
            for (byte magic = 0; magic < 2 && type != CompressionType.ZSTD; magic++) {
                formats.add(new LegacyBatchBuilder(magic, codec, TimestampType.CREATE_TIME)
                        .append(first)
                        .append(second)
                        .build());
            }
            for (int repair = 1; repair <= (type == CompressionType.NONE ? 5 : 1); repair++) {
                for (MemoryRecords records : formats) {
                    seeds.add(input(repair, records));
                }
            }
        }
        EndTransactionMarker marker = new EndTransactionMarker(ControlRecordType.COMMIT, 1);
        seeds.add(input(1, MemoryRecords.withEndTransactionMarker(0, 1_000, 1, (short) 1, marker)));
        return seeds;
    }

    private static byte[] input(int repair, MemoryRecords records) {
        return ByteBuffer.allocate(PREFIX + records.sizeInBytes())
                .putShort((short) repair)
                .put(records.buffer())
                .array();
    }

    /** The records of an input. */
    public static MemoryRecords of(byte[] input) throws IOException {
        if (input.length < PREFIX) {
            return MemoryRecords.EMPTY;
        }
        byte[] bytes = Arrays.copyOfRange(input, PREFIX, input.length);
        int codec = Math.floorMod(input[1], 6) - 1;
        if (codec >= 0 && bytes.length >= OLD_HEADER_BYTES + Long.BYTES) {
            if (bytes[MAGIC_AT] < RecordBatch.MAGIC_VALUE_V2) {
                bytes = repairMessages(codec == 0 ? bytes : wrap(repairMessages(bytes), codec));
            } else if (bytes.length >= RecordBatch.RECORD_BATCH_OVERHEAD) {
                bytes = repairBatch(bytes, codec);
            }
        }
        return new MemoryRecords(ByteBuffer.wrap(bytes));
    }

    private static byte[] repairBatch(byte[] bytes, int codec) throws IOException {
        if (codec > 0) {
            bytes[ATTRIBUTES_AT + 1] = (byte) (bytes[ATTRIBUTES_AT + 1] & ~7 | codec);
            bytes = compress(bytes, RecordBatch.RECORD_BATCH_OVERHEAD, codec);
        }
        return ByteBuffer.wrap(bytes)
                .putInt(LENGTH_AT, bytes.length - RecordBatch.LOG_OVERHEAD)
                .putInt(CRC_AT, checksum(new CRC32C(), bytes, ATTRIBUTES_AT, bytes.length))
                .array();
    }

    /** A compressed message, or one with an impossible length, gets all remaining bytes. */
    private static byte[] repairMessages(byte[] bytes) {
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        for (int start = 0, end; bytes.length - start >= OLD_HEADER_BYTES; start = end) {
            int valueAt = start + oldHeaderBytes(bytes[start + MAGIC_AT]);
            end = start + RecordBatch.LOG_OVERHEAD + buffer.getInt(start + LENGTH_AT);
            boolean isCompressed = (bytes[start + OLD_ATTRIBUTES_AT] & 7) != 0;
            if (isCompressed || end < valueAt || end > bytes.length) {
                end = bytes.length;
            }
            if (isCompressed && valueAt <= end) {
                buffer.putInt(valueAt - Integer.BYTES, end - valueAt);
            }
            buffer.putInt(start + LENGTH_AT, end - start - RecordBatch.LOG_OVERHEAD);
            buffer.putInt(start + OLD_CRC_AT, checksum(new CRC32(), bytes, start + MAGIC_AT, end));
        }
        return bytes;
    }

    private static byte[] wrap(byte[] messages, int codec) throws IOException {
        int headerBytes = oldHeaderBytes(messages[MAGIC_AT]);
        ByteBuffer wrapper = ByteBuffer.allocate(headerBytes + messages.length)
                .put(0, messages, 0, headerBytes)
                .put(OLD_ATTRIBUTES_AT, (byte) codec)
                .putInt(headerBytes - 2 * Integer.BYTES, -1)
                .put(headerBytes, messages);
        return compress(wrapper.array(), headerBytes, codec);
    }

    private static int oldHeaderBytes(byte magic) {
        return magic == 0 ? OLD_HEADER_BYTES : OLD_HEADER_BYTES + Long.BYTES;
    }

    private static byte[] compress(byte[] bytes, int headerBytes, int codec) throws IOException {
        ByteArrayOutputStream result = new ByteArrayOutputStream();
        result.write(bytes, 0, headerBytes);
        try (OutputStream out =
                switch (CompressionType.forId(codec)) {
                    case GZIP -> Gzip.compress(result, 1);
                    case SNAPPY -> Snappy.compress(result);
                    case LZ4 -> Lz4.compress(result, Lz4.FAST);
                    default -> Zstd.compress(result, 1);
                }) {
            out.write(bytes, headerBytes, bytes.length - headerBytes);
        }
        return result.toByteArray();
    }

    private static int checksum(Checksum checksum, byte[] bytes, int from, int to) {
        checksum.update(bytes, from, to - from);
        return (int) checksum.getValue();
    }
}
