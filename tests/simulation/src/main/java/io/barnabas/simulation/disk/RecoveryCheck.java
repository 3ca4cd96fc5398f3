package io.barnabas.simulation.disk;

import io.barnabas.common.record.ControlRecordType;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.log.index.AbortedTxn;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Compares a log that has just been loaded with its files. It does not depend on replication, which often repairs or
 * hides a wrong recovery.
 */
final class RecoveryCheck {
    private RecoveryCheck() {}

    /**
     * Describes what is wrong, or returns null.
     *
     * @param intactEnd the end of the intact batches before the recovery
     * @param lostOffset the first offset that a power failure has lost, {@link Long#MAX_VALUE} if there is none
     * @param copiedFrom the first offset of the last append that was tried as a follower
     */
    static String whatIsWrong(UnifiedLog log, LogFiles files, long intactEnd, long lostOffset, long copiedFrom) {
        List<StoredBatch> batches = files.batches();
        long end = log.logEndOffset();
        // A follower that copies a compacted log may roll behind a gap, and a power failure or a failed append may
        // leave that segment empty.
        boolean endsInAGap =
                log.config().compact() && (end == lostOffset || end == copiedFrom) && end > files.endOffset();
        if (end < intactEnd || (end != files.endOffset() && !endsInAGap)) {
            return "it ends at " + end + ", but its batches end at " + files.endOffset() + " and were intact below "
                    + intactEnd;
        }
        // Older batches may be there instead, if the power failure has also undone a truncation. A pruned log that has
        // lost all records from its start offset on begins there again, empty.
        boolean hasHole = end > lostOffset
                && (batches.isEmpty()
                        ? !files.isPruned()
                        : batches.get(files.indexOf(lostOffset)).baseOffset() > lostOffset);
        if (hasHole) {
            return "it has lost offset " + lostOffset + ", but goes on to " + end;
        }
        long bytes = batches.stream().mapToLong(batch -> batch.bytes().length).sum();
        if (bytes != log.size()) {
            return "it has " + log.size() + " bytes, but only " + bytes + " of them are valid batches";
        }
        // The epochs of pruned records are dropped at once. The new start offset is written later, and a crash can lose
        // it. A power failure can also lose all later records, and then no epoch is left.
        var epochs = log.leaderEpochCache().epochEntries();
        long firstEpochOffset =
                !epochs.isEmpty() ? epochs.get(0).startOffset() : lostOffset == Long.MAX_VALUE ? 0 : end;
        long checkedFrom = files.isPruned() ? firstEpochOffset : 0;
        for (StoredBatch batch : batches) {
            if (batch.baseOffset() >= checkedFrom && log.epochForOffset(batch.baseOffset()) != batch.leaderEpoch()) {
                return "it has " + batch + ", but the epochs " + epochs;
            }
        }
        try {
            return log.config().compact()
                    ? null
                    : whatIsWrongWithProducers(log, batches, files.isTiered() ? files.startOffset() : 0);
        } catch (IOException e) {
            // The volume has failed again.
            return null;
        }
    }

    /** @param localStart the log is believed about transactions that begin below it. The rules of the tier check those */
    private static String whatIsWrongWithProducers(UnifiedLog log, List<StoredBatch> batches, long localStart)
            throws IOException {
        Map<Long, Long> knownOpen = new TreeMap<>();
        log.activeProducers().forEach(producer -> producer.currentTxnFirstOffset()
                .ifPresent(first -> knownOpen.put(producer.producerId(), first)));
        Map<Long, Long> open = new TreeMap<>(knownOpen);
        open.values().removeIf(first -> first >= localStart);
        Map<Long, Long> indexed = new TreeMap<>();
        for (AbortedTxn txn : log.abortedTransactions(0, Long.MAX_VALUE)) {
            indexed.put(txn.firstOffset(), txn.lastOffset());
            if (txn.firstOffset() < localStart) {
                open.put(txn.producerId(), txn.firstOffset());
            }
        }
        Map<Long, Long> aborted = new TreeMap<>();
        for (StoredBatch stored : batches) {
            RecordBatch batch = stored.view();
            if (batch.isControlBatch()) {
                Long first = open.remove(batch.producerId());
                if (first != null && batch.endTransactionMarker().controlType() == ControlRecordType.ABORT) {
                    aborted.put(first, batch.lastOffset());
                }
            } else if (batch.isTransactional()) {
                open.putIfAbsent(batch.producerId(), batch.baseOffset());
            }
        }
        if (!knownOpen.equals(open)) {
            return "it knows the open transactions " + knownOpen + ", but its batches have " + open;
        }
        return indexed.equals(aborted)
                ? null
                : "its index has the aborted transactions " + indexed + ", but its batches have " + aborted;
    }
}
