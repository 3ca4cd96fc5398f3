package io.barnabas.storage.log;

import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.storage.validation.ValidatedRecords;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Batches that are appended with one write. They have their offsets, but the log and the producer state do not contain
 * them yet. So a batch may join only if its checks do not depend on the batches before it.
 */
final class AppendGroup {
    private static final int MAX_BYTES = 1024 * 1024;

    private final List<LeaderAppend> appends;
    private final List<MemoryRecords> records;
    private final long firstOffset;
    private long nextOffset;
    private long maxTimestamp = RecordBatch.NO_TIMESTAMP;
    private int sizeInBytes;

    AppendGroup(long firstOffset, int capacity) {
        this.firstOffset = firstOffset;
        this.nextOffset = firstOffset;
        this.appends = new ArrayList<>(capacity);
        this.records = new ArrayList<>(capacity);
    }

    /** Adds a batch that has its offsets. */
    void add(LeaderAppend append) {
        ValidatedRecords valid = append.valid();
        appends.add(append);
        records.add(valid.records());
        nextOffset = valid.lastOffset() + 1;
        maxTimestamp = Math.max(maxTimestamp, valid.maxTimestamp());
        sizeInBytes += valid.records().sizeInBytes();
    }

    /** Whether the batch can be checked and written together with these. */
    boolean admits(ValidatedRecords valid) {
        if (appends.isEmpty()) {
            return true;
        }
        RecordBatch batch = valid.batch();
        if (sizeInBytes + valid.records().sizeInBytes() > MAX_BYTES
                || batch.isTransactional()
                || last().isTransactional()) {
            return false;
        }
        RecordBatch before = lastOf(batch);
        return before == null || isContinuation(before, batch);
    }

    /** Whether the batch directly follows another one of its producer in this group, so that no check is left. */
    boolean isContinuedBy(RecordBatch batch) {
        return lastOf(batch) != null;
    }

    private static boolean isContinuation(RecordBatch before, RecordBatch batch) {
        int next = before.lastSequence() == Integer.MAX_VALUE ? 0 : before.lastSequence() + 1;
        return batch.producerEpoch() == before.producerEpoch() && batch.baseSequence() == next;
    }

    /** The last batch of the same idempotent producer, or null. */
    private @Nullable RecordBatch lastOf(RecordBatch batch) {
        for (int i = appends.size() - 1; i >= 0 && batch.hasProducerId(); i--) {
            RecordBatch other = appends.get(i).valid().batch();
            if (other.producerId() == batch.producerId()) {
                return other;
            }
        }
        return null;
    }

    private RecordBatch last() {
        return appends.get(appends.size() - 1).valid().batch();
    }

    List<LeaderAppend> appends() {
        return appends;
    }

    List<MemoryRecords> records() {
        return records;
    }

    long firstOffset() {
        return firstOffset;
    }

    /** The offset of the next batch. */
    long nextOffset() {
        return nextOffset;
    }

    long maxTimestamp() {
        return maxTimestamp;
    }

    int sizeInBytes() {
        return sizeInBytes;
    }
}
