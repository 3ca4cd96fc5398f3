package io.barnabas.feature.transaction.rules;

import static io.barnabas.feature.transaction.rules.ProducerIdAndEpoch.NO_PRODUCER_ID;

import io.barnabas.common.TopicPartition;
import io.barnabas.coordinator.common.TransactionVersion;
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
 * @param version the version of the latest transaction, or the one that a new producer may use. If it is 2 and the transaction has ended, its end has raised the epoch
 * @param nextProducerId the id that the producer uses next because the epoch has overflowed, while the markers with the old one are
 *     written; otherwise -1
 * @param previousProducerId the id before such an overflow, from the completion until the next change. In the empty state of version 2,
 *     the id with which the producer has requested this epoch. Otherwise -1
 */
public record TransactionMetadata(
        String transactionalId,
        long producerId,
        short producerEpoch,
        int timeoutMs,
        TransactionState state,
        SortedSet<TopicPartition> partitions,
        long startMs,
        long lastUpdateMs,
        TransactionVersion version,
        long nextProducerId,
        long previousProducerId) {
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
                nowMs,
                TransactionVersion.V1,
                NO_PRODUCER_ID,
                NO_PRODUCER_ID);
    }

    /**
     * Adds what InitProducerId has shown about the producer. Only the records of version 2 have a field for its former id.
     *
     * @param former the id and epoch in its request; {@link ProducerIdAndEpoch#NONE} if it has just started
     */
    TransactionMetadata requestedBy(ProducerIdAndEpoch former, TransactionVersion used) {
        return new TransactionMetadata(
                transactionalId,
                producerId,
                producerEpoch,
                timeoutMs,
                state,
                partitions,
                startMs,
                lastUpdateMs,
                used,
                nextProducerId,
                used == TransactionVersion.V2 ? former.producerId() : NO_PRODUCER_ID);
    }

    /** Adds partitions to the transaction, and begins one if none is open. */
    TransactionMetadata withPartitions(Collection<TopicPartition> added, TransactionVersion used, long nowMs) {
        TreeSet<TopicPartition> all = new TreeSet<>(partitions);
        all.addAll(added);
        return next(producerEpoch, TransactionState.ONGOING, all, used, NO_PRODUCER_ID, nowMs);
    }

    /**
     * Returns the state that prepares the commit or abort. If no transaction is open, it ends an empty one.
     *
     * @param epoch the producer epoch of the markers; a newer one than now fences the producer
     * @param nextId see {@link #nextProducerId}
     */
    TransactionMetadata prepared(boolean commit, short epoch, TransactionVersion used, long nextId, long nowMs) {
        TransactionState prepare = commit ? TransactionState.PREPARE_COMMIT : TransactionState.PREPARE_ABORT;
        return next(epoch, prepare, partitions, used, nextId, nowMs);
    }

    private TransactionMetadata next(
            short epoch,
            TransactionState newState,
            SortedSet<TopicPartition> all,
            TransactionVersion used,
            long nextId,
            long nowMs) {
        long start = state.isIdle() ? nowMs : startMs;
        return new TransactionMetadata(
                transactionalId,
                producerId,
                epoch,
                timeoutMs,
                newState,
                all,
                start,
                nowMs,
                used,
                nextId,
                NO_PRODUCER_ID);
    }

    /**
     * Returns the state after every partition has its marker.
     *
     * @param retiresId whether no producer may use the id of the markers again
     */
    TransactionMetadata completed(boolean retiresId, long nowMs) {
        ProducerIdAndEpoch next = retiresId && !isOverflowPending()
                ? new ProducerIdAndEpoch(producerId, Short.MAX_VALUE)
                : nextProducer();
        return new TransactionMetadata(
                transactionalId,
                next.producerId(),
                next.epoch(),
                timeoutMs,
                state == TransactionState.PREPARE_COMMIT
                        ? TransactionState.COMPLETE_COMMIT
                        : TransactionState.COMPLETE_ABORT,
                NO_PARTITIONS,
                startMs,
                nowMs,
                version,
                NO_PRODUCER_ID,
                isOverflowPending() ? producerId : NO_PRODUCER_ID);
    }

    /** Whether the producer has been given another id, which the transactional id takes when the markers are written. */
    boolean isOverflowPending() {
        return nextProducerId != NO_PRODUCER_ID;
    }

    /** The id and epoch of the producer once the transaction is complete. */
    ProducerIdAndEpoch nextProducer() {
        return isOverflowPending() ? new ProducerIdAndEpoch(nextProducerId, (short) 0) : producer();
    }

    /** Whether the last change has completed a transaction of version 2 with this id and epoch. Its producer may not know that yet. */
    boolean hasCompleted(ProducerIdAndEpoch producer) {
        return version == TransactionVersion.V2
                && (state == TransactionState.COMPLETE_COMMIT || state == TransactionState.COMPLETE_ABORT)
                && follows(producer);
    }

    /** Whether the record shows that the producer with this id and epoch has requested the current ones, and not a successor. */
    boolean wasRequestedBy(ProducerIdAndEpoch producer) {
        return state == TransactionState.EMPTY && previousProducerId != NO_PRODUCER_ID && follows(producer);
    }

    private boolean follows(ProducerIdAndEpoch producer) {
        return previousProducerId == NO_PRODUCER_ID || previousProducerId == producerId
                ? producer.producerId() == producerId && producer.epoch() + 1 == producerEpoch
                : producer.producerId() == previousProducerId && producer.epoch() + 1 == Short.MAX_VALUE;
    }

    ProducerIdAndEpoch producer() {
        return new ProducerIdAndEpoch(producerId, producerEpoch);
    }
}
