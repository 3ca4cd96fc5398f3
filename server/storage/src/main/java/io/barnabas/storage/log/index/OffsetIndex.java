package io.barnabas.storage.log.index;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The {@code .index} of a segment. It maps offsets to positions in the {@code .log}.
 *
 * <p>An entry has 8 bytes: the batch's last offset relative to the base offset (int32) and the batch's position
 * (int32). There is at most one entry per {@code index.interval.bytes}, so a reader scans on from the position found.
 */
public final class OffsetIndex extends IndexFile {
    public static final int ENTRY_SIZE = 8;

    /** The index of the segment at {@code baseOffset}; the file is not touched before it is needed. */
    public OffsetIndex(Path file, long baseOffset, int maxIndexSize) {
        super(file, baseOffset, maxIndexSize, ENTRY_SIZE);
    }

    @Override
    long key(ByteBuffer bytes, int position) {
        return bytes.getInt(position);
    }

    /** True if no further entry fits. */
    public boolean isFull() throws IOException {
        return entries() >= maxEntries();
    }

    /** The last entry whose offset is at most {@code offset}, or the start of the segment. */
    public OffsetPosition lookup(long offset) throws IOException {
        Slot slot = floor(offset - baseOffset());
        return slot == null ? new OffsetPosition(baseOffset(), 0) : parse(slot);
    }

    /** The position that {@link #lookup} finds, or -1 if that needs the file. */
    public int positionInMemory(long offset) {
        Slot slot = floorInMemory(offset - baseOffset());
        if (slot == null) {
            return isAllInMemory() ? 0 : -1;
        }
        return slot.bytes().getInt(slot.position() + 4);
    }

    /**
     * Returns entries above an offset whose positions lie between two others.
     *
     * @param spacing the least distance between the positions of the results
     */
    public List<OffsetPosition> entriesAfter(long offset, int fromPosition, int toPosition, int spacing)
            throws IOException {
        List<OffsetPosition> found = new ArrayList<>();
        Slot slot = floor(offset - baseOffset());
        int next = slot == null ? 0 : slot.number() + 1;
        long minPosition = (long) fromPosition + spacing;
        for (ByteBuffer run = entriesFrom(next); run.hasRemaining(); run = entriesFrom(next)) {
            for (int at = 0; at < run.limit(); at += ENTRY_SIZE, next++) {
                OffsetPosition entry = parse(run, at, baseOffset());
                if (entry.position() >= toPosition) {
                    return found;
                }
                if (entry.position() >= minPosition) {
                    found.add(entry);
                    minPosition = (long) entry.position() + spacing;
                }
            }
        }
        return found;
    }

    /** Returns the first entry at or after {@code position + size}, or null. A read of this size cannot pass its offset. */
    public @Nullable OffsetPosition fetchUpperBound(OffsetPosition from, int size) throws IOException {
        Slot slot = floor(from.offset() - baseOffset());
        int next = slot == null ? 0 : slot.number();
        long wanted = (long) from.position() + size;
        // The entry is near, and each step of a binary search would open the file.
        for (ByteBuffer run = entriesFrom(next); run.hasRemaining(); run = entriesFrom(next)) {
            for (int at = 0; at < run.limit(); at += ENTRY_SIZE, next++) {
                if (run.getInt(at + 4) >= wanted) {
                    return parse(run, at, baseOffset());
                }
            }
        }
        return null;
    }

    /**
     * Adds an entry.
     *
     * @throws IllegalArgumentException if the offset is not greater than the last one, or too far from the base offset
     */
    public synchronized void append(long offset, int position) throws IOException {
        int relative = relativeOffset(offset);
        OffsetPosition last = lastEntry();
        if (last != null && offset <= last.offset()) {
            throw new IllegalArgumentException(
                    "Offset " + offset + " is not greater than " + last.offset() + ", the last one in " + file());
        }
        nextSlot().putInt(relative).putInt(position);
        appended();
    }

    /**
     * After a crash: keeps the entries below {@code offset} as far as they ascend and lie below {@code position}, and
     * returns the last one kept, or null.
     */
    public synchronized @Nullable OffsetPosition keepAscending(long offset, int position) throws IOException {
        ByteBuffer all = entriesInFile();
        OffsetPosition last = null;
        int kept = 0;
        for (int at = all.position(); at + ENTRY_SIZE <= all.limit(); at += ENTRY_SIZE) {
            OffsetPosition next = parse(all, at, baseOffset());
            boolean ascends = last == null
                    ? next.offset() >= baseOffset() && next.position() >= 0
                    : next.offset() > last.offset() && next.position() > last.position();
            if (!ascends || next.offset() >= offset || next.position() >= position) {
                break;
            }
            last = next;
            kept++;
        }
        truncateToEntries(kept);
        return last;
    }

    /** The youngest entry, or null. */
    public @Nullable OffsetPosition lastEntry() throws IOException {
        Slot slot = entry(entries() - 1);
        return slot == null ? null : parse(slot);
    }

    /** Drops the entries of {@code offset} and above. */
    public synchronized void truncateTo(long offset) throws IOException {
        Slot slot = floor(offset - baseOffset() - 1);
        truncateToEntries(slot == null ? 0 : slot.number() + 1);
    }

    /** Drops all entries. */
    public void truncate() throws IOException {
        truncateToEntries(0);
    }

    private OffsetPosition parse(Slot slot) {
        return parse(slot.bytes(), slot.position(), baseOffset());
    }

    /** Parses the entry at a position of a buffer. */
    public static OffsetPosition parse(ByteBuffer bytes, int at, long baseOffset) {
        return new OffsetPosition(baseOffset + bytes.getInt(at), bytes.getInt(at + 4));
    }
}
