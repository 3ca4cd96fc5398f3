package io.barnabas.storage.log;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.record.RecordBatch;
import io.barnabas.storage.compaction.LastRecord;
import io.barnabas.storage.log.index.AbortedTxn;
import io.barnabas.storage.log.segment.LogSegment;
import io.barnabas.storage.log.segment.LogSegments;
import io.barnabas.storage.log.segment.SegmentScan;
import io.barnabas.storage.log.segment.TrustedPart;
import io.barnabas.storage.producer.CompletedTxn;
import io.barnabas.storage.producer.ProducerSnapshots;
import io.barnabas.storage.producer.ProducerStateEntry;
import io.barnabas.storage.producer.ProducerStateManager;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A log's producers together with their snapshot files and the segments they can be rebuilt from. */
final class ProducerState {
    /** Null if these are not the log's own producers, and only their creator uses them. */
    private final @Nullable LogLock lock;

    private final LogContext context;
    private final ProducerStateManager manager;
    private final ProducerSnapshots snapshots;

    /**
     * The producers of a log, none yet.
     *
     * @param snapshotOffsets the offsets of the snapshots in {@code directory}
     */
    ProducerState(@Nullable LogLock lock, LogContext context, Path directory, Collection<Long> snapshotOffsets) {
        this.lock = lock;
        this.context = context;
        this.manager = new ProducerStateManager(context.topicPartition(), context.producerIdExpirationMs());
        this.snapshots = new ProducerSnapshots(directory, snapshotOffsets);
    }

    /** The producers at the start of a segment, apart from the log's own. Later snapshots stay. */
    static ProducerState before(LogSegment segment, LogSegments segments, LogContext context) throws IOException {
        Path directory = requireNonNull(segment.logFile().getParent());
        long base = segment.baseOffset();
        // The first segment's is the only trace of the producers whose records are all in tiered storage.
        List<Long> snapshots = Stream.of(segments.first().baseOffset(), base)
                .filter(offset -> Files.exists(directory.resolve(ProducerSnapshots.fileName(offset))))
                .toList();
        ProducerState producers = new ProducerState(null, context, directory, snapshots);
        producers.rebuild(segments, base);
        return producers;
    }

    private boolean mayUse() {
        return lock == null || lock.isHeldByCurrentThread();
    }

    /** The number of known producers. It needs no lock, and may then be outdated. */
    int count() {
        return manager.producerIdCount();
    }

    /** Their heap. It needs no lock either. */
    long heapBytes() {
        return manager.heapBytes();
    }

    ProducerStateManager manager() {
        assert mayUse();
        return manager;
    }

    ProducerSnapshots snapshots() {
        assert mayUse();
        return snapshots;
    }

    /** The last record of every producer, by producer id. */
    Map<Long, LastRecord> lastRecords() {
        assert mayUse();
        Map<Long, LastRecord> last = new HashMap<>();
        for (ProducerStateEntry entry : manager.activeProducers()) {
            long offset = entry.lastDataOffset();
            OptionalLong lastData = offset < 0 ? OptionalLong.empty() : OptionalLong.of(offset);
            last.put(entry.producerId(), new LastRecord(lastData, entry.producerEpoch()));
        }
        return last;
    }

    /** Applies a batch that is now in {@code segment}. If it aborts a transaction, that is added to the transaction index. */
    void replay(RecordBatch batch, LogSegment segment) throws IOException {
        assert mayUse();
        Optional<CompletedTxn> completed = manager.replay(batch);
        if (completed.isPresent()) {
            CompletedTxn txn = completed.get();
            if (txn.isAborted()) {
                segment.txnIndex()
                        .append(new AbortedTxn(
                                txn.producerId(), txn.firstOffset(), txn.lastOffset(), manager.lastStableOffset(txn)));
            }
            manager.completeTxn(txn);
        }
    }

    /** Applies a batch whose transaction is in the index already. */
    private void replayIndexed(RecordBatch batch) {
        manager.replay(batch).ifPresent(manager::completeTxn);
    }

    /**
     * Rebuilds the producer state up to {@code endOffset}, from a snapshot and the batches after it.
     *
     * @throws io.barnabas.common.record.CorruptRecordException batches that are needed are damaged
     */
    void rebuild(LogSegments segments, long endOffset) throws IOException {
        assert mayUse();
        snapshots.truncateAndReload(
                manager,
                segments.first().baseOffset(),
                endOffset,
                context.time().expiryTimeMs());
        long from = manager.mapEndOffset();
        if (from >= endOffset) {
            return;
        }
        for (LogSegment segment : segments.between(from, endOffset)) {
            new SegmentScan(segment).replay(Math.max(from, segment.baseOffset()), endOffset, this::replayIndexed);
        }
        manager.updateMapEndOffset(endOffset);
    }

    /**
     * Recovers {@code segment}, taking note of every batch that is kept; returns the bytes cut off.
     *
     * @param flushedEnd the aborted transactions below this offset stay in their file. If they were written again, they
     *     would be unflushed, and the next recovery would trust them all the same
     * @param onLoss runs before a whole batch is cut off
     */
    int recover(
            LogSegment segment,
            TrustedPart.@Nullable End trusted,
            long flushedEnd,
            Consumer<RecordBatch> onBatch,
            Runnable onLoss)
            throws IOException {
        assert mayUse();
        long lastIndexed = segment.txnIndex().keepAscending(segment.baseOffset(), flushedEnd);
        try {
            int truncated = new SegmentScan(segment, onLoss).recover(trusted, batch -> {
                onBatch.accept(batch);
                try {
                    if (batch.lastOffset() <= lastIndexed) {
                        replayIndexed(batch);
                    } else {
                        replay(batch, segment);
                    }
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
            segment.txnIndex().truncateTo(manager.mapEndOffset());
            return truncated;
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }
}
