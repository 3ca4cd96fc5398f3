package io.barnabas.storage.log;

import io.barnabas.common.record.CorruptRecordException;
import io.barnabas.common.record.FileBatchCursor;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.storage.log.segment.LogSegment;
import java.io.IOException;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds local records that are newer than the remote segments which seem to be their copies. Leader epochs tell which segments belong to a
 * log, but they repeat if a partition starts empty beside an old copy of ZooKeeper's files. Thread-safe.
 */
public final class CopyCheck {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.log.UnifiedLog");

    private final LocalLog local;
    private final LogOffsets offsets;
    private volatile LongUnaryOperator limits = offset -> Long.MAX_VALUE;
    private volatile LongSupplier seenEnd = () -> Long.MAX_VALUE;
    private volatile long conflictOffset = -1;

    CopyCheck(LocalLog local, LogOffsets offsets) {
        this.local = local;
        this.offsets = offsets;
    }

    /** For each offset, the latest timestamp that its remote segments allow. */
    public LongUnaryOperator limits() {
        return limits;
    }

    /** Sets the {@link #limits}. Any thread may call the function. */
    public void setLimits(LongUnaryOperator limits) {
        this.limits = limits;
    }

    /** The offset below which the broker has seen the copies in the store. A restored store lacks some that the metadata lists. */
    public LongSupplier seenEnd() {
        return seenEnd;
    }

    /** Sets the {@link #seenEnd}. Any thread may call the function, which must not block. */
    public void setSeenEnd(LongSupplier seenEnd) {
        this.seenEnd = seenEnd;
    }

    /** Whether the tier may decide about the local records below an offset. It waits for the disk. */
    public boolean passesBelow(long offset) {
        return local.segments().all().stream()
                .takeWhile(segment -> segment.baseOffset() < offset)
                .allMatch(this::passes);
    }

    /** Reads the headers of the segment's first and last batch. */
    boolean passes(LogSegment segment) {
        long first = Math.max(segment.baseOffset(), offsets.logStartOffset());
        long last = local.endOf(segment) - 1;
        return first > last || (passes(segment, first) && passes(segment, last));
    }

    private boolean passes(LogSegment segment, long offset) {
        try {
            FileBatchCursor cursor = segment.translateOffset(offset);
            RecordBatch batch = cursor == null ? null : cursor.header();
            if (batch == null || batch.count() == 0 || batch.maxTimestamp() <= limits.applyAsLong(batch.lastOffset())) {
                return true;
            }
            if (conflictOffset != batch.lastOffset()) {
                conflictOffset = batch.lastOffset();
                LOG.error("{} {}", local.logIdent(), problem());
            }
            return false;
        } catch (IOException | CorruptRecordException e) {
            // Retention has to pass damage, and to free space and file descriptors.
            LOG.debug("{} Could not read offset {}", local.logIdent(), offset, e);
            return true;
        }
    }

    /** Returns the last finding with its cure, as long as the log has that record. */
    public @Nullable String problem() {
        long offset = conflictOffset;
        return offset < Math.max(offsets.logStartOffset(), offsets.localStartOffset())
                ? null
                : "The record at offset " + offset
                        + " is newer than its remote segment, which must be from a former log"
                        + " of this partition. Retention keeps the local segments. Copy the records to a new topic, and"
                        + " delete this one.";
    }
}
