package io.barnabas.storage.compaction;

import io.barnabas.common.record.RecordBatch;
import java.util.HashMap;
import java.util.Map;

/**
 * Decides which batches of a segment stay although an erasure has emptied them:
 *
 * <ul>
 *   <li>The last five of each producer. Otherwise a retry could write an erased record again.
 *   <li>The first of each transaction and of each leader epoch. Replicas derive their offsets from them.
 *   <li>Those from the last stable one on. A truncation may make any of them the last of the log, and readers must reach its end.
 *   <li>The first and the last of the segment. So a gap between segments still means that records are lost.
 * </ul>
 *
 * <p>Each segment is judged by itself, which keeps more than a view of the whole log would. But the result then holds whatever happens to
 * the other segments. It needs two passes: {@link #count} and {@link #isNeeded} each get all batches in their order. Not thread-safe.
 */
public final class NeededBatches {
    private static final int RETRIED_BATCHES = 5;
    /** The largest number of producers that are tracked. Further producers keep all their batches. */
    private static final int MAX_PRODUCERS = 100_000;

    private final Map<Long, Producer> producers = new HashMap<>();
    private final long stableOffset;
    private long lastOffset;
    private int epoch = Integer.MIN_VALUE;

    private static final class Producer {
        /** The number of the producer's stable data batches that the second pass has not reached. */
        int ahead;

        boolean inTransaction;
    }

    /**
     * Creates the state for both passes over one segment.
     *
     * @param stableOffset an offset at or below the last stable offset, and the same on all replicas if possible
     */
    public NeededBatches(long stableOffset) {
        this.stableOffset = stableOffset;
    }

    /** Counts the next batch of the first pass. A header is enough. */
    public void count(RecordBatch batch) {
        lastOffset = batch.lastOffset();
        if (batch.hasProducerId() && !batch.isControlBatch() && lastOffset < stableOffset) {
            Producer producer = producers.size() < MAX_PRODUCERS
                    ? producers.computeIfAbsent(batch.producerId(), id -> new Producer())
                    : producers.get(batch.producerId());
            if (producer != null) {
                producer.ahead++;
            }
        }
    }

    /** Returns whether the next batch of the second pass must stay even if it is empty. */
    public boolean isNeeded(RecordBatch batch) {
        boolean beginsEpoch = batch.partitionLeaderEpoch() != epoch;
        epoch = batch.partitionLeaderEpoch();
        boolean byProducer = batch.hasProducerId() && isNeededByProducer(batch);
        return beginsEpoch || byProducer || batch.nextOffset() >= stableOffset || batch.lastOffset() == lastOffset;
    }

    private boolean isNeededByProducer(RecordBatch batch) {
        Producer producer = producers.get(batch.producerId());
        if (producer == null) {
            return true;
        }
        if (batch.isControlBatch()) {
            producer.inTransaction = false;
            return true;
        }
        boolean beginsTransaction = batch.isTransactional() && !producer.inTransaction;
        producer.inTransaction |= beginsTransaction;
        producer.ahead--;
        return beginsTransaction || producer.ahead < RETRIED_BATCHES;
    }
}
