package io.barnabas.tools.tier;

import io.barnabas.storage.tier.ObjectKey;
import io.barnabas.storage.tier.ObjectStore.Entry;

/**
 * The objects of one segment in a listing of the store.
 *
 * @param logBytes -1 if the {@code .log} object is missing
 * @param bytes the size of all its objects, also of unfinished files
 * @param modifiedMs the modification time of the newest object, by the store's clock
 */
record StoredSegment(long logBytes, boolean hasIndexes, long bytes, long modifiedMs) {
    static final StoredSegment NOTHING = new StoredSegment(-1, false, 0, 0);

    static StoredSegment of(ObjectKey key, Entry object) {
        return new StoredSegment(
                object.key().equals(key.log()) ? object.sizeBytes() : -1,
                object.key().equals(key.indexes()),
                object.sizeBytes(),
                object.modifiedMs());
    }

    StoredSegment plus(StoredSegment other) {
        return new StoredSegment(
                Math.max(logBytes, other.logBytes),
                hasIndexes || other.hasIndexes,
                bytes + other.bytes,
                Math.max(modifiedMs, other.modifiedMs));
    }

    boolean isComplete() {
        return logBytes >= 0 && hasIndexes;
    }
}
