package io.barnabas.server.network.frame;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;

/**
 * Cuts a stream of bytes into length-prefixed frames. One per connection, used by that connection's thread alone.
 *
 * <p>Whole frames are slices of the buffer they were read into. The socket reads the rest of an incomplete frame straight into
 * the buffer that will hold it ({@link #readBuffer}), so bytes are copied only when the buffer grows.
 *
 * <p>Memory: nothing is held while no bytes are waiting. The buffer grows to at most {@value #GROWTH} times (above 1 MiB: twice)
 * the bytes that have arrived, and never past the frame's length. For frames of up to {@link #FREE_BYTES} it needs no
 * reservation. For larger ones, each step beyond {@link #HEAD_BYTES} needs a reservation from {@link FrameMemory}, and so does every
 * step while other frames wait for memory. While a reservation is refused, {@link #isWaiting()} is true, and the caller must not read
 * until {@link #maybeGrow()} has succeeded.
 */
public final class FrameAccumulator {
    /** The largest frame that is buffered without a reservation, so that it never waits for larger ones. */
    public static final int FREE_BYTES = 64 * 1024;
    /**
     * The bytes of a larger frame that are buffered without a reservation. They are enough to decide whether to read the rest.
     */
    public static final int HEAD_BYTES = 16 * 1024;

    private static final int LENGTH_BYTES = 4;
    private static final int MIN_GUESS_BYTES = 1024;
    private static final int GROWTH = 4;
    private static final int CAUTIOUS_BYTES = 1024 * 1024;

    private final int maxFrameBytes;
    private final FrameMemory memory;
    private final FrameGuard guard;
    private final ByteBufAllocator allocator;

    private ByteBuf buffer;
    private int guessBytes = MIN_GUESS_BYTES;
    private int reservedBytes;
    /** The bytes that the current step adds to the reservation. A refused step asks for the same number again. */
    private int missingBytes;

    private boolean guarded;
    private int refusedCapacity;
    private int believedBytes;
    private int bufferedBeforeRead;

    /**
     * An empty accumulator.
     *
     * @param maxFrameBytes the largest frame accepted, without its length prefix
     */
    public FrameAccumulator(int maxFrameBytes, ByteBufAllocator allocator, FrameMemory memory, FrameGuard guard) {
        this.maxFrameBytes = maxFrameBytes;
        this.allocator = allocator;
        this.memory = memory;
        this.guard = guard;
    }

    /**
     * The buffer to read the next bytes into, with room for at least one. Pass it to {@link #add} afterwards, also when nothing
     * was read. The caller owns one reference.
     *
     * @param guess how many bytes to make room for when no frame has begun, based on the last reads
     */
    public ByteBuf readBuffer(int guess) {
        guessBytes = Math.max(MIN_GUESS_BYTES, Math.min(guess, FREE_BYTES));
        if (buffer != null && buffer.writableBytes() > 0 && !isWaiting()) {
            bufferedBeforeRead = buffer.readableBytes();
            return buffer.retain();
        }
        return allocator.ioBuffer(guessBytes);
    }

    /** How many bytes were just read. A buffer of {@link #readBuffer} can also contain earlier ones. Call it before {@link #add}. */
    public int newBytesIn(ByteBuf bytes) {
        return bytes.readableBytes() - (bytes == buffer ? bufferedBeforeRead : 0);
    }

    /** Takes over one reference to {@code bytes}: what was just read, in a buffer of {@link #readBuffer} or another. */
    public void add(ByteBuf bytes) {
        if (bytes == buffer || !bytes.isReadable()) {
            bytes.release();
        } else if (buffer == null) {
            buffer = bytes;
        } else {
            try {
                append(bytes);
            } finally {
                bytes.release();
            }
        }
    }

    /**
     * Lets frames of up to this size, including the length field, get a buffer of their whole size as soon as their length is known. Its
     * bytes are then not copied while it grows. Only for trusted peers.
     */
    public void believe(int bytes) {
        believedBytes = Math.max(believedBytes, bytes);
    }

    /**
     * Returns the next whole frame without its length, or null if more bytes are needed. The caller owns one reference,
     * and also the bytes of {@link #takeReservedBytes()}, which it must call right after.
     *
     * @throws InvalidFrameException when the announced length is not acceptable
     */
    public ByteBuf next() {
        if (buffer == null || isWaiting()) {
            return null;
        }
        int readable = buffer.readableBytes();
        if (readable < LENGTH_BYTES) {
            prepareFor(LENGTH_BYTES);
            return null;
        }
        int frameBytes = announcedBytes();
        if (frameBytes < 0 || frameBytes > maxFrameBytes) {
            throw new InvalidFrameException(frameBytes, maxFrameBytes);
        }
        if (readable - LENGTH_BYTES < frameBytes) {
            prepareFor((long) LENGTH_BYTES + frameBytes);
            return null;
        }
        return cut(frameBytes, readable);
    }

    /** Returns the bytes reserved for the frame that {@link #next()} just returned. The caller must release them. */
    public int takeReservedBytes() {
        int taken = reservedBytes;
        reservedBytes = 0;
        return taken;
    }

    /** Whether memory is reserved for the current frame. */
    public boolean hasReservation() {
        return reservedBytes > 0;
    }

    /** Whether the current or next frame would have to wait for memory if it were larger than {@link #FREE_BYTES}. */
    public boolean mayHaveToWait() {
        return !hasReservation() && memory.isWanted(FREE_BYTES);
    }

    /** The length of the current frame, or -1 if it has not arrived. */
    public int announcedBytes() {
        return buffer == null || buffer.readableBytes() < LENGTH_BYTES ? -1 : buffer.getInt(buffer.readerIndex());
    }

    /** Bytes that have arrived and are not yet taken out as frames. */
    public int bufferedBytes() {
        return buffer == null ? 0 : buffer.readableBytes();
    }

    /** Returns a copy of the first buffered bytes, at most {@code maxBytes}, to identify an invalid stream. */
    public byte[] head(int maxBytes) {
        byte[] head = new byte[Math.min(maxBytes, bufferedBytes())];
        if (head.length > 0) {
            buffer.getBytes(buffer.readerIndex(), head);
        }
        return head;
    }

    /** Whether the current frame waits for memory. */
    public boolean isWaiting() {
        return refusedCapacity > 0;
    }

    /** Requests the refused memory again. Returns whether reading may continue. */
    public boolean maybeGrow() {
        if (isWaiting()) {
            int capacity = refusedCapacity;
            refusedCapacity = 0;
            grow(capacity);
        }
        return !isWaiting();
    }

    /** Frees what is buffered. */
    public void close() {
        refusedCapacity = 0;
        releaseBuffer();
        memory.release(takeReservedBytes());
    }

    private ByteBuf cut(int frameBytes, int readable) {
        int start = buffer.readerIndex() + LENGTH_BYTES;
        ByteBuf frame;
        if (readable == LENGTH_BYTES + frameBytes) {
            frame = buffer.readerIndex(start);
            buffer = null;
        } else {
            frame = buffer.retainedSlice(start, frameBytes);
            buffer.readerIndex(start + frameBytes);
        }
        guarded = false;
        return frame;
    }

    /** Makes room for the rest of a frame of {@code neededBytes}, including its length field, or starts to wait for memory. */
    private void prepareFor(long neededBytes) {
        int writable = buffer.writableBytes();
        boolean wholeBufferIsThisFrames = buffer.readerIndex() == 0 && writable > 0;
        if (wholeBufferIsThisFrames || writable >= neededBytes - buffer.readableBytes()) {
            return;
        }
        int freeBytes = neededBytes > FREE_BYTES ? HEAD_BYTES : FREE_BYTES;
        int wanted = wantedCapacity(neededBytes, freeBytes);
        if (wanted > freeBytes) {
            maybeGuard();
        }
        // Thousands of frames may wait for memory, so a frame that must wait anyway does not fill its head first.
        if (wanted > freeBytes || (neededBytes > FREE_BYTES && memory.isWanted(announcedBytes()))) {
            missingBytes =
                    wanted <= reservedBytes ? 0 : memory.reservationFor(wanted, announcedBytes()) - reservedBytes;
            grow(wanted);
        } else {
            moveTo(wanted);
        }
    }

    private void grow(int capacity) {
        if (missingBytes == 0 || memory.reserve(missingBytes, announcedBytes())) {
            reservedBytes += missingBytes;
            // There can be more bytes than expected, because TLS decrypts all the records of a read.
            moveTo(Math.max(capacity, buffer.readableBytes()));
        } else {
            refusedCapacity = capacity;
        }
    }

    private int wantedCapacity(long neededBytes, int freeBytes) {
        long held = buffer.readableBytes();
        if (neededBytes <= believedBytes) {
            return (int) neededBytes;
        }
        if (held < freeBytes) {
            long grown = Math.max(guessBytes, Math.min(neededBytes, held * GROWTH));
            return (int) Math.min(grown, freeBytes);
        }
        return (int) Math.min(neededBytes, held < CAUTIOUS_BYTES ? held * GROWTH : held * 2);
    }

    private void maybeGuard() {
        if (!guarded) {
            guard.check(
                    buffer.slice(buffer.readerIndex() + LENGTH_BYTES, buffer.readableBytes() - LENGTH_BYTES),
                    announcedBytes());
            guarded = true;
        }
    }

    private void moveTo(int capacity) {
        ByteBuf larger = allocator.ioBuffer(capacity);
        larger.writeBytes(buffer, buffer.readerIndex(), buffer.readableBytes());
        releaseBuffer();
        buffer = larger;
    }

    private void append(ByteBuf bytes) {
        if (buffer.writableBytes() < bytes.readableBytes()) {
            moveTo(buffer.readableBytes() + bytes.readableBytes());
        }
        buffer.writeBytes(bytes);
    }

    private void releaseBuffer() {
        if (buffer != null) {
            buffer.release();
            buffer = null;
        }
    }
}
