package io.barnabas.storage.log.cleaner;

import io.barnabas.common.Time;
import io.barnabas.common.record.CorruptRecordException;
import io.barnabas.common.record.EmptiedBatch;
import io.barnabas.common.record.FileBatchCursor;
import io.barnabas.common.record.InvalidRecordException;
import io.barnabas.common.record.KeyHashes;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.compression.BufferSupplier;
import io.barnabas.storage.compaction.BatchEraser;
import io.barnabas.storage.compaction.NeededBatches;
import io.barnabas.storage.log.ReplacementAbortedException;
import io.barnabas.storage.log.RewritableLog;
import io.barnabas.storage.log.SegmentReplacement;
import io.barnabas.storage.log.index.CorruptIndexException;
import io.barnabas.storage.log.segment.LogSegment;
import io.barnabas.storage.log.segment.SegmentScan;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Writes single segments again: without the records of certain keys, or in another encryption. It swaps them as the log cleaner does,
 * and is limited to the cleaner's rate. Thread-safe. A log is rewritten or cleaned by one thread at a time, and its other users get a
 * {@link ReplacementAbortedException}, as after a truncation.
 */
public final class SegmentRewriter implements AutoCloseable {
    private static final int IO_BYTES = 256 * 1024;

    private final CountDownLatch closed = new CountDownLatch(1);
    private final RewriteQueue queue = new RewriteQueue();
    private final Throttler throttler;

    /**
     * The result of an erasure in one log.
     *
     * @param readBytes the number of bytes in which no key was found when they were read last
     * @param movesEnd see {@link BatchEraser#movesEnd}
     * @param left see {@link BatchEraser#left}
     */
    public record Erased(long readBytes, boolean movesEnd, BatchEraser.@Nullable Left left) {}

    /**
     * The result of a search for keys in a part of a log.
     *
     * @param nextOffset where the next part begins; -1 at the end of the log
     */
    public record Inspected(BatchEraser found, long readBytes, long nextOffset) {}

    public SegmentRewriter(double bytesPerSecond, Time time) {
        this.throttler = new Throttler(bytesPerSecond, time, this::pause);
    }

    RewriteQueue queue() {
        return queue;
    }

    /** Sets the rate limit to a new value of {@code log.cleaner.io.max.bytes.per.second}. */
    public void updateRate(double bytesPerSecond) {
        throttler.updateRate(bytesPerSecond);
    }

    /**
     * Removes the records with these keys below an offset, also those below the log start offset. Each segment that the log has afterwards
     * was read without a match, and no file of an older one is left. A running compaction is aborted, so that the next call succeeds. The
     * exception is {@link Erased#left}: a batch that cannot be rewritten stays, and so does a segment whose structure is damaged.
     *
     * @param onRemoved gets the number of records for each segment that is replaced
     * @throws ReplacementAbortedException if the log is being cleaned, truncated or closed, or the work is cancelled
     * @throws IOException if the disk fails, or has no space for the copy of a segment
     * @throws io.barnabas.storage.log.DiskFullException if the space runs out during a copy
     */
    public Erased erase(
            RewritableLog log, KeyHashes keys, long endOffset, BooleanSupplier cancelled, LongConsumer onRemoved)
            throws IOException {
        log.replacements().abort();
        try (SegmentReplacement replacement = log.replacements().begin()) {
            Pass pass = new Pass(log, replacement, cancelled);
            BatchEraser eraser =
                    new BatchEraser(keys.newMatcher(), endOffset, log.logEndOffset(), new BufferSupplier(4));
            long readBytes = 0;
            for (LogSegment listed : log.logSegments()) {
                if (listed.baseOffset() < endOffset && log.logSegments().contains(listed)) {
                    readBytes += pass.erase(listed, eraser, endOffset, onRemoved);
                }
            }
            replacement.unlinkDeleted();
            return new Erased(readBytes, eraser.movesEnd(), eraser.left());
        }
    }

    /**
     * Takes one step towards the encryption that the log's settings require. Returns false when there is none left.
     *
     * @throws ReplacementAbortedException if the log is being cleaned, truncated or closed
     * @throws IOException if the disk fails, or has no space for the copy of a segment
     * @throws io.barnabas.storage.log.DiskFullException if the space runs out during a copy
     */
    public boolean recode(RewritableLog log) throws IOException {
        log.encryption().updateKey();
        try (SegmentReplacement replacement = log.replacements().begin()) {
            LogSegment outdated = log.encryption().firstOutdated();
            if (outdated != null) {
                new Pass(log, replacement, () -> false).rewrite(outdated, batch -> {
                    batch.ensureValid();
                    return batch;
                });
            }
            replacement.unlinkDeleted();
            log.encryption().dropUnusedKey();
            return outdated != null;
        }
    }

    /**
     * Looks for keys in about {@code maxBytes} of a log. It changes nothing and is not throttled, like a consumer. It skips damage, which
     * must not keep the other records from being erased.
     */
    public static Inspected inspect(RewritableLog log, KeyHashes keys, long fromOffset, int maxBytes)
            throws IOException {
        BatchEraser eraser =
                new BatchEraser(keys.newMatcher(), Long.MAX_VALUE, log.logEndOffset(), new BufferSupplier(4));
        long readBytes = 0;
        for (LogSegment segment : log.logSegments().stream()
                .dropWhile(each -> log.segmentEndOffset(each) <= fromOffset)
                .toList()) {
            try {
                FileBatchCursor cursor = segment.translateOffset(fromOffset);
                for (; cursor != null; cursor = cursor.next() ? cursor : null) {
                    new SegmentScan(segment)
                            .throwIfLargeAndDamaged(
                                    cursor.position(), cursor.header().sizeInBytes());
                    RecordBatch batch = cursor.load(Integer.MAX_VALUE);
                    eraser.inspect(batch);
                    readBytes += batch.sizeInBytes();
                    if (readBytes >= maxBytes && batch.isValid() && batch.nextOffset() > fromOffset) {
                        return new Inspected(eraser, readBytes, batch.nextOffset());
                    }
                }
            } catch (CorruptRecordException | CorruptIndexException e) {
                eraser.leave(Math.max(fromOffset, segment.baseOffset()), e);
            }
        }
        return new Inspected(eraser, readBytes, -1);
    }

    private void pause(long ns) {
        try {
            var unused = closed.await(ns, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Aborts what is running, and all that follows. */
    @Override
    public void close() {
        closed.countDown();
    }

    /** The work on one log. */
    private final class Pass {
        private final RewritableLog log;
        private final SegmentReplacement replacement;
        private final CleaningGuard guard;
        private final SegmentBatches batches;
        /** The offset after the last batch that was read. */
        private long nextOffset;

        Pass(RewritableLog log, SegmentReplacement replacement, BooleanSupplier cancelled) {
            this.log = log;
            this.replacement = replacement;
            long logBytes = log.size();
            this.guard =
                    new CleaningGuard(replacement, () -> closed.getCount() == 0 || cancelled.getAsBoolean(), throttler);
            this.batches = new SegmentBatches(IO_BYTES, guard, () -> queue.giveWay(logBytes));
        }

        /** Erases the keys from one segment. Returns the bytes in which it has found no key. */
        long erase(LogSegment listed, BatchEraser eraser, long endOffset, LongConsumer onRemoved) throws IOException {
            try {
                NeededBatches needed = new NeededBatches(Math.min(endOffset, log.lastStableOffset()));
                if (!hasKeys(listed, eraser, needed)) {
                    return listed.size();
                }
                long before = eraser.matches();
                LogSegment copy = rewriteWithoutKeys(listed, eraser, needed);
                onRemoved.accept(eraser.matches() - before);
                if (!visit(copy, batch -> !eraser.inspect(batch))) {
                    throw new IllegalStateException(copy.logFile() + " still has an erased key");
                }
                return copy.size();
            } catch (CorruptRecordException
                    | InvalidRecordException
                    | CorruptIndexException
                    | IllegalArgumentException
                    | IllegalStateException e) {
                // Files that are truncated during a read look damaged. With the lock held, this cannot happen.
                replacement.ifNotAborted(() -> eraser.leave(Math.min(nextOffset, lastOffsetOf(listed)), e));
                replacement.discard();
                return 0;
            }
        }

        /** Whether the segment has one of the keys. It reads to the end in any case, to count the batches. */
        private boolean hasKeys(LogSegment segment, BatchEraser eraser, NeededBatches needed) throws IOException {
            boolean[] found = {false};
            visit(segment, batch -> {
                needed.count(batch);
                if (batch.count() == 0) {
                    // The log lacks its mark if Apache Kafka has copied it.
                    replacement.expectEmptyBatches();
                }
                found[0] = found[0] || eraser.inspect(batch);
                return true;
            });
            return found[0];
        }

        private LogSegment rewriteWithoutKeys(LogSegment segment, BatchEraser eraser, NeededBatches needed)
                throws IOException {
            replacement.rollIfActive(segment);
            replacement.expectEmptyBatches();
            return rewrite(segment, batch -> {
                boolean isNeeded = needed.isNeeded(batch);
                RecordBatch rest = eraser.erase(batch);
                return rest == null || (!isNeeded && EmptiedBatch.isErased(rest) && rest.isValid()) ? null : rest;
            });
        }

        private long lastOffsetOf(LogSegment segment) {
            return Math.max(segment.baseOffset(), log.segmentEndOffset(segment) - 1);
        }

        /**
         * Visits also batches with a wrong checksum, unless their header would harm the copy. A false offset would mislead its index and
         * the recovery of the swap, and a false time would stop retention.
         */
        private boolean visit(LogSegment segment, SegmentBatches.Visitor visitor) throws IOException {
            nextOffset = segment.baseOffset();
            List<LogSegment> all = log.logSegments();
            long end = segment == all.get(all.size() - 1) ? Long.MAX_VALUE : log.segmentEndOffset(segment);
            return batches.visitUnchecked(segment, 0, batch -> {
                if (batch.headerOffset() < nextOffset
                        || batch.lastOffset() < batch.headerOffset()
                        || batch.lastOffset() >= end
                        || (!batch.isValid()
                                && batch.maxTimestamp()
                                        > segment.maxTimestampSoFar().timestamp())) {
                    throw new CorruptRecordException("The header of a batch in " + segment.logFile() + " is damaged");
                }
                nextOffset = batch.nextOffset();
                return visitor.visit(batch);
            });
        }

        /**
         * Replaces a segment with a copy of its changed batches, and returns the copy.
         *
         * @param change returns null to leave a batch out
         */
        LogSegment rewrite(LogSegment segment, UnaryOperator<RecordBatch> change) throws IOException {
            if (!log.logDir().space().hasRoomForCopy(segment.size())) {
                throw new IOException("Log directory " + log.logDir() + " has no room for a copy of a segment");
            }
            replacement.rollIfActive(segment);
            // Recovery takes a gap at the end of an unflushed segment for lost records.
            long end = log.segmentEndOffset(segment);
            if (log.recoveryPoint() < end) {
                log.flush();
            }
            if (log.recoveryPoint() < end) {
                throw new ReplacementAbortedException("its segments could not be flushed");
            }
            CleanedSegment copy =
                    new CleanedSegment(replacement.create(segment.baseOffset()), ByteBuffer.allocate(IO_BYTES), guard);
            visit(segment, batch -> {
                RecordBatch changed = change.apply(batch);
                if (changed != null) {
                    copy.add(changed);
                }
                return true;
            });
            copy.addAborted(segment.txnIndex().allAbortedTxns());
            copy.finish(segment.lastModified());
            replacement.replace(copy.segment(), List.of(segment));
            return copy.segment();
        }
    }
}
