package io.barnabas.clients.producer;

import io.barnabas.clients.producer.transaction.ProducerIdentity;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.Sequences;

/**
 * Assigns the sequence numbers of a partition's records (KIP-98) and decides when a batch may be sent. These rules ensure that
 * the broker writes no record twice or out of order:
 *
 * <ul>
 *   <li>Batches are sent one at a time until the broker has accepted a batch with the current identity. The same is
 *       true after a failure, until the oldest batch without an outcome is written. A broker that does not know this
 *       producer accepts any sequence number, so the right one must come first.
 *   <li>At most five batches have no outcome, and none follows when one of them is skipped. The broker remembers the
 *       last five batches to recognize duplicates.
 *   <li>When a sequence number is lost, numbering restarts with a new epoch. Before that, every batch with an unknown
 *       outcome is sent again with its old number until its outcome is known.
 * </ul>
 *
 * Guarded by its {@link PartitionQueue}.
 */
final class SequenceNumbers {
    private static final int MAX_WITHOUT_OUTCOME = 5;

    private long producerId = RecordBatch.NO_PRODUCER_ID;
    private short producerEpoch = RecordBatch.NO_PRODUCER_EPOCH;
    private int next;
    private boolean accepted;
    private boolean restart;

    /**
     * Whether the oldest waiting batch may be sent.
     *
     * @param inFlight the number of the partition's batches in flight
     * @param withoutOutcome the number of batches with a sequence number and no outcome, in flight or waiting
     */
    boolean maySend(ProducerBatch head, int inFlight, int withoutOutcome) {
        if (restart) {
            return inFlight == 0 && head.mayBeWritten();
        }
        if (!accepted) {
            return inFlight == 0;
        }
        return inFlight < MAX_WITHOUT_OUTCOME && (head.isNumbered() || withoutOutcome < MAX_WITHOUT_OUTCOME);
    }

    /**
     * Numbers a batch that is sent for the first time.
     *
     * @param withoutOutcome see {@link #maySend}; while there are such batches, new ones keep their producer identity
     */
    void number(ProducerBatch batch, ProducerIdentity identity, int withoutOutcome) {
        if (withoutOutcome == 0 && (producerId != identity.id() || producerEpoch != identity.epoch())) {
            begin(identity);
        }
        batch.number(producerId, producerEpoch, next);
        next = Sequences.increment(next, batch.recordCount());
    }

    private void begin(ProducerIdentity identity) {
        producerId = identity.id();
        producerEpoch = identity.epoch();
        next = 0;
        accepted = false;
    }

    /**
     * The broker has the batch.
     *
     * @param oldest whether no earlier batch is without an outcome; otherwise nothing more is sent, because the broker
     *     could forget the earlier batch and not recognize it as a duplicate
     */
    void onWritten(ProducerBatch batch, boolean oldest) {
        accepted = oldest && batch.producerId() == producerId && batch.producerEpoch() == producerEpoch;
    }

    /** Records that a batch will be retried. */
    void onFailure() {
        accepted = false;
    }

    /** Records a gap in the sequence numbers. No new batch is sent until the numbering restarts. */
    void restart() {
        restart = true;
    }

    /** Whether the numbering can restart now. */
    boolean mustRestart(ProducerBatch head, int inFlight) {
        return restart && inFlight == 0 && (head == null || !head.mayBeWritten());
    }

    /** The producer identity of the numbers; none at first. */
    ProducerIdentity identity() {
        return new ProducerIdentity(producerId, producerEpoch);
    }

    /** Restarts with an identity whose epoch the broker has not seen. */
    void restartUnder(ProducerIdentity identity) {
        restart = false;
        begin(identity);
    }
}
