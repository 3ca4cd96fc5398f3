package io.barnabas.storage.log;

/** Timestamps with a special meaning in ListOffsets and {@link UnifiedLog#offsetForTimestamp}. */
public final class OffsetQuery {
    /** Requests the end of the log. */
    public static final long LATEST = -1L;

    /** Requests the start of the log. */
    public static final long EARLIEST = -2L;

    /** Requests the record with the largest timestamp (KIP-734). */
    public static final long MAX_TIMESTAMP = -3L;

    /** Requests the start of the local log (KIP-405). Without tiered storage, this is the start of the log. */
    public static final long EARLIEST_LOCAL = -4L;

    /** Requests the last offset in tiered storage (KIP-1005), which is -1 if there is none. */
    public static final long LATEST_TIERED = -5L;

    private OffsetQuery() {}
}
