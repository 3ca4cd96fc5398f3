package io.barnabas.simulation.client;

import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.TransactionVersion;

/** Maps errors to the reactions of a transactional client. */
final class TransactionErrors {
    /** The next step. */
    enum Reaction {
        GO_ON,
        RETRY,
        FIND_COORDINATOR,
        /** The transaction can only be aborted. */
        ABORT,
        /** The transaction must be aborted. The producer also needs a new epoch, because its sequence numbers are invalid. */
        ABORT_AND_BUMP,
        /** Another producer uses the transactional id, or the id is unknown: this producer cannot continue. */
        FATAL,
        /** A real client could not handle this error. */
        UNEXPECTED
    }

    private TransactionErrors() {}

    /** Maps an error of InitProducerId, AddPartitionsToTxn, AddOffsetsToTxn or EndTxn. */
    static Reaction ofCoordinator(Errors error) {
        return switch (error) {
            case NONE -> Reaction.GO_ON;
            case NOT_COORDINATOR, COORDINATOR_NOT_AVAILABLE -> Reaction.FIND_COORDINATOR;
            case COORDINATOR_LOAD_IN_PROGRESS, CONCURRENT_TRANSACTIONS, REQUEST_TIMED_OUT, UNKNOWN_TOPIC_OR_PARTITION ->
                Reaction.RETRY;
            case OPERATION_NOT_ATTEMPTED, TRANSACTION_ABORTABLE -> Reaction.ABORT;
            case INVALID_PRODUCER_EPOCH, PRODUCER_FENCED, INVALID_PRODUCER_ID_MAPPING, INVALID_TXN_STATE ->
                Reaction.FATAL;
            default -> Reaction.UNEXPECTED;
        };
    }

    /** Maps an error of TxnOffsetCommit. */
    static Reaction ofGroup(Errors error, TransactionVersion version) {
        return switch (error) {
            case UNKNOWN_MEMBER_ID, ILLEGAL_GENERATION, REBALANCE_IN_PROGRESS -> Reaction.ABORT;
            case INVALID_TXN_STATE -> version == TransactionVersion.V2 ? Reaction.FATAL : Reaction.ABORT;
            case NOT_ENOUGH_REPLICAS -> Reaction.RETRY;
            default -> ofCoordinator(error);
        };
    }

    /** Maps an error of Produce. */
    static Reaction ofProduce(Errors error, TransactionVersion version) {
        return switch (error) {
            case NONE, DUPLICATE_SEQUENCE_NUMBER -> Reaction.GO_ON;
            case NOT_LEADER_OR_FOLLOWER,
                    UNKNOWN_TOPIC_OR_PARTITION,
                    NOT_ENOUGH_REPLICAS,
                    NOT_ENOUGH_REPLICAS_AFTER_APPEND,
                    REQUEST_TIMED_OUT,
                    KAFKA_STORAGE_ERROR,
                    LEADER_NOT_AVAILABLE,
                    CONCURRENT_TRANSACTIONS,
                    COORDINATOR_LOAD_IN_PROGRESS,
                    COORDINATOR_NOT_AVAILABLE,
                    NOT_COORDINATOR,
                    NETWORK_EXCEPTION -> Reaction.RETRY;
            case OUT_OF_ORDER_SEQUENCE_NUMBER, UNKNOWN_PRODUCER_ID, INVALID_PRODUCER_EPOCH -> Reaction.ABORT_AND_BUMP;
            case INVALID_TXN_STATE, TRANSACTION_ABORTABLE -> Reaction.ABORT_AND_BUMP;
            case INVALID_PRODUCER_ID_MAPPING ->
                version == TransactionVersion.V2 ? Reaction.FATAL : Reaction.ABORT_AND_BUMP;
            case UNKNOWN_SERVER_ERROR -> Reaction.ABORT_AND_BUMP;
            case PRODUCER_FENCED -> Reaction.FATAL;
            default -> Reaction.UNEXPECTED;
        };
    }
}
