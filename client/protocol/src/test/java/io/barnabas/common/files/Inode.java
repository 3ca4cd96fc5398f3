package io.barnabas.common.files;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;

/** A file or a directory. A file has the content that readers see, the content on the device, and the changes between. */
public final class Inode {
    /** The unit that a device writes completely or not at all. It is scaled down like the segments. */
    private static final int SECTOR_BYTES = 64;

    /** Null for a file. */
    final TreeMap<String, Inode> children;

    long modifiedMs;

    /** Where it was linked last. */
    Inode parent;

    String name = "";
    private final Content cached = new Content();
    private final List<Change> unflushed = new ArrayList<>();
    private final Content durable = new Content();
    /** The entries of a directory at its last fsync. */
    private Map<String, Inode> flushedChildren = Map.of();

    private int rewrites;
    /** The monotonic time at which each sector was last read or written; 0 for never. */
    private long[] usedNs = {};

    /**
     * A write, or a truncation to {@code position} if there are no bytes.
     *
     * @param journalEnd the change cannot survive without the entries of the journal below this number
     */
    private record Change(int position, byte[] bytes, long journalEnd) {}

    /** Bytes beyond the size are zeros. */
    private static final class Content {
        private byte[] bytes = new byte[0];
        private int size;

        void resize(int newSize) {
            if (newSize < size) {
                Arrays.fill(bytes, newSize, size, (byte) 0);
            } else if (newSize > bytes.length) {
                bytes = Arrays.copyOf(bytes, Math.max(newSize, 2 * bytes.length));
            }
            size = newSize;
        }

        void write(int position, byte[] source, int length) {
            resize(Math.max(size, position + length));
            System.arraycopy(source, 0, bytes, position, length);
        }

        void apply(Change change) {
            if (change.bytes == null) {
                resize(change.position);
            } else {
                write(change.position, change.bytes, change.bytes.length);
            }
        }
    }

    /** @param names compares the names in a directory; null for their natural order */
    Inode(boolean isDirectory, Comparator<? super String> names) {
        this.children = isDirectory ? new TreeMap<>(names) : null;
    }

    /** The entries of a directory. */
    public SortedMap<String, Inode> children() {
        return Collections.unmodifiableSortedMap(children);
    }

    /** The directory in which it is, or was last. */
    public Inode parent() {
        return parent;
    }

    public String name() {
        return name;
    }

    @Override
    public String toString() {
        return parent == null ? "" : parent + "/" + name;
    }

    public int size() {
        return cached.size;
    }

    /** The content, without a copy. It is valid until the next change. */
    public ByteBuffer content() {
        return ByteBuffer.wrap(cached.bytes, 0, cached.size);
    }

    /** Counts the changes other than appends. */
    public int rewrites() {
        return rewrites;
    }

    /** Records a read or a write. Returns whether all its sectors were used before, and not earlier than {@code sinceNs}. */
    boolean use(int position, int length, long sinceNs, long nowNs) {
        int end = (position + length + SECTOR_BYTES - 1) / SECTOR_BYTES;
        if (end > usedNs.length) {
            usedNs = Arrays.copyOf(usedNs, Math.max(end, 2 * usedNs.length));
        }
        boolean wasUsed = true;
        for (int sector = position / SECTOR_BYTES; length > 0 && sector < end; sector++) {
            wasUsed &= usedNs[sector] != 0 && usedNs[sector] >= sinceNs;
            usedNs[sector] = nowNs;
        }
        return wasUsed;
    }

    /** @param halfway runs when readers see the first half of the bytes */
    void write(int position, byte[] bytes, long journalEnd, Runnable halfway) {
        rewrites += position < cached.size ? 1 : 0;
        cached.write(position, bytes, bytes.length / 2);
        halfway.run();
        change(new Change(position, bytes, journalEnd));
    }

    void truncate(int size, long journalEnd) {
        rewrites += size < cached.size ? 1 : 0;
        change(new Change(size, null, journalEnd));
    }

    private void change(Change change) {
        cached.apply(change);
        unflushed.add(change);
    }

    void flush() {
        unflushed.forEach(durable::apply);
        unflushed.clear();
        if (children != null) {
            flushedChildren = new TreeMap<>(children);
        }
    }

    void flushTree() {
        flush();
        if (children != null) {
            children.values().forEach(Inode::flushTree);
        }
    }

    /** Returns this file, or this directory and everything in it, to its last fsync. */
    void revertTree() {
        revertContent();
        if (children != null) {
            children.clear();
            children.putAll(flushedChildren);
            children.forEach((childName, child) -> {
                child.parent = this;
                child.name = childName;
                child.revertTree();
            });
        }
    }

    /**
     * Keeps the unflushed writes up to a random one, which is torn or lost. Some of the later ones may still reach the
     * device, or only extend the file with zeros.
     *
     * @param journalEnd the entries of the journal from this number on are lost
     */
    void losePower(Random random, long journalEnd) {
        int whole = random.nextInt(unflushed.size() + 1);
        boolean inOrder = random.nextBoolean();
        for (int i = 0; i < unflushed.size() && unflushed.get(i).journalEnd <= journalEnd; i++) {
            Change change = unflushed.get(i);
            if (i < whole || change.bytes == null || !inOrder && random.nextBoolean()) {
                durable.apply(change);
            } else if (!inOrder || i == whole) {
                tear(change, random, !inOrder);
            }
        }
        revertContent();
    }

    private void revertContent() {
        unflushed.clear();
        cached.resize(0);
        cached.write(0, durable.bytes, durable.size);
        rewrites++;
    }

    private void tear(Change write, Random random, boolean keepsSize) {
        int end = (write.position + random.nextInt(write.bytes.length)) / SECTOR_BYTES * SECTOR_BYTES;
        if (end > write.position) {
            durable.write(write.position, write.bytes, end - write.position);
        }
        if (keepsSize) {
            durable.resize(Math.max(durable.size, write.position + write.bytes.length));
        }
    }
}
