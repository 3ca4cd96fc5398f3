package io.barnabas.feature.tier.reads;

import static io.barnabas.server.config.keys.RemoteLogConfigs.REMOTE_FETCH_MAX_WAIT_MS;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.record.CorruptRecordException;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.feature.tier.metadata.SegmentSource;
import io.barnabas.feature.tier.store.StoreCalls;
import io.barnabas.feature.tier.store.TierMetrics;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.storage.log.FetchDataInfo;
import io.barnabas.storage.log.FetchIsolation;
import io.barnabas.storage.log.RemoteTier;
import io.barnabas.storage.log.TieredLog;
import io.barnabas.storage.log.index.AbortedTxn;
import io.barnabas.storage.log.segment.TimestampAndOffset;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the records that are only in the tier. It serves them from the {@link ChunkCache}, and reads ahead for sequential readers. No
 * method but {@link #stop} blocks. Thread-safe.
 */
public final class RemoteReader {
    /** Large enough that a store's latency and its price per request matter little, and small enough for a quick first record. */
    public static final int CHUNK_BYTES = 4 << 20;

    private static final int MAX_READ_AHEAD_CHUNKS = 8;
    private static final Logger LOG = LoggerFactory.getLogger(RemoteReader.class);

    private final Supplier<KafkaConfig> config;
    private final Loop loop;
    private final RemoteLog.Services services;
    private final RemoteAborts aborts;

    public RemoteReader(
            Supplier<KafkaConfig> config,
            Loop loop,
            Time time,
            Function<String, Executor> slowWork,
            StoreCalls calls,
            SegmentSource metadata,
            TierMetrics metrics,
            int chunkBytes) {
        this.config = config;
        this.loop = loop;
        StoreReads store = new StoreReads(calls, metrics, time);
        this.services = new RemoteLog.Services(
                metadata,
                store,
                new IndexCache(config, loop),
                new ChunkCache(config, loop, time, store, slowWork),
                chunkBytes);
        this.aborts = new RemoteAborts(services.chunks());
    }

    /**
     * See {@link RemoteTier#tryRead}. The first case that applies decides:
     *
     * <ol>
     *   <li>The response has no room, and needs no first batch: an empty result.
     *   <li>The chunk with the offset is not ready: a pending result.
     *   <li>The next records are local: the result of the local log.
     *   <li>The reader needs aborted transactions that are not ready: a pending result.
     *   <li>Otherwise the batches of one chunk, below the high watermark, or below the last stable offset for {@code read_committed}.
     * </ol>
     *
     * <p>Downloads and read-ahead start only if {@code prepareBytes} is positive.
     */
    public FetchDataInfo tryRead(
            TieredLog log,
            long offset,
            int maxBytes,
            FetchIsolation isolation,
            boolean minOneMessage,
            int prepareBytes) {
        boolean isCommitted = isolation == FetchIsolation.TXN_COMMITTED;
        if (maxBytes <= 0 && !minOneMessage) {
            return new FetchDataInfo(MemoryRecords.EMPTY, false, isCommitted ? List.of() : null);
        }
        long limitOffset = isCommitted ? log.lastStableOffset() : log.highWatermark();
        int limitBytes = prepareBytes > 0 ? Math.min(maxBytes, prepareBytes) : maxBytes;
        ReadPriority priority = prepareBytes > 0 ? ReadPriority.NOW : ReadPriority.NONE;
        RemoteLog remote = new RemoteLog(services, log);
        RemoteLog.Place place = remote.locate(offset, priority);
        if (place == null) {
            return pending(remote, limitBytes, priority);
        }
        Chunk chunk = place.chunk();
        if (chunk == null) {
            return log.tryRead(place.offset(), maxBytes, isolation, minOneMessage, prepareBytes);
        }
        List<AbortedTxn> aborted = isCommitted ? aborts.poll(remote, chunk, limitOffset, priority) : List.of();
        if (aborted == null) {
            return pending(remote, limitBytes, priority);
        }
        Chunk.Slice slice;
        try {
            slice = chunk.slice(place.offset(), limitOffset, limitBytes, minOneMessage);
        } catch (IOException | CorruptRecordException e) {
            services.chunks().discard(chunk);
            throw services.store().onFailure(chunk.range().segment(), e);
        }
        int bytes = slice.records().sizeInBytes();
        int depth = services.chunks().onServed(chunk.range(), bytes, slice.endOffset() >= chunk.recordsEndOffset());
        if (priority == ReadPriority.NOW && bytes > 0) {
            readAhead(remote, chunk, depth, isCommitted ? limitOffset : -1);
        }
        // Waiting for fetch.min.bytes would not make the read longer.
        FetchDataInfo.Cut cut =
                bytes > 0 || slice.isTooLarge() ? FetchDataInfo.Cut.BEFORE_UNPREPARED : FetchDataInfo.Cut.NONE;
        return new FetchDataInfo(
                slice.records(),
                slice.isTooLarge(),
                isCommitted ? within(aborted, offset, slice.endOffset()) : null,
                slice.isOnlyEmptyBatch() ? FetchDataInfo.Cut.ONLY_EMPTY_BATCH : cut,
                null);
    }

    /** A transaction that has ended before the offset would make the consumer skip its producer's next one. */
    private static List<AbortedTxn> within(List<AbortedTxn> aborted, long offset, long endOffset) {
        return aborted.stream()
                .filter(txn -> txn.lastOffset() >= offset && txn.firstOffset() < endOffset)
                .toList();
    }

    private FetchDataInfo pending(RemoteLog remote, int bytes, ReadPriority priority) {
        return FetchDataInfo.notReady(new FetchDataInfo.Pending(
                priority == ReadPriority.NOW ? Math.max(1, Math.min(bytes, services.chunkBytes())) : 0,
                remote.isLoading(),
                config.get().get(REMOTE_FETCH_MAX_WAIT_MS)));
    }

    /** @param stableOffset -1 if the reader needs no aborted transactions */
    private void readAhead(RemoteLog remote, Chunk served, int depth, long stableOffset) {
        try {
            remote.readAhead(served, Math.min(depth, MAX_READ_AHEAD_CHUNKS), ready -> {
                if (stableOffset >= 0) {
                    aborts.poll(remote, ready, stableOffset, ReadPriority.AHEAD);
                }
            });
        } catch (ApiException e) {
            LOG.debug("A read-ahead has failed. The reader gets the error when it needs those records", e);
        }
    }

    /** See {@link RemoteTier#search}. */
    public CompletableFuture<TimestampAndOffset> search(TieredLog log, long timestamp, long endOffset) {
        return new RemoteSearch(services, loop, log, timestamp, endOffset).start();
    }

    /** See {@link RemoteTier#searchMax}. */
    public CompletableFuture<TimestampAndOffset> searchMax(TieredLog log, long minTimestamp, long endOffset) {
        long limit = new RemoteLog(services, log).maxTimestampBelow(endOffset);
        LongFunction<CompletableFuture<TimestampAndOffset>> search = timestamp -> search(log, timestamp, endOffset);
        if (limit < minTimestamp) {
            return completedFuture(TimestampAndOffset.NOT_FOUND);
        }
        // The record with the metadata's timestamp may lie below the log start.
        return search.apply(limit)
                .thenCompose(last -> last.offset() >= 0
                        ? completedFuture(last)
                        : search.apply(minTimestamp).thenCompose(first -> bisect(search, first, limit - 1)));
    }

    /** Improves the result of a search until no record up to the limit has a larger timestamp. */
    private static CompletableFuture<TimestampAndOffset> bisect(
            LongFunction<CompletableFuture<TimestampAndOffset>> search, TimestampAndOffset best, long limit) {
        if (best.offset() < 0 || best.timestamp() >= limit) {
            return completedFuture(best);
        }
        long middle = limit - (limit - best.timestamp()) / 2;
        return search.apply(middle)
                .thenCompose(
                        found -> found.offset() < 0 ? bisect(search, best, middle - 1) : bisect(search, found, limit));
    }

    /** See {@link StoreReads#problems}. */
    public Map<TopicPartition, String> problems() {
        return services.store().problems();
    }

    /** The disk space that the cache takes. */
    public long cacheBytes() {
        return services.chunks().usedBytes();
    }

    public void stop() {
        services.chunks().stop();
    }
}
