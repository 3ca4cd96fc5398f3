package io.barnabas.storage.log.epoch;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.TopicPartition;
import io.barnabas.storage.log.checkpoint.LeaderEpochCheckpoint;
import io.barnabas.storage.space.NoSpace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The leader epochs of a log and where each starts, ascending in both (KIP-101).
 *
 * <p>Replicas use them to find where their logs diverge. Only one leader writes in an epoch, so two logs that have the same epoch at an
 * offset have the same record there. For example, the leader has epoch 4 from offset 0 and epoch 5 from 100, and a follower has epoch 4 up
 * to 120. The follower learns that epoch 4 ends at 100, and truncates there. A missing or wrong entry makes it keep records that the leader
 * lacks, or remove committed ones.
 *
 * <p>A change is written to the checkpoint file at once, but only {@link #flush} forces it to the device. The log calls it before it moves
 * its recovery point. After a crash, recovery reads the epochs above that point from the batches.
 *
 * <p>Reads are safe from any thread.
 */
public final class LeaderEpochFileCache {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.server.epoch.LeaderEpochFileCache");

    private final TopicPartition topicPartition;
    private final LeaderEpochCheckpoint checkpoint;
    private final @Nullable ReentrantLock logLock;
    private volatile List<EpochEntry> epochs;

    @GuardedBy("this")
    private long changes;

    /** How many of the {@link #changes} have been forced to the device. */
    @GuardedBy("this")
    private long flushedChanges;

    /** Whether the file differs from the entries in memory, because the disk was full or {@link #onLoaded} has dropped entries. */
    @GuardedBy("this")
    private boolean stale;

    /** Reads a checkpoint file that belongs to no open log. */
    public LeaderEpochFileCache(TopicPartition topicPartition, LeaderEpochCheckpoint checkpoint) throws IOException {
        this(topicPartition, checkpoint, null);
    }

    /** Reads the checkpoint file of the log that has this lock. Entries that contradict later ones are dropped. */
    public LeaderEpochFileCache(
            TopicPartition topicPartition, LeaderEpochCheckpoint checkpoint, @Nullable ReentrantLock logLock)
            throws IOException {
        this.logLock = logLock;
        this.topicPartition = topicPartition;
        this.checkpoint = checkpoint;
        List<EpochEntry> read = new ArrayList<>();
        for (LeaderEpochCheckpoint.Line line : checkpoint.read()) {
            EpochEntry entry = new EpochEntry(line.epoch(), line.startOffset());
            removeContradicting(read, entry);
            read.add(entry);
        }
        epochs = List.copyOf(read);
    }

    /**
     * Notes that {@code epoch} starts at {@code startOffset}; does nothing if that epoch is already the latest.
     *
     * @throws IllegalArgumentException if the epoch or the offset is negative
     */
    public synchronized void assign(int epoch, long startOffset) throws IOException {
        assert mayChange();
        if (epoch < 0 || startOffset < 0) {
            throw new IllegalArgumentException(
                    "Received invalid partition leader epoch entry " + epoch + " at offset " + startOffset);
        }
        List<EpochEntry> now = epochs;
        EpochEntry latest = now.isEmpty() ? null : now.get(now.size() - 1);
        if (latest != null && latest.epoch() == epoch && startOffset >= latest.startOffset()) {
            if (stale) {
                replace(now);
            }
            return;
        }
        List<EpochEntry> next = new ArrayList<>(now);
        EpochEntry entry = new EpochEntry(epoch, startOffset);
        if (removeContradicting(next, entry) > 1) {
            LOG.warn(
                    "[LeaderEpochCache {}] New epoch entry {} caused truncation of conflicting entries of {}.",
                    topicPartition,
                    entry,
                    now);
        }
        next.add(entry);
        replace(next);
    }

    /** The latest epoch, or empty. */
    public OptionalInt latestEpoch() {
        List<EpochEntry> now = epochs;
        return now.isEmpty()
                ? OptionalInt.empty()
                : OptionalInt.of(now.get(now.size() - 1).epoch());
    }

    /** All entries, ascending. */
    public List<EpochEntry> epochEntries() {
        return epochs;
    }

    /** The epoch that wrote {@code offset}, or empty. */
    public OptionalInt epochForOffset(long offset) {
        OptionalInt found = OptionalInt.empty();
        for (EpochEntry entry : epochs) {
            if (entry.startOffset() > offset) {
                break;
            }
            found = OptionalInt.of(entry.epoch());
        }
        return found;
    }

    /**
     * Finds the end offset of {@code requestedEpoch}.
     *
     * <ul>
     *   <li>It is the latest epoch: it ends at the end of the log.
     *   <li>The epoch is greater than all known ones, or none is known: undefined.
     *   <li>The epoch is smaller than all known ones: the requested epoch and the start of the first known one.
     *   <li>Otherwise: the largest epoch not greater, and the start of the next one.
     * </ul>
     */
    public EpochEndOffset endOffsetFor(int requestedEpoch, long logEndOffset) {
        List<EpochEntry> now = epochs;
        if (requestedEpoch < 0 || now.isEmpty()) {
            return EpochEndOffset.UNDEFINED;
        }
        if (now.get(now.size() - 1).epoch() == requestedEpoch) {
            return new EpochEndOffset(requestedEpoch, logEndOffset);
        }
        int floor = requestedEpoch;
        for (EpochEntry entry : now) {
            if (entry.epoch() > requestedEpoch) {
                return new EpochEndOffset(floor, entry.startOffset());
            }
            floor = entry.epoch();
        }
        return EpochEndOffset.UNDEFINED;
    }

    /** Drops the epochs that start at {@code endOffset} or above: the log now ends there. */
    public synchronized void truncateFromEnd(long endOffset) throws IOException {
        assert mayChange();
        List<EpochEntry> next = new ArrayList<>(epochs);
        if (next.removeIf(entry -> entry.startOffset() >= endOffset)) {
            replace(next);
        }
    }

    /** Drops the epochs that end at {@code startOffset} or below: the log now starts there. */
    public synchronized void truncateFromStart(long startOffset) throws IOException {
        assert mayChange();
        List<EpochEntry> next = new ArrayList<>(epochs);
        if (raiseStart(next, startOffset)) {
            replace(next);
        }
    }

    /** Brings the file up to date, or deletes it if the disk is too full for that. The next load then finds the epochs in the batches. */
    public synchronized void writeOrDelete() throws IOException {
        assert mayChange();
        if (stale) {
            replace(epochs);
        }
        if (stale) {
            checkpoint.delete();
        }
    }

    /** Cuts ascending entries off below the offset. Returns whether they have changed. */
    public static boolean raiseStart(List<EpochEntry> entries, long startOffset) {
        boolean changes = !entries.isEmpty() && entries.get(0).startOffset() < startOffset;
        EpochEntry covering = null;
        while (!entries.isEmpty() && entries.get(0).startOffset() <= startOffset) {
            covering = entries.remove(0);
        }
        if (covering != null) {
            entries.add(0, new EpochEntry(covering.epoch(), startOffset));
        }
        return changes;
    }

    /**
     * Drops the epochs outside a log that has just been loaded, without a write: the file is only brought up to date
     * when
     * something is appended. A start after a clean stop changes nothing on disk.
     */
    public synchronized void onLoaded(long startOffset, long endOffset) {
        assert mayChange();
        List<EpochEntry> next = new ArrayList<>(epochs);
        next.removeIf(entry -> entry.startOffset() >= endOffset);
        boolean cut = next.size() < epochs.size();
        stale |= raiseStart(next, startOffset) || cut;
        epochs = List.copyOf(next);
    }

    /** Replaces all epochs with these, which must be ascending. */
    public synchronized void restore(List<EpochEntry> entries) throws IOException {
        assert mayChange();
        replace(entries);
    }

    /** Drops all epochs. */
    public synchronized void clearAndFlush() throws IOException {
        assert mayChange();
        replace(List.of());
        flush();
    }

    /** Returns when all earlier changes are on the device. Several threads may flush at once. */
    public void flush() throws IOException {
        long covered;
        synchronized (this) {
            if (flushedChanges == changes) {
                return;
            }
            if (stale) {
                write(epochs);
                stale = false;
            }
            covered = changes;
        }
        // The fsync does not hold the monitor, so that appends need not wait for it. The changes count as flushed
        // only afterwards. Otherwise a second flush would return at once, and its caller would move the recovery
        // point while this fsync can still fail.
        checkpoint.flush();
        synchronized (this) {
            flushedChanges = Math.max(flushedChanges, covered);
        }
    }

    /** Follows a rename of the partition's directory that has already happened. */
    public void updateParent(Path partitionDirectory) {
        assert mayChange();
        checkpoint.updateParent(partitionDirectory);
    }

    private boolean mayChange() {
        return logLock == null || logLock.isHeldByCurrentThread();
    }

    @GuardedBy("this")
    private void replace(List<EpochEntry> next) throws IOException {
        epochs = List.copyOf(next);
        changes++;
        stale = false;
        try {
            write(next);
        } catch (IOException e) {
            if (!NoSpace.isIn(e)) {
                throw e;
            }
            // The batches contain the same epochs, and no recovery point moves before the file is written.
            stale = true;
            LOG.warn(
                    "[LeaderEpochCache {}] Could not write the leader epochs: {}. Retrying later",
                    topicPartition,
                    e.getMessage());
        }
    }

    private void write(List<EpochEntry> next) throws IOException {
        List<LeaderEpochCheckpoint.Line> lines = new ArrayList<>(next.size());
        next.forEach(entry -> lines.add(new LeaderEpochCheckpoint.Line(entry.epoch(), entry.startOffset())));
        checkpoint.write(lines);
    }

    private static int removeContradicting(List<EpochEntry> entries, EpochEntry next) {
        int removed = 0;
        while (!entries.isEmpty()) {
            EpochEntry last = entries.get(entries.size() - 1);
            if (last.epoch() < next.epoch() && last.startOffset() < next.startOffset()) {
                break;
            }
            entries.remove(entries.size() - 1);
            removed++;
        }
        return removed;
    }
}
