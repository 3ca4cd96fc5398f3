package io.barnabas.clients.consumer;

/** The values of {@code auto.offset.reset}: where to start without a position, or when it is out of range. */
public enum OffsetResetStrategy {
    LATEST(-1),
    EARLIEST(-2),
    NONE(0);

    private final long timestamp;

    OffsetResetStrategy(long timestamp) {
        this.timestamp = timestamp;
    }

    /** The value that represents it in a ListOffsets request. */
    long timestamp() {
        return timestamp;
    }
}
