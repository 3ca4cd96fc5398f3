package io.barnabas.storage.log.cleaner;

import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.storage.log.LogDir;
import io.barnabas.storage.log.RewritableLog;
import io.barnabas.storage.log.segment.LogSegment;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.NoSuchFileException;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Chooses the next log to clean, and tracks the logs that are being cleaned or cannot be cleaned. Thread-safe. It has no lock, which a thread could hold while its disk hangs. */
final class CleanerManager {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.log.LogCleaner");

    private final Logs logs;
    private final CleanerCheckpoints checkpoints;
    private final Time time;
    private final Set<RewritableLog> inProgress = ConcurrentHashMap.newKeySet();
    /** The logs whose cleaning has failed. */
    private final Set<RewritableLog> uncleanable = ConcurrentHashMap.newKeySet();

    private final RoomWaits roomWaits;

    private volatile TombstoneHolds holds = TombstoneHolds.withoutReplicas();
    private volatile double dirtiestRatio;
    private volatile long maxCompactionDelayMs;
    private volatile long lastRunMs;

    /** The broker's logs, as they are now. */
    interface Logs {
        /** The logs that the cleaner may work on. */
        Collection<? extends RewritableLog> all();

        /** Whether the broker serves this log. */
        boolean serves(RewritableLog log);

        /** The future logs, which will replace current logs. The cleaner skips those current logs until then. */
        Collection<? extends RewritableLog> future();
    }

    CleanerManager(Logs logs, CleanerCheckpoints checkpoints, Time time) {
        this.logs = logs;
        this.checkpoints = checkpoints;
        this.time = time;
        this.roomWaits = new RoomWaits(time);
        this.lastRunMs = time.milliseconds();
    }

    TombstoneHolds holds() {
        return holds;
    }

    RoomWaits roomWaits() {
        return roomWaits;
    }

    void useHolds(TombstoneHolds newHolds) {
        holds = newHolds;
    }

    /** The dirty ratio of the dirtiest log when the cleaner last looked for work, 0 to 1. Thread-safe. */
    double dirtiestRatio() {
        return dirtiestRatio;
    }

    /** The most by which a log exceeded {@code max.compaction.lag.ms} when the cleaner last looked for work. Thread-safe. */
    long maxCompactionDelayMs() {
        return maxCompactionDelayMs;
    }

    /** Milliseconds since a cleaner thread looked for work. Thread-safe. */
    long msSinceLastRun() {
        return time.milliseconds() - lastRunMs;
    }

    /** Logs that cannot be cleaned. Thread-safe. */
    Collection<RewritableLog> uncleanable() {
        return Collections.unmodifiableSet(uncleanable);
    }

    /**
     * The dirtiest log of those that are due, now in progress until {@link #done}. Logs whose last copy did not fit come after all others.
     *
     * @param onVisit receives each directory before it is accessed, and that of the result last
     */
    Optional<CleanableLog> takeFilthiest(Consumer<LogDir> onVisit) {
        lastRunMs = time.milliseconds();
        long now = time.expiryTimeMs();
        double dirtiest = 0;
        long maxDelayMs = 0;
        CleanableLog filthiest = null;
        uncleanable.removeIf(log -> !isServed(log));
        holds.forgetIf(log -> !isServed(log) || !log.config().compact());
        holds.updateGauges();
        roomWaits.forgetIf(log -> !mayBeCleaned(log) || uncleanable.contains(log));
        for (RewritableLog log : logs.all()) {
            if (isFree(log)) {
                onVisit.accept(log.logDir());
                CleanableLog candidate = lookAt(log, now);
                if (candidate == null || !isDue(candidate, now)) {
                    roomWaits.forget(log);
                } else if (roomWaits.mayTry(log) && (filthiest == null || comesBefore(candidate, filthiest))) {
                    filthiest = candidate;
                }
                if (candidate != null) {
                    dirtiest = Math.max(dirtiest, candidate.cleanableRatio());
                    maxDelayMs = Math.max(maxDelayMs, candidate.compactionDelayMs());
                }
            }
        }
        dirtiestRatio = dirtiest;
        maxCompactionDelayMs = maxDelayMs;
        return filthiest == null ? Optional.empty() : take(filthiest.log(), now, onVisit);
    }

    private boolean comesBefore(CleanableLog one, CleanableLog other) {
        boolean otherWaits = roomWaits.contains(other.log());
        return roomWaits.contains(one.log()) == otherWaits ? one.cleanableRatio() > other.cleanableRatio() : otherWaits;
    }

    /** Looks at the log again when it is taken, because another thread may have cleaned it meanwhile. */
    private Optional<CleanableLog> take(RewritableLog log, long now, Consumer<LogDir> onVisit) {
        if (!inProgress.add(log)) {
            return takeFilthiest(onVisit);
        }
        onVisit.accept(log.logDir());
        Optional<CleanableLog> taken = Optional.ofNullable(lookAt(log, now)).filter(again -> isDue(again, now));
        if (taken.isEmpty()) {
            done(log);
        }
        return taken;
    }

    private boolean isDue(CleanableLog cleanable, long now) {
        return (holds.poll(cleanable, now) || cleanable.isDue()) && cleanable.totalBytes() > 0;
    }

    private @Nullable CleanableLog lookAt(RewritableLog log, long now) {
        try {
            return CleanableLog.of(log, firstDirtyOffset(log), now);
        } catch (NoSuchFileException e) {
            LOG.debug("The cleaning of {} waits", log, log.failed("Error while looking at " + log, e));
            return null;
        } catch (ClosedChannelException e) {
            LOG.debug("A segment of {} was deleted while the cleaner looked at it", log, e);
            return null;
        } catch (IOException | RuntimeException e) {
            if (isServed(log)) {
                markUncleanable(log, e);
            }
            return null;
        }
    }

    /** Runs the work for each idle compacted log, which is in progress meanwhile. */
    void forEachIdle(Consumer<RewritableLog> work) {
        for (RewritableLog log : logs.all()) {
            if (isFree(log) && inProgress.add(log)) {
                try {
                    work.accept(log);
                } finally {
                    done(log);
                }
            }
        }
    }

    private boolean isFree(RewritableLog log) {
        return mayBeCleaned(log)
                && !inProgress.contains(log)
                && !uncleanable.contains(log)
                && !log.logDir().watch().state().isStalled();
    }

    /** Whether the log may still be cleaned: it is compacted, online, served, not waiting for its key, and not moving. */
    boolean mayBeCleaned(RewritableLog log) {
        return log.config().compact()
                && !log.logDir().isOffline()
                // A segment that is made of those around a gap would hide it.
                && !log.hasGaps()
                && !(log.config().encrypted() && log.encryption().masterKey().isEmpty())
                && isServed(log)
                && !isMoving(log.topicPartition());
    }

    private boolean isServed(RewritableLog log) {
        return logs.serves(log);
    }

    private boolean isMoving(TopicPartition tp) {
        for (RewritableLog future : logs.future()) {
            if (future.topicPartition().equals(tp)) {
                return true;
            }
        }
        return false;
    }

    /** Marks the log as no longer in progress. */
    void done(RewritableLog log) {
        inProgress.remove(log);
    }

    /** Checkpoints that the log is clean below this offset. */
    void cleaned(RewritableLog log, long endOffset) {
        checkpoints.put(log.logDir(), log.topicPartition(), endOffset);
    }

    /** Excludes the log from cleaning until the next start. */
    void markUncleanable(RewritableLog log, Exception reason) {
        LOG.warn(
                "Unexpected exception thrown when cleaning log {}. Marking its partition ({}) as uncleanable",
                log,
                log.topicPartition(),
                reason);
        uncleanable.add(log);
    }

    /** Partitions whose logs cannot be cleaned. */
    Set<TopicPartition> uncleanablePartitions() {
        Set<TopicPartition> partitions = new HashSet<>();
        uncleanable.forEach(log -> partitions.add(log.topicPartition()));
        return partitions;
    }

    private long firstDirtyOffset(RewritableLog log) {
        TopicPartition tp = log.topicPartition();
        long start = log.localStartOffset();
        OptionalLong known = checkpoints.get(log.logDir(), tp);
        if (known.isEmpty()) {
            return start;
        }
        long offset = known.getAsLong();
        if (offset < start) {
            if (!log.config().delete()) {
                LOG.warn(
                        "Resetting first dirty offset of {} to log start offset {} since the checkpointed offset {} is "
                                + "invalid.",
                        tp,
                        start,
                        offset);
            }
        } else if (offset > log.logEndOffset()) {
            LOG.warn(
                    "The last checkpoint dirty offset for partition {} is {}, which is larger than the log end offset"
                            + " {}. Cleaning starts again at offset {}.",
                    tp,
                    offset,
                    log.logEndOffset(),
                    start);
        } else {
            return offset;
        }
        checkpoints.put(log.logDir(), tp, start);
        return start;
    }

    /** Lowers the first dirty offset of a truncated log to the start of its active segment, if it is above that. */
    void onTruncated(RewritableLog log) {
        holds.forget(log);
        List<LogSegment> segments = log.logSegments();
        long active = segments.get(segments.size() - 1).baseOffset();
        OptionalLong known = checkpoints.get(log.logDir(), log.topicPartition());
        if (known.isPresent() && known.getAsLong() > active) {
            checkpoints.put(log.logDir(), log.topicPartition(), active);
        }
    }

    void forget(TopicPartition tp, LogDir dir) {
        checkpoints.remove(dir, tp);
    }

    /** Passes the cleaned offset to the copy of a moved log. It still holds, because the original was not cleaned during the move. */
    void onMoved(RewritableLog from, RewritableLog to) {
        OptionalLong known = checkpoints.get(from.logDir(), from.topicPartition());
        checkpoints.remove(from.logDir(), from.topicPartition());
        if (known.isPresent()) {
            checkpoints.put(to.logDir(), to.topicPartition(), known.getAsLong());
        }
    }
}
