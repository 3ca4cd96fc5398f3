package io.barnabas.storage.producer;

import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.Sequences;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalLong;

/** The state of one producer in a partition: its epoch, its last five batches and its open transaction. */
public final class ProducerStateEntry {
    /** The number of batches that are kept: as many as a producer may have in flight on one connection. */
    public static final int NUM_BATCHES_TO_RETAIN = 5;

    /** The coordinator epoch of a producer for which no marker was written. */
    public static final int NO_COORDINATOR_EPOCH = -1;

    private static final long NO_OFFSET = -1L;

    private final long producerId;
    private final Deque<BatchMetadata> batches = new ArrayDeque<>(NUM_BATCHES_TO_RETAIN + 1);
    private short producerEpoch;
    private int coordinatorEpoch;
    private long lastTimestamp;
    private long currentTxnFirstOffset;

    /** The leader epoch of the last batch, or -1. A snapshot does not have it. */
    private int leaderEpoch = RecordBatch.NO_PARTITION_LEADER_EPOCH;

    /** The batch from a snapshot, or the first one after the latest change of the leader epoch. Null if there was neither. */
    private BatchMetadata firstAfterChange;

    ProducerStateEntry(long producerId) {
        this(producerId, RecordBatch.NO_PRODUCER_EPOCH, NO_COORDINATOR_EPOCH, RecordBatch.NO_TIMESTAMP, NO_OFFSET);
    }

    /**
     * Creates an entry without batches.
     *
     * @param lastTimestamp in ms
     * @param currentTxnFirstOffset where the open transaction begins, or -1
     */
    ProducerStateEntry(
            long producerId,
            short producerEpoch,
            int coordinatorEpoch,
            long lastTimestamp,
            long currentTxnFirstOffset) {
        this.producerId = producerId;
        this.producerEpoch = producerEpoch;
        this.coordinatorEpoch = coordinatorEpoch;
        this.lastTimestamp = lastTimestamp;
        this.currentTxnFirstOffset = currentTxnFirstOffset;
    }

    /** A copy of the current state that is safe to use during appends. */
    ProducerStateEntry copy() {
        ProducerStateEntry copy = new ProducerStateEntry(
                producerId, producerEpoch, coordinatorEpoch, lastTimestamp, currentTxnFirstOffset);
        copy.batches.addAll(batches);
        return copy;
    }

    public long producerId() {
        return producerId;
    }

    /** The producer's epoch; -1 while it is unknown. */
    public short producerEpoch() {
        return producerEpoch;
    }

    /** Epoch of the transaction coordinator that wrote the last marker, or -1. */
    public int coordinatorEpoch() {
        return coordinatorEpoch;
    }

    /** Timestamp of the last batch or marker, in ms; -1 for none. */
    public long lastTimestamp() {
        return lastTimestamp;
    }

    void setLastTimestamp(long timestamp) {
        lastTimestamp = timestamp;
    }

    /** The first offset of the open transaction, if there is one. */
    public OptionalLong currentTxnFirstOffset() {
        return hasOngoingTransaction() ? OptionalLong.of(currentTxnFirstOffset) : OptionalLong.empty();
    }

    public boolean hasOngoingTransaction() {
        return currentTxnFirstOffset >= 0;
    }

    /** Sequence of the last record, or -1. */
    public int lastSeq() {
        return batches.isEmpty() ? RecordBatch.NO_SEQUENCE : batches.getLast().lastSeq();
    }

    /** Offset of the last record, or -1. */
    public long lastDataOffset() {
        return batches.isEmpty() ? NO_OFFSET : batches.getLast().lastOffset();
    }

    /** Last minus first offset of the last batch, or 0. */
    public int lastOffsetDelta() {
        return batches.isEmpty() ? 0 : batches.getLast().offsetDelta();
    }

    /** The batch that was appended with exactly these sequence numbers, or null. */
    BatchMetadata findDuplicate(RecordBatch batch) {
        if (batch.producerEpoch() != producerEpoch) {
            return null;
        }
        int firstSeq = batch.baseSequence();
        int lastSeq = batch.lastSequence();
        for (BatchMetadata known : batches) {
            if (known.lastSeq() == lastSeq && known.firstSeq() == firstSeq) {
                return known;
            }
        }
        return null;
    }

    /** Returns the highest offset at which the batch can end if an earlier leader has written it, or a negative number. */
    long maxOffsetIfForgotten(RecordBatch batch) {
        int sequence = batch.lastSequence();
        // Both must be later. When the numbers have wrapped around, a new batch can seem to precede firstAfterChange.
        return firstAfterChange != null
                        && Verifications.isAfter(firstAfterChange.firstSeq(), sequence)
                        && Verifications.isAfter(batches.getFirst().firstSeq(), sequence)
                ? firstAfterChange.firstOffset() - Sequences.decrement(firstAfterChange.firstSeq(), sequence)
                : NO_OFFSET;
    }

    void onLoadedFromSnapshot() {
        firstAfterChange = batches.peekFirst();
    }

    void addBatch(short epoch, int batchLeaderEpoch, BatchMetadata batch) {
        adoptEpoch(epoch);
        if (batchLeaderEpoch != leaderEpoch && !batches.isEmpty()) {
            firstAfterChange = batch;
        }
        leaderEpoch = batchLeaderEpoch;
        if (batches.size() == NUM_BATCHES_TO_RETAIN) {
            batches.removeFirst();
        }
        batches.addLast(batch);
        lastTimestamp = batch.timestamp();
    }

    void beginTransaction(long firstOffset) {
        currentTxnFirstOffset = firstOffset;
    }

    void endTransaction(short epoch, int newCoordinatorEpoch, long timestamp) {
        adoptEpoch(epoch);
        coordinatorEpoch = newCoordinatorEpoch;
        lastTimestamp = timestamp;
        currentTxnFirstOffset = NO_OFFSET;
    }

    private void adoptEpoch(short epoch) {
        if (epoch != producerEpoch) {
            batches.clear();
            firstAfterChange = null;
            producerEpoch = epoch;
        }
    }

    @Override
    public String toString() {
        return "ProducerStateEntry(producerId=" + producerId + ", producerEpoch=" + producerEpoch
                + ", currentTxnFirstOffset=" + currentTxnFirstOffset() + ", coordinatorEpoch=" + coordinatorEpoch
                + ", lastTimestamp=" + lastTimestamp + ", batchMetadata=" + batches + ")";
    }
}
