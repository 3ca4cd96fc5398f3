package io.barnabas.feature.transaction.handler;

import io.barnabas.common.protocol.Errors;

/** Maps new errors of transactions to errors that older clients know. */
final class TransactionErrors {
    private static final short FIRST_VERSION_WITH_PRODUCER_FENCED = 2;

    private TransactionErrors() {}

    /** The error that a client of this version of AddPartitionsToTxn, AddOffsetsToTxn or EndTxn understands. */
    static Errors knownTo(short version, Errors error) {
        return error == Errors.PRODUCER_FENCED && version < FIRST_VERSION_WITH_PRODUCER_FENCED
                ? Errors.INVALID_PRODUCER_EPOCH
                : error;
    }
}
