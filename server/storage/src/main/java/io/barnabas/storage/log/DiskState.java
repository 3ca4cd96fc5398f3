package io.barnabas.storage.log;

/** The responsiveness of a log directory's disk, from best to worst. */
public enum DiskState {
    RESPONSIVE,
    /** An operation and a probe have both waited for some seconds. Work that can wait does not start. */
    STALLED,
    /** There was no progress for {@code barnabas.log.dir.timeout.ms}. Leaders move to other replicas. */
    HANGING;

    /** Whether the disk is stalled or hangs. */
    public boolean isStalled() {
        return this != RESPONSIVE;
    }
}
