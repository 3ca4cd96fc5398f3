package io.barnabas.server.replica.logs;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.FileRecords;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.Records;
import io.barnabas.storage.log.FetchIsolation;
import io.barnabas.storage.log.PartitionLog;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.manager.LogManager;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.Consumer;

/** Copies a log to another log directory and replaces it with the copy. */
final class UnifiedLogMove implements LogMove {
    private static final long NOT_TRUNCATED = Long.MAX_VALUE;

    private final LogManager logManager;
    private final UnifiedLog present;
    private final UnifiedLog future;
    private final Consumer<PartitionLog> onMoved;
    /** The lowest offset that the present log was truncated to and the copy was not. */
    private long truncatedTo = NOT_TRUNCATED;

    /** @param onMoved receives the copy when it takes the place of the present log */
    UnifiedLogMove(LogManager logManager, UnifiedLog present, UnifiedLog future, Consumer<PartitionLog> onMoved) {
        this.logManager = logManager;
        this.present = present;
        this.future = future;
        this.onMoved = onMoved;
        present.truncation().takeLowestOffset();
    }

    @Override
    public MemoryRecords read(int maxBytes) {
        long from = future.logEndOffset();
        if (from >= present.logEndOffset() || from < present.localStartOffset()) {
            return MemoryRecords.EMPTY;
        }
        try {
            Records records =
                    present.read(from, maxBytes, FetchIsolation.LOG_END, true).records();
            return whole(records instanceof FileRecords file ? file.toMemory() : (MemoryRecords) records);
        } catch (ApiException e) {
            // Retention or a truncation has removed the offset. The next append starts at the log's start.
            if (e.error() == Errors.OFFSET_OUT_OF_RANGE || e.error() == Errors.OFFSET_MOVED_TO_TIERED_STORAGE) {
                return MemoryRecords.EMPTY;
            }
            throw e;
        } catch (EOFException e) {
            // The log was truncated meanwhile. The next append handles it.
            return MemoryRecords.EMPTY;
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + present, e);
        }
    }

    /** Returns the records without an incomplete batch at the end. */
    private static MemoryRecords whole(MemoryRecords records) {
        int valid = records.validBytes();
        return valid == records.sizeInBytes()
                ? records
                : new MemoryRecords(records.buffer().slice(0, valid));
    }

    @Override
    public int append(MemoryRecords records) {
        if (isTruncated()) {
            // What was read may have records that the log does not have any more.
            truncateCopy();
            return 0;
        }
        if (future.logEndOffset() < present.localStartOffset()) {
            restartCopy();
            return 0;
        }
        if (records.sizeInBytes() == 0) {
            return 0;
        }
        RecordBatch first = records.firstBatch();
        long end = future.logEndOffset();
        if (first.baseOffset() < end) {
            if (future.logStartOffset() != end || first.lastOffset() < end) {
                return 0;
            }
            // The log starts inside this batch (DeleteRecords), and only the whole batch can be copied.
            future.truncateFullyAndStartAt(first.baseOffset());
        }
        future.appendAsFollower(records);
        return records.sizeInBytes();
    }

    /** Empties the copy. It gets the leader epochs and producers of the records that are only in tiered storage. */
    private void restartCopy() {
        long start = present.logStartOffset();
        if (start >= present.localStartOffset()) {
            future.truncateFullyAndStartAt(start);
            return;
        }
        try {
            future.startFromTier(start, present.tier().start());
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + present, e);
        }
    }

    /** Whether the log was truncated since the last append to the copy. */
    private boolean isTruncated() {
        truncatedTo = Math.min(truncatedTo, present.truncation().takeLowestOffset());
        return truncatedTo != NOT_TRUNCATED;
    }

    private void truncateCopy() {
        if (truncatedTo <= future.localStartOffset()) {
            restartCopy();
        } else if (truncatedTo < future.logEndOffset()) {
            future.truncateTo(truncatedTo);
        }
        truncatedTo = NOT_TRUNCATED;
    }

    @Override
    public void flush() {
        future.flush();
    }

    @Override
    public boolean maybeFinish() {
        if (isTruncated() || future.logEndOffset() != present.logEndOffset()) {
            return false;
        }
        // The copy has the epochs of its batches already.
        present.leaderEpochCache().epochEntries().stream()
                .dropWhile(future.leaderEpochCache().epochEntries()::contains)
                .forEach(entry -> future.assignEpochStartOffset(entry.epoch(), entry.startOffset()));
        future.updateConfig(present.config());
        future.updateHighWatermark(present.highWatermark());
        future.maybeIncrementLogStartOffset(present.logStartOffset());
        future.tier().copyCheck().setLimits(present.tier().copyCheck().limits());
        future.tier().copyCheck().setSeenEnd(present.tier().copyCheck().seenEnd());
        future.tier().setCopiedEnd(present.tier().copiedEnd(), future.truncations());
        present.truncation().passDoubtTo(future.truncation());
        present.repair().passMarkTo(future.repair());
        // The original may have been on the device for months. A power failure must not take that back.
        flush();
        logManager.replaceCurrentWithFutureLog(future, () -> onMoved.accept(future));
        return true;
    }

    @Override
    public long lag() {
        return Math.max(0, present.logEndOffset() - future.logEndOffset());
    }

    @Override
    public void abandon() {
        logManager.abandonFutureLog(present.topicPartition());
    }

    @Override
    public String directory() {
        return future.logDir().path().toString();
    }
}
