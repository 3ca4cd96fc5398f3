package io.barnabas.tools.tier;

import io.barnabas.common.record.RecordBatch;
import io.barnabas.storage.log.index.AbortedTxn;
import io.barnabas.storage.producer.ProducerSnapshotFile;
import io.barnabas.storage.tier.RemoteStore.Index;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The transactions in consecutive remote segments that are not committed there. */
final class TransactionOutcomes {
    /** For each producer, the last offset of its aborted transactions by their first. */
    private final Map<Long, NavigableMap<Long, Long>> aborted = new HashMap<>();

    /** For each producer, the first offset of the transaction that is open after the last segment. */
    private final Map<Long, Long> open = new HashMap<>();

    TransactionOutcomes(StoreWorkers store, List<LostRange> run) throws IOException {
        for (LostRange range : run) {
            ByteBuffer index = store.readIndex(range.segment(), Index.TRANSACTION);
            while (index.hasRemaining()) {
                AbortedTxn txn = AbortedTxn.readFrom(index);
                aborted.computeIfAbsent(txn.producerId(), id -> new TreeMap<>())
                        .put(txn.firstOffset(), txn.lastOffset());
            }
        }
        ByteBuffer snapshot = store.readIndex(run.get(run.size() - 1).segment(), Index.PRODUCER_SNAPSHOT);
        ProducerSnapshotFile.parse(snapshot).forEach(producer -> producer.currentTxnFirstOffset()
                .ifPresent(first -> open.put(producer.producerId(), first)));
    }

    boolean isAborted(RecordBatch batch) {
        NavigableMap<Long, Long> own = batch.isTransactional() ? aborted.get(batch.producerId()) : null;
        Map.Entry<Long, Long> txn = own == null ? null : own.floorEntry(batch.lastOffset());
        return txn != null && txn.getValue() >= batch.lastOffset();
    }

    /** Whether the batch's transaction ends after the last segment. */
    boolean isUnknown(RecordBatch batch) {
        return batch.isTransactional() && batch.lastOffset() >= open.getOrDefault(batch.producerId(), Long.MAX_VALUE);
    }
}
