package io.barnabas.server.network.response;

/**
 * The state of the responses that a connection has written. They are flushed together, by at most one task in the
 * queue of the event loop. The methods named {@code on...} are the transitions.
 */
public enum FlushState {
    FLUSHED,
    /** Responses wait, and no task is scheduled for them. */
    WRITTEN,
    /** Responses wait for the task. */
    SCHEDULED,
    /** The responses were flushed before the task ran. It flushes the next ones. */
    FLUSHED_BEFORE_TASK;

    public FlushState onWritten() {
        return hasTask() ? SCHEDULED : WRITTEN;
    }

    public FlushState onScheduled() {
        return hasResponses() ? SCHEDULED : FLUSHED_BEFORE_TASK;
    }

    public FlushState onTaskBegun() {
        return hasResponses() ? WRITTEN : FLUSHED;
    }

    public FlushState onFlushed() {
        return hasTask() ? FLUSHED_BEFORE_TASK : FLUSHED;
    }

    public boolean hasResponses() {
        return this == WRITTEN || this == SCHEDULED;
    }

    private boolean hasTask() {
        return this == SCHEDULED || this == FLUSHED_BEFORE_TASK;
    }
}
