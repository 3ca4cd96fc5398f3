package io.barnabas.storage.log;

/** Thrown when a log is truncated, closed or given another cleanup policy during a cleaning. The cleaned segment is discarded. */
public final class ReplacementAbortedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public ReplacementAbortedException(String message) {
        super(message);
    }
}
