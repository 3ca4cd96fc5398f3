package io.barnabas.storage.log.index;

import io.barnabas.common.record.RecordBatch;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Recognizes the batches of aborted transactions from entries of transaction indexes. These entries have the last
 * offset, which a Fetch response lacks, so the header of a batch is enough, and batches may come in any order.
 */
public final class AbortedBatches {
    /** For each producer, the last offset of its aborted transactions by their first. */
    private final Map<Long, NavigableMap<Long, Long>> byProducer = new HashMap<>();

    public void add(AbortedTxn txn) {
        byProducer.computeIfAbsent(txn.producerId(), id -> new TreeMap<>()).put(txn.firstOffset(), txn.lastOffset());
    }

    public boolean contains(RecordBatch batch) {
        NavigableMap<Long, Long> own = batch.isTransactional() ? byProducer.get(batch.producerId()) : null;
        Map.Entry<Long, Long> txn = own == null ? null : own.floorEntry(batch.lastOffset());
        return txn != null && txn.getValue() >= batch.lastOffset();
    }
}
