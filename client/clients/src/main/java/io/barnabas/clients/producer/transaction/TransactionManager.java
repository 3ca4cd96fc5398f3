package io.barnabas.clients.producer.transaction;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.clients.ClientLogger;
import io.barnabas.clients.consumer.ConsumerGroupMetadata;
import io.barnabas.clients.consumer.OffsetAndMetadata;
import io.barnabas.clients.errors.ClientExceptions;
import io.barnabas.clients.errors.InvalidProducerEpochException;
import io.barnabas.clients.errors.ProducerFencedException;
import io.barnabas.clients.errors.TransactionAbortedException;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import java.util.Map;
import java.util.Set;

/**
 * The state of a transactional producer and its next requests to the coordinators. Callers of the API start operations
 * and wait for them. The producer's thread sends the requests and delivers the responses.
 *
 * <p>There are three kinds of errors. Temporary ones are retried. After an error that breaks the transaction, only
 * {@code abortTransaction()} is allowed. After all others, only {@code close()} is.
 *
 * <p>While this object's monitor is held, only the log is called.
 */
public final class TransactionManager {
    private static final String LOGGER = "org.apache.kafka.clients.producer.internals.TransactionManager";

    private final String transactionalId;
    private final int timeoutMs;
    private final ClientLogger log;

    @GuardedBy("this")
    private final CallQueue calls = new CallQueue();

    @GuardedBy("this")
    private final TransactionPartitions partitions = new TransactionPartitions();

    @GuardedBy("this")
    private TransactionState state = TransactionState.UNINITIALIZED;

    @GuardedBy("this")
    private RuntimeException lastError;

    @GuardedBy("this")
    private ProducerIdentity identity;

    @GuardedBy("this")
    private PendingOperation pending;
    /** Whether the coordinator knows the transaction. */
    @GuardedBy("this")
    private boolean started;

    @GuardedBy("this")
    private boolean epochBumpNeeded;

    @GuardedBy("this")
    private boolean supportsEpochBump = true;

    /** @param timeoutMs the time after which the coordinator aborts a transaction */
    public TransactionManager(String transactionalId, int timeoutMs, ClientLogger log) {
        this.transactionalId = transactionalId;
        this.timeoutMs = timeoutMs;
        this.log = log;
    }

    // Methods for callers of the API.

    /**
     * Begins {@code initTransactions()}.
     *
     * @throws IllegalStateException when it is not allowed now, as from each of these methods
     * @throws ApiException if an earlier error makes the call impossible, as for each of these methods
     */
    public synchronized PendingOperation beginInit() {
        PendingOperation again = pendingOrNull("initTransactions");
        if (again != null) {
            return again;
        }
        throwIfError();
        transitionTo(TransactionState.INITIALIZING);
        PendingOperation operation = pend("initTransactions", "InitProducerId");
        calls.add(new InitProducerIdCall(this, null, operation));
        return operation;
    }

    /** {@code beginTransaction()}: sends no request. */
    public synchronized void beginTransaction() {
        throwIfPending("beginTransaction");
        throwIfError();
        transitionTo(TransactionState.IN_TRANSACTION);
    }

    /** Begins {@code sendOffsetsToTransaction()}. */
    public synchronized PendingOperation beginOffsets(
            Map<TopicPartition, OffsetAndMetadata> offsets, ConsumerGroupMetadata member) {
        throwIfPending("sendOffsetsToTransaction");
        throwIfError();
        if (state != TransactionState.IN_TRANSACTION) {
            throw new IllegalStateException(
                    "Cannot send offsets if a transaction is not in progress (currentState= " + state + ")");
        }
        PendingOperation operation = new PendingOperation("sendOffsetsToTransaction", "AddOffsetsToTxn");
        calls.add(new AddOffsetsCall(this, new OffsetCommitCall(this, offsets, member, operation)));
        return operation;
    }

    /** Begins {@code commitTransaction()}. */
    public synchronized PendingOperation beginCommit() {
        PendingOperation again = pendingOrNull("commitTransaction");
        if (again != null) {
            return again;
        }
        throwIfError();
        transitionTo(TransactionState.COMMITTING_TRANSACTION);
        return end(true);
    }

    /** Begins {@code abortTransaction()}. */
    public synchronized PendingOperation beginAbort() {
        PendingOperation again = pendingOrNull("abortTransaction");
        if (again != null) {
            return again;
        }
        if (state != TransactionState.ABORTABLE_ERROR) {
            throwIfError();
        }
        transitionTo(TransactionState.ABORTING_TRANSACTION);
        partitions.forgetFresh();
        return end(false);
    }

    @GuardedBy("this")
    private PendingOperation end(boolean commit) {
        PendingOperation operation = pend(commit ? "commitTransaction" : "abortTransaction", "EndTxn(" + commit + ")");
        if (lastError instanceof ApiException cause && cause.error() == Errors.INVALID_PRODUCER_ID_MAPPING) {
            // A coordinator that does not know the producer has no transaction to end.
            requestEpochBump(operation);
        } else {
            calls.add(new EndTxnCall(this, commit, operation));
        }
        return operation;
    }

    /** Throws unless records may be sent now. */
    public synchronized void throwIfCannotSend(String destination) {
        throwIfPending("send");
        throwIfError();
        if (state == TransactionState.UNINITIALIZED || state == TransactionState.INITIALIZING) {
            throw new IllegalStateException("Cannot add partition " + destination
                    + " to transaction before completing a call to initTransactions");
        }
        if (state != TransactionState.IN_TRANSACTION) {
            throw new IllegalStateException(
                    "Cannot add partition " + destination + " to transaction while in state  " + state);
        }
    }

    /** Adds a partition to the transaction if it is new. Throws unless records may be sent now. */
    public synchronized void maybeAddPartition(TopicPartition partition) {
        if (state != TransactionState.IN_TRANSACTION || pending != null) {
            throwIfCannotSend(partition.toString());
        }
        partitions.maybeAdd(partition);
    }

    /** Records that a send has failed before its record was queued. An open transaction must then be aborted. */
    public synchronized void onSendFailed(ApiException failure) {
        if (state == TransactionState.IN_TRANSACTION) {
            onAbortableError(failure);
        }
    }

    @GuardedBy("this")
    private PendingOperation pend(String call, String awaited) {
        pending = new PendingOperation(call, awaited);
        return pending;
    }

    /** Returns the operation that an earlier, timed-out call of the same method has started, or null. */
    @GuardedBy("this")
    private PendingOperation pendingOrNull(String call) {
        if (pending != null && !pending.isLearned() && pending.call().equals(call)) {
            return pending;
        }
        throwIfPending(call);
        return null;
    }

    @GuardedBy("this")
    private void throwIfPending(String call) {
        if (pending == null) {
            return;
        }
        if (pending.isLearned()) {
            pending = null;
            return;
        }
        throw new IllegalStateException("Cannot attempt operation `" + call + "` because the previous call to `"
                + pending.call() + "` timed out and must be retried");
    }

    @GuardedBy("this")
    private void throwIfError() {
        if (state != TransactionState.ABORTABLE_ERROR && state != TransactionState.FATAL_ERROR) {
            return;
        }
        String who = "Producer with transactionalId '" + transactionalId + "' and " + identity;
        if (lastError instanceof ProducerFencedException) {
            throw new ProducerFencedException(
                    who + " has been fenced by another producer with the same transactionalId");
        }
        if (lastError instanceof InvalidProducerEpochException) {
            throw new InvalidProducerEpochException(who + " attempted to produce with an old epoch");
        }
        Errors error = Errors.forException(lastError);
        throw new ApiException(
                error, "Cannot execute transactional method because we are in an error state", lastError);
    }

    @GuardedBy("this")
    private void transitionTo(TransactionState next) {
        if (!next.mayFollow(state)) {
            throw new IllegalStateException("TransactionalId " + transactionalId
                    + ": Invalid transition attempted from state " + state + " to state " + next);
        }
        state = next;
    }

    // Methods for the producer's thread.

    /**
     * The next call to make, or null. It stays the next one until {@link #onCallDone}.
     *
     * @param quiet whether every accepted record has an outcome; a transaction is not ended before that
     */
    synchronized TransactionCall nextCall(boolean quiet) {
        if (state == TransactionState.IN_TRANSACTION || state == TransactionState.COMMITTING_TRANSACTION) {
            if (partitions.hasFresh()) {
                calls.add(new AddPartitionsCall(this, partitions.takeFresh()));
            }
        } else if (isFailedOrAborting()) {
            giveUpCalls();
        }
        TransactionCall next = calls.first();
        if (!(next instanceof EndTxnCall end)) {
            return next;
        }
        if (!quiet) {
            return null;
        }
        if (!started) {
            // The coordinator does not know this transaction.
            calls.remove(end);
            onEnded(end.operation());
            return calls.first();
        }
        return end;
    }

    /** Whether the transaction has failed or is being aborted, so that its outstanding requests are useless. */
    @GuardedBy("this")
    private boolean isFailedOrAborting() {
        return state == TransactionState.ABORTABLE_ERROR
                || state == TransactionState.FATAL_ERROR
                || state == TransactionState.ABORTING_TRANSACTION;
    }

    /**
     * Drops the obsolete calls. Unless the error is fatal, it keeps those that may have reached a coordinator, so that no response is
     * outstanding.
     */
    @GuardedBy("this")
    private void giveUpCalls() {
        boolean aborting = state == TransactionState.ABORTING_TRANSACTION;
        boolean fatal = state == TransactionState.FATAL_ERROR;
        calls.giveUp(
                call -> fatal || !call.isInDoubt() && !(aborting && call.priority() != TransactionCall.Priority.ADD),
                lastError == null ? new TransactionAbortedException() : lastError);
    }

    synchronized void onCallDone(TransactionCall call) {
        calls.remove(call);
    }

    /** Whether records may go to the partition's leader. */
    public synchronized boolean isSendAllowed(TopicPartition partition) {
        return state != TransactionState.FATAL_ERROR && partitions.isAdded(partition);
    }

    /** The producer's identity; null while it is unknown or about to change. */
    public synchronized ProducerIdentity identity() {
        return state == TransactionState.INITIALIZING ? null : identity;
    }

    /** The exception with which unsent records must fail; null if they can still be sent. */
    public synchronized RuntimeException failureOfUnsentRecords() {
        if (!isFailedOrAborting()) {
            return null;
        }
        return lastError == null ? new TransactionAbortedException() : lastError;
    }

    /** The fatal error, or null. */
    public synchronized RuntimeException fatalError() {
        return state == TransactionState.FATAL_ERROR ? lastError : null;
    }

    /** Whether a transaction is open. */
    public synchronized boolean hasOngoingTransaction() {
        return state == TransactionState.IN_TRANSACTION || isCompleting() || state == TransactionState.ABORTABLE_ERROR;
    }

    /** Whether a transaction is being committed or aborted. */
    public synchronized boolean isCompleting() {
        return state == TransactionState.COMMITTING_TRANSACTION || state == TransactionState.ABORTING_TRANSACTION;
    }

    /**
     * Records that a batch has failed.
     *
     * @param numbered whether its records had sequence numbers, which are lost with it
     */
    public synchronized void onBatchFailed(RuntimeException failure, boolean numbered) {
        switch (Errors.forException(failure)) {
            case CLUSTER_AUTHORIZATION_FAILED,
                    TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
                    PRODUCER_FENCED,
                    UNSUPPORTED_VERSION -> onFatalError(failure);
            default -> {
                if (numbered) {
                    onLostIdentity(failure);
                } else {
                    onAbortableError(failure);
                }
            }
        }
    }

    /** Handles lost sequence numbers, or a producer that the coordinator no longer knows. Only an epoch bump can recover. */
    public synchronized void onLostIdentity(RuntimeException failure) {
        if (!supportsEpochBump) {
            onFatalError(failure);
            return;
        }
        epochBumpNeeded = true;
        onAbortableError(failure);
    }

    synchronized void onAbortableError(RuntimeException failure) {
        if (state == TransactionState.ABORTABLE_ERROR || !TransactionState.ABORTABLE_ERROR.mayFollow(state)) {
            // The first error is kept. There is also nothing to do during an abort or without a transaction.
            return;
        }
        log.info(LOGGER, "Transiting to abortable error state due to " + failure);
        epochBumpNeeded |= state == TransactionState.INITIALIZING;
        transitionTo(TransactionState.ABORTABLE_ERROR);
        lastError = failure;
    }

    /** The producer cannot continue. All waiting callers fail. */
    public synchronized void onFatalError(RuntimeException failure) {
        if (state == TransactionState.FATAL_ERROR) {
            return;
        }
        log.info(LOGGER, "Transiting to fatal error state due to " + failure);
        transitionTo(TransactionState.FATAL_ERROR);
        lastError = failure;
        if (pending != null && !pending.isDone()) {
            pending.fail(failure);
        }
        giveUpCalls();
    }

    /** The producer's thread stops. All waiting callers fail. */
    public synchronized void close() {
        RuntimeException closed = new ApiException(Errors.NETWORK_EXCEPTION, "The producer closed forcefully");
        if (pending != null && !pending.isDone()) {
            pending.fail(closed);
        }
        if (state != TransactionState.FATAL_ERROR) {
            state = TransactionState.FATAL_ERROR;
            lastError = closed;
        }
        giveUpCalls();
    }

    // Methods through which calls report their results.

    String transactionalId() {
        return transactionalId;
    }

    int timeoutMs() {
        return timeoutMs;
    }

    ApiException exception(Errors error) {
        return ClientExceptions.ofProducer(error, null);
    }

    ApiException exception(Errors error, String text) {
        return error.exception(text);
    }

    ProducerFencedException fenced() {
        return (ProducerFencedException) exception(Errors.PRODUCER_FENCED);
    }

    /** Records whether the transaction coordinator supports epoch bumps (KIP-360). */
    synchronized void onCoordinator(boolean raisesEpochs) {
        supportsEpochBump = raisesEpochs;
    }

    synchronized void onIdentity(ProducerIdentity given) {
        if (state != TransactionState.INITIALIZING) {
            return;
        }
        log.info(LOGGER, "ProducerId set to " + given.id() + " with epoch " + given.epoch());
        identity = given;
        lastError = null;
        transitionTo(TransactionState.READY);
    }

    synchronized boolean hasPartitions() {
        return partitions.hasAdded();
    }

    synchronized void onPartitionsAdded(Set<TopicPartition> added) {
        partitions.onAdded(added);
        started = true;
    }

    synchronized void onOffsetsAdded(OffsetCommitCall commit) {
        started = true;
        calls.add(commit);
    }

    /** Completes a commit or abort, or first requests an epoch bump if one is needed. It is also called if no transaction had started. */
    synchronized void onEnded(PendingOperation operation) {
        if (!isCompleting()) {
            return;
        }
        if (epochBumpNeeded) {
            requestEpochBump(operation);
            return;
        }
        clear();
        transitionTo(TransactionState.READY);
        operation.complete();
    }

    @GuardedBy("this")
    private void requestEpochBump(PendingOperation operation) {
        clear();
        transitionTo(TransactionState.INITIALIZING);
        calls.add(new InitProducerIdCall(this, identity, operation));
    }

    @GuardedBy("this")
    private void clear() {
        lastError = null;
        started = false;
        epochBumpNeeded = false;
        partitions.clear();
    }
}
