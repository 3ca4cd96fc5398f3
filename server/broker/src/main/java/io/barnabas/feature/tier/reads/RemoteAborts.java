package io.barnabas.feature.tier.reads;

import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.storage.log.TieredLog;
import io.barnabas.storage.log.index.AbortedTxn;
import io.barnabas.storage.producer.CorruptSnapshotException;
import io.barnabas.storage.producer.ProducerSnapshotFile;
import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.RemoteStore;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the aborted transactions of a chunk. Its own markers decide most. Indexes are needed only for the transactions that are open at
 * its end, and only up to the first segment at whose end the producer snapshot shows none of them.
 */
final class RemoteAborts {
    private static final int HEAP_PER_TRANSACTION = 56;

    private record InSegment(ChunkRange.Key chunk, Uuid segmentId) {}

    private record InLocalLog(ChunkRange.Key chunk, long localStartOffset, long endOffset, int truncations) {}

    /** @param stableOffset all transactions that begin below it have ended in what was searched */
    private record Found(List<AbortedTxn> aborted, long stableOffset) implements IndexCache.Value {
        @Override
        public int heapBytes() {
            return aborted.size() * HEAP_PER_TRANSACTION;
        }
    }

    private final ChunkCache chunks;

    RemoteAborts(ChunkCache chunks) {
        this.chunks = chunks;
    }

    /**
     * Returns the aborted transactions with records in a chunk, each producer's in their order. Returns null, and throws, as the methods
     * of {@link RemoteLog} do.
     *
     * @param stableOffset the last stable offset of the log. The result is complete only below it
     */
    @Nullable
    List<AbortedTxn> poll(RemoteLog remote, Chunk chunk, long stableOffset, ReadPriority priority) {
        if (chunk.open().isEmpty()) {
            return chunk.aborted();
        }
        List<AbortedTxn> aborted = new ArrayList<>(chunk.aborted());
        long endOffset = Math.min(chunk.endOffset(), stableOffset);
        // Segments may overlap, so each search ignores the markers below this offset.
        long from = chunk.endOffset();
        while (true) {
            long localStart = remote.log().localStartOffset();
            RemoteSegment segment = from >= localStart ? null : remote.segment(from, priority);
            Found found = from >= localStart
                    ? inLocalLog(remote, chunk, localStart, endOffset, priority)
                    : segment == null ? null : inSegment(remote, chunk, segment, priority);
            if (found == null) {
                return null;
            }
            for (AbortedTxn txn : found.aborted()) {
                if (txn.lastOffset() >= from) {
                    aborted.add(txn);
                }
            }
            if (segment == null || found.stableOffset() >= endOffset) {
                return aborted;
            }
            from = segment.endOffset() + 1;
        }
    }

    private static @Nullable Found inSegment(
            RemoteLog remote, Chunk chunk, RemoteSegment segment, ReadPriority priority) {
        return remote.lookUp(new InSegment(chunk.range().key(), segment.id()), segment, priority, store -> {
            Found indexed = Boolean.TRUE.equals(segment.txnIndexEmpty())
                    ? new Found(List.of(), -1)
                    : searchIndex(store, segment, chunk);
            // A store reports the index of a missing segment as empty. The snapshot shows that the segment is there.
            return indexed.stableOffset() >= chunk.endOffset()
                    ? indexed
                    : new Found(indexed.aborted(), firstOpenOffset(store, segment));
        });
    }

    private static Found searchIndex(RemoteStore store, RemoteSegment segment, Chunk chunk) throws IOException {
        List<AbortedTxn> aborted = new ArrayList<>();
        // The chunk's markers have checksums. An index that lacks one of them may lack others.
        Map<Long, Long> expected = chunk.aborted().stream()
                .filter(txn -> txn.firstOffset() >= segment.startOffset() && txn.lastOffset() <= segment.endOffset())
                .collect(Collectors.toMap(AbortedTxn::lastOffset, AbortedTxn::producerId));
        long stableOffset = -1;
        try (IndexEntries entries = new IndexEntries(store, segment, RemoteStore.Index.TRANSACTION, AbortedTxn.SIZE)) {
            // A plugin reports a lost index like one that has never existed.
            entries.check(entries.hasNext() || segment.txnIndexEmpty() == null);
            for (long next = segment.startOffset(); entries.hasNext(); ) {
                ByteBuffer fields = entries.fields();
                // A local read accepts later versions too, so such an entry can get here.
                entries.check(fields.getShort() >= 0);
                AbortedTxn txn = new AbortedTxn(fields.getLong(), fields.getLong(), fields.getLong(), fields.getLong());
                entries.check(txn.lastOffset() >= next && txn.lastOffset() <= segment.endOffset());
                entries.check(txn.producerId() >= 0 && txn.firstOffset() >= 0 && txn.firstOffset() <= txn.lastOffset());
                entries.check(txn.lastStableOffset() <= txn.lastOffset() + 1);
                next = txn.lastOffset() + 1;
                stableOffset = txn.lastStableOffset();
                expected.remove(txn.lastOffset(), txn.producerId());
                if (isOpenIn(chunk, txn)) {
                    aborted.add(txn);
                }
            }
            entries.check(expected.isEmpty());
        }
        return new Found(aborted, stableOffset);
    }

    private static boolean isOpenIn(Chunk chunk, AbortedTxn txn) {
        return txn.lastOffset() >= chunk.endOffset()
                && txn.firstOffset() < chunk.endOffset()
                && chunk.open().containsKey(txn.producerId());
    }

    /** Returns the first offset of the transactions that are open at a segment's end; -1 if its snapshot is damaged. */
    private static long firstOpenOffset(RemoteStore store, RemoteSegment segment) throws IOException {
        try (InputStream in = store.readIndex(segment, RemoteStore.Index.PRODUCER_SNAPSHOT)) {
            return ProducerSnapshotFile.firstOpenOffset(in);
        } catch (CorruptSnapshotException e) {
            return -1;
        }
    }

    /** If retention deletes a segment during the search, the local start offset changes, and with it the key of the result. */
    private @Nullable Found inLocalLog(
            RemoteLog remote, Chunk chunk, long localStart, long endOffset, ReadPriority priority) {
        TieredLog log = remote.log();
        if (log.hasGaps()) {
            throw new ApiException(Errors.KAFKA_STORAGE_ERROR, "Segments of " + log.topicPartition() + " are missing");
        }
        InLocalLog key = new InLocalLog(chunk.range().key(), localStart, endOffset, log.truncations());
        Found found = remote.poll(
                key,
                priority,
                () -> CompletableFuture.supplyAsync(
                        () -> {
                            try {
                                return new Found(
                                        log.abortedTransactions(localStart, endOffset).stream()
                                                .filter(txn -> isOpenIn(chunk, txn))
                                                .toList(),
                                        endOffset);
                            } catch (IOException e) {
                                throw new UncheckedIOException(e);
                            }
                        },
                        chunks.diskThread(log.logDir())));
        return log.localStartOffset() == localStart ? found : null;
    }
}
