package io.barnabas.storage.manager;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.InternalTopics;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.storage.encryption.KeyUnavailableException;
import io.barnabas.storage.log.LoadCancelledException;
import io.barnabas.storage.log.LogLoader;
import io.barnabas.storage.log.UnifiedLog;
import java.io.IOException;
import java.util.Comparator;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads one log in two steps: a short check of its files, and reading them, perhaps much later. One thread at a time
 * works on it. {@code cancel} waits until this thread has stopped.
 */
final class LoadJob {
    /**
     * The order of logs that take long to read: first those that are requested, then the coordinators' topics, on which
     * many groups and transactions depend, then the shortest ones. A log that must be erased counts with its whole size,
     * and never as requested: it may take hours.
     */
    static final Comparator<LoadJob> ORDER = Comparator.comparing((LoadJob job) -> !job.prioritized || job.hasWork)
            .thenComparing(job -> !job.isInternal())
            .thenComparingLong(job -> job.unflushedBytes)
            .thenComparing(job -> job.topicPartition.topic())
            .thenComparingInt(job -> job.topicPartition.partition());

    private static final Logger LOG = LoggerFactory.getLogger("kafka.log.LogManager");

    /** Creates the loader when the loading starts, with the configuration of that moment. */
    @FunctionalInterface
    interface LoaderFactory {
        LogLoader loader(LoadJob job);
    }

    private final TopicPartition topicPartition;
    private final LogDirLoader directory;
    private final LoaderFactory loaders;
    private final LoadHook hook;

    /** Whether the log is requested. It may change only while the job is in no queue. */
    private boolean prioritized;

    private boolean hasWork;
    private long unflushedBytes;

    @GuardedBy("this")
    private @Nullable LogLoader loader;

    @GuardedBy("this")
    private boolean loaded;

    /** Whether any attempt has found records missing or damaged. The next one would not see that. */
    @GuardedBy("this")
    private boolean hasLostRecords;

    private volatile boolean cancelled;

    LoadJob(TopicPartition topicPartition, LogDirLoader directory, LoaderFactory loaders, LoadHook hook) {
        this.hook = hook;
        this.topicPartition = topicPartition;
        this.directory = directory;
        this.loaders = loaders;
    }

    TopicPartition topicPartition() {
        return topicPartition;
    }

    LogDirLoader directory() {
        return directory;
    }

    boolean isInternal() {
        return InternalTopics.contains(topicPartition.topic());
    }

    /** Marks the log as requested, which gives it priority. */
    void prioritize() {
        prioritized = true;
    }

    boolean isCancelled() {
        return cancelled;
    }

    /**
     * Runs the next step of the load. The first call checks the files, and also reads them if there is little to read. Otherwise
     * a second call reads them.
     *
     * @param longBytes the most bytes that the first call reads
     * @param progress receives the number of segments that remain to be recovered
     * @param onLoaded receives the log; after a cancellation the log is either not loaded or has been delivered here
     * @return null if there is a second step
     */
    synchronized @Nullable UnifiedLog step(long longBytes, IntConsumer progress, Consumer<UnifiedLog> onLoaded)
            throws IOException {
        try {
            throwIfCancelled();
            if (loader == null) {
                loader = loaders.loader(this);
                loader.begin();
                hasWork = hook.hasWork(topicPartition);
                unflushedBytes = loader.unflushedBytes() + (hasWork ? loader.sizeInBytes() : 0);
                if ((hasWork ? Long.MAX_VALUE : unflushedBytes) > longBytes) {
                    return null;
                }
            }
            UnifiedLog log = recover(loader, progress);
            if (!hasLostRecords) {
                log.repair().onLoadedWithoutLoss();
            }
            prepare(log);
            throwIfCancelled();
            loaded = true;
            onLoaded.accept(log);
            return log;
        } catch (KeyUnavailableException e) {
            abandon();
            throw new LoadPostponedException(e);
        } catch (IOException | RuntimeException | Error e) {
            abandon();
            throw e;
        }
    }

    @GuardedBy("this")
    private UnifiedLog recover(LogLoader loader, IntConsumer progress) throws IOException {
        loader.setProgressListener(progress);
        try {
            return loader.finish();
        } finally {
            progress.accept(0);
            if (loader.hasLostRecords()) {
                hasLostRecords = true;
                directory.onLostRecords();
            }
        }
    }

    private void prepare(UnifiedLog log) throws IOException {
        if (!hook.hasWork(topicPartition)) {
            return;
        }
        try {
            hook.prepare(log, this::isCancelled);
            throwIfCancelled();
        } catch (IOException | RuntimeException e) {
            // It may have changed the files of a directory that still counts as closed cleanly.
            try {
                log.close();
            } catch (ApiException closing) {
                // A full disk fails both. The log must still be tried again when there is room.
                e.addSuppressed(closing);
                log.lifecycle().closeHandlers();
            }
            throwIfCancelled();
            throw new LoadPostponedException(e);
        }
    }

    private void throwIfCancelled() throws LoadCancelledException {
        if (cancelled) {
            throw new LoadCancelledException("Loading " + topicPartition + " was cancelled");
        }
    }

    /**
     * Cancels the job and returns when no thread works on the log.
     *
     * @return false if it was loaded already
     */
    boolean cancel() {
        cancelled = true;
        synchronized (this) {
            if (!loaded) {
                abandon();
            }
            return !loaded;
        }
    }

    @GuardedBy("this")
    private void abandon() {
        if (loader != null) {
            try {
                loader.abandon();
            } catch (IOException e) {
                LOG.warn("Error while closing files of {}", topicPartition, e);
            }
            loader = null;
        }
    }
}
