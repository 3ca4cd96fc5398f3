package io.barnabas.storage.log;

/** The upper limit of a read. */
public enum FetchIsolation {
    /** Up to the log end offset: followers. */
    LOG_END,
    /** Up to the high watermark, which all in-sync replicas (ISR) have: consumers with {@code read_uncommitted}. */
    HIGH_WATERMARK,
    /** Up to the last stable offset: consumers with {@code read_committed}. */
    TXN_COMMITTED
}
