package io.barnabas.storage.log;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.InternalTopics;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.CorruptRecordException;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.storage.log.segment.LogSegment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes records at the start of a log: those that are too old or too many, and those below a requested offset. */
final class LogRetention {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.log.UnifiedLog");

    private final LogLock lock;
    private final LocalLog local;
    private final LogOffsets offsets;
    private final ProducerState producers;
    private final SegmentDeleter deleter;
    private final LogAppender appender;
    private final LogTier tier;

    LogRetention(
            LogLock lock,
            LocalLog local,
            LogOffsets offsets,
            ProducerState producers,
            SegmentDeleter deleter,
            LogAppender appender,
            LogTier tier) {
        this.tier = tier;
        this.appender = appender;
        this.lock = lock;
        this.local = local;
        this.offsets = offsets;
        this.producers = producers;
        this.deleter = deleter;
    }

    /** Raises the log start offset, at most to the high watermark. */
    void maybeIncrementLogStartOffset(long newStartOffset) {
        lock.lock();
        try {
            if (newStartOffset > offsets.highWatermark()) {
                throw new ApiException(
                        Errors.OFFSET_OUT_OF_RANGE,
                        "Cannot increment the log start offset to " + newStartOffset + " of partition "
                                + local.topicPartition() + " since it is larger than the high watermark "
                                + offsets.highWatermark());
            }
            if (newStartOffset <= offsets.logStartOffset()) {
                return;
            }
            offsets.raiseLogStartOffset(newStartOffset);
            LOG.info("{} Incremented log start offset to {}", local.logIdent(), newStartOffset);
        } catch (IOException e) {
            throw local.failed("Exception while increasing log start offset of " + local.topicPartition(), e);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Deletes segments from the oldest on, until one must stay. Segments below the log start offset are always deleted,
     * and others by size and age only if {@code cleanup.policy} contains delete.
     *
     * <p>While older records are in tiered storage, its expiry moves the log start. Local retention then deletes only copied segments.
     * A compacted log is also rolled when {@code max.compaction.lag.ms} is over.
     */
    int deleteOldSegments() throws IOException {
        LogConfig config = local.config();
        int deleted = 0;
        // Only the share coordinator knows which of its records are obsolete, whatever log.retention.bytes says.
        if (config.delete()
                && !InternalTopics.SHARE_GROUP_STATE.equals(
                        local.topicPartition().topic())) {
            deleted += deleteByTime(config.retentionMs(), false, this::deleteUnlessRemoteIsOlder);
            deleted += deleteBySize(config.retentionBytes(), this::deleteUnlessRemoteIsOlder);
        }
        if (local.isTierEnabled()) {
            Deletion locally = (shouldDelete, reason) -> deleteCopied(shouldDelete, "local " + reason);
            deleted += deleteByTime(config.localRetentionMs(), true, locally);
            deleted += deleteBySize(config.localRetentionBytes(), locally);
            if (offsets.hasRemoteRecords()) {
                // The disk may have been full, or the setting off.
                tier.keepEpochsBelow(offsets.localStartOffset());
            }
        }
        long start = offsets.logStartOffset();
        deleted += delete(segment -> local.endOf(segment) <= start, "log start offset " + start + " breach");
        if (config.compact()) {
            rollIfOverdue(config);
        }
        return deleted;
    }

    /**
     * Rolls the active segment, which compaction never touches, if appends do not: because none comes within the maximum lag (KIP-354),
     * or because they measure its age from a timestamp in the future.
     */
    private void rollIfOverdue(LogConfig config) throws IOException {
        long now = local.context().time().expiryTimeMs();
        lock.lock();
        try {
            LogSegment active = local.segments().last();
            if (local.isClosed() || active.size() == 0) {
                return;
            }
            long first = active.firstBatchTimestamp();
            long lagMs = first > now ? config.maxSegmentMs() : config.maxCompactionLagMs();
            // The segment itself must be old too. Otherwise a load of old records would cause one cleaning after the
            // other.
            if ((first > now || first < now - lagMs)
                    && Math.min(active.createdMs(), active.lastModified()) < now - lagMs) {
                appender.roll(local.logEndOffset());
            }
        } finally {
            lock.unlock();
        }
    }

    /** @param isLocal whether the tier keeps the records. Then a timestamp in the future does not keep a segment (KAFKA-20609) */
    private int deleteByTime(long retentionMs, boolean isLocal, Deletion deletion) throws IOException {
        if (retentionMs < 0) {
            return 0;
        }
        long now = local.context().time().expiryTimeMs();
        String reason =
                "log retention time " + retentionMs + "ms breach based on the largest record timestamp in the segment";
        return deletion.run(
                segment -> isLocal && segment.largestTimestamp() > now
                        ? now - segment.lastModified() > retentionMs
                        : now - segment.largestTimestamp() > retentionMs && !hasRecordSince(segment, now - retentionMs),
                reason);
    }

    /**
     * Whether the segment's last batch has a record from this time or later. This is a second check before a segment is deleted for its
     * age. The age comes from the time index, which has no checksum, so a damaged entry could make a new segment look old. The check is
     * skipped if the file itself was last written before this time.
     */
    private boolean hasRecordSince(LogSegment segment, long timestamp) {
        try {
            RecordBatch last =
                    segment.lastModified() < timestamp ? null : local.segments().lastBatchBelow(local.endOf(segment));
            return last != null && last.count() > 0 && last.maxTimestamp() >= Math.max(0, timestamp);
        } catch (IOException | CorruptRecordException e) {
            // Retention has to pass damage, and to free space and file descriptors.
            LOG.debug("{} Could not read the last batch of {}", local.logIdent(), segment, e);
            return false;
        }
    }

    private int deleteBySize(long retentionBytes, Deletion deletion) throws IOException {
        long[] surplus = {local.segments().sizeInBytes() - retentionBytes};
        if (retentionBytes < 0 || surplus[0] <= 0) {
            return 0;
        }
        return deletion.run(
                segment -> {
                    boolean shouldDelete = surplus[0] - segment.size() >= 0;
                    surplus[0] -= shouldDelete ? segment.size() : 0;
                    return shouldDelete;
                },
                "log retention size " + retentionBytes + " breach");
    }

    /**
     * Deletes segments for good, but only while no older records are in tiered storage. For example, the offsets 0 to 499 are only remote,
     * and the first local segment has 500 to 599. Deleting that segment would raise the log start offset to 600, and so discard the remote
     * records too.
     */
    private int deleteUnlessRemoteIsOlder(SegmentPredicate shouldDelete, String reason) throws IOException {
        return delete(segment -> !offsets.hasRemoteRecords() && shouldDelete.test(segment), reason);
    }

    /** Deletes segments that tiered storage has, and keeps the log start. If the active one is due, it is rolled so that it can be copied. */
    private int deleteCopied(SegmentPredicate shouldDelete, String reason) throws IOException {
        List<LogSegment> due;
        lock.lock();
        try {
            due = local.isClosed() ? List.of() : deletable(shouldDelete);
        } finally {
            lock.unlock();
        }
        if (due.isEmpty()) {
            return 0;
        }
        LogSegment active = local.segments().last();
        // The next steps wait for the disk, so they run without the lock. The log may be truncated or closed meanwhile,
        // which is why the conditions are checked again under the lock. The producer state and the leader epochs are
        // saved first, because they cannot be rebuilt from local batches once the segments are gone.
        List<LogSegment> copied = due.stream()
                .takeWhile(segment -> isCopied(segment) && tier.copyCheck().passes(segment))
                .toList();
        if (!copied.isEmpty()) {
            long end = local.endOf(copied.get(copied.size() - 1));
            tier.keepProducersAt(end);
            tier.keepEpochsBelow(end);
        }
        lock.lock();
        try {
            if (local.isClosed()
                    || !local.segments().all().containsAll(due)
                    || !copied.stream().allMatch(this::isCopied)) {
                return 0;
            }
            if (!copied.isEmpty()) {
                LOG.info("{} Deleting segments due to {}: {}", local.logIdent(), reason, copied);
                // First, so that a read which misses the files turns to the tier (KAFKA-16073).
                offsets.raiseLocalStartOffset(local.endOf(copied.get(copied.size() - 1)));
                local.removeSegments(copied);
                deleter.delete(copied);
            }
            if (due.contains(active)
                    && local.segments().first() == active
                    && local.segments().last() == active
                    && active.size() > 0) {
                appender.roll(local.logEndOffset());
            }
            return copied.size();
        } finally {
            lock.unlock();
        }
    }

    private boolean isCopied(LogSegment segment) {
        long end = Math.min(tier.copiedEnd(), tier.copyCheck().seenEnd().getAsLong());
        return tier.isCopying() && segment != local.segments().last() && local.endOf(segment) <= end;
    }

    /** Deletes segments from the oldest on, until the predicate keeps one. */
    private int delete(SegmentPredicate shouldDelete, String reason) throws IOException {
        lock.lock();
        try {
            // The files of a closed log must not change, because the next start relies on them.
            List<LogSegment> deletable = local.isClosed() ? List.of() : deletable(shouldDelete);
            if (deletable.isEmpty()) {
                return 0;
            }
            LOG.info("{} Deleting segments due to {}: {}", local.logIdent(), reason, deletable);
            if (deletable.size() == local.segments().size()) {
                // A log always has a segment to append to.
                local.roll(local.logEndOffset());
                producers.manager().updateMapEndOffset(local.logEndOffset());
                producers.snapshots().take(producers.manager(), false);
            }
            LogSegment last = deletable.get(deletable.size() - 1);
            long newStart =
                    requireNonNull(local.segments().higher(last.baseOffset())).baseOffset();
            // Move the start offset first, so that no new read begins in the deleted files.
            if (newStart > offsets.logStartOffset()) {
                offsets.raiseLogStartOffset(newStart);
            }
            if (local.isTierEnabled()) {
                offsets.forgetEpochsBelowStart();
            }
            local.removeSegments(deletable);
            deleter.delete(deletable);
            return deletable.size();
        } finally {
            lock.unlock();
        }
    }

    private List<LogSegment> deletable(SegmentPredicate shouldDelete) throws IOException {
        List<LogSegment> deletable = new ArrayList<>();
        for (LogSegment segment : local.segments().all()) {
            boolean lastAndEmpty = segment == local.segments().last() && segment.size() == 0;
            // Followers may still lack the records above the high watermark, so those must stay however old they are.
            // Deleting them would also raise the high watermark to the new log start offset. That would acknowledge
            // writes with acks=all which no follower has.
            if (lastAndEmpty || local.endOf(segment) > offsets.highWatermark() || !shouldDelete.test(segment)) {
                break;
            }
            deletable.add(segment);
        }
        return deletable;
    }

    /** One of the two ways to delete segments: for good, or only locally. */
    @FunctionalInterface
    private interface Deletion {
        int run(SegmentPredicate shouldDelete, String reason) throws IOException;
    }

    /** A predicate on a segment that may read its files. */
    @FunctionalInterface
    private interface SegmentPredicate {
        boolean test(LogSegment segment) throws IOException;
    }
}
