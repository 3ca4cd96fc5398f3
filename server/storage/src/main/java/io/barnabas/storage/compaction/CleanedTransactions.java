package io.barnabas.storage.compaction;

import io.barnabas.common.record.ControlRecordType;
import io.barnabas.common.record.EndTransactionMarker;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.storage.log.index.AbortedTxn;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;

/**
 * The transactions in one pass over a log, oldest batch first. It decides which data was aborted, and which markers are
 * not needed any more because all data of their transaction is gone. The range must be below the last stable offset.
 */
public final class CleanedTransactions {
    private final Set<Long> committedWithData = new HashSet<>();
    private final Map<Long, Aborted> aborted = new HashMap<>();
    private final PriorityQueue<AbortedTxn> ahead =
            new PriorityQueue<>(Comparator.comparingLong(AbortedTxn::firstOffset));
    private final List<AbortedTxn> retained = new ArrayList<>();

    private static final class Aborted {
        final AbortedTxn txn;
        boolean hasData;

        Aborted(AbortedTxn txn) {
            this.txn = txn;
        }
    }

    /**
     * Adds the aborted transactions from the index of the next segment. A transaction that spans several segments may
     * be added with each.
     */
    public void addAborted(Collection<AbortedTxn> transactions) {
        ahead.addAll(transactions);
    }

    /** Processes the next data batch. Returns whether its transaction was aborted. */
    boolean onDataBatch(RecordBatch batch) {
        meet(batch);
        if (!batch.isTransactional()) {
            return false;
        }
        Aborted transaction = aborted.get(batch.producerId());
        if (transaction == null) {
            committedWithData.add(batch.producerId());
            return false;
        }
        transaction.hasData = true;
        return true;
    }

    /** Processes the next control batch. Returns whether it can be deleted. */
    boolean onControlBatch(RecordBatch batch) {
        meet(batch);
        if (batch.count() == 0) {
            // An earlier cleaning has emptied the batch, so it was deletable then.
            return true;
        }
        EndTransactionMarker marker = batch.endTransactionMarker();
        if (marker == null) {
            return false;
        }
        if (marker.controlType() == ControlRecordType.COMMIT) {
            return !committedWithData.remove(batch.producerId());
        }
        Aborted transaction = aborted.remove(batch.producerId());
        if (transaction == null || !transaction.hasData) {
            return true;
        }
        retained.add(transaction.txn);
        return false;
    }

    /** Returns the aborted transactions whose markers were kept since the last call, for the cleaned transaction index. */
    public List<AbortedTxn> takeRetained() {
        if (retained.isEmpty()) {
            return List.of();
        }
        List<AbortedTxn> taken = List.copyOf(retained);
        retained.clear();
        return taken;
    }

    /** Activates the aborted transactions that begin by the end of this batch, except those that ended before it. */
    private void meet(RecordBatch batch) {
        while (!ahead.isEmpty() && ahead.peek().firstOffset() <= batch.lastOffset()) {
            AbortedTxn txn = ahead.poll();
            if (txn.lastOffset() >= batch.baseOffset()) {
                aborted.putIfAbsent(txn.producerId(), new Aborted(txn));
            }
        }
    }
}
