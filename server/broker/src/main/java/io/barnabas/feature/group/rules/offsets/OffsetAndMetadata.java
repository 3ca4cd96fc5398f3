package io.barnabas.feature.group.rules.offsets;

import io.barnabas.common.message.OffsetCommitValue;
import org.jspecify.annotations.Nullable;

/**
 * A committed offset.
 *
 * @param recordOffset where in the partition of {@code __consumer_offsets} it is written
 * @param offset the offset of the next record to read, from the client
 * @param leaderEpoch the leader epoch of the record before the offset; -1 if the client did not know it
 * @param metadata the client's own text
 * @param commitTimestampMs when it was committed, ms since the epoch
 * @param expireTimestampMs when it expires by the wish of an old client (OffsetCommit 2 to 4), {@link #NO_TIMESTAMP} if
 *     the broker's retention applies
 */
public record OffsetAndMetadata(
        long recordOffset,
        long offset,
        int leaderEpoch,
        String metadata,
        long commitTimestampMs,
        long expireTimestampMs) {
    public static final long NO_TIMESTAMP = -1L;

    /** The heap of an offset without metadata, with its entry in a map. */
    private static final long BYTES = 120;

    /** The least size that non-empty metadata counts as, so that it may vary while the heap is full. */
    private static final int MIN_METADATA_BYTES = 32;

    /** Converts a record of any version. */
    public static OffsetAndMetadata of(long recordOffset, OffsetCommitValue value) {
        return new OffsetAndMetadata(
                recordOffset,
                value.offset(),
                value.leaderEpoch(),
                // Mostly empty, and then always the same object.
                value.metadata().isEmpty() ? "" : value.metadata(),
                value.commitTimestamp(),
                value.expireTimestamp());
    }

    /** The estimated heap of an offset with this metadata. */
    public static long bytes(@Nullable String metadata) {
        if (metadata == null || metadata.isEmpty()) {
            return BYTES;
        }
        // Java keeps a text with one byte for each character if it can.
        int width = 1;
        for (int i = 0; i < metadata.length() && width == 1; i++) {
            width = metadata.charAt(i) > 0xFF ? 2 : 1;
        }
        return BYTES + 40 + Math.max(MIN_METADATA_BYTES, (long) width * metadata.length());
    }

    /** The estimated heap; 0 for null. */
    static long bytesOf(@Nullable OffsetAndMetadata offset) {
        return offset == null ? 0 : bytes(offset.metadata);
    }

    /** Returns the offset that was written later. */
    static OffsetAndMetadata newer(OffsetAndMetadata one, OffsetAndMetadata other) {
        return one.recordOffset > other.recordOffset ? one : other;
    }
}
