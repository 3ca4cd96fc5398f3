package io.barnabas.common.fetch;

import io.barnabas.common.message.FetchResponseData.AbortedTransaction;
import io.barnabas.common.record.ControlRecordType;
import io.barnabas.common.record.EndTransactionMarker;
import io.barnabas.common.record.RecordBatch;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Selects the batches of one partition in one Fetch response whose records a consumer gets (KIP-98).
 *
 * <p>The response names only the first offset of each aborted transaction. As in Kafka's Java consumer, the transaction
 * ends at its producer's next ABORT marker, and at no other control batch. A broker does not end a transaction at a
 * control batch that compaction has emptied either, so an aborted transaction can continue behind one.
 */
public final class CommittedFilter {
    private final Queue<AbortedTransaction> abortsAhead =
            new PriorityQueue<>(Comparator.comparingLong(AbortedTransaction::firstOffset));
    private final Set<Long> abortedProducers = new HashSet<>();

    /**
     * Creates the filter for one response.
     *
     * @param aborted its aborted transactions, in any order. Null, as with {@code read_uncommitted}, means none
     */
    public CommittedFilter(@Nullable List<AbortedTransaction> aborted) {
        if (aborted != null) {
            abortsAhead.addAll(aborted);
        }
    }

    /**
     * Returns false for control batches and aborted batches. Call it once for each batch of the response, in order.
     *
     * @throws io.barnabas.common.record.InvalidRecordException if the marker of an aborted transaction does not parse
     */
    public boolean accepts(RecordBatch batch) {
        while (!abortsAhead.isEmpty() && abortsAhead.peek().firstOffset() <= batch.lastOffset()) {
            abortedProducers.add(abortsAhead.remove().producerId());
        }
        boolean isAborted = batch.isTransactional() && abortedProducers.contains(batch.producerId());
        if (isAborted && batch.isControlBatch()) {
            EndTransactionMarker marker = batch.endTransactionMarker();
            if (marker != null && marker.controlType() == ControlRecordType.ABORT) {
                abortedProducers.remove(batch.producerId());
            }
        }
        return !isAborted && !batch.isControlBatch();
    }
}
