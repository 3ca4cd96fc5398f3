package io.barnabas.feature.tier.reads;

import io.barnabas.common.Uuid;
import io.barnabas.storage.tier.RemoteSegment;

/**
 * The place of a chunk in a remote segment. It begins and ends between batches.
 *
 * @param indexedOffset the offset of the index entry at its start; -1 for the first chunk of a segment
 */
record ChunkRange(RemoteSegment segment, int position, int sizeBytes, long indexedOffset) {
    /** The identity of a chunk. Another copy of the same offsets has another segment id. */
    record Key(Uuid segmentId, int position, int sizeBytes, long indexedOffset) {}

    Key key() {
        return new Key(segment.id(), position, sizeBytes, indexedOffset);
    }

    boolean isLast() {
        return position + sizeBytes == segment.sizeBytes();
    }
}
