package io.barnabas.storage.tier;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The place that holds remote segments: an operator's {@code RemoteStorageManager}, or the built-in store. Thread-safe.
 *
 * <p>Every method may block or hang, and so may a read of a returned stream. A call that fails may still have taken effect.
 */
public interface RemoteStore {
    /** The parts of a segment besides its records. */
    enum Index {
        OFFSET,
        TIMESTAMP,
        PRODUCER_SNAPSHOT,
        TRANSACTION,
        LEADER_EPOCH
    }

    /** Stores a segment. Returns its {@link RemoteSegment#customMetadata}, or null. */
    @Nullable
    ByteBuffer copy(RemoteSegment segment, SegmentFiles files) throws IOException;

    /**
     * Opens a range of the segment's records. The caller closes the stream.
     *
     * @param position the byte position in the {@code .log} file
     * @param length the number of bytes, at least 1. The range ends within {@link RemoteSegment#sizeBytes}
     */
    InputStream readLog(RemoteSegment segment, int position, int length) throws IOException;

    /** Opens an index. The caller closes the stream. It is empty for a {@link Index#TRANSACTION} index that does not exist. */
    InputStream readIndex(RemoteSegment segment, Index index) throws IOException;

    /** Deletes whatever the store has of a segment, which may be nothing. */
    void delete(RemoteSegment segment) throws IOException;
}
