package io.barnabas.storage.log;

/** The responsiveness of a log directory's disk, from best to worst. */
public enum DiskState {
    RESPONSIVE,
    /** An operation and a probe have waited for some seconds, and no append has completed. Requests wait, and other work does not start. */
    STALLED,
    /** There was no progress for {@code barnabas.log.dir.timeout.ms}. Requests are refused, and leaders move to other replicas. */
    HANGING;

    /** Whether the disk is stalled or hangs. */
    public boolean isStalled() {
        return this != RESPONSIVE;
    }
}
