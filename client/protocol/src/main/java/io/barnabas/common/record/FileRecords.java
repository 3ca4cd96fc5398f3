package io.barnabas.common.record;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A slice of a segment file. Fetch responses use it, so that the bytes go from the page cache to the socket and bypass the heap.
 * All reads are positional, so any number of threads may share one channel. The segment owns the channel and closes it.
 */
public final class FileRecords implements Records {
    private final FileChannel channel;
    private final long position;
    private final int sizeInBytes;

    /** The number of slices of the file that connections are sending. Null if its owner does not need to know. */
    private final AtomicInteger senders;

    /**
     * Creates a slice of an open file.
     *
     * @param position where the slice begins in the file, in bytes
     * @param sizeInBytes its length; the file must be that long when it is read
     * @throws IllegalArgumentException if the position or the size is negative
     */
    public FileRecords(FileChannel channel, long position, int sizeInBytes) {
        this(channel, position, sizeInBytes, null);
    }

    /** Creates a slice of a file whose owner keeps it open while it {@link #isBeingSent}. Its further slices share the counter. */
    public FileRecords(FileChannel channel, long position, int sizeInBytes, AtomicInteger senders) {
        this.senders = senders;
        this.channel = Objects.requireNonNull(channel, "channel");
        if (position < 0 || sizeInBytes < 0) {
            throw new IllegalArgumentException("Invalid slice: position " + position + ", size " + sizeInBytes);
        }
        this.position = position;
        this.sizeInBytes = sizeInBytes;
    }

    public FileChannel channel() {
        return channel;
    }

    /** Returns a part of the slice, from a distance into it. */
    public FileRecords slice(int from, int bytes) {
        return new FileRecords(channel, position + from, bytes, senders);
    }

    /** Reports that a connection begins (1) or ends (-1) to send the slice. */
    public void countSender(int change) {
        if (senders != null) {
            senders.addAndGet(change);
        }
    }

    /** Whether a connection is sending a part of the file. Always false without a counter. */
    public boolean isBeingSent() {
        return senders != null && senders.get() > 0;
    }

    /** Where the slice begins in the file, in bytes. */
    public long position() {
        return position;
    }

    @Override
    public int sizeInBytes() {
        return sizeInBytes;
    }

    /**
     * Fills {@code target} to its limit from the given distance into the slice, or as far as the slice goes.
     *
     * @return the number of bytes read
     * @throws EOFException when the file is shorter than the slice
     */
    public int readInto(ByteBuffer target, int from) throws IOException {
        int length = Math.min(target.remaining(), sizeInBytes - from);
        int limit = target.limit();
        target.limit(target.position() + length);
        long at = position + from;
        try {
            while (target.hasRemaining()) {
                int read = channel.read(target, at);
                if (read < 0) {
                    throw new EOFException(
                            "File ends at " + at + ", " + target.remaining() + " bytes before the slice does");
                }
                at += read;
            }
        } finally {
            target.limit(limit);
        }
        return length;
    }

    /** Reads the slice into a heap buffer, for tools, tests, and code that examines the bytes. */
    public MemoryRecords toMemory() throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(sizeInBytes);
        readInto(bytes, 0);
        return new MemoryRecords(bytes.flip());
    }

    /** A cursor over the batches from a distance into the slice; see {@link FileBatchCursor} for its bounds. */
    public FileBatchCursor batches(int from) {
        return new FileBatchCursor(this, from);
    }

    @Override
    public String toString() {
        return "FileRecords(position=" + position + ", size=" + sizeInBytes + ")";
    }
}
