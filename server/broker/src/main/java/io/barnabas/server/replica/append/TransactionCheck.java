package io.barnabas.server.replica.append;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.TransactionVersion;

/**
 * The transactional fields of a request that are needed to verify its records.
 *
 * @param transactionalId the id of the transaction
 * @param verifier asks the coordinator
 * @param abortable whether the client's version has TRANSACTION_ABORTABLE
 * @param version the transaction version that the request implies
 */
public record TransactionCheck(
        String transactionalId, TransactionVerifier verifier, boolean abortable, TransactionVersion version) {
    /** Verification failed. The client receives this text. */
    public static final class Refusal extends ApiException {
        private static final long serialVersionUID = 1L;

        Refusal(Errors error, String message) {
            super(error, message);
        }
    }

    /** Maps a coordinator's error to one that producers of every version handle correctly. */
    ApiException refusal(Errors outcome) {
        if (outcome == Errors.CONCURRENT_TRANSACTIONS && version == TransactionVersion.V2) {
            return new ApiException(outcome);
        }
        return switch (outcome) {
            case TRANSACTION_ABORTABLE ->
                abortable
                        ? new ApiException(Errors.TRANSACTION_ABORTABLE)
                        : new Refusal(Errors.INVALID_TXN_STATE, "Partition was not added to the transaction");
            case INVALID_TXN_STATE ->
                new Refusal(Errors.INVALID_TXN_STATE, "Partition was not added to the transaction");
            case CONCURRENT_TRANSACTIONS,
                    NETWORK_EXCEPTION,
                    COORDINATOR_LOAD_IN_PROGRESS,
                    COORDINATOR_NOT_AVAILABLE,
                    NOT_COORDINATOR ->
                // All producers retry after this error, and none refreshes its metadata because of it.
                new Refusal(
                        Errors.NOT_ENOUGH_REPLICAS,
                        "Unable to verify the partition has been added to the transaction. Underlying error: "
                                + outcome);
            default -> new ApiException(outcome);
        };
    }
}
