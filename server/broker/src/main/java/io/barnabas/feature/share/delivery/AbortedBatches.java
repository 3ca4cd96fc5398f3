package io.barnabas.feature.share.delivery;

import io.barnabas.common.record.RecordBatch;
import io.barnabas.storage.log.index.AbortedTxn;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;

/** Recognizes the batches of aborted transactions. Ordinary consumers do that themselves, but share consumers cannot. */
final class AbortedBatches {
    private final Map<Long, Queue<AbortedTxn>> byProducer = new HashMap<>();

    /**
     * Indexes the aborted transactions by producer.
     *
     * @param transactions oldest first; null for none
     */
    AbortedBatches(List<AbortedTxn> transactions) {
        if (transactions != null) {
            transactions.forEach(each -> byProducer
                    .computeIfAbsent(each.producerId(), id -> new ArrayDeque<>(1))
                    .add(each));
        }
    }

    /** Whether a batch belongs to an aborted transaction. It must be called in the order of the log. */
    boolean contains(RecordBatch batch) {
        Queue<AbortedTxn> aborted = batch.isTransactional() ? byProducer.get(batch.producerId()) : null;
        if (aborted == null) {
            return false;
        }
        while (!aborted.isEmpty() && aborted.peek().lastOffset() < batch.lastOffset()) {
            aborted.remove();
        }
        return !aborted.isEmpty() && aborted.peek().firstOffset() <= batch.lastOffset();
    }
}
