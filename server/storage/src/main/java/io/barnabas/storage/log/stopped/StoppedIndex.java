package io.barnabas.storage.log.stopped;

import io.barnabas.storage.log.index.OffsetIndex;
import io.barnabas.storage.log.index.OffsetPosition;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reads the fixed-size entries of an offset index or a time index. Each entry has a four-byte offset relative to the segment's
 * base offset. It comes first in an offset index and last in a time index. The index of an active segment is preallocated and
 * filled with zeros. Not thread-safe.
 */
public final class StoppedIndex implements Closeable {
    /** Timestamp 8, relative offset 4. */
    public static final int TIME_ENTRY = 12;

    private final int entrySize;
    private final long baseOffset;
    private final long length;
    private final FileChannel channel;

    /** The entry that was read last, or all of them after {@link #map}. */
    private ByteBuffer window = ByteBuffer.allocate(0);

    private int windowStart;

    /**
     * Opens an index.
     *
     * @param baseOffset first offset of the segment
     * @param entrySize {@link OffsetIndex#ENTRY_SIZE} or {@link #TIME_ENTRY}
     * @throws java.nio.file.NoSuchFileException when there is no such file
     */
    public StoppedIndex(Path path, long baseOffset, int entrySize) throws IOException {
        this.baseOffset = baseOffset;
        this.entrySize = entrySize;
        this.length = Files.size(path);
        this.channel = FileChannel.open(path);
    }

    /** Returns the {@link #lookup} in an offset index. A missing file has no entries. */
    static OffsetPosition floor(Path path, long baseOffset, long offset) throws IOException {
        if (!Files.exists(path)) {
            return new OffsetPosition(baseOffset, 0);
        }
        try (StoppedIndex index = new StoppedIndex(path, baseOffset, OffsetIndex.ENTRY_SIZE)) {
            return index.lookup(offset);
        }
    }

    /** Maps the file, for a reader of all entries. Only a garbage collection ends a mapping, so this is not for thousands of files. */
    public void map() throws IOException {
        window = channel.map(FileChannel.MapMode.READ_ONLY, 0, (long) entries() * entrySize);
        windowStart = 0;
    }

    public long baseOffset() {
        return baseOffset;
    }

    /** Length of the file in bytes. */
    public long length() {
        return length;
    }

    /** How many whole entries the file has room for. */
    public int entries() {
        return (int) Math.min(length, Integer.MAX_VALUE) / entrySize;
    }

    /** Offset of an entry. */
    public long offset(int entry) throws IOException {
        int at = load(entry);
        return entrySize == TIME_ENTRY
                ? baseOffset + window.getInt(at + Long.BYTES)
                : entry(entry).offset();
    }

    /** An entry of an offset index, with its position in the log in bytes. */
    public OffsetPosition entry(int entry) throws IOException {
        int at = load(entry);
        return OffsetIndex.parse(window, at, baseOffset);
    }

    /** Timestamp of an entry of a time index, in ms. */
    public long timestamp(int entry) throws IOException {
        int at = load(entry);
        return window.getLong(at);
    }

    /** Whether the entry is in the preallocated, unused part. Only the first entry can have the segment's base offset. */
    public boolean isRoom(int entry) throws IOException {
        return entry > 0 && offset(entry) == baseOffset;
    }

    /** Returns the entry of an offset index from which to search for an offset; the start of the segment if it has none. */
    public OffsetPosition lookup(long offset) throws IOException {
        int low = 0;
        int high = entries() - 1;
        OffsetPosition found = new OffsetPosition(baseOffset, 0);
        // The last entry first: most callers want it, and each further step may wait for the disk.
        for (int middle = high; low <= high; middle = (low + high) >>> 1) {
            if (!isRoom(middle) && offset(middle) <= offset) {
                found = entry(middle);
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return found;
    }

    /** Loads an entry, and returns its position in the window. */
    private int load(int entry) throws IOException {
        int position = entry * entrySize;
        if (position < windowStart || position - windowStart >= window.capacity()) {
            window = ByteBuffer.allocate(entrySize);
            windowStart = position;
            channel.read(window, position);
        }
        return position - windowStart;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
