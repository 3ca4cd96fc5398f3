package io.barnabas.feature.tier.reads;

import static io.barnabas.server.config.keys.RemoteLogConfigs.REMOTE_LOG_INDEX_FILE_CACHE_TOTAL_SIZE_BYTES;
import static io.barnabas.server.config.keys.RemoteLogConfigs.REMOTE_LOG_READER_MAX_PENDING_TASKS;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.storage.log.TieredLog;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the lookups of remote reads, such as those in indexes, and keeps their results in the heap. Each runs once for all readers. No
 * method blocks. Thread-safe.
 */
final class IndexCache {
    /** The limit for any value of {@code remote.log.index.file.cache.total.size.bytes}, whose default is meant for a disk. */
    private static final long MAX_HEAP_BYTES = 16 << 20;

    /** The time after its last use for which a result may exceed that setting. With a tiny one, no read could finish otherwise. */
    private static final long IN_USE_MS = 10_000;

    private static final int HEAP_PER_ENTRY = 256;

    /** The result of a lookup. */
    interface Value {
        /** An estimate of the memory that grows with its content. */
        default int heapBytes() {
            return 0;
        }
    }

    private static final class Entry {
        @Nullable
        Value value;

        @Nullable
        ApiException failure;

        long usedMs;
        long expiryMs = Long.MAX_VALUE;

        int heapBytes() {
            return HEAP_PER_ENTRY + (value == null ? 0 : value.heapBytes());
        }
    }

    private final Supplier<KafkaConfig> config;
    private final Loop loop;

    /** Least recently used first. */
    @GuardedBy("this")
    private final Map<Record, Entry> done = new LinkedHashMap<>(16, 0.75f, true);

    /** The log whose readers wait for each running lookup. */
    @GuardedBy("this")
    private final Map<Record, TieredLog> running = new LinkedHashMap<>();

    @GuardedBy("this")
    private long heapBytes;

    IndexCache(Supplier<KafkaConfig> config, Loop loop) {
        this.config = config;
        this.loop = loop;
    }

    /**
     * Returns the result of a lookup, or else starts it and returns null. Its end is reported to the readers of the log.
     *
     * @param key its class determines that of the result
     * @throws ApiException if the lookup has just failed
     */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    <V extends Value> @Nullable V poll(
            Record key, TieredLog log, ReadPriority priority, Supplier<CompletableFuture<V>> lookup) {
        synchronized (this) {
            Entry entry = done.get(key);
            long nowMs = loop.nowMs();
            if (entry != null && nowMs < entry.expiryMs) {
                entry.usedMs = nowMs;
                if (entry.failure != null) {
                    throw entry.failure;
                }
                return (V) entry.value;
            }
            int limit = config.get().get(REMOTE_LOG_READER_MAX_PENDING_TASKS);
            if (running.replace(key, log) != null
                    || priority == ReadPriority.NONE
                    || running.size() >= (priority == ReadPriority.NOW ? limit : limit / 2)) {
                return null;
            }
            done.remove(key);
            heapBytes -= entry == null ? 0 : entry.heapBytes();
            running.put(key, log);
        }
        CompletableFuture.completedFuture(key)
                .thenCompose(started -> lookup.get())
                .whenComplete(loop.callback((V value, Throwable thrown) -> onEnd(key, value, thrown)));
        return null;
    }

    /** Returns a value that needs no lookup, and creates it if it is missing. */
    @SuppressWarnings("unchecked")
    synchronized <V extends Value> V keep(Record key, Supplier<V> create) {
        Entry entry = done.get(key);
        if (entry == null) {
            entry = new Entry();
            entry.value = create.get();
            add(key, entry);
        }
        entry.usedMs = loop.nowMs();
        return (V) Objects.requireNonNull(entry.value);
    }

    @GuardedBy("this")
    private void add(Record key, Entry entry) {
        evict();
        done.put(key, entry);
        heapBytes += entry.heapBytes();
    }

    private void onEnd(Record key, @Nullable Value value, @Nullable Throwable thrown) {
        Entry entry = new Entry();
        entry.value = value;
        entry.usedMs = loop.nowMs();
        if (thrown != null) {
            entry.failure = toError(thrown);
            entry.expiryMs = entry.usedMs + StoreReads.FAILURE_LIFETIME_MS;
        }
        TieredLog log;
        synchronized (this) {
            log = running.remove(key);
            add(key, entry);
        }
        if (log != null) {
            log.notifyReaders();
        }
    }

    /** Returns the error that readers get for a failed future. */
    static ApiException toError(Throwable thrown) {
        Throwable cause = Futures.cause(thrown);
        return cause instanceof ApiException error
                ? error
                : new ApiException(Errors.UNKNOWN_SERVER_ERROR, cause.toString(), cause);
    }

    @GuardedBy("this")
    private void evict() {
        long limit = Math.min(MAX_HEAP_BYTES, config.get().get(REMOTE_LOG_INDEX_FILE_CACHE_TOTAL_SIZE_BYTES));
        for (Iterator<Entry> entries = done.values().iterator(); heapBytes > limit; ) {
            Entry oldest = entries.next();
            if (heapBytes <= MAX_HEAP_BYTES && loop.nowMs() - oldest.usedMs < IN_USE_MS) {
                return;
            }
            entries.remove();
            heapBytes -= oldest.heapBytes();
        }
    }

    /** Makes a result that may be wrong expire like a failure. */
    synchronized void expire(Record key) {
        Entry entry = done.get(key);
        if (entry != null) {
            entry.expiryMs = Math.min(entry.expiryMs, loop.nowMs() + StoreReads.FAILURE_LIFETIME_MS);
        }
    }
}
