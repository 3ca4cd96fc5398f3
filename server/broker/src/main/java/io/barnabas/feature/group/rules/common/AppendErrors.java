package io.barnabas.feature.group.rules.common;

import io.barnabas.common.protocol.Errors;

/** Maps errors of an append to errors that make clients find the coordinator again or rejoin. */
public final class AppendErrors {
    private AppendErrors() {}

    /** Maps an error for records of groups. */
    public static Errors ofGroup(Errors append) {
        return switch (append) {
            case MESSAGE_TOO_LARGE, RECORD_LIST_TOO_LARGE, INVALID_FETCH_SIZE -> Errors.UNKNOWN_SERVER_ERROR;
            // The client may well be a member: it tries again with a rebalance.
            case REQUEST_TIMED_OUT -> Errors.REBALANCE_IN_PROGRESS;
            default -> ofCoordinator(append);
        };
    }

    /** Maps an error for records of offsets, or for a transaction that could not be verified before. */
    public static Errors ofOffsets(Errors append) {
        return switch (append) {
            case MESSAGE_TOO_LARGE, RECORD_LIST_TOO_LARGE, INVALID_FETCH_SIZE -> Errors.INVALID_COMMIT_OFFSET_SIZE;
            default -> ofCoordinator(append);
        };
    }

    /** Maps an error for records of Kafka 4's groups, whose members have no rebalance to start again. */
    public static Errors ofHeartbeat(Errors append) {
        return append == Errors.REQUEST_TIMED_OUT ? Errors.COORDINATOR_NOT_AVAILABLE : ofGroup(append);
    }

    public static boolean isTooLarge(Errors append) {
        return append == Errors.MESSAGE_TOO_LARGE || append == Errors.RECORD_LIST_TOO_LARGE;
    }

    /** Explains why records were not written, for the log and for clients. */
    public static String explain(Errors append) {
        return isTooLarge(append)
                ? "The group's records are too large for __consumer_offsets. Raise max.message.bytes of that topic."
                : append.message();
    }

    /** Maps an error for reads that wait until earlier records are committed. */
    public static Errors ofRead(Errors append) {
        return append == Errors.REQUEST_TIMED_OUT ? Errors.COORDINATOR_NOT_AVAILABLE : ofCoordinator(append);
    }

    private static Errors ofCoordinator(Errors append) {
        return switch (append) {
            case UNKNOWN_TOPIC_OR_PARTITION, NOT_ENOUGH_REPLICAS, NOT_ENOUGH_REPLICAS_AFTER_APPEND ->
                Errors.COORDINATOR_NOT_AVAILABLE;
            case NETWORK_EXCEPTION -> Errors.COORDINATOR_LOAD_IN_PROGRESS;
            case NOT_LEADER_OR_FOLLOWER, KAFKA_STORAGE_ERROR -> Errors.NOT_COORDINATOR;
            default -> append;
        };
    }
}
