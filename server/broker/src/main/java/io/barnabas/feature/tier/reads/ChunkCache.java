package io.barnabas.feature.tier.reads;

import static io.barnabas.server.config.keys.BarnabasConfigs.LOG_DIR_RESERVED_BYTES;
import static io.barnabas.server.config.keys.BarnabasConfigs.TIER_CACHE_BYTES;
import static io.barnabas.server.config.keys.RemoteLogConfigs.REMOTE_LOG_MANAGER_FETCH_MAX_BYTES_PER_SECOND;
import static io.barnabas.server.config.keys.RemoteLogConfigs.REMOTE_LOG_MANAGER_FETCH_QUOTA_WINDOW_NUM;
import static io.barnabas.server.config.keys.RemoteLogConfigs.REMOTE_LOG_MANAGER_FETCH_QUOTA_WINDOW_SIZE_SECONDS;
import static io.barnabas.server.config.keys.RemoteLogConfigs.REMOTE_LOG_READER_MAX_PENDING_TASKS;
import static io.barnabas.server.config.keys.RemoteLogConfigs.REMOTE_LOG_READER_THREADS;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.Time;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.quota.TokenBucket;
import io.barnabas.storage.file.PageCache;
import io.barnabas.storage.log.LogDir;
import io.barnabas.storage.log.TieredLog;
import io.barnabas.storage.space.FileDescriptors;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Downloads chunks of remote segments, and keeps them in files of their logs' directories. A download runs once for all readers, and no
 * fetch cancels it. Thread-safe. No method but {@link #stop} accesses the disk.
 *
 * <p>Chunks that readers wait for are downloaded in the order of their requests, as threads, quota and space allow. A read-ahead never
 * waits: it starts only if all three are to spare. The limits of space always admit one chunk, so that every reader gets its turn.
 */
final class ChunkCache {
    /** Each chunk has an open file. */
    private static final int MAX_FILES = 1024;

    private static final long MAX_HEAP_BYTES = 32 << 20;
    private static final long MAX_IDLE_MS = 300_000;
    private static final long TICK_MS = 1_000;
    private static final long TICK_WHILE_WAITING_MS = 100;
    private static final Logger LOG = LoggerFactory.getLogger(ChunkCache.class);

    private final Supplier<KafkaConfig> config;
    private final Loop loop;
    private final Time time;
    private final StoreReads store;
    private final Function<String, Executor> slowWork;
    private final Loop.Timer timer;
    private final double quotaSeconds;

    @GuardedBy("this")
    private final TokenBucket quota;

    @GuardedBy("this")
    private final Map<LogDir, CacheDir> dirs = new HashMap<>();

    /** Least recently used first. */
    @GuardedBy("this")
    private final Map<ChunkRange.Key, CachedChunk> entries = new LinkedHashMap<>(16, 0.75f, true);

    @GuardedBy("this")
    private final Set<CachedChunk> waiting = new LinkedHashSet<>();

    @GuardedBy("this")
    private long usedBytes;

    @GuardedBy("this")
    private long heapBytes;

    @GuardedBy("this")
    private int files;

    @GuardedBy("this")
    private int downloads;

    @GuardedBy("this")
    private long nextFileNumber;

    @GuardedBy("this")
    private boolean isStopped;

    ChunkCache(
            Supplier<KafkaConfig> config, Loop loop, Time time, StoreReads store, Function<String, Executor> slowWork) {
        this.config = config;
        this.loop = loop;
        this.time = time;
        this.store = store;
        this.slowWork = slowWork;
        this.timer = loop.timer(this::tick);
        this.quotaSeconds = (double) config.get().get(REMOTE_LOG_MANAGER_FETCH_QUOTA_WINDOW_NUM)
                * config.get().get(REMOTE_LOG_MANAGER_FETCH_QUOTA_WINDOW_SIZE_SECONDS);
        this.quota = new TokenBucket(quotaSeconds);
    }

    /**
     * Returns a chunk whose records are in the page cache. Otherwise it prepares that, returns null, and later notifies the log's readers.
     * The file stays open for a second, and then while its records are being sent.
     *
     * @param depth the number of chunks in the read-ahead; 0 for none
     * @throws ApiException if its download has just failed
     */
    synchronized @Nullable Chunk poll(TieredLog log, ChunkRange range, ReadPriority priority, int depth) {
        CachedChunk entry = entries.get(range.key());
        if (entry != null && entry.failure != null) {
            if (loop.nowMs() - entry.usedMs < StoreReads.FAILURE_LIFETIME_MS) {
                throw entry.failure;
            }
            remove(entry);
            entry = null;
        }
        if (entry == null) {
            entry = add(log.logDir(), range, priority);
        }
        if (entry == null || entry.isRetired) {
            return null;
        }
        entry.usedMs = loop.nowMs();
        entry.isDemanded |= priority != ReadPriority.AHEAD;
        entry.depth = Math.max(entry.depth, depth);
        if (entry.chunk != null && PageCache.stillHas(entry.loadedNs, time.nanoseconds())) {
            return entry.chunk;
        }
        if (entry.chunk == null || entry.isLoading || (priority == ReadPriority.NOW && load(entry, entry.chunk))) {
            entry.waiter = log;
        }
        return null;
    }

    /** Whether a chunk that {@link #poll} has withheld only has to be loaded into the page cache. */
    synchronized boolean isLoading(ChunkRange range) {
        CachedChunk entry = entries.get(range.key());
        return entry != null && entry.isLoading;
    }

    /** Records a read of a chunk. Returns the number of chunks to read ahead, which is 0 until the reader looks sequential. */
    synchronized int onServed(ChunkRange range, int bytes, boolean isToEnd) {
        CachedChunk entry = entries.get(range.key());
        if (entry == null) {
            return 0;
        }
        entry.servedBytes += bytes;
        entry.isServedToEnd = isToEnd;
        return entry.depth > 0 ? 2 * entry.depth : isToEnd || entry.servedBytes > range.sizeBytes() / 8 ? 1 : 0;
    }

    /** Drops a chunk whose file cannot be read. */
    synchronized void discard(Chunk chunk) {
        CachedChunk entry = entries.get(chunk.range().key());
        if (entry != null && entry.chunk != null) {
            remove(entry);
        }
    }

    /** The thread for reads that may wait for the disk of a log directory. */
    synchronized Executor diskThread(LogDir logDir) {
        return dir(logDir).disk;
    }

    @GuardedBy("this")
    private CacheDir dir(LogDir logDir) {
        return dirs.computeIfAbsent(logDir, key -> new CacheDir(this, key, slowWork.apply("tier-cache-" + key)));
    }

    /** Starts or queues a download. Returns null if it does neither. */
    @GuardedBy("this")
    private @Nullable CachedChunk add(LogDir logDir, ChunkRange range, ReadPriority priority) {
        if (priority == ReadPriority.NONE || isStopped) {
            return null;
        }
        CacheDir dir = dir(logDir);
        boolean startsNow = waiting.isEmpty() && mayStart(priority) && makeRoom(dir, range.sizeBytes(), priority);
        if (!startsNow
                && (priority == ReadPriority.AHEAD
                        || waiting.size() >= config.get().get(REMOTE_LOG_READER_MAX_PENDING_TASKS))) {
            return null;
        }
        CachedChunk entry = new CachedChunk(range, dir, logDir.path().resolve(".tier-cache-" + nextFileNumber++));
        if (entries.isEmpty() || (!startsNow && waiting.isEmpty())) {
            timer.set(TICK_WHILE_WAITING_MS);
        }
        entries.put(range.key(), entry);
        if (startsNow) {
            start(entry);
        } else {
            waiting.add(entry);
            startWaiting();
        }
        return entry;
    }

    /** Whether threads and quota allow another download. */
    @GuardedBy("this")
    private boolean mayStart(ReadPriority priority) {
        KafkaConfig now = config.get();
        long bytesPerSecond = now.get(REMOTE_LOG_MANAGER_FETCH_MAX_BYTES_PER_SECOND);
        // A read-ahead leaves half of the saved permits to readers that wait.
        double keptBytes = priority == ReadPriority.NOW ? 0 : bytesPerSecond * quotaSeconds / 2;
        int threads = now.get(REMOTE_LOG_READER_THREADS);
        return quota.available((double) bytesPerSecond, loop.nowMs()) >= keptBytes
                && downloads < (priority == ReadPriority.NOW ? threads : threads - threads / 5);
    }

    /**
     * Evicts chunks until one of this size fits. Returns whether it may be added.
     *
     * <ul>
     *   <li>A stalled directory takes no chunk.
     *   <li>While the whole cache is over a limit, any evictable chunk is evicted. While only the directory is, only its own chunks are.
     *   <li>A reader that waits may exceed a limit with the only chunk of the cache or of the directory. A read-ahead may not.
     * </ul>
     */
    @GuardedBy("this")
    private boolean makeRoom(CacheDir dir, int bytes, ReadPriority priority) {
        if (dir.dir.watch().state().isStalled()) {
            return false;
        }
        if (isOverLimit(bytes) || isOverLimit(dir, bytes)) {
            long nowMs = loop.nowMs();
            for (CachedChunk entry : new ArrayList<>(entries.values())) {
                if ((isOverLimit(bytes) || (entry.dir.equals(dir) && isOverLimit(dir, bytes)))
                        && entry.isEvictable(priority, nowMs)) {
                    remove(entry);
                }
            }
        }
        boolean isUrgent = priority == ReadPriority.NOW;
        return (!isOverLimit(bytes) || (isUrgent && files == 0))
                && (!isOverLimit(dir, bytes) || (isUrgent && dir.usedBytes == 0));
    }

    /** Whether the cache would be too large with another chunk of this size, or is too large as it is for 0. */
    @GuardedBy("this")
    private boolean isOverLimit(int bytes) {
        return usedBytes + bytes > config.get().get(TIER_CACHE_BYTES)
                || files + Integer.signum(bytes) > MAX_FILES
                || heapBytes > MAX_HEAP_BYTES
                // As with the disk, it leaves at least as much as it takes.
                || !FileDescriptors.PROCESS.hasRoomFor(files + 1L);
    }

    @GuardedBy("this")
    private boolean isOverLimit(CacheDir dir, int bytes) {
        return dir.usedBytes + bytes > dir.limitBytes(config.get().get(LOG_DIR_RESERVED_BYTES));
    }

    @GuardedBy("this")
    private void startWaiting() {
        Set<CacheDir> blocked = new LinkedHashSet<>();
        for (CachedChunk entry : new ArrayList<>(waiting)) {
            if (!mayStart(ReadPriority.NOW)) {
                return;
            }
            if (!blocked.contains(entry.dir) && makeRoom(entry.dir, entry.range.sizeBytes(), ReadPriority.NOW)) {
                waiting.remove(entry);
                start(entry);
            } else if (isOverLimit(entry.range.sizeBytes())) {
                return;
            } else {
                blocked.add(entry.dir);
            }
        }
    }

    @GuardedBy("this")
    private void start(CachedChunk entry) {
        ChunkRange range = entry.range;
        account(entry, 1);
        downloads++;
        quota.take(range.sizeBytes());
        // Not at the end: the first pages of a slow download are written long before it.
        entry.loadedNs = time.nanoseconds();
        store.submit(range.segment(), range.sizeBytes(), remote -> {
                    Chunk chunk = ChunkDownload.run(remote, range, entry.dir.placeFor(entry.path, range.sizeBytes()));
                    if (!entry.download.complete(chunk)) {
                        close(chunk);
                    }
                    return true;
                })
                .whenComplete(loop.callback((Boolean isDone, Throwable thrown) -> onDownloadEnd(entry, thrown)));
    }

    private void onDownloadEnd(CachedChunk entry, @Nullable Throwable thrown) {
        synchronized (this) {
            if (isStopped) {
                return;
            }
            downloads--;
            entry.usedMs = loop.nowMs();
            // A call can end after its time limit.
            if (thrown != null && entry.download.cancel(false)) {
                entry.failure = IndexCache.toError(thrown);
                account(entry, -1);
            } else {
                Chunk chunk = entry.download.join();
                entry.chunk = chunk;
                entry.downloadedMs = entry.usedMs;
                entry.dir.writtenBytes += entry.range.sizeBytes();
                heapBytes += chunk.heapBytes();
                store.onDownloaded(entry.range.segment(), entry.range.sizeBytes());
            }
            startWaiting();
        }
        notifyWaiter(entry);
    }

    /** Has the disk's thread load a chunk into the page cache. Returns false if the broker is stopping. */
    private boolean load(CachedChunk entry, Chunk chunk) {
        entry.isLoading = true;
        return Loop.tryExecute(entry.dir.disk, () -> {
            long beginNs = time.nanoseconds();
            try {
                PageCache.load(entry.path, chunk.records().channel(), 0, entry.range.sizeBytes());
            } catch (IOException e) {
                LOG.debug("Could not read a cached part of {}", entry.range.segment(), e);
                discard(chunk);
            }
            synchronized (this) {
                entry.isLoading = false;
                // After a slow load, the reader must still have time to come back.
                entry.loadedNs = Math.max(beginNs, time.nanoseconds() - PageCache.LIFETIME_NS / 2);
            }
            notifyWaiter(entry);
        });
    }

    private void notifyWaiter(CachedChunk entry) {
        TieredLog log;
        synchronized (this) {
            log = entry.waiter;
            entry.waiter = null;
        }
        if (log != null) {
            log.notifyReaders();
        }
    }

    /** Drops what is no longer wanted or no longer fits, and starts the downloads that have become possible. */
    private synchronized void tick() {
        long nowMs = loop.nowMs();
        for (CachedChunk entry : new ArrayList<>(entries.values())) {
            long idleMs = nowMs - entry.usedMs;
            boolean isUnwanted = entry.chunk == null
                    ? idleMs >= CachedChunk.RETURN_MS && (entry.failure != null || waiting.contains(entry))
                    : (idleMs >= MAX_IDLE_MS || isOverLimit(0) || isOverLimit(entry.dir, 0))
                            && entry.isEvictable(ReadPriority.NOW, nowMs);
            if (isUnwanted) {
                remove(entry);
            }
        }
        startWaiting();
        retireOldest(nowMs);
        if (!entries.isEmpty()) {
            timer.set(waiting.isEmpty() ? TICK_MS : TICK_WHILE_WAITING_MS);
        }
    }

    /** Withholds the oldest chunks while downloads wait for space. A client that reads all of them again and again would keep it for ever. */
    @GuardedBy("this")
    private void retireOldest(long nowMs) {
        List<CachedChunk> old = new ArrayList<>();
        for (CachedChunk entry : entries.values()) {
            entry.isRetired = false;
            if (!waiting.isEmpty() && entry.chunk != null && nowMs - entry.downloadedMs >= CachedChunk.RETURN_MS) {
                old.add(entry);
            }
        }
        if (old.isEmpty() || !mayStart(ReadPriority.NOW)) {
            return;
        }
        // Not by their last use, which changes from tick to tick.
        old.sort(Comparator.comparingLong((CachedChunk entry) -> entry.downloadedMs)
                .thenComparing(entry -> entry.path));
        for (CachedChunk next : waiting) {
            long missing = next.dir.dir.watch().state().isStalled() ? 0 : next.range.sizeBytes();
            boolean isFull = isOverLimit(next.range.sizeBytes());
            for (int i = 0; i < old.size() && missing > 0; i++) {
                CachedChunk entry = old.get(i);
                if (!entry.isRetired && (isFull || entry.dir.equals(next.dir))) {
                    entry.isRetired = true;
                    missing -= entry.range.sizeBytes();
                }
            }
        }
    }

    /** Removes an entry that is not being downloaded. */
    @GuardedBy("this")
    private void remove(CachedChunk entry) {
        entries.remove(entry.range.key());
        waiting.remove(entry);
        Chunk chunk = entry.chunk;
        if (chunk != null) {
            account(entry, -1);
            entry.dir.writtenBytes -= entry.range.sizeBytes();
            heapBytes -= chunk.heapBytes();
            Loop.tryExecute(entry.dir.disk, () -> close(chunk));
        }
    }

    @GuardedBy("this")
    private void account(CachedChunk entry, int sign) {
        files += sign;
        usedBytes += (long) sign * entry.range.sizeBytes();
        entry.dir.usedBytes += (long) sign * entry.range.sizeBytes();
    }

    private static void close(Chunk chunk) {
        try {
            chunk.records().channel().close();
        } catch (IOException e) {
            LOG.debug("Could not close a cached part of {}", chunk.range().segment(), e);
        }
    }

    /** The size of the cached chunks, and of those that are being downloaded. */
    synchronized long usedBytes() {
        return usedBytes;
    }

    /** Closes the files, except on a disk that does not respond. */
    void stop() {
        List<CachedChunk> all;
        synchronized (this) {
            isStopped = true;
            all = new ArrayList<>(entries.values());
            entries.clear();
            waiting.clear();
        }
        for (CachedChunk entry : all) {
            if (!entry.download.cancel(false) && !entry.dir.dir.watch().state().isStalled()) {
                close(entry.download.join());
            }
        }
    }
}
