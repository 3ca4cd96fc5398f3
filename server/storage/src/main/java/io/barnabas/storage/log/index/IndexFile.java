package io.barnabas.storage.log.index;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.concurrent.ThreadRules;
import io.barnabas.storage.file.PlatformFiles;
import io.barnabas.storage.space.NoSpace;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A sorted file of fixed-size entries. Entries are appended at its end and searched by their first field.
 *
 * <p>Apache Kafka maps these files into memory. Here the youngest entries wait in a small array ({@link
 * #TAIL_ENTRIES}). One positional write moves them to the file when the array is full, when the segment is flushed,
 * rolled or closed. So an idle partition needs no mapping, page fault or file descriptor, and a full disk causes no
 * SIGBUS. A crash loses nothing, because an index is trusted only up to the recovery point, and a flush writes the
 * index before this point moves.
 *
 * <p>There is one writer at a time. {@code lookup} methods are safe from any thread without a lock. The file has the
 * same length as Kafka's: {@code segment.index.bytes} while active, and the size of its entries after it is rolled or
 * closed.
 */
abstract class IndexFile {
    private static final Logger LOG = LoggerFactory.getLogger(IndexFile.class);

    /** Entries held back in memory before they are written: one write per 512 KiB of log at the default interval. */
    static final int TAIL_ENTRIES = 128;

    /** Written entries that stay in memory while the index grows, so that readers near the log's end need no file. */
    private static final int KEPT_ENTRIES = 128;

    /** Entries read at once by a search: a page of the offset index. */
    private static final int BLOCK_ENTRIES = 512;

    private static final ByteBuffer NO_ENTRIES = ByteBuffer.allocate(0);

    private final long baseOffset;
    private final int maxIndexSize;
    private final int entrySize;
    private volatile Path file;

    /** The number of entries; -1 until the file has been checked. Written after the entries that it counts, so that readers see them. */
    private volatile int entries = -1;

    /** The newest entries. It has at least the last one, so that an append does not read the file. */
    @SuppressWarnings("NullAway.Init") // set with the entries, when they are loaded
    private volatile Run tail;

    /** How many entries the file holds; touched by the writer only. */
    @GuardedBy("this")
    private int written;

    /** Whether the file may be longer than its entries: preallocated, or cut in memory only. */
    @GuardedBy("this")
    private boolean oversized;

    @GuardedBy("this")
    private long changes;

    /** How many of the {@link #changes} have been forced to the device. */
    @GuardedBy("this")
    private long flushedChanges;

    private boolean isReadOnly;

    /** Consecutive entries in memory, the first of which is number {@code firstEntry} of the index. */
    private record Run(int firstEntry, int count, ByteBuffer bytes) {}

    IndexFile(Path file, long baseOffset, int maxIndexSize, int entrySize) {
        this.file = file;
        this.baseOffset = baseOffset;
        this.maxIndexSize = maxIndexSize / entrySize * entrySize;
        this.entrySize = entrySize;
    }

    /** The field of the entry at {@code position} by which the file is sorted. */
    abstract long key(ByteBuffer bytes, int position);

    /** Creates the file, empty but preallocated, for a new segment. */
    public final synchronized void create() throws IOException {
        PlatformFiles.resize(file, 0, maxIndexSize);
        oversized = true;
        reset(0, NO_ENTRIES);
    }

    public final Path file() {
        return file;
    }

    public final long baseOffset() {
        return baseOffset;
    }

    /** The entries appended so far, written to the file or not. */
    public final int entries() throws IOException {
        int known = entries;
        return known >= 0 ? known : load();
    }

    /** True if the file does not exist, for example because it was deleted by hand. */
    public final boolean isMissing() {
        return !Files.exists(file);
    }

    /** All entries of the file, for sequential reading. */
    final synchronized ByteBuffer entriesInFile() throws IOException {
        int count = Math.min(entries(), written);
        try (FileChannel channel = openForReading()) {
            return read(channel, 0, count);
        }
    }

    public final int maxEntries() {
        return maxIndexSize / entrySize;
    }

    /** True if {@code offset} is within 2^31 - 1 of the base offset, so that four bytes can name it. */
    public final boolean canAppendOffset(long offset) {
        long relative = offset - baseOffset;
        return relative >= 0 && relative <= Integer.MAX_VALUE;
    }

    final int relativeOffset(long offset) {
        if (!canAppendOffset(offset)) {
            throw new IllegalArgumentException(
                    "Offset " + offset + " is too far from base offset " + baseOffset + " to be indexed in " + file);
        }
        return (int) (offset - baseOffset);
    }

    /** Returns the buffer for the next entry, which {@link #appended} publishes. */
    @GuardedBy("this")
    final ByteBuffer nextSlot() throws IOException {
        int count = entries();
        Run run = tail;
        int used = count - run.firstEntry();
        int maxUsed = KEPT_ENTRIES + TAIL_ENTRIES;
        boolean isWritten = (count - written >= TAIL_ENTRIES || used >= maxUsed) && writeTailIfThereIsRoom();
        if (isWritten && used >= maxUsed) {
            run = new Run(count - KEPT_ENTRIES, 0, newest(KEPT_ENTRIES, maxUsed));
            tail = run;
            used = KEPT_ENTRIES;
        } else if (used * entrySize == run.bytes().capacity()) {
            int wanted = Math.max(8, used * 2);
            int capacity = (used < maxUsed ? Math.min(maxUsed, wanted) : wanted) * entrySize;
            run = new Run(run.firstEntry(), 0, ByteBuffer.allocate(capacity).put(0, run.bytes(), 0, used * entrySize));
            tail = run;
        }
        return run.bytes().duplicate().position(used * entrySize);
    }

    /** Copies the newest entries of the tail into a buffer with room for {@code capacity} entries. */
    private ByteBuffer newest(int count, int capacity) {
        int from = (entries - count - tail.firstEntry()) * entrySize;
        return ByteBuffer.allocate(capacity * entrySize).put(0, tail.bytes(), from, count * entrySize);
    }

    final void appended() {
        entries = entries + 1;
    }

    /** Writes buffered entries and flushes them to the device. Thread-safe with the writer. */
    public final void flush() throws IOException {
        long covered;
        synchronized (this) {
            if (entries < 0 || !writeTail() && flushedChanges == changes) {
                return;
            }
            covered = changes;
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            assert ThreadRules.mayBlock();
            channel.force(true);
        }
        // Only after the fsync, so that a second flush does not return while this one is running or after it has
        // failed.
        synchronized (this) {
            flushedChanges = Math.max(flushedChanges, covered);
        }
    }

    /** Writes what waits in memory and cuts the file to its entries. */
    public final synchronized void trimToValidSize() throws IOException {
        if (entries < 0 || !writeTail() && !oversized) {
            return;
        }
        PlatformFiles.resize(file, (long) entries * entrySize);
        oversized = false;
        if (entries - tail.firstEntry() > 1) {
            reset(entries, newest(1, 1));
        }
    }

    /** Cuts the file to its entries like {@link #trimToValidSize}, unless there is no space to write them. */
    public final synchronized void maybeTrimToValidSize() throws IOException {
        if (entries >= 0 && writeTailIfThereIsRoom()) {
            trimToValidSize();
        }
    }

    /** Keeps the first {@code count} entries. */
    final synchronized void truncateToEntries(int count) throws IOException {
        int before = entries();
        if (count >= before) {
            return;
        }
        if (count < tail.firstEntry() || (count == tail.firstEntry() && count > 0)) {
            reset(count, lastInFile(count));
            // Otherwise old entries after the end would look valid when the file is opened again.
            if (!isReadOnly && Files.exists(file)) {
                PlatformFiles.resize(file, (long) count * entrySize);
                oversized = false;
            }
        } else {
            entries = count;
            oversized |= written > count;
            written = Math.min(written, count);
        }
    }

    /** Follows a rename of the file or its directory that has already happened. */
    public final void updatePath(Path newFile) {
        file = newFile;
    }

    /** Takes the entries from this file, and lets truncations leave it unchanged. Call it before the first use. */
    public final synchronized void useReadOnly(Path newFile) {
        file = newFile;
        isReadOnly = true;
    }

    public final synchronized void renameTo(Path newFile) throws IOException {
        try {
            PlatformFiles.rename(file, newFile);
        } catch (NoSuchFileException e) {
            LOG.debug("No index {} to rename", file);
        }
        file = newFile;
    }

    public final void deleteIfExists() throws IOException {
        PlatformFiles.deleteIfExists(file);
    }

    /** The result of {@link #floor} if it is an entry in memory, or else null. */
    final @Nullable Slot floorInMemory(long target) {
        int count = entries;
        Run young = tail;
        if (count <= 0 || count <= young.firstEntry()) {
            return null;
        }
        return search(young, Math.min(count - young.firstEntry(), young.bytes().capacity() / entrySize), target);
    }

    /** Whether no search needs the file. */
    final boolean isAllInMemory() {
        return entries >= 0 && tail.firstEntry() == 0;
    }

    /** Consecutive entries from number {@code first} on: at least one if there is any, and at most a block. */
    final ByteBuffer entriesFrom(int first) throws IOException {
        int count = entries();
        Run young = tail;
        if (first < young.firstEntry()) {
            try (FileChannel channel = openForReading()) {
                return read(channel, first, Math.min(BLOCK_ENTRIES, young.firstEntry() - first));
            }
        }
        int end =
                Math.min((count - young.firstEntry()) * entrySize, young.bytes().capacity());
        int start = (first - young.firstEntry()) * entrySize;
        return start < end ? young.bytes().slice(start, end - start) : NO_ENTRIES;
    }

    /** The number of the last entry whose key is at most {@code target}, with its bytes; null if there is none. */
    final @Nullable Slot floor(long target) throws IOException {
        int count = entries();
        Run young = tail;
        if (count > young.firstEntry() && key(young.bytes(), 0) <= target) {
            return search(
                    young, Math.min(count - young.firstEntry(), young.bytes().capacity() / entrySize), target);
        }
        int inFile = Math.min(count, young.firstEntry());
        if (inFile == 0) {
            return null;
        }
        // The block is not kept: old segments are many, and each of their reads prepares many records.
        Run block = readBlock(inFile, target);
        return search(block, block.count(), target);
    }

    /** Entry number {@code n}, or null if there are not so many. */
    final @Nullable Slot entry(int n) throws IOException {
        int count = entries();
        if (n < 0 || n >= count) {
            return null;
        }
        Run young = tail;
        if (n >= young.firstEntry()) {
            return new Slot(n, young.bytes(), (n - young.firstEntry()) * entrySize);
        }
        try (FileChannel channel = openForReading()) {
            return new Slot(n, read(channel, n, 1), 0);
        }
    }

    /** An entry: its number, and where its bytes start. */
    record Slot(int number, ByteBuffer bytes, int position) {}

    private @Nullable Slot search(Run run, int count, long target) {
        int low = 0;
        int high = count - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            if (key(run.bytes(), middle * entrySize) <= target) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return high < 0 ? null : new Slot(run.firstEntry() + high, run.bytes(), high * entrySize);
    }

    private Run readBlock(int inFile, long target) throws IOException {
        try (FileChannel channel = openForReading()) {
            int low = 0;
            int high = (inFile - 1) / BLOCK_ENTRIES;
            while (low < high) {
                int middle = (low + high + 1) >>> 1;
                if (key(read(channel, middle * BLOCK_ENTRIES, 1), 0) <= target) {
                    low = middle;
                } else {
                    high = middle - 1;
                }
            }
            int first = low * BLOCK_ENTRIES;
            int count = Math.min(BLOCK_ENTRIES, inFile - first);
            return new Run(first, count, read(channel, first, count));
        }
    }

    private ByteBuffer read(FileChannel channel, int first, int count) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(count * entrySize);
        long position = (long) first * entrySize;
        while (bytes.hasRemaining()) {
            if (channel.read(bytes, position + bytes.position()) < 0) {
                throw new CorruptIndexException("Index " + file + " ends before entry " + (first + count));
            }
        }
        return bytes.flip();
    }

    private synchronized int load() throws IOException {
        if (entries >= 0) {
            return entries;
        }
        int count = 0;
        ByteBuffer last = NO_ENTRIES;
        if (Files.exists(file)) {
            try (FileChannel channel = openForReading()) {
                count = validEntries(channel);
                last = count == 0 ? NO_ENTRIES : read(channel, count - 1, 1);
                // After a crash the file is still preallocated. Truncate it on close, even if nothing was added.
                oversized = channel.size() > (long) count * entrySize;
            }
        }
        reset(count, last);
        return count;
    }

    private ByteBuffer lastInFile(int count) throws IOException {
        if (count == 0 || !Files.exists(file)) {
            return NO_ENTRIES;
        }
        try (FileChannel channel = openForReading()) {
            return read(channel, count - 1, 1);
        }
    }

    /** Counts the entries of the file. An index that was never cut to size, as after a crash, ends in zeros, which are not entries. */
    private int validEntries(FileChannel channel) throws IOException {
        int count = (int) (Math.min(channel.size(), Integer.MAX_VALUE - entrySize) / entrySize);
        if (count == 0 || key(read(channel, count - 1, 1), 0) != 0) {
            return count;
        }
        int low = 0;
        int high = count - 1;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (key(read(channel, middle, 1), 0) == 0) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    /** Continues behind this many written entries, of which the last ones are in the buffer. */
    @GuardedBy("this")
    private void reset(int count, ByteBuffer last) {
        written = count;
        tail = new Run(count - last.capacity() / entrySize, 0, last);
        entries = count;
    }

    /**
     * Writes the entries that the file lacks, or returns false and keeps them in memory if the disk is full. The log refuses appends long
     * before they become many.
     */
    @GuardedBy("this")
    private boolean writeTailIfThereIsRoom() throws IOException {
        try {
            writeTail();
            return true;
        } catch (IOException e) {
            if (NoSpace.isIn(e)) {
                return false;
            }
            throw e;
        }
    }

    /** Writes the entries the file lacks; false if it lacks none. */
    @GuardedBy("this")
    private boolean writeTail() throws IOException {
        Run run = tail;
        int count = entries;
        if (count == written) {
            return false;
        }
        changes++;
        ByteBuffer bytes = run.bytes().duplicate();
        bytes.limit((count - run.firstEntry()) * entrySize).position((written - run.firstEntry()) * entrySize);
        long position = (long) written * entrySize;
        if (!oversized) {
            PlatformFiles.resize(file, maxIndexSize);
            oversized = true;
        }
        try (FileChannel out = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            while (bytes.hasRemaining()) {
                position += out.write(bytes, position);
            }
        }
        written = count;
        return true;
    }

    private FileChannel openForReading() throws IOException {
        try {
            return FileChannel.open(file, StandardOpenOption.READ);
        } catch (NoSuchFileException e) {
            // The file may be being renamed. With the monitor held, name and file match.
            synchronized (this) {
                return FileChannel.open(file, StandardOpenOption.READ);
            }
        }
    }
}
