package io.barnabas.storage.log.epoch;

/**
 * The end offset of a leader epoch in a log (KIP-101, KIP-279).
 *
 * @param epoch the largest epoch in the log that is not greater than the requested one, or -1
 * @param endOffset the first offset after it, or -1
 */
public record EpochEndOffset(int epoch, long endOffset) {
    /** The result for an epoch that the log does not know. */
    public static final EpochEndOffset UNDEFINED = new EpochEndOffset(-1, -1L);
}
