package io.barnabas.tools.zookeeperbackup;

import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.partitioningBy;
import static java.util.stream.Collectors.toList;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.SchemaException;
import io.barnabas.common.record.CorruptRecordException;
import io.barnabas.common.record.InvalidRecordException;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.storage.log.checkpoint.LeaderEpochCheckpoint;
import io.barnabas.storage.log.checkpoint.LeaderEpochCheckpointFile;
import io.barnabas.storage.log.checkpoint.PartitionMetadataFile;
import io.barnabas.storage.log.segment.LogFileNames;
import io.barnabas.storage.log.stopped.LastBatch;
import io.barnabas.storage.log.stopped.StoppedIndex;
import io.barnabas.storage.log.stopped.StoppedLog;
import io.barnabas.storage.log.stopped.StoppedSegment;
import io.barnabas.storage.producer.CorruptSnapshotException;
import io.barnabas.storage.producer.ProducerSnapshotFile;
import io.barnabas.storage.tier.MetadataRecord;
import io.barnabas.storage.tier.MetadataRecords;
import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.tools.TerseException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;

/**
 * Describes a log for the inventory, with the end that it will have after its recovery. An instance runs once.
 */
final class LogScan {

    /** The limit of the producer ids that count. A client can write any id, and must not use up the rest. */
    private static final long MAX_PRODUCER_ID = 1L << 62;

    private final Path folder;
    private final StoppedLog log;
    private final long recoveryPoint;
    private final boolean isClean;

    /** The largest timestamp of the batches that were read, by segment. */
    private final Map<Long, Long> newestRead = new HashMap<>();

    private long highestProducerId = -1;

    /** @param isClean whether the broker has stopped cleanly, so that all batches are flushed */
    LogScan(Path folder, long recoveryPoint, boolean isClean) throws IOException {
        this.folder = folder;
        this.log = StoppedLog.of(folder);
        this.recoveryPoint = recoveryPoint;
        this.isClean = isClean;
    }

    /**
     * Reads the log. Returns empty for a folder that has none of a log's files.
     *
     * @param cleanedEnd its offset in the checkpoint file of the log cleaner, or -1
     * @param checkpointedStart its log start offset in the checkpoint file; the largest long if that has none
     */
    Optional<Inventory.Log> read(TopicPartition partition, long cleanedEnd, long checkpointedStart) throws IOException {
        NavigableSet<Long> segments = log.offsets(LogFileNames.LOG);
        if (segments.isEmpty() && !log.names().contains(PartitionMetadataFile.NAME)) {
            return Optional.empty();
        }
        NavigableSet<Long> filled = log.filledSegments();
        List<LeaderEpochCheckpoint.Line> epochs = new LeaderEpochCheckpointFile(folder).read();
        boolean encrypted = log.isEncrypted();
        LastBatch end = log.endAfterRecovery(recoveryPoint, isClean, this::onBatch);
        readProducers(log.offsets(LogFileNames.SNAPSHOT));
        // Either file alone can lag behind the deletion of segments after a crash.
        long remoteRecords = epochs.isEmpty() || segments.isEmpty()
                ? 0
                : segments.first() - Math.max(checkpointedStart, epochs.get(0).startOffset());
        Inventory.Tier tier = partition.topic().equals(MetadataRecords.TOPIC) && !encrypted
                ? readTopicIds(filled)
                : remoteRecords > 0 ? new Inventory.Tier(true, List.of(), List.of()) : null;
        Path written = filled.isEmpty() ? folder : log.segment(filled.last());
        Inventory.Content content = new Inventory.Content(
                Files.getLastModifiedTime(written).toMillis(),
                filled.isEmpty() ? Long.MAX_VALUE : oldestMs(filled.first(), encrypted),
                Math.max(0, remoteRecords),
                describe(filled, cleanedEnd),
                epochs);
        return Optional.of(new Inventory.Log(
                partition.topic(),
                partition.partition(),
                topicId(),
                new Inventory.End(
                        end.nextOffset(), end.epoch(), Math.max(end.epoch(), highest(epochs)), highestProducerId),
                encrypted,
                cleanedEnd >= 0,
                content,
                tier));
    }

    private void onBatch(RecordBatch batch, long base) {
        newestRead.merge(base, batch.maxTimestamp(), Math::max);
        onProducer(batch.producerId());
    }

    private List<Inventory.Segment> describe(NavigableSet<Long> segments, long cleanedEnd) throws IOException {
        List<Inventory.Segment> described = new ArrayList<>();
        for (long base : segments) {
            long bytes = Files.size(log.segment(base));
            described.add(new Inventory.Segment(bytes, newestMs(base), writtenMs(base), base < cleanedEnd));
        }
        return described;
    }

    private long writtenMs(long base) throws IOException {
        return Files.getLastModifiedTime(log.segment(base)).toMillis();
    }

    /** Returns the largest timestamp of a segment. The time index of an active segment ends with zeros after a crash. */
    private long newestMs(long base) throws IOException {
        long newest = newestRead.getOrDefault(base, 0L);
        Path file = LogFileNames.file(folder, base, LogFileNames.TIME_INDEX);
        if (Files.exists(file)) {
            try (StoppedIndex index = new StoppedIndex(file, base, StoppedIndex.TIME_ENTRY)) {
                newest = Math.max(newest, index.entries() == 0 ? 0 : index.timestamp(index.entries() - 1));
            }
        }
        return newest > 0 ? newest : writtenMs(base);
    }

    /** Returns the timestamp of a segment's first batch, or that of the segment if the batch cannot be read. */
    private long oldestMs(long base, boolean encrypted) throws IOException {
        try (StoppedSegment segment = log.open(base)) {
            long first = !encrypted && segment.next() ? segment.header().maxTimestamp() : -1;
            return first < 0 ? newestMs(base) : first;
        }
    }

    /** Reads the topic ids in a log of the tier's metadata; null if it has none. They only add to the other evidence, so damage is skipped. */
    private Inventory.Tier readTopicIds(NavigableSet<Long> segments) throws IOException {
        Set<Uuid> ids = new HashSet<>();
        Map<Uuid, Uuid> topicsBySegment = new HashMap<>();
        for (long base : segments) {
            try (StoppedSegment segment = log.open(base)) {
                while (segment.next() && segment.load()) {
                    segment.header().forEach(each -> {
                        MetadataRecord record = MetadataRecords.decode(each.value());
                        ids.add(record.topicId());
                        track(record, topicsBySegment);
                    });
                }
            } catch (CorruptRecordException | InvalidRecordException | SchemaException e) {
                // The next segment may be intact.
            }
        }
        Set<Uuid> tiered = Set.copyOf(topicsBySegment.values());
        Map<Boolean, List<String>> byState =
                ids.stream().sorted().collect(partitioningBy(tiered::contains, mapping(Uuid::toString, toList())));
        return ids.isEmpty() ? null : new Inventory.Tier(false, byState.get(true), byState.get(false));
    }

    /** Keeps the segments whose deletion has not begun. Unlike a broker it takes an update as proof, because the first record may be damaged. */
    private static void track(MetadataRecord record, Map<Uuid, Uuid> topicsBySegment) {
        if (record instanceof MetadataRecord.Segment added) {
            topicsBySegment.put(added.segment().id(), record.topicId());
        } else if (record instanceof MetadataRecord.Update update) {
            boolean isCopy = update.state() == RemoteSegment.State.COPY_FINISHED;
            topicsBySegment.compute(update.id(), (id, known) -> isCopy ? record.topicId() : null);
        }
    }

    private static int highest(List<LeaderEpochCheckpoint.Line> epochs) {
        return epochs.stream().mapToInt(LeaderEpochCheckpoint.Line::epoch).reduce(-1, Math::max);
    }

    private String topicId() throws IOException {
        try {
            return new PartitionMetadataFile(folder).read().map(Uuid::toString).orElse(null);
        } catch (IllegalStateException e) {
            throw new TerseException(
                    folder.resolve(PartitionMetadataFile.NAME) + " is damaged.",
                    "delete that file. The log then counts as one of the topic with its name.");
        }
    }

    /** Reads the newest producer snapshot that is intact. */
    private void readProducers(NavigableSet<Long> snapshots) throws IOException {
        for (long offset : snapshots.descendingSet()) {
            try {
                ProducerSnapshotFile.read(LogFileNames.file(folder, offset, LogFileNames.SNAPSHOT))
                        .forEach(producer -> onProducer(producer.producerId()));
                return;
            } catch (CorruptSnapshotException e) {
                // An older one will do, because the plan leaves a wide margin.
            }
        }
    }

    private void onProducer(long id) {
        if (id < MAX_PRODUCER_ID) {
            highestProducerId = Math.max(highestProducerId, id);
        }
    }
}
