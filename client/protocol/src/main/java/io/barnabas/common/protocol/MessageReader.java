package io.barnabas.common.protocol;

import io.barnabas.common.Uuid;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.Records;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads the protocol's types from a buffer that a peer has filled. It checks every count and length against the
 * remaining bytes before it allocates. So the memory it takes is a small multiple of the bytes that are there. For a broker
 * it also estimates and limits the heap of a request: see {@link #heapBytes}.
 *
 * <p>{@code field} names the field in error messages. {@code flexible} selects compact lengths instead of the older
 * fixed-width ones. All methods throw {@link SchemaException} for malformed input.
 */
public final class MessageReader {
    /**
     * The limit for the tagged fields of one struct, and for the unknown ones of one message. Each takes far more heap than its
     * two bytes on the wire.
     */
    static final int MAX_TAGGED_FIELDS = 1_000;

    /** The array elements that any message may have. Each further one requires {@link #BYTES_PER_FURTHER_ELEMENT} bytes. */
    static final int FREE_ELEMENTS = 1 << 18;

    static final int BYTES_PER_FURTHER_ELEMENT = 16;

    /** The usual heap for an array element. A broker repeats most elements and names in its own objects and in the response. */
    public static final int HEAP_PER_ELEMENT = 512;

    private static final int HEAP_PER_TAGGED_FIELD = 256;
    private static final int HEAP_PER_TEXT_BYTE = 4;

    private static final int MAX_STRING_LENGTH = Short.MAX_VALUE;
    private static final int MAX_FIRST_CAPACITY = 256;
    private static final int UUID_SIZE = 16;
    private static final byte[] EMPTY_BYTES = new byte[0];

    private final ByteBuf buffer;
    private int end;
    private int unknownTaggedFields;
    private int elementsLeft;
    private int textBytesLeft = Integer.MAX_VALUE;
    private long heapBytes = HEAP_PER_ELEMENT;
    private int heapPerElement = HEAP_PER_ELEMENT;
    private long maxHeapBytes = Long.MAX_VALUE;
    private long largeHeapBytes = Long.MAX_VALUE;
    private Runnable beforeLargeHeap;

    /**
     * Reads like {@link #MessageReader(ByteBuf)}, but refuses a message with more than {@code maxElements} structs and strings in
     * all its arrays together. An element of two bytes can take a hundred bytes of heap.
     */
    public MessageReader(ByteBuf buffer, int maxElements) {
        this.buffer = buffer;
        this.end = buffer.writerIndex();
        this.elementsLeft = maxElements;
    }

    /** Reads from the buffer's reader index to its writer index. The caller still has to release the buffer. */
    public MessageReader(ByteBuf buffer) {
        this(buffer, FREE_ELEMENTS + buffer.readableBytes() / BYTES_PER_FURTHER_ELEMENT);
    }

    /** Reads a message that did not come from a connection, such as a record's key or value. */
    public MessageReader(ByteBuffer bytes) {
        this(wrap(bytes));
    }

    /** Netty would make a slice of an array, which adds an indirection to each read of a field. */
    private static ByteBuf wrap(ByteBuffer bytes) {
        if (!bytes.hasArray() || !bytes.hasRemaining()) {
            return Unpooled.wrappedBuffer(bytes);
        }
        int start = bytes.arrayOffset() + bytes.position();
        return Unpooled.wrappedBuffer(bytes.array()).setIndex(start, start + bytes.remaining());
    }

    /** Refuses a message with more bytes of text than this. Text is copied to the heap, and records are not. */
    public void limitText(int maxBytes) {
        textBytesLeft = maxBytes;
    }

    /** Refuses a message as soon as its {@link #heapBytes} would exceed this. */
    public void limitHeap(long maxBytes) {
        maxHeapBytes = maxBytes;
    }

    /** Calls the listener once, when {@link #heapBytes} is about to exceed this many bytes. */
    public void beforeHeapExceeds(long bytes, Runnable listener) {
        largeHeapBytes = bytes;
        beforeLargeHeap = listener;
    }

    /** Sets the heap that each array element adds to {@link #heapBytes}. Numbers count half. */
    public void setHeapPerElement(int bytes) {
        heapPerElement = bytes;
    }

    /** An estimate of the heap that a broker needs for what was read, and for the parts of the response that answer it. */
    public long heapBytes() {
        return heapBytes;
    }

    private void countHeap(String field, int count, int bytesEach) {
        heapBytes += (long) Math.max(count, 0) * bytesEach;
        if (heapBytes > maxHeapBytes) {
            throw new SchemaException("The message needs more than the " + maxHeapBytes
                    + " bytes of heap that one request may have, at " + field
                    + ". Name fewer topics or partitions in one request, or give the broker more heap");
        }
        if (heapBytes > largeHeapBytes) {
            largeHeapBytes = Long.MAX_VALUE;
            beforeLargeHeap.run();
        }
    }

    /** Bytes not read yet; inside a tagged field, those of the field. */
    public int remaining() {
        return end - buffer.readerIndex();
    }

    private void require(int bytes, String field) {
        if (bytes > remaining()) {
            throw new SchemaException(field + " needs " + bytes + " bytes, but only " + remaining() + " remain");
        }
    }

    /** Reads one byte; anything but 0 is true. */
    public boolean readBoolean(String field) {
        return readByte(field) != 0;
    }

    /** Reads an int8. */
    public byte readByte(String field) {
        require(Byte.BYTES, field);
        return buffer.readByte();
    }

    /** Reads an int16, high byte first. */
    public short readShort(String field) {
        require(Short.BYTES, field);
        return buffer.readShort();
    }

    /** Reads a uint16, high byte first. */
    public int readUnsignedShort(String field) {
        require(Short.BYTES, field);
        return buffer.readUnsignedShort();
    }

    /** Reads an int32, high byte first. */
    public int readInt(String field) {
        require(Integer.BYTES, field);
        return buffer.readInt();
    }

    /** Reads an int64, high byte first. */
    public long readLong(String field) {
        require(Long.BYTES, field);
        return buffer.readLong();
    }

    /** Reads a float64, IEEE 754, high byte first. */
    public double readDouble(String field) {
        return Double.longBitsToDouble(readLong(field));
    }

    /** Reads a UUID of sixteen bytes. */
    public Uuid readUuid(String field) {
        require(UUID_SIZE, field);
        long most = buffer.readLong();
        long least = buffer.readLong();
        return most == 0 && least == 0 ? Uuid.ZERO_UUID : new Uuid(most, least);
    }

    /** An unsigned 32-bit number in one to five bytes, seven bits each, low bits first. */
    public int readUnsignedVarint(String field) {
        int value = 0;
        for (int shift = 0; shift <= 28; shift += 7) {
            byte next = readByte(field);
            value |= (next & 0x7f) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw new SchemaException(field + " has a varint of more than 5 bytes");
    }

    /** Reads a length, or -1 for null. It is never more than {@code remaining / unit}. */
    private int readLength(String field, boolean flexible, boolean nullable, int unit) {
        long length = flexible ? Integer.toUnsignedLong(readUnsignedVarint(field)) - 1 : readInt(field);
        return checkLength(field, length, nullable, unit);
    }

    private int checkLength(String field, long length, boolean nullable, int unit) {
        if (length < 0) {
            if (length < -1) {
                throw new SchemaException(field + " claims a negative length, " + length);
            }
            if (!nullable) {
                throw new SchemaException(field + " is null, but may not be");
            }
            return -1;
        }
        if (length * unit > remaining()) {
            String claim = unit == 1 ? length + " bytes" : length + " elements of at least " + unit + " bytes";
            throw new SchemaException(field + " claims " + claim + ", but only " + remaining() + " bytes remain");
        }
        return (int) length;
    }

    /** UTF-8 text of at most 32,767 bytes, or null. */
    public String readString(String field, boolean flexible, boolean nullable) {
        int length =
                flexible ? readLength(field, true, nullable, 1) : checkLength(field, readShort(field), nullable, 1);
        if (length <= 0) {
            return length < 0 ? null : "";
        }
        if (length > MAX_STRING_LENGTH) {
            throw new SchemaException(field + " has " + length + " bytes, but text may have " + MAX_STRING_LENGTH);
        }
        textBytesLeft -= length;
        if (textBytesLeft < 0) {
            throw new SchemaException("The message has too much text, at " + field);
        }
        countHeap(field, length, HEAP_PER_TEXT_BYTE);
        String text = buffer.toString(buffer.readerIndex(), length, StandardCharsets.UTF_8);
        // An invalid byte becomes a character of three bytes. Responses and records must be able to repeat the text.
        if (length > MAX_STRING_LENGTH / 3 && ByteBufUtil.utf8Bytes(text) > MAX_STRING_LENGTH) {
            throw new SchemaException(field + " is not valid UTF-8, and too long once its invalid bytes are replaced");
        }
        buffer.skipBytes(length);
        return text;
    }

    /** Reads bytes into a new array, or returns null. */
    public byte[] readBytes(String field, boolean flexible, boolean nullable) {
        int length = readLength(field, flexible, nullable, 1);
        return length < 0 ? null : copy(field, length);
    }

    private byte[] copy(String field, int length) {
        countHeap(field, length, 1);
        if (length == 0) {
            return EMPTY_BYTES;
        }
        byte[] bytes = new byte[length];
        buffer.readBytes(bytes);
        return bytes;
    }

    /** Bytes as a view of the inbound buffer, valid while that is held, or null. */
    public ByteBuffer readByteBuffer(String field, boolean flexible, boolean nullable) {
        int length = readLength(field, flexible, nullable, 1);
        return length < 0 ? null : view(length);
    }

    private ByteBuffer view(int length) {
        ByteBuffer view = buffer.nioBuffer(buffer.readerIndex(), length);
        buffer.skipBytes(length);
        return view;
    }

    /**
     * Returns record batches as a view of the inbound buffer, or null. The view is valid while the buffer is held. The
     * batches are not validated.
     */
    public Records readRecords(String field, boolean flexible, boolean nullable) {
        ByteBuffer bytes = readByteBuffer(field, flexible, nullable);
        return bytes == null ? null : new MemoryRecords(bytes);
    }

    /** Whether a struct that may be null is there. */
    public boolean readPresence(String field, boolean nullable) {
        return checkPresence(field, readByte(field) >= 0, nullable);
    }

    /** Whether a struct that may be null is there, in the form tagged fields use. */
    public boolean readTaggedPresence(String field, boolean nullable) {
        return checkPresence(field, readUnsignedVarint(field) != 0, nullable);
    }

    private static boolean checkPresence(String field, boolean present, boolean nullable) {
        if (!present && !nullable) {
            throw new SchemaException(field + " is null, but may not be");
        }
        return present;
    }

    /**
     * The number of elements that follow, or -1 for null.
     *
     * <p>A struct can take two bytes on the wire and a hundred on the heap. The elements of a message are counted, so
     * that a long request of empty structs cannot fill the heap. No real message comes near the limit.
     *
     * @param smallest the smallest size of an element in bytes, at least 1; it limits the count
     */
    public int readArrayCount(String field, boolean flexible, boolean nullable, int smallest) {
        int count = readLength(field, flexible, nullable, smallest);
        if (count > elementsLeft) {
            throw new SchemaException(
                    field + " claims " + count + " elements, more than a message of this size may have");
        }
        elementsLeft -= Math.max(count, 0);
        countHeap(field, count, heapPerElement);
        return count;
    }

    private int readNumberCount(String field, boolean flexible, boolean nullable, int size) {
        int count = readLength(field, flexible, nullable, size);
        countHeap(field, count, heapPerElement / 2);
        return count;
    }

    /** The initial capacity of a list. Lists grow as elements are read, because the claimed count may be false. */
    public static int firstCapacity(int count) {
        return Math.min(count, MAX_FIRST_CAPACITY);
    }

    private static <T> List<T> newList(int count) {
        return count < 0 ? null : new ArrayList<>(firstCapacity(count));
    }

    /** An array of int8, or null. */
    public List<Byte> readByteList(String field, boolean flexible, boolean nullable) {
        int count = readNumberCount(field, flexible, nullable, Byte.BYTES);
        List<Byte> list = newList(count);
        for (int i = 0; i < count; i++) {
            list.add(readByte(field));
        }
        return list;
    }

    /** An array of int32, or null. */
    public List<Integer> readIntList(String field, boolean flexible, boolean nullable) {
        int count = readNumberCount(field, flexible, nullable, Integer.BYTES);
        List<Integer> list = newList(count);
        for (int i = 0; i < count; i++) {
            list.add(readInt(field));
        }
        return list;
    }

    /** An array of int64, or null. */
    public List<Long> readLongList(String field, boolean flexible, boolean nullable) {
        int count = readNumberCount(field, flexible, nullable, Long.BYTES);
        List<Long> list = newList(count);
        for (int i = 0; i < count; i++) {
            list.add(readLong(field));
        }
        return list;
    }

    /** An array of uuids, or null. */
    public List<Uuid> readUuidList(String field, boolean flexible, boolean nullable) {
        int count = readNumberCount(field, flexible, nullable, UUID_SIZE);
        List<Uuid> list = newList(count);
        for (int i = 0; i < count; i++) {
            list.add(readUuid(field));
        }
        return list;
    }

    /** An array of strings, none of them null, or null. */
    public List<String> readStringList(String field, boolean flexible, boolean nullable) {
        int count = readArrayCount(field, flexible, nullable, flexible ? 1 : Short.BYTES);
        List<String> list = newList(count);
        for (int i = 0; i < count; i++) {
            list.add(readString(field, flexible, false));
        }
        return list;
    }

    /** The number of tagged fields that follow, at most 1,000; each takes at least two bytes. */
    public int readTagCount(String struct) {
        long count = Integer.toUnsignedLong(readUnsignedVarint(struct));
        if (count * 2 > remaining()) {
            throw new SchemaException(
                    struct + " claims " + count + " tagged fields, but only " + remaining() + " bytes remain");
        }
        if (count > MAX_TAGGED_FIELDS) {
            throw new SchemaException(
                    struct + " claims " + count + " tagged fields, but may have " + MAX_TAGGED_FIELDS);
        }
        return (int) count;
    }

    /** The tag of a tagged field. */
    public int readTag(String struct) {
        return readUnsignedVarint(struct);
    }

    /** The size of a tagged field in bytes. */
    public int readTagSize(String struct, int tag) {
        long size = Integer.toUnsignedLong(readUnsignedVarint(struct));
        if (size > remaining()) {
            throw new SchemaException("Tagged field " + Integer.toUnsignedString(tag) + " of " + struct + " claims "
                    + size + " bytes, but only " + remaining() + " remain");
        }
        return (int) size;
    }

    /** Limits the reader to one tagged field. Pass the result to {@link #leaveTag}. */
    public int enterTag(int size) {
        int outer = end;
        end = buffer.readerIndex() + size;
        return outer;
    }

    /** Restores the reader's limit. The field must have been read to its end. */
    public void leaveTag(String field, int outer) {
        if (remaining() != 0) {
            throw new SchemaException("Tagged field " + field + " has " + remaining() + " bytes too many");
        }
        end = outer;
    }

    /** Creates the exception that generated code throws for a known tag in a version that does not have it. */
    public static SchemaException invalidTag(String field, int tag, short version) {
        return new SchemaException("Tag " + tag + " (" + field + ") is not valid for version " + version);
    }

    /** Returns all tagged fields of a struct that defines none, or null if there are none. */
    public List<RawTaggedField> readUnknownTaggedFields(String struct) {
        int count = readTagCount(struct);
        List<RawTaggedField> fields = null;
        for (int i = 0; i < count; i++) {
            int tag = readTag(struct);
            fields = readUnknownTaggedField(fields, tag, readTagSize(struct, tag));
        }
        return fields;
    }

    /** Reads one tagged field and adds it to {@code fields}, which may be null. Returns the list. */
    public List<RawTaggedField> readUnknownTaggedField(List<RawTaggedField> fields, int tag, int size) {
        unknownTaggedFields++;
        if (unknownTaggedFields > MAX_TAGGED_FIELDS) {
            throw new SchemaException("The message has more than " + MAX_TAGGED_FIELDS + " unknown tagged fields");
        }
        List<RawTaggedField> list = fields == null ? new ArrayList<>(1) : fields;
        countHeap("a tagged field", 1, HEAP_PER_TAGGED_FIELD);
        list.add(new RawTaggedField(tag, copy("a tagged field", size)));
        return list;
    }
}
