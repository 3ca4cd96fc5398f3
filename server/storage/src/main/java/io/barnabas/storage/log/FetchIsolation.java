package io.barnabas.storage.log;

/** The upper limit of a read. */
public enum FetchIsolation {
    /** Everything: followers. */
    LOG_END,
    /** What all in-sync replicas have: consumers with {@code read_uncommitted}. */
    HIGH_WATERMARK,
    /** Up to the last stable offset: consumers with {@code read_committed}. */
    TXN_COMMITTED
}
