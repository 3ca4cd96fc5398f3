package io.barnabas.clients.producer.transaction;

import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;

/** One request to a coordinator, retried until the answer is final. */
abstract class TransactionCall {
    /** The next step after a response. */
    enum Verdict {
        /** The call has succeeded or failed. */
        DONE,
        /** Send it again, later. */
        RETRY,
        /** Retry very soon. The coordinator is still completing the previous transaction. */
        RETRY_SOON,
        /** Find the coordinator again, then retry. */
        FIND_COORDINATOR
    }

    /** The priority of a call. Calls are sent in this order, regardless of when they were created. */
    enum Priority {
        INIT,
        ADD,
        END
    }

    private final TransactionManager manager;
    private int failures;
    private boolean inDoubt;

    TransactionCall(TransactionManager manager) {
        this.manager = manager;
    }

    TransactionManager manager() {
        return manager;
    }

    abstract ApiKeys api();

    abstract Priority priority();

    /** The newest version to use. */
    short newestVersion() {
        return Short.MAX_VALUE;
    }

    /** The group whose coordinator receives the call; null for the transaction coordinator. */
    String groupId() {
        return null;
    }

    abstract ApiMessage request(short version);

    abstract ApiMessage emptyResponse();

    abstract Verdict onResponse(ApiMessage response);

    /** Called when the call is abandoned. */
    void onGivenUp(RuntimeException why) {
        // Most calls have no waiting caller.
    }

    /** Records that an attempt has got a response. */
    final void onResponded() {
        inDoubt = false;
    }

    /** Records that an attempt got no response. The coordinator may have executed the request, or may still do so. */
    final void leftInDoubt() {
        inDoubt = true;
    }

    final boolean isInDoubt() {
        return inDoubt;
    }

    /** How often it failed so far, this time included. */
    final int countFailure() {
        return ++failures;
    }

    /** Handles the errors that all coordinator requests share. Returns null for any other error. */
    final Verdict common(Errors error) {
        switch (error) {
            case COORDINATOR_NOT_AVAILABLE, NOT_COORDINATOR -> {
                return Verdict.FIND_COORDINATOR;
            }
            case INVALID_PRODUCER_EPOCH, PRODUCER_FENCED -> {
                // Coordinators before KIP-588 return INVALID_PRODUCER_EPOCH for a fenced producer.
                return fatal(manager.fenced());
            }
            case TRANSACTIONAL_ID_AUTHORIZATION_FAILED -> {
                return fatal(manager.exception(error));
            }
            case TRANSACTION_ABORTABLE -> {
                return abortable(manager.exception(error));
            }
            default -> {
                return error.retriable() ? Verdict.RETRY : null;
            }
        }
    }

    final Verdict fatal(RuntimeException failure) {
        manager.onFatalError(failure);
        onGivenUp(failure);
        return Verdict.DONE;
    }

    final Verdict abortable(RuntimeException failure) {
        manager.onAbortableError(failure);
        onGivenUp(failure);
        return Verdict.DONE;
    }

    /**
     * Handles a producer that the coordinator no longer knows. An epoch bump recovers it, if the broker supports that (KIP-360).
     */
    final Verdict abortableByEpochBump(RuntimeException failure) {
        manager.onLostIdentity(failure);
        onGivenUp(failure);
        return Verdict.DONE;
    }
}
