package io.barnabas.tools.kraft;

import io.barnabas.common.TopicPartition;
import io.barnabas.storage.log.ErasureMark;
import io.barnabas.storage.log.checkpoint.LeaderEpochCheckpoint;
import io.barnabas.storage.log.checkpoint.LeaderEpochCheckpointFile;
import io.barnabas.storage.log.checkpoint.OffsetCheckpointFile;
import io.barnabas.storage.log.segment.LogFileNames;
import io.barnabas.storage.log.stopped.StoppedLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Finds the segments that were deleted by hand from a log directory, for example to free its disk. The directory must be unencrypted and
 * shut down cleanly, so that its checkpoints describe its logs. It changes no file, and reads only the ends of segments.
 */
final class SegmentCheck {

    private final Map<TopicPartition, Long> starts;
    private final Map<TopicPartition, Long> flushed;
    private final Map<TopicPartition, Long> committed;
    private final Map<TopicPartition, Long> cleaned;

    SegmentCheck(Path dir) throws IOException {
        starts = new OffsetCheckpointFile(dir, OffsetCheckpointFile.LOG_START_OFFSET).read();
        flushed = new OffsetCheckpointFile(dir, OffsetCheckpointFile.RECOVERY_POINT).read();
        committed = new OffsetCheckpointFile(dir, OffsetCheckpointFile.HIGH_WATERMARK).read();
        cleaned = new OffsetCheckpointFile(dir, OffsetCheckpointFile.CLEANER).read();
    }

    /**
     * The records that a log should have, but lacks.
     *
     * @param records the number of offsets in all gaps. A compacted log had fewer records
     */
    record Gaps(long firstOffset, long records) {}

    Optional<Gaps> gaps(Path folder, TopicPartition partition, boolean isTiered, boolean isCompacted)
            throws IOException {
        StoppedLog log = StoppedLog.of(folder);
        NavigableSet<Long> segments = log.offsets(LogFileNames.LOG);
        // Apache's checkpoint has only the log starts inside a segment, but the leader epochs begin there too.
        long start = new LeaderEpochCheckpointFile(folder)
                .read().stream()
                        .map(LeaderEpochCheckpoint.Line::startOffset)
                        .findFirst()
                        .orElse(segments.isEmpty() ? 0 : segments.first());
        start = Math.max(start, starts.getOrDefault(partition, 0L));

        NavigableSet<Long> gaps = log.offsets(LogFileNames.INDEX);
        gaps.addAll(log.offsets(LogFileNames.MISSING));
        gaps.removeAll(segments);
        // What is left of a segment below the log start does not matter.
        Long holdsStart = segments.floor(start);
        gaps.headSet(holdsStart == null ? start : holdsStart).clear();

        boolean isSparse =
                isCompacted || cleaned.containsKey(partition) || log.names().contains(ErasureMark.NAME);
        long end = isTiered && !segments.isEmpty() ? segments.first() : start;
        for (long base : segments) {
            if (base > Math.max(start, end) && (!isSparse || base == segments.first())) {
                gaps.add(Math.max(start, end));
            }
            end = isSparse && base < segments.last() ? base : log.nextOffset(base);
        }
        long expectedEnd = Math.max(flushed.getOrDefault(partition, 0L), committed.getOrDefault(partition, 0L));
        if (end < expectedEnd) {
            gaps.add(end);
        }
        // A gap ends where the next gap or segment begins.
        NavigableSet<Long> bounds = new TreeSet<>(segments);
        bounds.addAll(gaps);
        long records = gaps.stream()
                .mapToLong(gap -> Objects.requireNonNullElse(bounds.higher(gap), Math.max(gap, expectedEnd)) - gap)
                .sum();
        return gaps.stream().findFirst().map(first -> new Gaps(first, records));
    }
}
