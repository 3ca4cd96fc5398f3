package io.barnabas.storage.log;

/**
 * An offset with its position on disk, if known, so that a read up to it needs no lookup.
 *
 * @param messageOffset the offset
 * @param segmentBaseOffset the base offset of its segment, or -1 if only the offset is known
 * @param relativePositionInSegment its position in the segment's {@code .log} in bytes, or -1
 */
public record LogOffsetMetadata(long messageOffset, long segmentBaseOffset, int relativePositionInSegment) {
    /** An offset without a position on disk. */
    public LogOffsetMetadata(long messageOffset) {
        this(messageOffset, -1L, -1);
    }

    /** True if the position on disk is unknown. */
    public boolean messageOffsetOnly() {
        return segmentBaseOffset < 0;
    }
}
