package io.barnabas.schema.serde;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * Reads the encodings that Avro and Protobuf share. Records are untrusted input, so it checks every length and limits the number
 * of values.
 */
public final class BinaryInput {
    /** Values without any bytes, such as nulls in an array. */
    private static final int MAX_EMPTY_VALUES = 1_000_000;

    static final int MAX_DEPTH = 100;
    private static final int VALUES_PER_CLOCK_CHECK = 256;
    /** A value takes a character or more, and a comma follows it. */
    private static final int MIN_VALUE_CHARS = 2;

    /** What may still be read from one record, and whether some of its data was dropped. */
    private static final class Limits {
        long values;
        int depth;
        long chars = Long.MAX_VALUE;
        /** Null if there is none. */
        Long deadlineNs;

        boolean hasDroppedData;
        boolean isExact;
    }

    private final ByteBuffer data;
    private final Limits limits;

    private BinaryInput(ByteBuffer data, Limits limits) {
        this.data = data.order(ByteOrder.LITTLE_ENDIAN);
        this.limits = limits;
    }

    /** @param offset where the value begins */
    public BinaryInput(byte[] data, int offset) {
        this(ByteBuffer.wrap(data, offset, data.length - offset), new Limits());
        limits.values = (long) MAX_EMPTY_VALUES + data.length;
    }

    /** Limits the text that the schema adds to this input, and the time from now on. */
    BinaryInput limit(long maxChars, long maxMs) {
        limits.chars = maxChars;
        limits.deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(maxMs);
        return this;
    }

    /**
     * From now on, refuses what it would otherwise change: text that is not UTF-8, and numbers beyond the range of
     * their type.
     */
    public BinaryInput exact() {
        limits.isExact = true;
        return this;
    }

    /** Must be called for each name that the output takes from the schema. A record can repeat it without any bytes. */
    String countName(String name) {
        countChars(name.length());
        return name;
    }

    /** Must be called for other text that the schema adds, such as the zeros of a decimal with a large scale. */
    void countChars(int chars) {
        limits.chars -= chars;
        if (limits.chars < 0) {
            throw new RecordFormatException("The decoding was cut off, because the record is too long as JSON");
        }
    }

    public boolean hasMore() {
        return data.hasRemaining();
    }

    /** Must be called for each value, also for those without any bytes. */
    public void countValue() {
        if (--limits.values < 0) {
            throw new RecordFormatException("The record has more than " + MAX_EMPTY_VALUES + " empty values");
        }
        countChars(MIN_VALUE_CHARS);
        if (limits.deadlineNs != null
                && limits.values % VALUES_PER_CLOCK_CHECK == 0
                && System.nanoTime() - limits.deadlineNs >= 0) {
            throw new RecordFormatException("The decoding was cut off, because it takes too long");
        }
    }

    public void enter() {
        if (++limits.depth > MAX_DEPTH) {
            throw new RecordFormatException("The record has more than " + MAX_DEPTH + " levels");
        }
    }

    public void leave() {
        limits.depth--;
    }

    public byte readByte() {
        require(1);
        return data.get();
    }

    /** A number of up to 64 bits in groups of 7, the lowest first. */
    public long readVarint() {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            byte next = readByte();
            value |= (long) (next & 0x7f) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw new RecordFormatException("A number has more than 64 bits");
    }

    /** A number for a type with this range. The caller drops the further bits, which a writer with a wider type can have set. */
    long readVarint(long min, long max) {
        long value = readVarint();
        if (value < min || value > max) {
            if (limits.isExact) {
                throw new RecordFormatException("A number is too large for its type");
            }
            markDroppedData();
        }
        return value;
    }

    /** Notes that the record has data which the decoder leaves out, so that encoding the result again would lose them. */
    void markDroppedData() {
        limits.hasDroppedData = true;
    }

    /** Whether the decoder has left out data of the record. */
    public boolean hasDroppedData() {
        return limits.hasDroppedData;
    }

    static long decodeZigZag(long value) {
        return value >>> 1 ^ -(value & 1);
    }

    public long readZigZag() {
        return decodeZigZag(readVarint());
    }

    /** The number of values in the next block of an Avro array or map. 0 ends it. */
    public long readBlockCount() {
        long count = readZigZag();
        if (count >= 0) {
            return count;
        }
        // The size in bytes follows a negative count.
        readZigZag();
        return -count;
    }

    public int readFixed32() {
        require(Integer.BYTES);
        return data.getInt();
    }

    public long readFixed64() {
        require(Long.BYTES);
        return data.getLong();
    }

    public byte[] readBytes(long length) {
        require(length);
        byte[] bytes = new byte[(int) length];
        data.get(bytes);
        return bytes;
    }

    public String readText(long length) {
        byte[] bytes = readBytes(length);
        String text = new String(bytes, StandardCharsets.UTF_8);
        if (limits.isExact
                && text.indexOf('\uFFFD') >= 0
                && !Arrays.equals(bytes, text.getBytes(StandardCharsets.UTF_8))) {
            throw new RecordFormatException("A string is not in UTF-8");
        }
        return text;
    }

    /** The next bytes as an input of their own, under the same limits. */
    public BinaryInput slice(long length) {
        require(length);
        BinaryInput slice = new BinaryInput(data.slice(data.position(), (int) length), limits);
        data.position(data.position() + (int) length);
        return slice;
    }

    /** The index of the next byte in the array. */
    int position() {
        return data.position();
    }

    private void require(long length) {
        if (length < 0 || length > data.remaining()) {
            throw new RecordFormatException(
                    "The record ends within a value. It may not have been written with this schema");
        }
    }
}
