package io.barnabas.server.replica.traffic;

import io.barnabas.common.protocol.Errors;

/** Classifies the errors of a Produce request. */
public final class ProduceErrors {
    private ProduceErrors() {}

    /** Whether Apache Kafka regards the error as part of normal operation, and not as a failure of the broker. */
    public static boolean isExpected(Errors error) {
        return switch (error) {
            case UNKNOWN_TOPIC_OR_PARTITION,
                    NOT_LEADER_OR_FOLLOWER,
                    MESSAGE_TOO_LARGE,
                    RECORD_LIST_TOO_LARGE,
                    CORRUPT_MESSAGE,
                    KAFKA_STORAGE_ERROR -> true;
            default -> false;
        };
    }
}
