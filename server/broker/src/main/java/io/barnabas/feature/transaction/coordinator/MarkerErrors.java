package io.barnabas.feature.transaction.coordinator;

import io.barnabas.common.protocol.Errors;

/** The ways to continue after a partition's response to a marker. */
enum MarkerErrors {
    /** The marker is there, or the partition can have none and no records of the transaction either. */
    DONE,
    /** The marker must be sent again, possibly to another broker. */
    RETRY,
    /** The partition knows a later transaction than the coordinator does, and will never take the marker. */
    OUTDATED,
    /** This coordinator is not responsible for the transaction any more. */
    GIVE_UP;

    static MarkerErrors of(Errors error) {
        return switch (error) {
            case NONE, UNSUPPORTED_FOR_MESSAGE_FORMAT, UNSUPPORTED_VERSION -> DONE;
            case INVALID_PRODUCER_EPOCH -> OUTDATED;
            case TRANSACTION_COORDINATOR_FENCED -> GIVE_UP;
            // Apache's coordinator treats some other errors as bugs and stops sending. This one retries, because the
            // partition may recover and the transaction must not complete without its marker.
            default -> RETRY;
        };
    }
}
