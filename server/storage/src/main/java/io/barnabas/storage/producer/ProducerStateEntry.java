package io.barnabas.storage.producer;

import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.Sequences;
import java.util.Arrays;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The state of one producer in a partition: its epoch, its last five batches and its open transaction. A broker can have millions, so
 * the batches are packed into an array.
 */
public final class ProducerStateEntry {
    /** The number of batches that are kept: as many as a producer may have in flight on one connection. */
    public static final int NUM_BATCHES_TO_RETAIN = 5;

    /** The coordinator epoch of a producer for which no marker was written. */
    public static final int NO_COORDINATOR_EPOCH = -1;

    /** The heap of an entry without batches, with its place in the partition's list. */
    public static final int EMPTY_BYTES = 86;

    /** The heap of one retained batch. */
    public static final int BATCH_BYTES = 24;

    /** The heap of an entry with all batches. */
    public static final int MAX_BYTES = EMPTY_BYTES + NUM_BATCHES_TO_RETAIN * BATCH_BYTES;

    private static final long NO_OFFSET = -1L;
    private static final int LONGS_PER_BATCH = BATCH_BYTES / Long.BYTES;
    private static final long[] NO_BATCHES = {};

    private final long producerId;

    /** For each batch, the oldest first: its last sequence number with its offset delta, its last offset, and its timestamp. */
    private long[] batches = NO_BATCHES;

    private short producerEpoch;

    /** Whether a marker has dropped the batches. In transaction version 2 each does, and the next transaction brings them back. */
    private boolean hasLostBatches;

    private int coordinatorEpoch;
    private long lastTimestamp;
    private long currentTxnFirstOffset;

    /** The leader epoch of the last batch, or -1. A snapshot does not have it. */
    private int leaderEpoch = RecordBatch.NO_PARTITION_LEADER_EPOCH;

    /** The first offset of the batch from a snapshot, or of the first one after the latest change of the leader epoch; or -1. */
    private long offsetAfterChange = NO_OFFSET;

    /** The first sequence number of that batch. */
    private int sequenceAfterChange;

    ProducerStateEntry(long producerId) {
        this(producerId, RecordBatch.NO_PRODUCER_EPOCH, NO_COORDINATOR_EPOCH, RecordBatch.NO_TIMESTAMP, NO_OFFSET);
    }

    /**
     * Creates an entry without batches.
     *
     * @param lastTimestamp a time in ms since 1970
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
        copy.batches = batches.clone();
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

    /** Timestamp of the last batch or marker, or the broker's time in place of one that is far off, in ms; -1 for none. */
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

    /** The number of retained batches, from 0 to 5. */
    int batchCount() {
        return batches.length / LONGS_PER_BATCH;
    }

    /** The number of batches whose heap is counted. A producer must not be charged for them again with each transaction. */
    int countedBatches() {
        return hasLostBatches ? NUM_BATCHES_TO_RETAIN : batchCount();
    }

    private BatchMetadata batch(int index) {
        int at = index * LONGS_PER_BATCH;
        return new BatchMetadata(
                (int) (batches[at] >> Integer.SIZE), batches[at + 1], (int) batches[at], batches[at + 2]);
    }

    private BatchMetadata lastBatch() {
        return batch(batchCount() - 1);
    }

    /** Sequence of the last record, or -1. */
    public int lastSeq() {
        return batchCount() == 0 ? RecordBatch.NO_SEQUENCE : lastBatch().lastSeq();
    }

    /** Offset of the last record, or -1. */
    public long lastDataOffset() {
        return batchCount() == 0 ? NO_OFFSET : lastBatch().lastOffset();
    }

    /** Last minus first offset of the last batch, or 0. */
    public int lastOffsetDelta() {
        return batchCount() == 0 ? 0 : lastBatch().offsetDelta();
    }

    /** The batch that was appended with exactly these sequence numbers, or null. */
    @Nullable
    BatchMetadata findDuplicate(RecordBatch batch) {
        if (batch.producerEpoch() != producerEpoch) {
            return null;
        }
        int firstSeq = batch.baseSequence();
        int lastSeq = batch.lastSequence();
        for (int i = 0; i < batchCount(); i++) {
            BatchMetadata known = batch(i);
            if (known.lastSeq() == lastSeq && known.firstSeq() == firstSeq) {
                return known;
            }
        }
        return null;
    }

    /** Returns the highest offset at which the batch can end if an earlier leader has written it, or a negative number. */
    long maxOffsetIfForgotten(RecordBatch batch) {
        int sequence = batch.lastSequence();
        // Both must be later. When the numbers have wrapped around, a new batch can seem to precede
        // sequenceAfterChange.
        return offsetAfterChange != NO_OFFSET
                        && Verifications.isAfter(sequenceAfterChange, sequence)
                        && Verifications.isAfter(batch(0).firstSeq(), sequence)
                ? offsetAfterChange - Sequences.decrement(sequenceAfterChange, sequence)
                : NO_OFFSET;
    }

    void onLoadedFromSnapshot() {
        if (batchCount() > 0) {
            setFirstAfterChange(batch(0));
        }
    }

    private void setFirstAfterChange(BatchMetadata batch) {
        offsetAfterChange = batch.firstOffset();
        sequenceAfterChange = batch.firstSeq();
    }

    void addBatch(short epoch, int batchLeaderEpoch, BatchMetadata batch) {
        adoptEpoch(epoch);
        if (batchLeaderEpoch != leaderEpoch && batchCount() > 0) {
            setFirstAfterChange(batch);
        }
        leaderEpoch = batchLeaderEpoch;
        if (batchCount() == NUM_BATCHES_TO_RETAIN) {
            System.arraycopy(batches, LONGS_PER_BATCH, batches, 0, batches.length - LONGS_PER_BATCH);
        } else {
            batches = Arrays.copyOf(batches, batches.length + LONGS_PER_BATCH);
        }
        int at = batches.length - LONGS_PER_BATCH;
        batches[at] = ((long) batch.lastSeq() << Integer.SIZE) | Integer.toUnsignedLong(batch.offsetDelta());
        batches[at + 1] = batch.lastOffset();
        batches[at + 2] = batch.timestamp();
        lastTimestamp = batch.timestamp();
    }

    void beginTransaction(long firstOffset) {
        currentTxnFirstOffset = firstOffset;
    }

    void endTransaction(short epoch, int newCoordinatorEpoch, long timestamp) {
        hasLostBatches |= epoch != producerEpoch && batchCount() > 0;
        adoptEpoch(epoch);
        coordinatorEpoch = newCoordinatorEpoch;
        lastTimestamp = timestamp;
        currentTxnFirstOffset = NO_OFFSET;
    }

    private void adoptEpoch(short epoch) {
        if (epoch != producerEpoch) {
            batches = NO_BATCHES;
            offsetAfterChange = NO_OFFSET;
            producerEpoch = epoch;
        }
    }

    @Override
    public String toString() {
        return "ProducerStateEntry(producerId=" + producerId + ", producerEpoch=" + producerEpoch
                + ", currentTxnFirstOffset=" + currentTxnFirstOffset() + ", coordinatorEpoch=" + coordinatorEpoch
                + ", lastTimestamp=" + lastTimestamp + ", batchMetadata="
                + IntStream.range(0, batchCount()).mapToObj(this::batch).toList() + ")";
    }
}
