package io.barnabas.server.fetcher;

/** The state of a followed partition, which decides the next request that it needs. */
enum FetchState {
    /** Needs no request while the partition's owner changes the log, or while tiered storage is read for that (KIP-405). */
    UPDATING,
    /** Requests the leader's end offset of the log's latest leader epoch (OffsetForLeaderEpoch). */
    TRUNCATING,
    /** Fetches records (Fetch). */
    FETCHING,
    /** Requests the leader's log end offset (ListOffsets), because the fetch offset is out of range. */
    SEEKING_END,
    /** Requests the leader's log start offset (ListOffsets), which may be above this log's end. */
    SEEKING_START,
    /** Needs no request until there is a new role. */
    STOPPED
}
