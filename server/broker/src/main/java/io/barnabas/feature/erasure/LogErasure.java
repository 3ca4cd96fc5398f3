package io.barnabas.feature.erasure;

import io.barnabas.common.Time;
import io.barnabas.common.Uuid;
import io.barnabas.common.record.KeyHashes;
import io.barnabas.metadata.Erasure.Receipt;
import io.barnabas.storage.compaction.BatchEraser;
import io.barnabas.storage.log.ReplacementAbortedException;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.log.cleaner.SegmentRewriter;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One erasure in this broker's log of one partition. One thread at a time erases, and any thread may read the state. */
final class LogErasure {
    private static final Logger LOG = LoggerFactory.getLogger(LogErasure.class);
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(10);
    private static final int MAX_PROBLEM_CHARS = 300;

    private final AtomicLong removed;
    private volatile @Nullable Proof proof;
    private volatile String problem = "";
    private volatile long failedNs;

    /**
     * A log in which no key was found.
     *
     * @param truncations see {@link UnifiedLog#truncations}
     * @param highWatermark the high watermark before the log was read. Records above it may have been replaced or added
     *     since
     * @param logEnd the log end offset at the same time
     * @param blockedAtEnd the log end offset if the last record had to stay; else -1
     * @param left records that could not be rewritten; null if there are none
     */
    private record Proof(
            UnifiedLog log,
            int truncations,
            long highWatermark,
            long logEnd,
            long readBytes,
            long confirmedMs,
            long blockedAtEnd,
            BatchEraser.@Nullable Left left) {
        /** Whether the reason for an incomplete erasure has gone. */
        boolean isUnblocked() {
            return (blockedAtEnd >= 0 && blockedAtEnd != log.logEndOffset())
                    || (left != null && left.offset() < log.logSegments().get(0).baseOffset());
        }
    }

    /**
     * Creates the state of a log that has not been read yet.
     *
     * @param removedBefore the number of records that earlier runs of this broker have removed
     */
    LogErasure(long removedBefore) {
        this.removed = new AtomicLong(removedBefore);
    }

    /**
     * Removes the records of the keys from the log, and keeps the result or the failure.
     *
     * @param endOffset records from here on stay
     */
    void erase(
            Uuid id,
            UnifiedLog log,
            KeyHashes keys,
            long endOffset,
            SegmentRewriter rewriter,
            BooleanSupplier cancelled,
            Time time)
            throws IOException {
        int truncations = log.truncations();
        long highWatermark = log.highWatermark();
        long logEnd = log.logEndOffset();
        try {
            SegmentRewriter.Erased erased = rewriter.erase(log, keys, endOffset, cancelled, removed::addAndGet);
            proof = new Proof(
                    log,
                    truncations,
                    highWatermark,
                    logEnd,
                    erased.readBytes(),
                    time.milliseconds(),
                    erased.movesEnd() ? logEnd : -1,
                    erased.left());
            problem = "";
            LOG.info("Erasure {} has removed {} records from {}", id, removed.get(), log.directory());
            if (erased.left() != null) {
                LOG.warn(
                        "Erasure {} gets no receipt for {}. {}",
                        id,
                        log.directory(),
                        erased.left().sentence());
            }
        } catch (ReplacementAbortedException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            String text = e.getMessage() == null ? e.toString() : e.getMessage();
            text = text.substring(0, Math.min(text.length(), MAX_PROBLEM_CHARS));
            if (!text.equals(problem)) {
                LOG.warn("Erasure {} has failed in {}, and is tried again", id, log.directory(), e);
            }
            failedNs = time.nanoseconds();
            problem = text;
            throw e;
        }
    }

    /**
     * Whether the log has to be read now.
     *
     * @param committed the offset that its high watermark must have reached; 0 for a log that is no replica, and never gets further
     */
    boolean isDue(UnifiedLog log, long endOffset, long committed, Time time) {
        Proof held = proofOf(log, endOffset, committed);
        return (held == null || held.isUnblocked()) && log.highWatermark() >= committed && mayTry(time);
    }

    /** Whether the backoff after a failure is over. */
    boolean mayTry(Time time) {
        return problem.isEmpty() || time.nanoseconds() - failedNs >= RETRY_NS;
    }

    boolean isProven(UnifiedLog log, long endOffset, long committed) {
        Proof held = proofOf(log, endOffset, committed);
        return held != null && held.blockedAtEnd() < 0 && held.left() == null;
    }

    private @Nullable Proof proofOf(UnifiedLog log, long endOffset, long committed) {
        Proof held = proof;
        return held != null
                        && held.log() == log
                        && held.truncations() == log.truncations()
                        && held.highWatermark() >= committed
                        // A log that is no replica now may have grown since it was read.
                        && held.logEnd() >= Math.min(endOffset, log.logEndOffset())
                ? held
                : null;
    }

    Receipt receipt(UnifiedLog log, long endOffset) {
        Proof held = proofOf(log, endOffset, endOffset);
        // A deposed leader may have older records of the keys above the end offset, until it truncates them.
        if (held == null || log.highWatermark() < held.logEnd()) {
            return unsigned(problem);
        }
        BatchEraser.Left left = held.left();
        if (left != null) {
            return unsigned(left.sentence());
        }
        return held.blockedAtEnd() < 0
                ? new Receipt(held.confirmedMs(), removed.get(), held.readBytes(), "")
                : unsigned(
                        "The last record of the log has an old format. It can be erased when another record follows it.");
    }

    Receipt unsigned(String why) {
        return new Receipt(-1, removed.get(), 0, why.substring(0, Math.min(why.length(), MAX_PROBLEM_CHARS)));
    }
}
