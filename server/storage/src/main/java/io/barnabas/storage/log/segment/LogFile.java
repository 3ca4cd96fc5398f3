package io.barnabas.storage.log.segment;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.concurrent.ThreadRules;
import io.barnabas.common.record.FileRecords;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.storage.encryption.SegmentKey;
import io.barnabas.storage.encryption.TopicKey;
import io.barnabas.storage.file.PageCache;
import io.barnabas.storage.file.PlatformFiles;
import io.barnabas.storage.space.NoSpace;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;

/**
 * The {@code .log} file of a segment, and its valid size.
 *
 * <p>The file is opened by the first use and stays open until {@link #close}, so that slices handed to readers stay
 * readable after it was renamed or unlinked. {@link #size} is what has been appended whole; bytes of a failed append are
 * cut off.
 */
final class LogFile {
    private volatile Path path;

    @SuppressWarnings("NullAway.Init") // set with the channel
    private volatile FileChannel file;
    /** The file, or its plaintext. */
    private volatile @Nullable FileChannel channel;
    /** The key of the file; null if it is not encrypted. */
    private volatile @Nullable SegmentKey key;

    private volatile int size;
    private volatile int truncations;
    private volatile boolean closed;

    private LogFile(Path path, int size) {
        this.path = path;
        this.size = size;
    }

    /** Creates an empty file, or truncates the existing one to size 0. */
    static LogFile create(Path path, int preallocateBytes) throws IOException {
        LogFile created = new LogFile(path, 0);
        FileChannel file =
                FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        created.use(file, null);
        try {
            if (file.size() > 0) {
                file.truncate(0);
            }
            if (preallocateBytes > 0) {
                file.write(ByteBuffer.allocate(1), preallocateBytes - 1L);
            }
        } catch (IOException e) {
            created.close();
            Files.deleteIfExists(path);
            throw e;
        }
        return created;
    }

    /**
     * An existing file. It has been checked but not opened yet.
     *
     * @param key the key in the file's header; null if it is not encrypted
     */
    static LogFile existing(Path path, @Nullable SegmentKey key) throws IOException {
        long size = Files.size(path) - (key == null ? 0 : SegmentKey.HEADER_BYTES);
        if (size > Integer.MAX_VALUE) {
            throw new IOException("The size of segment " + path + " (" + size + ") is larger than the maximum allowed "
                    + "segment size of " + Integer.MAX_VALUE);
        }
        LogFile existing = new LogFile(path, (int) size);
        existing.key = key;
        return existing;
    }

    /** Opens a file that is not encrypted. Every change fails. */
    static LogFile readOnly(Path path) throws IOException {
        LogFile opened = new LogFile(path, (int) Math.min(Integer.MAX_VALUE, Files.size(path)));
        opened.use(FileChannel.open(path), null);
        return opened;
    }

    private void use(FileChannel open, @Nullable SegmentKey newKey) {
        file = open;
        key = newKey;
        channel = newKey == null ? open : newKey.open(open);
    }

    @Nullable
    SegmentKey key() {
        return key;
    }

    /** Whether the next append may go into this file. An empty one can always {@link #begin} again. */
    boolean takesAppends(@Nullable TopicKey topicKey) {
        SegmentKey current = key;
        return size == 0
                || (current == null
                        ? topicKey == null
                        : topicKey != null && current.isUnder(topicKey) && current.mayWriteAt(size));
    }

    /** Prepares an empty file for its first append: with a new key, or without encryption if {@code topicKey} is null. */
    synchronized void begin(@Nullable TopicKey topicKey) throws IOException {
        if (size > 0) {
            throw new IllegalStateException(path + " has records already");
        }
        if (key != null || topicKey != null) {
            open();
            file.truncate(0);
            use(file, null);
            if (topicKey != null) {
                use(file, SegmentKey.create(file, topicKey));
            }
        }
    }

    /** Makes sure that a file which looks damaged from its first byte is not just encrypted. */
    void throwIfEncryptedWithoutKey() throws IOException {
        if (key == null) {
            SegmentKey.read(channel(), path, null);
        }
    }

    Path path() {
        return path;
    }

    int size() {
        return size;
    }

    /** Appends all records in one write, as far as the system takes them, and leaves their buffers as they are. */
    void append(List<MemoryRecords> records) throws IOException {
        int start = size;
        long end = start;
        ByteBuffer[] sources = new ByteBuffer[records.size()];
        for (int i = 0; i < sources.length; i++) {
            sources[i] = records.get(i).buffer().duplicate();
            end += sources[i].remaining();
        }
        if (end > Integer.MAX_VALUE) {
            throw new IllegalArgumentException("Append of size " + (end - start) + " bytes is too large for segment "
                    + path + " with current file position at " + start);
        }
        FileChannel out = channel();
        try {
            write(out, sources, start, end);
        } catch (IOException e) {
            cutTornAppend(out, start, e);
            throw e;
        }
        size = (int) end;
    }

    private static void write(FileChannel out, ByteBuffer[] sources, long start, long end) throws IOException {
        if (sources.length == 1) {
            for (long position = start; position < end; ) {
                position += out.write(sources[0], position);
            }
            return;
        }
        // Only here the channel's own position counts: Java has no positional write of several buffers.
        out.position(start);
        for (long position = start; position < end; ) {
            position += out.write(sources);
        }
    }

    /** Removes a partly written batch, which a full disk can leave at the end of the file. */
    private static void cutTornAppend(FileChannel out, int start, IOException failure) {
        try {
            if (out.isOpen()) {
                out.truncate(start);
            }
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
    }

    /** Reads at {@code position} until {@code into} is full or the file ends; returns the bytes read, 0 at the end. */
    int read(ByteBuffer into, long position) throws IOException {
        FileChannel in = channel();
        int start = into.position();
        while (into.hasRemaining()) {
            int read = in.read(into, position + into.position() - start);
            if (read < 0) {
                break;
            }
        }
        return into.position() - start;
    }

    /** Waits until these bytes are in the page cache, as far as they were appended. */
    void load(int position, long bytes) throws IOException {
        if (channel == null) {
            throw new ClosedChannelException();
        }
        int headerBytes = key == null ? 0 : SegmentKey.HEADER_BYTES;
        PageCache.load(path, file, (long) headerBytes + position, Math.min(bytes, Math.max(0, size - position)));
    }

    boolean isSourceOf(FileRecords slice) {
        return slice.channel() == channel;
    }

    FileRecords slice(int position, int length) throws IOException {
        return new FileRecords(channel(), position, length);
    }

    /** Drops everything from {@code newSize} on, on disk too. */
    void truncate(int newSize) throws IOException {
        int before = truncations;
        truncations = before + 1;
        channel().truncate(newSize);
        size = newSize;
    }

    /** Cuts a preallocated file to what was appended. */
    void trim() throws IOException {
        FileChannel open = channel;
        if (open != null && open.size() > size) {
            open.truncate(size);
        }
    }

    void force() throws IOException {
        // A failure to open the file loses no data, unlike a failed fsync.
        FileChannel open = channel();
        try {
            assert ThreadRules.mayBlock();
            open.force(true);
        } catch (ClosedChannelException e) {
            throw e;
        } catch (IOException e) {
            throw new NoSpace.ForceFailedException("Error while forcing " + path + " to the device", e);
        }
    }

    synchronized void renameTo(Path newPath) throws IOException {
        boolean isDeletion = newPath.toString().endsWith(LogFileNames.DELETED);
        if (isDeletion) {
            // After a compaction or a truncation, an earlier segment with this offset may still await its deletion.
            PlatformFiles.freeName(newPath);
        }
        try {
            PlatformFiles.rename(path, newPath);
        } catch (NoSuchFileException e) {
            if (!isDeletion) {
                throw e;
            }
        }
        path = newPath;
    }

    boolean isOpen() {
        return channel != null && !closed;
    }

    /** Writes the file again after another program has removed it. See {@link LogSegment#restore}. */
    void restore(Lock logLock, Runnable beforeSwitch) throws IOException {
        if (channel == null && size == 0) {
            use(create(path, 0).file, null);
            return;
        }
        int truncationsBefore = truncations;
        int sizeBefore = size;
        Path target = path;
        FileChannel removed = open();
        Path temporary = target.resolveSibling(target.getFileName() + ".tmp");
        FileChannel copy = create(temporary, 0).file;
        try {
            ByteBuffer piece = ByteBuffer.allocate(64 * 1024);
            while (file.read(piece.clear(), copy.position()) > 0) {
                piece.flip();
                while (piece.hasRemaining()) {
                    copy.write(piece);
                }
            }
            assert ThreadRules.mayBlock();
            copy.force(true);
            logLock.lock();
            try {
                if (!closed && path.equals(target) && size == sizeBefore && truncations == truncationsBefore) {
                    beforeSwitch.run();
                    PlatformFiles.rename(temporary, target);
                    use(copy, key);
                    removed.close();
                }
            } finally {
                logLock.unlock();
            }
        } finally {
            if (file != copy) {
                copy.close();
                Files.deleteIfExists(temporary);
            }
        }
    }

    void updatePath(Path newPath) {
        path = newPath;
    }

    /** Closes the file until its next use. Slices that readers have are not readable any more. */
    synchronized void closeUntilUse() throws IOException {
        FileChannel open = channel;
        channel = null;
        if (open != null) {
            open.close();
        }
    }

    synchronized void close() throws IOException {
        closed = true;
        if (channel != null) {
            channel.close();
        }
    }

    private FileChannel channel() throws IOException {
        FileChannel open = channel;
        return open != null ? open : open();
    }

    private synchronized FileChannel open() throws IOException {
        if (channel == null) {
            if (closed) {
                throw new ClosedChannelException();
            }
            use(FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE), key);
        }
        return requireNonNull(channel);
    }
}
