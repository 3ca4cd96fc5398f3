package io.barnabas.feature.tier.reads;

import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.feature.tier.metadata.SegmentSource;
import io.barnabas.feature.tier.rules.Lineage;
import io.barnabas.feature.tier.rules.PartitionSegments;
import io.barnabas.feature.tier.store.StoreCalls;
import io.barnabas.storage.log.TieredLog;
import io.barnabas.storage.tier.RemoteSegment;
import java.util.Comparator;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The remote part of a log, as one attempt to read it sees it. No method blocks. One that returns null has started what is missing, and
 * the readers of the log are notified of its end. All throw an {@link ApiException} if that has just failed.
 */
final class RemoteLog {
    /**
     * The parts that the readers of all logs share.
     *
     * @param chunkBytes the size from which a chunk ends at the next index entry
     */
    record Services(SegmentSource metadata, StoreReads store, IndexCache indexes, ChunkCache chunks, int chunkBytes) {}

    /**
     * The place of the first batch at or after an offset.
     *
     * @param chunk null if the tier has no such batch below the local start offset
     * @param offset the wanted offset, or the end of the gap that it is in
     */
    record Place(@Nullable Chunk chunk, long offset) {}

    private record LayoutOf(Uuid segmentId) {}

    private record CatchUpFor(Uuid topicId, int partition, long offset) {}

    private static final class CaughtUp implements IndexCache.Value {}

    private final Services services;
    private final TieredLog log;
    private final Uuid topicId;
    private final PartitionSegments segments;
    private final Lineage lineage;

    /** Whether the missing chunk only has to be loaded into the page cache. */
    private boolean isLoading;

    /** @throws ApiException REPLICA_NOT_AVAILABLE while the metadata is loading */
    RemoteLog(Services services, TieredLog log) {
        this.services = services;
        this.log = log;
        this.topicId = log.topicId().orElse(Uuid.ZERO_UUID);
        PartitionSegments known =
                services.metadata().segments(topicId, log.topicPartition().partition());
        if (known == null) {
            throw new ApiException(
                    Errors.REPLICA_NOT_AVAILABLE, "The remote segments of " + log.topicPartition() + " are loading");
        }
        this.segments = known;
        this.lineage = new Lineage(log.epochs(), log.logStartOffset(), log.logEndOffset());
    }

    TieredLog log() {
        return log;
    }

    boolean isLoading() {
        return isLoading;
    }

    /** The largest timestamp that the metadata has for the segments that begin below an offset; -1 without one. */
    long maxTimestampBelow(long offset) {
        return segments.all().stream()
                .filter(each -> each.startOffset() < offset
                        && each.state() == RemoteSegment.State.COPY_FINISHED
                        && lineage.contains(each))
                .mapToLong(RemoteSegment::maxTimestampMs)
                .reduce(-1, Math::max);
    }

    /** Finds the chunk with the first batch at or after an offset. */
    @Nullable
    Place locate(long offset, ReadPriority priority) {
        long from = offset;
        while (from < log.localStartOffset()) {
            RemoteSegment segment = segment(from, priority);
            ChunkLayout layout = segment == null ? null : layout(segment, priority);
            if (segment == null || layout == null) {
                return null;
            }
            for (int i = layout.floor(from); i < layout.size(); i++) {
                Chunk chunk = chunk(layout.range(i), priority, 0);
                if (chunk == null) {
                    isLoading = services.chunks().isLoading(layout.range(i));
                    return null;
                }
                // Empty batches count as a gap, unless no later batch can advance the consumer's position.
                long end = chunk.recordsEndOffset() < chunk.endOffset() && chunk.endOffset() < log.lastStableOffset()
                        ? chunk.recordsEndOffset()
                        : chunk.endOffset();
                layout.setEndOffset(i, end);
                if (from < end) {
                    return new Place(chunk, from);
                }
                services.chunks().onServed(chunk.range(), 1, true);
            }
            // A log that was once compacted may lack the last offsets of a segment.
            from = segment.endOffset() + 1;
        }
        return new Place(null, from);
    }

    /** Starts the downloads of up to this many chunks behind one, across segments. Passes those that are ready to the action. */
    void readAhead(Chunk served, int depth, Consumer<Chunk> action) {
        RemoteSegment segment = served.range().segment();
        long from = served.endOffset();
        int position = served.range().position();
        for (int left = depth; left > 0 && segment != null && from < log.localStartOffset(); position = -1) {
            ChunkLayout layout = layout(segment, ReadPriority.AHEAD);
            if (layout == null) {
                return;
            }
            for (int i = layout.floor(from); i < layout.size() && left > 0; i++) {
                ChunkRange range = layout.range(i);
                if (range.position() > position) {
                    left--;
                    Chunk chunk = chunk(range, ReadPriority.AHEAD, depth);
                    if (chunk != null) {
                        action.accept(chunk);
                    }
                }
            }
            from = segment.endOffset() + 1;
            segment = left > 0 ? find(from) : null;
        }
    }

    private @Nullable Chunk chunk(ChunkRange range, ReadPriority priority, int depth) {
        try {
            return services.chunks().poll(log, range, priority, depth);
        } catch (ApiException e) {
            // The index may have been damaged on its way.
            services.indexes().expire(new LayoutOf(range.segment().id()));
            throw e;
        }
    }

    private @Nullable ChunkLayout layout(RemoteSegment segment, ReadPriority priority) {
        int chunkBytes = services.chunkBytes();
        return segment.sizeBytes() <= chunkBytes
                ? services.indexes().keep(new LayoutOf(segment.id()), () -> ChunkLayout.whole(segment))
                : lookUp(
                        new LayoutOf(segment.id()),
                        segment,
                        priority,
                        store -> ChunkLayout.read(store, segment, chunkBytes));
    }

    /** Returns the segment of this log that has an offset. One that the metadata lacks is an error, because its records are missing. */
    @Nullable
    RemoteSegment segment(long offset, ReadPriority priority) {
        RemoteSegment found = find(offset);
        int partition = log.topicPartition().partition();
        if (found == null) {
            CatchUpFor key = new CatchUpFor(topicId, partition, offset);
            CaughtUp earlier = poll(key, priority, () -> services.metadata()
                    .catchUp(topicId, partition)
                    .thenApply(latest -> {
                        if (lineage.find(latest, offset) == null) {
                            throw services.store()
                                    .onFailure(
                                            log.topicPartition().topic(),
                                            "No remote segment has offset " + offset + " of " + log.topicPartition()
                                                    + ". kafka-tier.sh --status names the cure");
                        }
                        return new CaughtUp();
                    }));
            if (earlier != null) {
                services.indexes().expire(key);
            }
        }
        return found;
    }

    /** Of several segments with the offset, it returns the one whose last failure is oldest. */
    private @Nullable RemoteSegment find(long offset) {
        RemoteSegment first = lineage.find(segments, offset);
        if (first == null || services.store().lastFailure(first) == 0) {
            return first;
        }
        return segments.finishedAt(offset).stream()
                .filter(lineage::contains)
                .min(Comparator.comparingLong(services.store()::lastFailure))
                .orElse(first);
    }

    /** Returns what a store call finds in a segment. */
    <V extends IndexCache.Value> @Nullable V lookUp(
            Record key, RemoteSegment segment, ReadPriority priority, StoreCalls.Call<V> call) {
        return poll(key, priority, () -> services.store().submit(segment, 0, call));
    }

    <V extends IndexCache.Value> @Nullable V poll(
            Record key, ReadPriority priority, Supplier<CompletableFuture<V>> lookup) {
        return services.indexes().poll(key, log, priority, lookup);
    }
}
