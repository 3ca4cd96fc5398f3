package io.barnabas.feature.transaction.rules;

import io.barnabas.common.TopicPartition;
import java.util.Collection;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The persisted state of a transactional id. Immutable: every step creates a new one.
 *
 * @param transactionalId the id to which this state belongs
 * @param producerId the id its records carry
 * @param producerEpoch the newest epoch of that id: older ones are fenced
 * @param timeoutMs maximum duration of a transaction in milliseconds
 * @param state the state of the transaction
 * @param partitions the partitions of the transaction; empty when it is complete
 * @param startMs when the transaction began, ms since the epoch; {@link #NO_TIME} before the first one
 * @param lastUpdateMs when this was decided, ms since the epoch
 */
public record TransactionMetadata(
        String transactionalId,
        long producerId,
        short producerEpoch,
        int timeoutMs,
        TransactionState state,
        SortedSet<TopicPartition> partitions,
        long startMs,
        long lastUpdateMs) {
    /** The start time of an id that has not begun a transaction. */
    public static final long NO_TIME = -1;

    private static final SortedSet<TopicPartition> NO_PARTITIONS = Collections.unmodifiableSortedSet(new TreeSet<>());

    public TransactionMetadata {
        partitions = Collections.unmodifiableSortedSet(new TreeSet<>(partitions));
    }

    /** Returns the state of a producer that was given this id and epoch, and has no transaction. */
    static TransactionMetadata empty(String transactionalId, ProducerIdAndEpoch producer, int timeoutMs, long nowMs) {
        return new TransactionMetadata(
                transactionalId,
                producer.producerId(),
                producer.epoch(),
                timeoutMs,
                TransactionState.EMPTY,
                NO_PARTITIONS,
                NO_TIME,
                nowMs);
    }

    /** Adds partitions to the transaction, and begins one if none is open. */
    TransactionMetadata withPartitions(Collection<TopicPartition> added, long nowMs) {
        TreeSet<TopicPartition> all = new TreeSet<>(partitions);
        all.addAll(added);
        long start = state.isIdle() ? nowMs : startMs;
        return next(producerEpoch, TransactionState.ONGOING, all, start, nowMs);
    }

    /**
     * Returns the state that prepares the commit or abort.
     *
     * @param epoch of the markers; a newer one than now fences the producer
     */
    TransactionMetadata prepared(boolean commit, short epoch, long nowMs) {
        TransactionState prepare = commit ? TransactionState.PREPARE_COMMIT : TransactionState.PREPARE_ABORT;
        return next(epoch, prepare, partitions, startMs, nowMs);
    }

    /** Returns the state after every partition has its marker. */
    TransactionMetadata completed(long nowMs) {
        TransactionState complete = state == TransactionState.PREPARE_COMMIT
                ? TransactionState.COMPLETE_COMMIT
                : TransactionState.COMPLETE_ABORT;
        return next(producerEpoch, complete, NO_PARTITIONS, startMs, nowMs);
    }

    private TransactionMetadata next(
            short epoch, TransactionState newState, SortedSet<TopicPartition> all, long start, long nowMs) {
        return new TransactionMetadata(transactionalId, producerId, epoch, timeoutMs, newState, all, start, nowMs);
    }

    ProducerIdAndEpoch producer() {
        return new ProducerIdAndEpoch(producerId, producerEpoch);
    }
}
