package io.barnabas.storage.manager;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.storage.log.checkpoint.PartitionMetadataFile;
import io.barnabas.storage.log.segment.LogFileNames;
import io.barnabas.storage.log.stopped.LastBatch;
import io.barnabas.storage.log.stopped.StoppedLog;
import io.barnabas.storage.log.stopped.StoppedSegment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses one of two logs of a partition at the start, and sets the other one aside. A crash in the middle of a move leaves two, and so
 * does a volume that fails while a log is created, moved or deleted.
 *
 * <p>The log with the higher last leader epoch wins, even if it is shorter. For example, a log that ends at 120 in epoch 4 loses against
 * one that ends at 110 in epoch 5, because its tail may be what the leader of epoch 5 never had. The choice can be wrong, so the other log
 * is never deleted.
 */
final class DuplicateLogs {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.log.LogManager");

    private static final Comparator<Copy> BY_TIME = Comparator.comparingLong(Copy::writtenMs);
    private static final Comparator<Copy> BY_RECORDS = Comparator.comparingInt(Copy::lastEpoch)
            .thenComparingLong(Copy::endOffset)
            .thenComparing(BY_TIME);

    /** A log as its files show it. Epoch and offset are those of its last batch, and -1 without one. */
    private record Copy(Optional<Uuid> topicId, boolean encrypted, int lastEpoch, long endOffset, long writtenMs) {}

    private DuplicateLogs() {}

    /** Leaves each partition in one of these directories. A directory that fails meanwhile goes offline. */
    static void resolve(List<LogDirLoader> directories, Supplier<String> uniqueIds) {
        Map<TopicPartition, LogDirLoader> kept = new HashMap<>();
        for (LogDirLoader directory : directories) {
            for (TopicPartition tp : List.copyOf(directory.partitions())) {
                kept.merge(tp, directory, (first, second) -> choose(tp, first, second, uniqueIds.get()));
            }
        }
    }

    private static LogDirLoader choose(TopicPartition tp, LogDirLoader first, LogDirLoader second, String uniqueId) {
        Copy ofFirst = read(first, tp);
        Copy ofSecond = read(second, tp);
        if (ofFirst == null || ofSecond == null) {
            return ofFirst == null ? second : first;
        }
        boolean sameTopic = ofFirst.topicId().isEmpty()
                || ofSecond.topicId().isEmpty()
                || ofFirst.topicId().equals(ofSecond.topicId());
        // The epochs and offsets of two different topics with the same name say nothing about each other, and the
        // batches of an encrypted log are not read here. Only the times of the files are left to compare then.
        boolean comparable = sameTopic && !ofFirst.encrypted() && !ofSecond.encrypted();
        LogDirLoader better = (comparable ? BY_RECORDS : BY_TIME).compare(ofFirst, ofSecond) >= 0 ? first : second;
        LogDirLoader other = better == first ? second : first;
        try {
            Path stray = other.setAside(tp, uniqueId);
            LOG.warn(
                    "Found two logs of {}. Using the newer one in {}, and set the other one aside in {}. See \"Stray"
                            + " logs\" in docs/repair/disks.md",
                    tp,
                    better.dir(),
                    stray);
        } catch (IOException e) {
            other.dir().takeOffline("Error while setting the second log of " + tp + " aside", e);
        }
        return better;
    }

    /** Reads what the files show of a log. Returns null if its directory is offline. */
    private static @Nullable Copy read(LogDirLoader loader, TopicPartition tp) {
        try {
            return loader.dir().isOffline() ? null : read(loader.dir().path().resolve(LogFileNames.directoryName(tp)));
        } catch (IOException e) {
            loader.dir().takeOffline("Error while comparing two logs of " + tp, e);
            return null;
        }
    }

    private static Copy read(Path directory) throws IOException {
        StoppedLog log = StoppedLog.of(directory);
        Path metadata = directory.resolve(PartitionMetadataFile.NAME);
        long writtenMs =
                Files.exists(metadata) ? Files.getLastModifiedTime(metadata).toMillis() : -1;
        LastBatch last = LastBatch.NONE;
        for (long base : log.filledSegments().descendingSet()) {
            writtenMs = Math.max(
                    writtenMs, Files.getLastModifiedTime(log.segment(base)).toMillis());
            if (last.nextOffset() < 0 && !log.isEncrypted()) {
                try (StoppedSegment segment = log.open(base)) {
                    last = segment.endFrom(0);
                }
            }
        }
        return new Copy(
                new PartitionMetadataFile(directory).read(),
                log.isEncrypted(),
                last.epoch(),
                last.nextOffset(),
                writtenMs);
    }
}
