package io.barnabas.common.record;

/**
 * A sequence of record batches in memory or in a file. The last batch may be truncated, as in a fetch response with a size limit.
 */
public sealed interface Records permits MemoryRecords, FileRecords {

    /** Length of the sequence in bytes, a trailing partial batch included. */
    int sizeInBytes();
}
