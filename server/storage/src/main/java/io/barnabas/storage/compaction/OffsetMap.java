package io.barnabas.storage.compaction;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Maps every key in a range of a log to its newest offset. An entry takes 24 bytes for keys of any length: 16 for a
 * hash of the key and 8 for the offset. The memory has a limit, grows in steps, and is freed by {@link #clear}. Not
 * thread-safe.
 */
public final class OffsetMap {
    /** The memory for one key. */
    public static final int BYTES_PER_ENTRY = 24;

    private static final int LONGS_PER_ENTRY = 3;
    private static final int LONGS_PER_CACHE_LINE = 8;
    /** The number of pieces of a large map. It grows one piece at a time, so at most one piece is in memory twice. */
    private static final int PIECES = 64;

    private static final int MIN_PIECE_SLOTS = 1024;
    private static final int FIRST_SLOTS = 16;
    private static final long NONE = -1L;
    /** Limits the {@link KnownRecords} to a byte for each entry, or two with the spare room of a BitSet. */
    private static final int KNOWN_OFFSETS_PER_ENTRY = 4;

    private final KeyHash hash;
    private final int slotsPerPiece;
    private final int maxEntries;
    private final long[][] pieces;
    private final int[] sizes;
    private KnownRecords known;
    private int size;
    private long latestOffset = NONE;

    /** Keeps the compiler from removing the reads of {@link #prefetch}. */
    @SuppressWarnings("UnusedVariable")
    private long prefetched;

    /**
     * Creates an empty map.
     *
     * @param memoryBytes how large it may grow ({@code log.cleaner.dedupe.buffer.size}, or a thread's share of it)
     * @param loadFactor how full it may get, above 0, at most 1 ({@code log.cleaner.io.buffer.load.factor})
     * @param hashKey0 one half of the hash's key; random, so that clients cannot construct collisions
     * @param hashKey1 the other half
     * @throws IllegalArgumentException if the memory is too small for one entry, or the load factor is not above 0
     */
    public OffsetMap(long memoryBytes, double loadFactor, long hashKey0, long hashKey1) {
        long slots = Math.min(Integer.MAX_VALUE / 2, memoryBytes / BYTES_PER_ENTRY);
        if (slots < 1 || !(loadFactor > 0)) {
            throw new IllegalArgumentException(
                    "A map of " + memoryBytes + " bytes with load factor " + loadFactor + " has no room for a key");
        }
        int count = slots / PIECES >= MIN_PIECE_SLOTS ? PIECES : 1;
        hash = new KeyHash(hashKey0, hashKey1);
        slotsPerPiece = (int) (slots / count);
        maxEntries = (int) Math.min((long) slotsPerPiece * count, (long) (slots * loadFactor));
        pieces = new long[count][];
        sizes = new int[count];
        known = newKnownRecords();
    }

    private KnownRecords newKnownRecords() {
        return new KnownRecords((int) Math.min(Integer.MAX_VALUE, (long) KNOWN_OFFSETS_PER_ENTRY * maxEntries));
    }

    KnownRecords known() {
        return known;
    }

    /** Hashes a key. The result is valid until the next call of this method or {@link #get}. */
    KeyHash hash(ByteBuffer key) {
        hash.hash(key);
        return hash;
    }

    /** Loads the first slots for these hashes into the processor's cache. No branch depends on the reads, so their misses overlap. */
    void prefetch(long[] lows, long[] highs, int count) {
        for (int i = 0; i < count; i++) {
            long[] slots = pieces[piece(highs[i])];
            if (slots != null) {
                int at = firstSlot(slots, lows[i]);
                prefetched += slots[at] + slots[Math.min(at + LONGS_PER_CACHE_LINE, slots.length - 1)];
            }
        }
    }

    /**
     * Stores the offset of the key with this {@link #hash}, replacing the previous one.
     *
     * @return false when there is no room for another key; nothing is stored then
     */
    boolean put(long low, long high, long offset) {
        int piece = piece(high);
        long[] slots = pieces[piece];
        int at = slots == null ? -1 : find(slots, low, high);
        if (at < 0 || slots[at + 2] == NONE) {
            if (size >= maxEntries || sizes[piece] >= slotsPerPiece) {
                return false;
            }
            slots = withRoom(piece);
            at = find(slots, low, high);
            slots[at] = low;
            slots[at + 1] = high;
            sizes[piece]++;
            size++;
        } else {
            known.onReplaced(slots[at + 2]);
        }
        slots[at + 2] = offset;
        updateLatestOffset(offset);
        return true;
    }

    /** The offset stored last for a key, or -1. */
    public long get(ByteBuffer key) {
        hash.hash(key);
        long[] slots = pieces[piece(hash.high())];
        if (slots == null) {
            return NONE;
        }
        int at = find(slots, hash.low(), hash.high());
        return at < 0 ? NONE : slots[at + 2];
    }

    /** The last offset that the map covers; -1 while it is empty. */
    public long latestOffset() {
        return latestOffset;
    }

    /** Extends the range that the map covers to this offset. Lower offsets are ignored. */
    public void updateLatestOffset(long offset) {
        latestOffset = Math.max(latestOffset, offset);
    }

    /** The number of keys in the map. */
    public int size() {
        return size;
    }

    /** The largest number of keys that the map may hold. */
    public int maxEntries() {
        return maxEntries;
    }

    /** The share of slots that are taken, 0 to 1. */
    public double utilization() {
        return (double) size / ((long) slotsPerPiece * pieces.length);
    }

    /** The memory of the entries, in bytes. */
    public long memoryBytes() {
        long longs = 0;
        for (long[] piece : pieces) {
            longs += piece == null ? 0 : piece.length;
        }
        return longs * Long.BYTES;
    }

    /** Forgets everything and gives its memory back. */
    public void clear() {
        Arrays.fill(pieces, null);
        Arrays.fill(sizes, 0);
        known = newKnownRecords();
        size = 0;
        latestOffset = NONE;
    }

    private int piece(long high) {
        return pieces.length == 1 ? 0 : (int) (high & (PIECES - 1));
    }

    private static int firstSlot(long[] slots, long low) {
        return (int) Math.multiplyHigh(low >>> 1, 2L * (slots.length / LONGS_PER_ENTRY)) * LONGS_PER_ENTRY;
    }

    /** Returns the index of the hash's slot, or of the free slot for it; -1 if it is absent and every slot is taken. */
    private static int find(long[] slots, long low, long high) {
        int start = firstSlot(slots, low);
        int at = start;
        do {
            if (slots[at + 2] == NONE || slots[at] == low && slots[at + 1] == high) {
                return at;
            }
            at += LONGS_PER_ENTRY;
            at = at == slots.length ? 0 : at;
        } while (at != start);
        return -1;
    }

    /** Returns the piece's slots. It first grows a piece that is three quarters full and below its maximum size. */
    private long[] withRoom(int piece) {
        long[] slots = pieces[piece];
        int count = slots == null ? 0 : slots.length / LONGS_PER_ENTRY;
        if (count == slotsPerPiece || sizes[piece] < count * 3L / 4) {
            return slots;
        }
        int larger = (int) Math.min(slotsPerPiece, Math.max(FIRST_SLOTS, 2L * count));
        long[] next = new long[larger * LONGS_PER_ENTRY];
        for (int at = 2; at < next.length; at += LONGS_PER_ENTRY) {
            next[at] = NONE;
        }
        for (int at = 0; slots != null && at < slots.length; at += LONGS_PER_ENTRY) {
            if (slots[at + 2] != NONE) {
                System.arraycopy(slots, at, next, find(next, slots[at], slots[at + 1]), LONGS_PER_ENTRY);
            }
        }
        pieces[piece] = next;
        return next;
    }
}
