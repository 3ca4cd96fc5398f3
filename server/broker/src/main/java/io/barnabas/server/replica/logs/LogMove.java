package io.barnabas.server.replica.logs;

import io.barnabas.common.record.MemoryRecords;

/** The move of a partition's log to another log directory (KIP-113). */
public interface LogMove {
    /**
     * Reads the next data to copy. It may wait for the disk, so it must not run as an event of the partition's owner.
     *
     * @return empty when nothing is left just now
     */
    MemoryRecords read(int maxBytes);

    /**
     * Copies what was read; does nothing when the log was truncated in the meantime. Runs as an event of the
     * partition's owner.
     *
     * @return bytes copied
     */
    int append(MemoryRecords records);

    /** Forces the copy to the device. Call it outside the partition's events, so that {@link #maybeFinish} has little left to force. */
    void flush();

    /**
     * Puts the copy in the place of the log when it holds all of it. Runs as an event of the partition's owner.
     *
     * @return whether it did
     */
    boolean maybeFinish();

    /** How many offsets the copy is behind. */
    long lag();

    /** Gives the copy up. */
    void abandon();

    /** Absolute path of the directory it goes to. */
    String directory();
}
