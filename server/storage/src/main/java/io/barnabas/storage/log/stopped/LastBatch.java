package io.barnabas.storage.log.stopped;

/**
 * The end of a log or a segment.
 *
 * @param nextOffset the offset after the last batch; that of a log is not below the base offset of its last segment
 * @param epoch the leader epoch of the last batch; -1 without one
 */
public record LastBatch(long nextOffset, int epoch) {
    /** The end of a segment without a readable batch. */
    public static final LastBatch NONE = new LastBatch(-1, -1);
}
