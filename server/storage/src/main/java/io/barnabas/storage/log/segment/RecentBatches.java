package io.barnabas.storage.log.segment;

import io.barnabas.storage.file.PageCache;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * The positions of a segment's newest batches. Followers and most consumers read at the end of the log and find their
 * batch here, without reading the index or the file. It also knows which bytes are young enough to be in the page cache. One writer adds entries. Readers take no lock.
 */
final class RecentBatches {
    private static final int CAPACITY = 16;

    private final AtomicReferenceArray<Place> places = new AtomicReferenceArray<>(CAPACITY);
    private int next;

    /** The two newest marks, which are at least half of the page cache's lifetime apart. Null before the first one. */
    private volatile @Nullable Mark older;

    private volatile @Nullable Mark newer;

    /** The end of the file at a monotonic time. */
    private record Mark(int position, long timeNs) {}

    /**
     * A batch in the file.
     *
     * @param offset the offset by which it is found: that of its first record
     * @param position where it starts, in bytes
     * @param sizeInBytes its length
     */
    record Place(long offset, int position, int sizeInBytes) {}

    /** Records a batch that is in the file, in place of the oldest entry. */
    void add(Place place) {
        places.set(next, place);
        next = (next + 1) % CAPACITY;
    }

    /** Records that an append at this position begins. */
    void beforeAppend(int position, long nowNs) {
        Mark last = newer;
        if (last == null || nowNs - last.timeNs() >= PageCache.LIFETIME_NS / 2) {
            older = last;
            newer = new Mark(position, nowNs);
        }
    }

    /** Whether the bytes from this position on were appended so recently that they count as cached. */
    boolean isWarm(int position, long nowNs) {
        return isWarm(newer, position, nowNs) || isWarm(older, position, nowNs);
    }

    private static boolean isWarm(@Nullable Mark mark, int position, long nowNs) {
        return mark != null && position >= mark.position() && PageCache.stillHas(mark.timeNs(), nowNs);
    }

    /** The batch that starts with this offset, or null if it is not one of the youngest. */
    @Nullable
    Place find(long offset) {
        for (int i = 0; i < CAPACITY; i++) {
            Place place = places.get(i);
            if (place != null && place.offset() == offset) {
                return place;
            }
        }
        return null;
    }
}
