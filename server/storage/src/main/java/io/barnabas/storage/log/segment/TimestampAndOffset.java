package io.barnabas.storage.log.segment;

/**
 * An offset that ListOffsets has found by a time stamp.
 *
 * @param timestamp the record's time stamp in milliseconds; -1 for a special offset, or when nothing was found
 * @param offset the record's offset; -1 when nothing was found
 * @param leaderEpoch the leader epoch of its batch; -1 if unknown
 */
public record TimestampAndOffset(long timestamp, long offset, int leaderEpoch) {
    /** The result if there is no such record. */
    public static final TimestampAndOffset NOT_FOUND = new TimestampAndOffset(-1, -1, -1);
}
