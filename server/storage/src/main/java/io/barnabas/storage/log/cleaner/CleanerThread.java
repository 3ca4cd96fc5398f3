package io.barnabas.storage.log.cleaner;

import io.barnabas.common.Time;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.record.compression.BufferSupplier;
import io.barnabas.storage.compaction.OffsetMap;
import io.barnabas.storage.log.DiskFullException;
import io.barnabas.storage.log.LogDir;
import io.barnabas.storage.log.ReplacementAbortedException;
import io.barnabas.storage.log.RewritableLog;
import io.barnabas.storage.log.SegmentReplacement;
import java.io.IOException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Does the work of one cleaner thread, one log at a time. A failure in one log does not stop the thread. */
public final class CleanerThread {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.log.LogCleaner");

    private final int id;
    private final CleanerManager manager;
    private final Supplier<CleanerSettings> settings;
    private final Throttler throttler;
    private final BooleanSupplier stopping;
    private final Time time;
    private final BufferSupplier buffers = new BufferSupplier(4);
    private volatile Cleaning.@Nullable Result lastResult;
    private volatile boolean dead;
    /** The directory that the thread works in; null between two rounds. */
    private volatile @Nullable LogDir visited;

    CleanerThread(
            int id,
            CleanerManager manager,
            Supplier<CleanerSettings> settings,
            Throttler throttler,
            BooleanSupplier stopping,
            Time time) {
        this.id = id;
        this.manager = manager;
        this.settings = settings;
        this.throttler = throttler;
        this.stopping = stopping;
        this.time = time;
    }

    /** The last cleaning, null before the first. Thread-safe. */
    Cleaning.@Nullable Result lastResult() {
        return lastResult;
    }

    /** Records that an {@link Error} has ended the thread. */
    void onDeath() {
        dead = true;
    }

    boolean isDead() {
        return dead;
    }

    /** Whether the thread works in a directory whose disk is stalled. Thread-safe. */
    boolean isBlocked() {
        LogDir dir = visited;
        return dir != null && dir.watch().state().isStalled();
    }

    /**
     * Cleans the dirtiest log, then does the retention of all compacted ones.
     *
     * @return whether to go on at once: a log was cleaned, or it waits for room now and so makes way for the next one
     */
    public boolean doWork() {
        CleanableLog cleanable = manager.takeFilthiest(dir -> visited = dir).orElse(null);
        boolean goesOn = cleanable != null && clean(cleanable);
        manager.forEachIdle(this::deleteOldSegments);
        visited = null;
        return goesOn;
    }

    private void deleteOldSegments(RewritableLog log) {
        visited = log.logDir();
        try {
            log.deleteOldSegments();
        } catch (ApiException e) {
            LOG.debug("Retention of {} ends with its log directory", log, e);
        } catch (RuntimeException e) {
            manager.markUncleanable(log, e);
        }
    }

    private boolean clean(CleanableLog cleanable) {
        RewritableLog log = cleanable.log();
        long usableBytes = log.logDir().space().lastRoom().usableBytes();
        try (SegmentReplacement replacement = log.replacements().begin()) {
            if (!manager.mayBeCleaned(log)) {
                return false;
            }
            clean(cleanable, replacement);
            manager.roomWaits().forget(log);
            return true;
        } catch (ReplacementAbortedException e) {
            LOG.info("The cleaning for partition {} is aborted: {}", log.topicPartition(), e.getMessage());
            return false;
        } catch (DiskFullException e) {
            return waitForRoom(log, usableBytes, e);
        } catch (ApiException e) {
            LOG.debug("The cleaning of {} ends with its log directory", log, e);
            return false;
        } catch (IOException e) {
            return onDiskFailure(log, usableBytes, e);
        } catch (RuntimeException e) {
            manager.markUncleanable(log, e);
            return false;
        } finally {
            manager.done(log);
        }
    }

    private void clean(CleanableLog cleanable, SegmentReplacement replacement) throws IOException {
        RewritableLog log = cleanable.log();
        CleaningGuard guard = new CleaningGuard(replacement, stopping, throttler);
        Cleaning.Result result;
        try {
            result = new Cleaning(
                            id,
                            cleanable,
                            replacement,
                            guard,
                            memory(),
                            () -> manager.holds().replicatedOffset(log),
                            time)
                    .clean();
        } catch (IOException | RuntimeException e) {
            // Files that are truncated or renamed during a read look damaged. With the lock held, this cannot happen.
            replacement.ifNotAborted(guard::throwIfAborted);
            throw e;
        }
        lastResult = result;
        manager.holds().onCleaned(log, result.stats().heldBytes(), time.milliseconds());
        // A truncation since the last replacement has already set the clean offset.
        replacement.ifNotAborted(() -> manager.cleaned(log, result.endOffset()));
        LOG.info(
                "[kafka-log-cleaner-thread-{}]: {}",
                id,
                CleaningReport.of(id, name(log), cleanable.firstDirtyOffset(), result));
        sayWhatWasInvalid(result);
    }

    private boolean onDiskFailure(RewritableLog log, long usableBytes, IOException failure) {
        if (!manager.mayBeCleaned(log)) {
            LOG.info("The cleaning for partition {} is aborted: its files were deleted", log.topicPartition());
            return false;
        }
        String where = "Failed to clean up log for " + log.topicPartition() + " in dir " + log.logDir();
        ApiException consequence = log.failed(where + " due to IOException", failure);
        if (consequence instanceof DiskFullException full) {
            return waitForRoom(log, usableBytes, full);
        }
        LOG.error("{}", consequence.getMessage());
        return false;
    }

    private boolean waitForRoom(RewritableLog log, long usableBytes, DiskFullException cause) {
        LOG.warn("The cleaning of {} begins again later. {}", log.topicPartition(), cause.getMessage());
        manager.roomWaits().add(log, usableBytes, String.valueOf(cause.getMessage()));
        return true;
    }

    private void sayWhatWasInvalid(Cleaning.Result result) {
        long invalid = result.stats().invalidMessagesRead();
        if (invalid > 0) {
            LOG.warn("[kafka-log-cleaner-thread-{}]: \tFound {} invalid messages during compaction.", id, invalid);
        }
    }

    /** Creates the memory for one cleaning. The map's memory grows with its keys, and is released after the cleaning. */
    private Cleaning.CleanerMemory memory() {
        CleanerSettings now = settings.get();
        ThreadLocalRandom random = ThreadLocalRandom.current();
        OffsetMap map = new OffsetMap(
                now.mapBytesPerThread(), now.dedupeBufferLoadFactor(), random.nextLong(), random.nextLong());
        return new Cleaning.CleanerMemory(map, now.ioBytesPerThread(), buffers);
    }

    private static String name(RewritableLog log) {
        return log.directory().getFileName().toString();
    }
}
