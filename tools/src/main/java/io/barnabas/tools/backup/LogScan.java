package io.barnabas.tools.backup;

import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.partitioningBy;
import static java.util.stream.Collectors.toList;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.SchemaException;
import io.barnabas.common.record.CorruptRecordException;
import io.barnabas.common.record.FileBatchCursor;
import io.barnabas.common.record.FileRecords;
import io.barnabas.common.record.InvalidRecordException;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.storage.encryption.TopicKeyFile;
import io.barnabas.storage.log.checkpoint.LeaderEpochCheckpoint;
import io.barnabas.storage.log.checkpoint.LeaderEpochCheckpointFile;
import io.barnabas.storage.log.checkpoint.PartitionMetadataFile;
import io.barnabas.storage.log.segment.LogFileNames;
import io.barnabas.storage.producer.CorruptSnapshotException;
import io.barnabas.storage.producer.ProducerSnapshotFile;
import io.barnabas.storage.tier.MetadataRecord;
import io.barnabas.storage.tier.MetadataRecords;
import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.tools.TerseException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the end that a log will have after its recovery. Like the recovery, it reads only the batches from the recovery point on, and ends
 * at the first damaged one. It needs no master key: the end of an encrypted log is estimated from its checkpoints. An instance runs once.
 */
final class LogScan {

    private static final int MAX_BATCH_BYTES = 256 * 1024 * 1024;
    private static final int INDEX_ENTRY_BYTES = 8;
    private static final int TIME_INDEX_ENTRY_BYTES = 12;

    /** The limit of the producer ids that count. A client can write any id, and must not use up the rest. */
    private static final long MAX_PRODUCER_ID = 1L << 62;

    private final Path folder;
    private final long recoveryPoint;
    private final boolean isClean;

    /** The largest timestamp of the batches that were read, by segment. */
    private final Map<Long, Long> newestRead = new HashMap<>();

    private long endOffset;
    private int lastEpoch = -1;
    private long highestProducerId = -1;

    /** @param isClean whether the broker has stopped cleanly, so that all batches are flushed */
    LogScan(Path folder, long recoveryPoint, boolean isClean) {
        this.folder = folder;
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
        List<String> names = LogFileNames.list(folder);
        NavigableSet<Long> segments = offsets(names, LogFileNames.LOG);
        if (segments.isEmpty() && !names.contains(PartitionMetadataFile.NAME)) {
            return Optional.empty();
        }
        NavigableSet<Long> filled = new TreeSet<>();
        for (long base : segments) {
            if (Files.size(segment(base)) > 0) {
                filled.add(base);
            }
        }
        List<LeaderEpochCheckpoint.Line> epochs = new LeaderEpochCheckpointFile(folder).read();
        boolean encrypted = names.contains(TopicKeyFile.NAME);
        long lastBase = segments.isEmpty() ? 0 : segments.last();
        if (encrypted) {
            endOffset = Math.max(recoveryPoint, lastBase);
            lastEpoch = highest(epochs.stream()
                    .filter(each -> each.startOffset() < endOffset)
                    .toList());
        } else if (readBatches(filled)) {
            endOffset = Math.max(endOffset, lastBase);
        }
        readProducers(offsets(names, LogFileNames.SNAPSHOT));
        // Either file alone can lag behind the deletion of segments after a crash.
        long remoteRecords = epochs.isEmpty() || segments.isEmpty()
                ? 0
                : segments.first() - Math.max(checkpointedStart, epochs.get(0).startOffset());
        Inventory.Tier tier = partition.topic().equals(MetadataRecords.TOPIC) && !encrypted
                ? readTopicIds(filled)
                : remoteRecords > 0 ? new Inventory.Tier(true, List.of(), List.of()) : null;
        Path written = filled.isEmpty() ? folder : segment(filled.last());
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
                new Inventory.End(endOffset, lastEpoch, Math.max(lastEpoch, highest(epochs)), highestProducerId),
                encrypted,
                cleanedEnd >= 0,
                content,
                tier));
    }

    private List<Inventory.Segment> describe(NavigableSet<Long> segments, long cleanedEnd) throws IOException {
        List<Inventory.Segment> described = new ArrayList<>();
        for (long base : segments) {
            long bytes = Files.size(segment(base));
            described.add(new Inventory.Segment(bytes, newestMs(base), writtenMs(base), base < cleanedEnd));
        }
        return described;
    }

    private long writtenMs(long base) throws IOException {
        return Files.getLastModifiedTime(segment(base)).toMillis();
    }

    /** Returns the largest timestamp of a segment. The time index of an active segment ends with zeros after a crash. */
    private long newestMs(long base) throws IOException {
        ByteBuffer indexed = ByteBuffer.allocate(Long.BYTES);
        Path file = LogFileNames.file(folder, base, LogFileNames.TIME_INDEX);
        if (Files.exists(file) && Files.size(file) >= TIME_INDEX_ENTRY_BYTES) {
            try (FileChannel index = FileChannel.open(file, StandardOpenOption.READ)) {
                index.read(indexed, index.size() - TIME_INDEX_ENTRY_BYTES);
            }
        }
        long newest = Math.max(indexed.getLong(0), newestRead.getOrDefault(base, 0L));
        return newest > 0 ? newest : writtenMs(base);
    }

    /** Returns the timestamp of a segment's first batch, or that of the segment if the batch cannot be read. */
    private long oldestMs(long base, boolean encrypted) throws IOException {
        try (FileChannel channel = FileChannel.open(segment(base), StandardOpenOption.READ)) {
            FileBatchCursor batches = new FileRecords(channel, 0, sizeOf(channel)).batches(0);
            long first = !encrypted && batches.next() ? batches.header().maxTimestamp() : -1;
            return first < 0 ? newestMs(base) : first;
        } catch (CorruptRecordException e) {
            return newestMs(base);
        }
    }

    /** Reads the topic ids in a log of the tier's metadata; null if it has none. They only add to the other evidence, so damage is skipped. */
    private Inventory.Tier readTopicIds(NavigableSet<Long> segments) throws IOException {
        Set<Uuid> ids = new HashSet<>();
        Map<Uuid, Uuid> topicsBySegment = new HashMap<>();
        for (long base : segments) {
            try (FileChannel channel = FileChannel.open(segment(base), StandardOpenOption.READ)) {
                FileBatchCursor batches = new FileRecords(channel, 0, sizeOf(channel)).batches(0);
                while (batches.next()) {
                    RecordBatch batch = batches.load(MAX_BATCH_BYTES);
                    batch.ensureValid();
                    batch.forEach(each -> {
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

    private static int sizeOf(FileChannel channel) throws IOException {
        return (int) Math.min(Integer.MAX_VALUE, channel.size());
    }

    private static NavigableSet<Long> offsets(List<String> names, String suffix) {
        return new TreeSet<>(names.stream()
                .filter(name -> name.endsWith(suffix))
                .map(LogFileNames::offset)
                .filter(offset -> offset >= 0)
                .toList());
    }

    private static int highest(List<LeaderEpochCheckpoint.Line> epochs) {
        return epochs.stream().mapToInt(LeaderEpochCheckpoint.Line::epoch).reduce(-1, Math::max);
    }

    private Path segment(long base) {
        return LogFileNames.file(folder, base, LogFileNames.LOG);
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

    /** Reads the segments from the one with the last flushed record on. Returns false if a damaged batch ends the log. */
    private boolean readBatches(NavigableSet<Long> segments) throws IOException {
        long flushedEnd = isClean ? Long.MAX_VALUE : recoveryPoint;
        Long first = segments.lower(flushedEnd);
        for (long base : first == null ? segments : segments.tailSet(first)) {
            endOffset = base;
            int position = positionBelow(base, flushedEnd);
            boolean isIntact = readSegment(base, position);
            if (position > 0 && endOffset == base) {
                // The index has no checksum, and has led to no batch.
                isIntact = readSegment(base, 0);
            }
            if (!isIntact) {
                return false;
            }
        }
        return true;
    }

    /** Returns the position of the last indexed batch below an offset, or 0. */
    private int positionBelow(long base, long offset) throws IOException {
        Path file = LogFileNames.file(folder, base, LogFileNames.INDEX);
        if (!Files.exists(file)) {
            return 0;
        }
        int position = 0;
        try (FileChannel index = FileChannel.open(file, StandardOpenOption.READ)) {
            long low = 0;
            long high = index.size() / INDEX_ENTRY_BYTES - 1;
            while (low <= high) {
                long middle = (low + high) / 2;
                ByteBuffer entry = ByteBuffer.allocate(INDEX_ENTRY_BYTES);
                index.read(entry, middle * INDEX_ENTRY_BYTES);
                // A preallocated index ends with zeros.
                if (entry.getInt(Integer.BYTES) > 0 && base + entry.getInt(0) < offset) {
                    position = entry.getInt(Integer.BYTES);
                    low = middle + 1;
                } else {
                    high = middle - 1;
                }
            }
        }
        return position;
    }

    /** Reads the batches from a position on. Returns whether they are all intact. */
    private boolean readSegment(long base, int position) throws IOException {
        try (FileChannel channel = FileChannel.open(segment(base), StandardOpenOption.READ)) {
            int size = sizeOf(channel);
            FileBatchCursor batches = new FileRecords(channel, 0, size).batches(position);
            while (batches.next()) {
                RecordBatch batch = batches.load(MAX_BATCH_BYTES);
                batch.ensureValid();
                endOffset = batch.nextOffset();
                lastEpoch = batch.partitionLeaderEpoch();
                newestRead.merge(base, batch.maxTimestamp(), Math::max);
                onProducer(batch.producerId());
            }
            return batches.nextPosition() == size;
        } catch (CorruptRecordException e) {
            return false;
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
