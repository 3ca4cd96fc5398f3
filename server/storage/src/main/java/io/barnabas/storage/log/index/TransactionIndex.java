package io.barnabas.storage.log.index;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.concurrent.ThreadRules;
import io.barnabas.storage.file.PlatformFiles;
import io.barnabas.storage.space.NoSpace;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The {@code .txnindex} of a segment: the aborted transactions whose ABORT marker lies in it, in the order of the
 * markers. The file exists only if there is one; a segment without aborted transactions costs nothing here.
 *
 * <p>One writer at a time; readers need no lock and see whole entries only.
 */
public final class TransactionIndex {
    private static final int BLOCK_ENTRIES = 256;
    private static final int RECENT_ENTRIES = 32;

    private volatile Path file;

    /** The number of entries in the file; -1 until it has been checked. */
    private volatile int entries = -1;

    /** The newest entries, which are not written yet because the disk was full. */
    private volatile List<AbortedTxn> unwritten = List.of();

    @GuardedBy("this")
    private long changes;

    @GuardedBy("this")
    private long flushedChanges;

    private boolean isReadOnly;
    private volatile Checksum checksum = Checksum.EMPTY;

    /** The newest entries, for readers at the log's end. Null unless the segment is being appended to. */
    private volatile @Nullable Recent recent;

    /** All transactions whose marker is at {@code fromOffset} or above. */
    private record Recent(long fromOffset, List<AbortedTxn> txns) {
        Recent plus(AbortedTxn txn) {
            boolean isFull = txns.size() == RECENT_ENTRIES;
            List<AbortedTxn> next = new ArrayList<>(txns.subList(isFull ? 1 : 0, txns.size()));
            next.add(txn);
            return new Recent(isFull ? txns.get(0).lastOffset() + 1 : fromOffset, next);
        }
    }

    /** A hash of the first entries of an index. It changes with any single field. */
    public record Checksum(int entries, long hash) {
        public static final Checksum EMPTY = new Checksum(0, 0);

        private static final long ODD = 0x9e3779b97f4a7c15L;

        private Checksum plus(AbortedTxn txn) {
            long next = (hash + txn.producerId()) * ODD;
            next = (next + txn.firstOffset()) * ODD;
            next = (next + txn.lastOffset()) * ODD;
            return new Checksum(entries + 1, (next + txn.lastStableOffset()) * ODD);
        }
    }

    public TransactionIndex(Path file) {
        this.file = file;
    }

    public Path file() {
        return file;
    }

    /**
     * Reads an existing index, and returns whether it begins with the expected entries. Afterwards, reads fail if the file is
     * removed.
     */
    public boolean load(Checksum expected) throws IOException {
        try (Cursor cursor = new Cursor()) {
            Checksum sum = Checksum.EMPTY;
            boolean isFound = sum.equals(expected);
            for (AbortedTxn txn = cursor.next(); txn != null; txn = cursor.next()) {
                sum = sum.plus(txn);
                isFound |= sum.equals(expected);
            }
            checksum = sum;
            return isFound;
        } catch (CorruptIndexException e) {
            return false;
        }
    }

    /** Reads the file, and returns whether it still has the entries that were loaded or appended. The caller excludes appends. */
    public boolean isIntact() throws IOException {
        try (Cursor cursor = new Cursor()) {
            Checksum sum = Checksum.EMPTY;
            for (AbortedTxn txn = cursor.next(); txn != null; txn = cursor.next()) {
                sum = sum.plus(txn);
            }
            // The entries that Apache Kafka has written have no checksum.
            return sum.equals(checksum) || sum.entries() > checksum.entries();
        } catch (CorruptIndexException e) {
            return false;
        }
    }

    /** The checksum of all entries, as they were loaded or appended. */
    public Checksum checksum() {
        return checksum;
    }

    /** Adds an aborted transaction. */
    public synchronized void append(AbortedTxn txn) throws IOException {
        List<AbortedTxn> waiting = new ArrayList<>(unwritten);
        waiting.add(txn);
        try {
            writeAll(waiting);
        } catch (IOException e) {
            if (!NoSpace.isIn(e) && !PlatformFiles.isMissing(e)) {
                throw e;
            }
            // The marker is in the log. The entry is written later, before the recovery point passes the marker.
            unwritten = List.copyOf(waiting);
            changes++;
        }
        checksum = checksum.plus(txn);
        Recent known = recent;
        if (known != null && txn.lastOffset() >= known.fromOffset()) {
            recent = known.plus(txn);
        }
    }

    /** Keeps the newest entries in memory from now on. The offset is the end of the log. */
    public void rememberFrom(long offset) {
        if (recent == null) {
            recent = new Recent(offset, List.of());
        }
    }

    public void forgetRecent() {
        recent = null;
    }

    /** Whether {@link #collectAbortedTxns} does not need the file for this offset. */
    public boolean isInMemoryFrom(long fetchOffset) {
        Recent known = recent;
        return known != null && fetchOffset >= known.fromOffset();
    }

    @GuardedBy("this")
    private void writeAll(List<AbortedTxn> waiting) throws IOException {
        while (!waiting.isEmpty()) {
            write(waiting.get(0));
            waiting.remove(0);
            unwritten = List.copyOf(waiting);
        }
    }

    @GuardedBy("this")
    private void write(AbortedTxn txn) throws IOException {
        int count = entries();
        ByteBuffer bytes = ByteBuffer.allocate(AbortedTxn.SIZE);
        txn.writeTo(bytes);
        bytes.flip();
        // A new file in the place of a removed one would hide that entries are lost.
        try (FileChannel channel = count == 0
                ? FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)
                : FileChannel.open(file, StandardOpenOption.WRITE)) {
            long position = (long) count * AbortedTxn.SIZE;
            while (bytes.hasRemaining()) {
                channel.write(bytes, position + bytes.position());
            }
        }
        changes++;
        entries = count + 1;
    }

    /**
     * Adds to {@code found} the transactions that touch the offsets from {@code fetchOffset} up to, not including,
     * {@code upperBound}.
     *
     * @return true if no later segment can hold another one
     */
    public boolean collectAbortedTxns(long fetchOffset, long upperBound, List<AbortedTxn> found) throws IOException {
        Recent known = recent;
        if (known != null && fetchOffset >= known.fromOffset()) {
            for (AbortedTxn txn : known.txns()) {
                if (collect(txn, fetchOffset, upperBound, found)) {
                    return true;
                }
            }
            return false;
        }
        try (Cursor cursor = new Cursor()) {
            for (AbortedTxn txn = cursor.next(); txn != null; txn = cursor.next()) {
                if (collect(txn, fetchOffset, upperBound, found)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean collect(AbortedTxn txn, long fetchOffset, long upperBound, List<AbortedTxn> found) {
        if (txn.lastOffset() >= fetchOffset && txn.firstOffset() < upperBound) {
            found.add(txn);
        }
        return txn.lastStableOffset() >= upperBound;
    }

    /** All entries, oldest first. */
    public List<AbortedTxn> allAbortedTxns() throws IOException {
        List<AbortedTxn> all = new ArrayList<>();
        try (Cursor cursor = new Cursor()) {
            for (AbortedTxn txn = cursor.next(); txn != null; txn = cursor.next()) {
                all.add(txn);
            }
        }
        return all;
    }

    /** Reads the entries block by block, because a segment can have millions. */
    private final class Cursor implements Closeable {
        // Read these before the count, so that a concurrently written entry is seen twice instead of missed.
        private final List<AbortedTxn> waiting = new ArrayList<>(unwritten);
        private final int count;
        /** The open file; null without written entries. */
        private final @Nullable FileChannel channel;

        @SuppressWarnings("NullAway.Init") // set before the first entry is read
        private ByteBuffer block;

        private int read;

        Cursor() throws IOException {
            count = entries();
            channel = count == 0 ? null : FileChannel.open(file, StandardOpenOption.READ);
        }

        /** Returns the next entry, or null at the end. */
        @Nullable
        AbortedTxn next() throws IOException {
            if (read == count) {
                return waiting.isEmpty() ? null : waiting.remove(0);
            }
            if (read % BLOCK_ENTRIES == 0) {
                readBlock();
            }
            read++;
            AbortedTxn txn = AbortedTxn.readFrom(block);
            waiting.remove(txn);
            return txn;
        }

        private void readBlock() throws IOException {
            block = ByteBuffer.allocate(Math.min(BLOCK_ENTRIES, count - read) * AbortedTxn.SIZE);
            long position = (long) read * AbortedTxn.SIZE;
            while (block.hasRemaining() && requireNonNull(channel).read(block, position + block.position()) >= 0) {
                // Read on: a short read is not the end.
            }
            if (block.hasRemaining()) {
                throw new CorruptIndexException("Transaction index " + file + " ends before entry " + count);
            }
            block.flip();
        }

        @Override
        public void close() throws IOException {
            if (channel != null) {
                channel.close();
            }
        }
    }

    /** Drops the transactions whose marker is at {@code offset} or above. */
    public void truncateTo(long offset) throws IOException {
        Checksum kept = Checksum.EMPTY;
        try (Cursor cursor = new Cursor()) {
            for (AbortedTxn txn = cursor.next(); txn != null; txn = cursor.next()) {
                if (txn.lastOffset() >= offset) {
                    break;
                }
                kept = kept.plus(txn);
            }
        }
        keepFirst(kept);
    }

    private synchronized void keepFirst(Checksum kept) throws IOException {
        int keep = kept.entries();
        checksum = kept;
        recent = null;
        int written = entries();
        unwritten = keep <= written ? List.of() : unwritten.subList(0, keep - written);
        if (!isReadOnly) {
            resize(Math.min(keep, written));
        }
    }

    /**
     * Keeps the entries at the start that are in order and have their marker below {@code endOffset}. The rest may be damaged.
     *
     * @return the offset of the last marker that is kept, -1 if there is none
     */
    public long keepAscending(long baseOffset, long endOffset) throws IOException {
        Checksum kept = Checksum.EMPTY;
        long last = -1;
        try (Cursor cursor = new Cursor()) {
            for (AbortedTxn txn = cursor.next(); txn != null; txn = cursor.next()) {
                if (txn.lastOffset() <= Math.max(last, Math.max(0, baseOffset - 1)) || txn.lastOffset() >= endOffset) {
                    break;
                }
                last = txn.lastOffset();
                kept = kept.plus(txn);
            }
        }
        keepFirst(kept);
        return last;
    }

    /**
     * Checks the file for damage.
     *
     * @throws CorruptIndexException if an entry is incomplete, out of order, or below {@code baseOffset}
     */
    public void sanityCheck(long baseOffset) throws IOException {
        if (!Files.exists(file)) {
            return;
        }
        if (Files.size(file) % AbortedTxn.SIZE != 0) {
            throw new CorruptIndexException("Transaction index " + file + " ends in the middle of an entry");
        }
        // A power failure can leave entries of zeros. No transaction ends at offset 0.
        long minOffset = Math.max(1, baseOffset);
        try (Cursor cursor = new Cursor()) {
            for (AbortedTxn txn = cursor.next(); txn != null; txn = cursor.next()) {
                if (txn.lastOffset() < minOffset) {
                    throw new CorruptIndexException("Transaction index " + file + " holds offset " + txn.lastOffset()
                            + " where at least " + minOffset + " must follow");
                }
                minOffset = txn.lastOffset() + 1;
            }
        }
    }

    /** Forces what was appended to the device. */
    public void flush() throws IOException {
        FileChannel channel;
        long covered;
        synchronized (this) {
            if (flushedChanges == changes) {
                return;
            }
            writeAll(new ArrayList<>(unwritten));
            covered = changes;
            channel = FileChannel.open(file, StandardOpenOption.WRITE);
        }
        // Without the monitor, because an event loop that appends an ABORT marker would wait for the device.
        try (channel) {
            assert ThreadRules.mayBlock();
            channel.force(true);
        }
        synchronized (this) {
            flushedChanges = Math.max(flushedChanges, covered);
        }
    }

    /** Follows a rename of the file or its directory that has already happened. */
    public void updatePath(Path newFile) {
        file = newFile;
    }

    /** Takes the entries from this file, and lets truncations leave it unchanged. Call it before the first use. */
    public void useReadOnly(Path newFile) {
        file = newFile;
        isReadOnly = true;
    }

    public synchronized void renameTo(Path newFile) throws IOException {
        try {
            PlatformFiles.rename(file, newFile);
        } catch (NoSuchFileException e) {
            // The usual case: no transaction was aborted in this segment.
            entries = 0;
        }
        file = newFile;
    }

    public void deleteIfExists() throws IOException {
        PlatformFiles.deleteIfExists(file);
    }

    /** Forgets all entries, after the file was removed. */
    public synchronized void clear() {
        entries = 0;
        checksum = Checksum.EMPTY;
        recent = null;
        unwritten = List.of();
        flushedChanges = changes;
    }

    /** The number of entries in the file. Once it is known, reads fail if the file is removed. */
    public int entries() throws IOException {
        int known = entries;
        if (known >= 0) {
            return known;
        }
        int count = Files.exists(file) ? (int) (Files.size(file) / AbortedTxn.SIZE) : 0;
        entries = count;
        return count;
    }

    @GuardedBy("this")
    private void resize(int count) throws IOException {
        // The file may end in the middle of an entry.
        if ((Files.exists(file) ? Files.size(file) : 0) == (long) count * AbortedTxn.SIZE) {
            return;
        }
        entries = count;
        if (count == 0) {
            PlatformFiles.deleteIfExists(file);
            if (unwritten.isEmpty()) {
                flushedChanges = changes;
            }
        } else {
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                channel.truncate((long) count * AbortedTxn.SIZE);
            }
            changes++;
        }
    }
}
