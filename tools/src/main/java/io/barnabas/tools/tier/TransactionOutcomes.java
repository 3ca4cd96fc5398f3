package io.barnabas.tools.tier;

import io.barnabas.common.record.RecordBatch;
import io.barnabas.storage.log.index.AbortedBatches;
import io.barnabas.storage.log.index.AbortedTxn;
import io.barnabas.storage.producer.ProducerSnapshotFile;
import io.barnabas.storage.tier.RemoteStore.Index;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The transactions in consecutive remote segments that are not committed there. */
final class TransactionOutcomes {
    private final AbortedBatches aborted = new AbortedBatches();

    /** For each producer, the first offset of the transaction that is open after the last segment. */
    private final Map<Long, Long> open = new HashMap<>();

    TransactionOutcomes(StoreWorkers store, List<LostRange> run) throws IOException {
        for (LostRange range : run) {
            ByteBuffer index = store.readIndex(range.segment(), Index.TRANSACTION);
            while (index.hasRemaining()) {
                aborted.add(AbortedTxn.readFrom(index));
            }
        }
        ByteBuffer snapshot = store.readIndex(run.get(run.size() - 1).segment(), Index.PRODUCER_SNAPSHOT);
        ProducerSnapshotFile.parse(snapshot).forEach(producer -> producer.currentTxnFirstOffset()
                .ifPresent(first -> open.put(producer.producerId(), first)));
    }

    boolean isAborted(RecordBatch batch) {
        return aborted.contains(batch);
    }

    /** Whether the batch's transaction ends after the last segment. */
    boolean isUnknown(RecordBatch batch) {
        return batch.isTransactional() && batch.lastOffset() >= open.getOrDefault(batch.producerId(), Long.MAX_VALUE);
    }
}
