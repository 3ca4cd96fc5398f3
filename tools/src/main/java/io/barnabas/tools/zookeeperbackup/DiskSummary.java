package io.barnabas.tools.zookeeperbackup;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.barnabas.tools.zookeeperbackup.Inventory.Segment;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The sizes and ages of a topic's logs in the inventories, for one replica of each partition. A restore stores it in ZooKeeper, because
 * {@code --confirm} cannot read the disks. Times are in milliseconds since 1970.
 *
 * @param oldestMs the time of the oldest record on the disks; the largest long if there is none
 * @param steps the bytes by the time from which retention counts their age, the oldest first
 * @param remoteRecords the number of offsets that only tiered storage has
 * @param isComplete false if a lost broker may have further partitions
 */
record DiskSummary(
        @JsonProperty("oldestMs") long oldestMs,
        @JsonProperty("partitionBytes") List<Long> partitionBytes,
        @JsonProperty("steps") List<Step> steps,
        @JsonProperty("remoteRecords") long remoteRecords,
        @JsonProperty("isComplete") boolean isComplete,
        @JsonProperty("kept") Kept kept) {

    /** Bounds the size of the znode. */
    private static final int MAX_STEPS = 100;

    /** Segments of about one age, with the time of the oldest one. */
    record Step(@JsonProperty("timeMs") long timeMs, @JsonProperty("bytes") long bytes) {}

    /**
     * Lower bounds of a topic's former retention: the most that the brokers have kept of a partition, although retention and the cleaner
     * had time to delete it.
     *
     * @param ms the age of the first segment
     * @param bytes the size without the first segment
     * @param dirtyRatio the part of the closed segments that is not compacted
     * @param wasCompacted whether the log cleaner has a checkpoint. It stays when a topic is no longer compacted
     */
    record Kept(
            @JsonProperty("ms") long ms,
            @JsonProperty("bytes") long bytes,
            @JsonProperty("dirtyRatio") double dirtyRatio,
            @JsonProperty("wasCompacted") boolean wasCompacted) {

        private Kept max(Kept other) {
            return new Kept(
                    Math.max(ms, other.ms),
                    Math.max(bytes, other.bytes),
                    Math.max(dirtyRatio, other.dirtyRatio),
                    wasCompacted || other.wasCompacted);
        }
    }

    /**
     * A log that will lead.
     *
     * @param checkedMs a time after which its broker has applied the retention
     */
    record Source(Inventory.Content content, long checkedMs) {

        private Kept kept(long lagMs) {
            List<Segment> all = content.segments();
            if (all.isEmpty()) {
                return new Kept(0, 0, 0, false);
            }
            List<Segment> closed = all.subList(0, all.size() - 1);
            long dirty = checkedBytes(closed.stream()
                    .filter(segment -> !segment.isCleaned())
                    .takeWhile(segment -> lagMs == 0 || segment.newestMs() < checkedMs - lagMs)
                    .toList());
            return new Kept(
                    checkedMs - all.get(0).newestMs(),
                    checkedBytes(all.subList(1, all.size())),
                    (double) dirty / Math.max(1, sizeOf(closed)),
                    false);
        }

        private long checkedBytes(List<Segment> segments) {
            return sizeOf(segments.stream()
                    .filter(segment -> segment.writtenMs() < checkedMs)
                    .toList());
        }
    }

    /**
     * Summarizes the logs of a topic.
     *
     * @param lagMs the {@code min.compaction.lag.ms} of the backup, or 0
     */
    static DiskSummary of(List<Source> logs, long lagMs, boolean wasCompacted, boolean isComplete) {
        List<Inventory.Content> contents = logs.stream().map(Source::content).toList();
        return new DiskSummary(
                contents.stream().mapToLong(Inventory.Content::oldestMs).reduce(Long.MAX_VALUE, Math::min),
                contents.stream().map(content -> sizeOf(content.segments())).toList(),
                steps(contents),
                contents.stream().mapToLong(Inventory.Content::remoteRecords).sum(),
                isComplete,
                logs.stream().map(log -> log.kept(lagMs)).reduce(new Kept(0, 0, 0, wasCompacted), Kept::max));
    }

    private static long sizeOf(List<Segment> segments) {
        return segments.stream().mapToLong(Segment::bytes).sum();
    }

    private static List<Step> steps(List<Inventory.Content> logs) {
        List<Step> all = new ArrayList<>();
        for (Inventory.Content log : logs) {
            // Retention stops at the first segment that is too young.
            long timeMs = 0;
            for (Segment segment : log.segments()) {
                timeMs = Math.max(timeMs, segment.newestMs());
                all.add(new Step(timeMs, segment.bytes()));
            }
        }
        all.sort(Comparator.comparingLong(Step::timeMs));
        List<Step> steps = new ArrayList<>();
        int width = (all.size() + MAX_STEPS - 1) / MAX_STEPS;
        for (int from = 0; from < all.size(); from += width) {
            List<Step> merged = all.subList(from, Math.min(all.size(), from + width));
            long bytes = merged.stream().mapToLong(Step::bytes).sum();
            steps.add(new Step(merged.get(0).timeMs(), bytes));
        }
        return steps;
    }

    long bytes() {
        return bytesAbove(0);
    }

    /** Returns the most that a limit of each partition's size deletes. */
    long bytesAbove(long limit) {
        return partitionBytes.stream()
                .mapToLong(size -> Math.max(0, size - limit))
                .sum();
    }

    /** Returns the most that a retention deletes which keeps the records from this time on. */
    long bytesBefore(long timeMs) {
        return steps.stream()
                .filter(step -> step.timeMs() < timeMs)
                .mapToLong(Step::bytes)
                .sum();
    }
}
