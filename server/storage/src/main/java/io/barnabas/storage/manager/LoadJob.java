package io.barnabas.storage.manager;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.TopicPartition;
import io.barnabas.storage.encryption.KeyUnavailableException;
import io.barnabas.storage.log.LoadCancelledException;
import io.barnabas.storage.log.LogLoader;
import io.barnabas.storage.log.UnifiedLog;
import java.io.IOException;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Loads one log. A postponed log takes several attempts. One thread at a time works on it, and {@code cancel} waits until that has stopped. */
final class LoadJob {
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

    boolean isCancelled() {
        return cancelled;
    }

    /**
     * Makes one attempt to load the log.
     *
     * @param progress receives the number of segments that remain to be recovered
     * @param onLoaded receives the log; after a cancellation the log is either not loaded or has been delivered here
     */
    synchronized UnifiedLog load(IntConsumer progress, Consumer<UnifiedLog> onLoaded) throws IOException {
        throwIfCancelled();
        LogLoader loader = loaders.loader(this);
        try {
            loader.begin();
            if (loader.hasLostEnd()) {
                hasLostRecords = true;
                directory.onLostEnd(topicPartition);
            }
            UnifiedLog log = recover(loader, progress);
            if (!hasLostRecords) {
                log.repair().onLoadedWithoutLoss();
            }
            hook.onLoaded(topicPartition);
            throwIfCancelled();
            loaded = true;
            onLoaded.accept(log);
            return log;
        } catch (KeyUnavailableException e) {
            abandon(loader);
            throw new LoadPostponedException(e);
        } catch (IOException | RuntimeException | Error e) {
            abandon(loader);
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
                directory.onLostRecords(topicPartition);
            }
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
            return !loaded;
        }
    }

    private void abandon(LogLoader loader) {
        try {
            loader.abandon();
        } catch (IOException e) {
            LOG.warn("Error while closing files of {}", topicPartition, e);
        }
    }
}
