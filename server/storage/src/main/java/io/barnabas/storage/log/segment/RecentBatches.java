package io.barnabas.storage.log.segment;

import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * The positions of a segment's newest batches. Followers and most consumers read at the end of the log and find their
 * batch here, without reading the index or the file. One writer adds entries. Readers take no lock.
 */
final class RecentBatches {
    private static final int CAPACITY = 16;

    private final AtomicReferenceArray<Place> places = new AtomicReferenceArray<>(CAPACITY);
    private int next;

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

    /** The batch that starts with this offset, or null if it is not one of the youngest. */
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
