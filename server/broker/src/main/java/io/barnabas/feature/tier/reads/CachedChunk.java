package io.barnabas.feature.tier.reads;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.storage.log.TieredLog;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The state of a chunk in the {@link ChunkCache}. It waits, is downloaded, and then is ready or has failed. */
final class CachedChunk {
    /** The time in which a reader either hands its records to a connection, or drops them. */
    private static final long HAND_OVER_MS = 1_000;

    /** The time in which a reader is expected to come back. */
    static final long RETURN_MS = 10_000;

    /** The time for sending a response. As with a deleted segment, a slower client then loses its connection, and fetches again. */
    private static final long SEND_MS = 60_000;

    final ChunkRange range;
    final CacheDir dir;
    final Path path;

    /** Cancelling it makes the download close its file. */
    final CompletableFuture<Chunk> download = new CompletableFuture<>();

    /** The log whose readers wait for it. Null while none does, so that the cache keeps no deleted log in memory. */
    @Nullable
    TieredLog waiter;

    @Nullable
    Chunk chunk;

    @Nullable
    ApiException failure;

    /** Whether a reader has asked for it, and not only a read-ahead. */
    boolean isDemanded;

    /** The number of chunks that were read ahead together with it. */
    int depth;

    long servedBytes;
    boolean isServedToEnd;

    /** The time of the last request for it, of the end of its download, or of its failure. */
    long usedMs;

    long downloadedMs;

    /** Whether readers no longer get it, because others wait for its space. */
    boolean isRetired;

    /** The time from which its file counts as being in the page cache. */
    long loadedNs;

    boolean isLoading;

    CachedChunk(ChunkRange range, CacheDir dir, Path path) {
        this.range = range;
        this.dir = dir;
        this.path = path;
    }

    /**
     * Whether its file may be closed to make room. The first case that applies decides:
     *
     * <ol>
     *   <li>It is being downloaded or loaded, has failed, or is being sent and was used within {@link #SEND_MS}: no.
     *   <li>A reader waits for the room, and only a read-ahead has asked for this chunk: yes.
     *   <li>Its readers have had their turn: after {@link #HAND_OVER_MS} without use. For a waiting reader, that is when it has served any
     *       bytes or is retired. For a read-ahead, its last read must have reached its end.
     *   <li>Otherwise after {@link #RETURN_MS} without use, so that its reader can come back.
     * </ol>
     */
    boolean isEvictable(ReadPriority priority, long nowMs) {
        assert Thread.holdsLock(dir.lock);
        long idleMs = nowMs - usedMs;
        if (chunk == null || isLoading || (chunk.records().isBeingSent() && idleMs < SEND_MS)) {
            return false;
        }
        if (priority == ReadPriority.NOW && !isDemanded) {
            return true;
        }
        return idleMs
                >= ((priority == ReadPriority.NOW ? servedBytes > 0 || isRetired : isServedToEnd)
                        ? HAND_OVER_MS
                        : RETURN_MS);
    }
}
