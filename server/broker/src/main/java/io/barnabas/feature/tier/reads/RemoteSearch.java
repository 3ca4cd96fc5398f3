package io.barnabas.feature.tier.reads;

import io.barnabas.common.Uuid;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.FileBatchCursor;
import io.barnabas.storage.log.TieredLog;
import io.barnabas.storage.log.segment.SegmentScan;
import io.barnabas.storage.log.segment.TimestampAndOffset;
import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.RemoteStore;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A search for the first remote record at or after a time. It reads through the cache, where the consumer that seeks there then finds its
 * records. No thread waits for it.
 */
final class RemoteSearch {
    /** Below the request time-out of clients. The downloads continue, so their next attempt gets further. */
    private static final long TIMEOUT_MS = 20_000;

    private static final long MIN_POLL_MS = 10;
    private static final int TIME_ENTRY_BYTES = 12;

    private record InTimeIndex(Uuid segmentId, long timestamp) {}

    private record InChunk(ChunkRange.Key chunk, long timestamp, long fromOffset) {}

    /** The last indexed offset that is older than the wanted time; -1 for none. */
    private record Older(long offset) implements IndexCache.Value {}

    private record Match(TimestampAndOffset record) implements IndexCache.Value {}

    private final CompletableFuture<TimestampAndOffset> result = new CompletableFuture<>();
    private final RemoteLog.Services services;
    private final Loop loop;
    private final TieredLog log;
    private final long timestamp;
    private final long endOffset;
    private final long startMs;

    /** All records below it are too old. */
    private long nextOffset;

    private boolean hasFailed;

    RemoteSearch(RemoteLog.Services services, Loop loop, TieredLog log, long timestamp, long endOffset) {
        this.services = services;
        this.loop = loop;
        this.log = log;
        this.timestamp = timestamp;
        this.endOffset = endOffset;
        this.startMs = loop.nowMs();
    }

    CompletableFuture<TimestampAndOffset> start() {
        loop.execute(this::step);
        return result;
    }

    private void step() {
        try {
            TimestampAndOffset found = poll(new RemoteLog(services, log));
            long ageMs = loop.nowMs() - startMs;
            if (found != null) {
                result.complete(found.offset() < endOffset ? found : TimestampAndOffset.NOT_FOUND);
            } else if (ageMs >= TIMEOUT_MS) {
                result.completeExceptionally(new ApiException(
                        Errors.REQUEST_TIMED_OUT,
                        "The remote store is too slow for a search in " + log.topicPartition()));
            } else {
                // Less often as it ages, because one request can start thousands of searches.
                loop.schedule(this::step, Math.max(MIN_POLL_MS, ageMs / 10));
            }
        } catch (RuntimeException e) {
            if (hasFailed) {
                result.completeExceptionally(IndexCache.toError(e));
            } else {
                // Another segment may have the same offsets. The delay also keeps a client from retrying at once.
                hasFailed = true;
                loop.schedule(this::step, StoreReads.FAILURE_LIFETIME_MS / 2);
            }
        }
    }

    private @Nullable TimestampAndOffset poll(RemoteLog remote) {
        nextOffset = Math.max(nextOffset, log.logStartOffset());
        while (nextOffset < endOffset) {
            RemoteSegment segment = remote.segment(nextOffset, ReadPriority.NOW);
            if (segment == null) {
                return null;
            }
            if (segment.maxTimestampMs() < timestamp) {
                nextOffset = segment.endOffset() + 1;
                continue;
            }
            TimestampAndOffset found = pollChunk(remote, segment);
            if (found == null || found.offset() >= 0) {
                return found;
            }
        }
        return TimestampAndOffset.NOT_FOUND;
    }

    /** Searches the next chunk that may have the record. If it has none, {@link #nextOffset} moves behind it. */
    private @Nullable TimestampAndOffset pollChunk(RemoteLog remote, RemoteSegment segment) {
        InTimeIndex indexKey = new InTimeIndex(segment.id(), timestamp);
        Older older = segment.sizeBytes() <= services.chunkBytes()
                ? new Older(-1)
                : remote.lookUp(indexKey, segment, ReadPriority.NOW, store -> searchIndex(store, segment));
        RemoteLog.Place place =
                older == null ? null : remote.locate(Math.max(nextOffset, older.offset()), ReadPriority.NOW);
        if (older == null || place == null) {
            return null;
        }
        Chunk chunk = place.chunk();
        if (chunk == null) {
            nextOffset = place.offset();
            return TimestampAndOffset.NOT_FOUND;
        }
        // From the start of the chunk, which shows whether the time index is right.
        long from = nextOffset;
        Match match = remote.poll(
                new InChunk(chunk.range().key(), timestamp, from),
                ReadPriority.NOW,
                () -> CompletableFuture.supplyAsync(
                        () -> scan(chunk, from), services.chunks().diskThread(log.logDir())));
        if (match == null) {
            return null;
        }
        services.chunks().onServed(chunk.range(), 1, false);
        if (match.record().offset() < 0) {
            nextOffset = chunk.endOffset();
        } else if (match.record().offset() < older.offset()) {
            services.indexes().expire(indexKey);
            throw services.store().onFailure(segment, new IOException("Its TIMESTAMP index is damaged"));
        }
        return match.record();
    }

    private Older searchIndex(RemoteStore store, RemoteSegment segment) throws IOException {
        long older = -1;
        try (IndexEntries entries = new IndexEntries(store, segment, RemoteStore.Index.TIMESTAMP, TIME_ENTRY_BYTES)) {
            long lastTime = Long.MIN_VALUE;
            long lastOffset = segment.startOffset();
            while (entries.hasNext()) {
                long time = entries.fields().getLong();
                long offset = segment.startOffset() + entries.fields().getInt();
                // Apache Kafka may copy an index before it has trimmed it.
                if (time != 0 || offset != segment.startOffset()) {
                    entries.check(time >= lastTime && offset >= lastOffset && offset <= segment.endOffset());
                    lastTime = time;
                    lastOffset = offset;
                    older = time < timestamp ? offset : older;
                }
            }
        }
        return new Older(older);
    }

    private Match scan(Chunk chunk, long fromOffset) {
        try {
            for (FileBatchCursor cursor = chunk.records().batches(0); cursor.next(); ) {
                if (cursor.header().lastOffset() >= fromOffset
                        && cursor.header().maxTimestamp() >= timestamp) {
                    TimestampAndOffset found = SegmentScan.find(cursor.load(Integer.MAX_VALUE), timestamp, fromOffset);
                    if (found != null) {
                        return new Match(found);
                    }
                }
            }
            return new Match(TimestampAndOffset.NOT_FOUND);
        } catch (IOException e) {
            services.chunks().discard(chunk);
            throw services.store().onFailure(chunk.range().segment(), e);
        }
    }
}
