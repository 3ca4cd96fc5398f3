package io.barnabas.clients.producer.transaction;

/** The state of a transactional producer. */
enum TransactionState {
    /** Before {@code initTransactions()}. */
    UNINITIALIZED,
    /** A producer id or a new epoch has been requested. */
    INITIALIZING,
    /** Between transactions. */
    READY,
    IN_TRANSACTION,
    COMMITTING_TRANSACTION,
    ABORTING_TRANSACTION,
    /** An error has occurred. The producer can continue after it aborts the transaction. */
    ABORTABLE_ERROR,
    /** The producer can only be closed. */
    FATAL_ERROR;

    boolean mayFollow(TransactionState before) {
        return switch (this) {
            case UNINITIALIZED -> false;
            case INITIALIZING ->
                before == UNINITIALIZED || before == COMMITTING_TRANSACTION || before == ABORTING_TRANSACTION;
            case READY -> before == INITIALIZING || before == COMMITTING_TRANSACTION || before == ABORTING_TRANSACTION;
            case IN_TRANSACTION -> before == READY;
            case COMMITTING_TRANSACTION -> before == IN_TRANSACTION;
            case ABORTING_TRANSACTION -> before == IN_TRANSACTION || before == ABORTABLE_ERROR;
            case ABORTABLE_ERROR ->
                before == IN_TRANSACTION
                        || before == COMMITTING_TRANSACTION
                        || before == ABORTABLE_ERROR
                        || before == INITIALIZING;
            case FATAL_ERROR -> true;
        };
    }
}
