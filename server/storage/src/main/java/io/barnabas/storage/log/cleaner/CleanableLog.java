package io.barnabas.storage.log.cleaner;

import io.barnabas.common.Durations;
import io.barnabas.storage.log.LogConfig;
import io.barnabas.storage.log.RewritableLog;
import io.barnabas.storage.log.segment.LogSegment;
import java.io.IOException;
import java.util.List;

/**
 * The parts of a log that can be cleaned.
 *
 * @param firstDirtyOffset each key occurs at most once below this offset, but may have newer records above it
 * @param firstUncleanableOffset the end of the cleanable range, at a segment's base offset
 * @param cleanBytes bytes below the first dirty offset
 * @param cleanableBytes bytes between the two
 * @param compactionDelayMs the time by which the oldest dirty record exceeds {@code max.compaction.lag.ms}; 0 if it
 *     does not
 */
record CleanableLog(
        RewritableLog log,
        long firstDirtyOffset,
        long firstUncleanableOffset,
        long cleanBytes,
        long cleanableBytes,
        long compactionDelayMs) {

    /** A log and its cleanable range. The active segment and records above the last stable offset are never cleaned. */
    static CleanableLog of(RewritableLog log, long firstDirtyOffset, long nowMs) throws IOException {
        List<LogSegment> segments = log.logSegments();
        long limit = limit(log, segments, firstDirtyOffset, nowMs);
        int last = segments.size() - 1;
        long uncleanable = segments.get(last).baseOffset();
        for (int i = 0; i < last; i++) {
            if (segments.get(i + 1).baseOffset() > limit) {
                uncleanable = segments.get(i).baseOffset();
                break;
            }
        }
        long clean = 0;
        long cleanable = 0;
        for (int i = 0; i < last && segments.get(i).baseOffset() < uncleanable; i++) {
            boolean dirty = segments.get(i + 1).baseOffset() > firstDirtyOffset;
            cleanable += dirty ? segments.get(i).size() : 0;
            clean += segments.get(i).baseOffset() < firstDirtyOffset
                    ? segments.get(i).size()
                    : 0;
        }
        return new CleanableLog(
                log, firstDirtyOffset, uncleanable, clean, cleanable, compactionDelayMs(log, firstDirtyOffset, nowMs));
    }

    private static long limit(RewritableLog log, List<LogSegment> segments, long firstDirtyOffset, long nowMs)
            throws IOException {
        int last = segments.size() - 1;
        long limit = Math.min(log.lastStableOffset(), segments.get(last).baseOffset());
        long lagMs = Math.max(0, log.config().minCompactionLagMs());
        for (int i = 0; lagMs > 0 && i < last; i++) {
            boolean dirty = segments.get(i + 1).baseOffset() > firstDirtyOffset;
            if (dirty && orWriteTime(segments.get(i).largestTimestamp(), segments, i, nowMs) > nowMs - lagMs) {
                limit = Math.min(limit, segments.get(i).baseOffset());
                break;
            }
        }
        return Math.max(limit, firstDirtyOffset);
    }

    private static long compactionDelayMs(RewritableLog log, long firstDirtyOffset, long nowMs) throws IOException {
        LogConfig config = log.config();
        long maxLagMs = Math.max(0, config.maxCompactionLagMs());
        if (maxLagMs == Long.MAX_VALUE) {
            return 0;
        }
        List<LogSegment> segments = log.logSegments();
        long earliest = Long.MAX_VALUE;
        for (int i = 0; i < segments.size() - 1; i++) {
            if (segments.get(i + 1).baseOffset() > firstDirtyOffset) {
                earliest = Math.min(earliest, orWriteTime(segments.get(i).firstBatchTimestamp(), segments, i, nowMs));
            }
        }
        return earliest == Long.MAX_VALUE ? 0 : Math.max(0, nowMs - Durations.bounded(maxLagMs) - earliest);
    }

    /**
     * Returns a timestamp of a rolled segment, or the time of its last write if the timestamp is missing or in the future. A wrong clock
     * may have dated the file too, but nothing was written to it after the next one was opened.
     */
    private static long orWriteTime(long timestamp, List<LogSegment> segments, int index, long nowMs)
            throws IOException {
        return timestamp > 0 && timestamp <= nowMs
                ? timestamp
                : Math.min(
                        segments.get(index).lastModified(),
                        segments.get(index + 1).createdMs());
    }

    long totalBytes() {
        return cleanBytes + cleanableBytes;
    }

    /** The dirty share of the bytes that may be cleaned, 0 to 1. */
    double cleanableRatio() {
        return totalBytes() == 0 ? 0 : (double) cleanableBytes / totalBytes();
    }

    /** Whether a cleaning is worth it by the log's configuration. */
    boolean isDue() {
        return compactionDelayMs > 0 && cleanableBytes > 0
                || cleanableRatio() > log.config().minCleanableDirtyRatio();
    }

    /** Whether a cleaning is worth it if it can also remove this many bytes of the clean part. */
    boolean isDueWith(long removableBytes) {
        return cleanableBytes + removableBytes > totalBytes() * log.config().minCleanableDirtyRatio();
    }
}
