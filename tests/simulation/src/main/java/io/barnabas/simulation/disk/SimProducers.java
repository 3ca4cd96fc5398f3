package io.barnabas.simulation.disk;

import io.barnabas.common.record.RecordBatch;
import io.barnabas.storage.log.index.AbortedTxn;
import io.barnabas.storage.producer.CompletedTxn;
import io.barnabas.storage.producer.ProducerStateManager;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** The producer state and the aborted transactions of a log. It uses the production classes and an in-memory index. */
final class SimProducers {
    private static final int PRODUCER_EXPIRATION_MS = 86_400_000;

    private final LogFiles files;
    private final List<AbortedTxn> aborted = new ArrayList<>();
    private final ProducerStateManager manager;

    SimProducers(LogFiles files) {
        this.files = files;
        this.manager = new ProducerStateManager(files.topicPartition, PRODUCER_EXPIRATION_MS);
    }

    ProducerStateManager manager() {
        return manager;
    }

    /** Forgets all producers. */
    void forget() {
        aborted.clear();
        manager.truncateFullyAndStartAt(0);
    }

    /** Rebuilds the state from the batches of the log. */
    void rebuild(long highWatermark) {
        forget();
        aborted.addAll(files.abortedBelowCleanedEnd);
        files.producersToReplay().forEach(batch -> replay(batch.view()));
        manager.onHighWatermarkUpdated(highWatermark);
    }

    void replay(RecordBatch batch) {
        manager.replay(batch).ifPresent(this::complete);
    }

    private void complete(CompletedTxn txn) {
        if (txn.isAborted() && txn.lastOffset() >= files.cleanedEnd) {
            aborted.add(new AbortedTxn(
                    txn.producerId(), txn.firstOffset(), txn.lastOffset(), manager.lastStableOffset(txn)));
        }
        manager.completeTxn(txn);
    }

    /** Removes the aborted transactions below {@code cleanedEnd} that compaction did not retain. */
    void onCleaned(List<AbortedTxn> retained, long cleanedEnd) {
        files.abortedBelowCleanedEnd = retained;
        aborted.removeIf(txn -> txn.lastOffset() < cleanedEnd && !retained.contains(txn));
    }

    /** Returns the last stable offset for this high watermark. */
    long lastStableOffset(long highWatermark) {
        OptionalLong unstable = manager.firstUnstableOffset();
        return unstable.isPresent() ? Math.min(unstable.getAsLong(), highWatermark) : highWatermark;
    }

    /** The aborted transactions that touch these offsets. */
    List<AbortedTxn> aborted(long from, long to) {
        return aborted.stream()
                .filter(txn -> txn.lastOffset() >= from && txn.firstOffset() < to)
                .toList();
    }
}
