package io.barnabas.simulation.invariant;

import io.barnabas.common.record.RecordBatch;
import io.barnabas.simulation.disk.StoredBatch;
import io.barnabas.simulation.disk.WatchedLog;
import io.barnabas.storage.producer.ProducerStateEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Compares the leader epochs and producers of a tiered log with all its batches, also those that are only in the tier. */
final class RebuiltState {
    private RebuiltState() {}

    /**
     * Describes what is wrong, or returns null.
     *
     * @param mayLackEpochs whether those before the first known one may be missing. A power failure can lose their file, and the broker
     *     restores them from the tier
     */
    static String whatIsWrong(PartitionHistory history, WatchedLog log, boolean mayLackEpochs) {
        long start = Math.max(history.highestStart, log.logStartOffset());
        List<StoredBatch> batches = new ArrayList<>();
        for (StoredBatch batch : history.committed) {
            if (batch.lastOffset() < log.files().startOffset()) {
                batches.add(batch);
            }
        }
        batches.addAll(log.files().batches());
        for (StoredBatch batch : batches) {
            int epoch = log.epochForOffset(batch.baseOffset());
            boolean isLost = mayLackEpochs && epoch < 0 && batch.baseOffset() < log.localStartOffset();
            if (batch.baseOffset() >= start && epoch != batch.leaderEpoch() && !isLost) {
                return "has the epochs " + log.real().leaderEpochCache().epochEntries() + " for " + batch;
            }
        }
        return whatIsWrongWithProducers(log, batches, start);
    }

    /** A log need not know what is below its start. */
    private static String whatIsWrongWithProducers(WatchedLog log, List<StoredBatch> batches, long start) {
        Map<Long, RecordBatch> last = new TreeMap<>();
        Map<Long, Long> open = new TreeMap<>();
        for (StoredBatch stored : batches) {
            RecordBatch batch = stored.view();
            if (batch.isControlBatch()) {
                open.remove(batch.producerId());
            } else if (batch.baseOffset() >= start) {
                last.put(batch.producerId(), batch);
            }
            if (batch.isTransactional() && !batch.isControlBatch()) {
                open.putIfAbsent(batch.producerId(), batch.baseOffset());
            }
        }
        Map<Long, ProducerStateEntry> known = new TreeMap<>();
        log.activeProducers().forEach(producer -> known.put(producer.producerId(), producer));
        for (RecordBatch batch : last.values()) {
            ProducerStateEntry producer = known.get(batch.producerId());
            // A marker with a newer epoch ends the sequence.
            boolean hasSequence = producer != null
                    && (producer.producerEpoch() > batch.producerEpoch() || producer.lastSeq() == batch.lastSequence());
            long first = open.getOrDefault(batch.producerId(), -1L);
            if (!hasSequence
                    || (first < 0 || first >= start)
                            && producer.currentTxnFirstOffset().orElse(-1) != first) {
                return "knows producer " + batch.producerId() + " as " + producer + ", but it has written sequence "
                        + batch.lastSequence() + " at offset " + batch.lastOffset()
                        + (first < 0 ? "" : " in an open transaction from offset " + first);
            }
        }
        return null;
    }
}
