package io.barnabas.tools.doctor;

import io.barnabas.common.message.GroupMetadataValue;
import io.barnabas.common.message.OffsetCommitKey;
import io.barnabas.common.message.OffsetCommitValue;
import io.barnabas.common.protocol.SchemaException;
import io.barnabas.common.record.CorruptRecordException;
import io.barnabas.common.record.FileBatchCursor;
import io.barnabas.common.record.FileRecords;
import io.barnabas.common.record.InvalidRecordException;
import io.barnabas.common.record.Record;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.coordinator.common.CoordinatorRecord;
import io.barnabas.feature.group.rules.offsets.OffsetAndMetadata;
import io.barnabas.server.coordinator.runtime.RecordSerde;
import io.barnabas.storage.encryption.TopicKeyFile;
import io.barnabas.storage.log.index.CorruptIndexException;
import io.barnabas.storage.log.index.OffsetIndex;
import io.barnabas.storage.log.segment.LogFileNames;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Verifies one partition of {@code __consumer_offsets} or {@code __transaction_state}, and estimates the heap that its coordinator needs.
 * This process has less heap than the broker, so it keeps only a sample of the keys.
 */
final class CoordinatorLogScan {
    static final int MAX_KEYS = 100_000;

    private static final int MAX_BATCH_BYTES = 32 << 20;

    // The heap of a group's map of offsets, of a classic group, of one of its members, and of any other record, without
    // their data.
    private static final long OFFSETS_BYTES = 200;
    private static final long GROUP_BYTES = 1_100;
    private static final long MEMBER_BYTES = 3_300;
    private static final long RECORD_BYTES = 400;

    private final RecordSerde serde;
    private final Map<Object, Long> bytesByKey = new HashMap<>();

    /** The sample has one key of this many. */
    private int step = 1;

    private CoordinatorLogScan(RecordSerde serde) {
        this.serde = serde;
    }

    /**
     * Reads all segments in the folder of a log, which a broker may be writing.
     *
     * @param onSkipped told of each part that was not read
     * @throws IOException also if the log is encrypted, or if it is too late for the next segment
     * @throws CorruptRecordException if a coordinator could not load the log
     */
    static long heapBytes(Path folder, RecordSerde serde, BooleanSupplier isLate, Consumer<String> onSkipped)
            throws IOException {
        if (Files.exists(folder.resolve(TopicKeyFile.NAME))) {
            throw new IOException("the log is encrypted");
        }
        CoordinatorLogScan scan = new CoordinatorLogScan(serde);
        List<String> segments = LogFileNames.list(folder).stream()
                .filter(name -> name.endsWith(LogFileNames.LOG))
                .sorted()
                .toList();
        for (String name : segments) {
            if (isLate.getAsBoolean()) {
                throw new IOException("reading all logs takes too long");
            }
            Path segment = folder.resolve(name);
            boolean isLast = name.equals(segments.get(segments.size() - 1));
            try {
                // The broker may have written or truncated during the read. Damage stays where it is.
                Optional<Flaw> flaw = scan.read(segment, isLast);
                if (flaw.isPresent()) {
                    Optional<Flaw> again = scan.read(segment, isLast);
                    if (again.equals(flaw) && flaw.get().isDamage()) {
                        throw new CorruptRecordException(name + " " + flaw.get().text());
                    }
                    again.ifPresent(rest -> onSkipped.accept(name + " " + rest.text()));
                }
            } catch (NoSuchFileException e) {
                // The cleaner has merged it into an earlier segment, so the estimate can be too low.
                onSkipped.accept(name + " was deleted meanwhile");
            }
        }
        return scan.bytesByKey.values().stream().mapToLong(Long::longValue).sum() * scan.step;
    }

    /** The reason why a segment was not read to its end. */
    private record Flaw(String text, boolean isDamage) {}

    private Optional<Flaw> read(Path segment, boolean isLast) throws IOException {
        try (FileChannel file = FileChannel.open(segment)) {
            FileRecords records = new FileRecords(file, 0, Math.toIntExact(file.size()));
            FileBatchCursor batches = records.batches(0);
            int verified = 0;
            try {
                long nextOffset = 0;
                while (batches.next()) {
                    nextOffset = take(batches, nextOffset);
                    verified = batches.nextPosition();
                }
            } catch (CorruptRecordException | InvalidRecordException | SchemaException e) {
                if (!isLast || !isPreallocatedFrom(records, batches.nextPosition())) {
                    return Optional.of(new Flaw("at byte " + verified + ": " + e.getMessage(), true));
                } else if (verified == batches.nextPosition()) {
                    return Optional.empty();
                }
            }
            return verified == records.sizeInBytes()
                    ? Optional.empty()
                    : Optional.of(new Flaw(
                            "has an unfinished batch at byte " + verified,
                            !isLast || isIndexedBetween(segment, verified, records.sizeInBytes())));
        }
    }

    /** Whether a batch begins between these positions. Then the one before is not being written, but has a damaged length. */
    private static boolean isIndexedBetween(Path segment, int from, int to) throws IOException {
        long base = LogFileNames.offset(segment.getFileName().toString());
        Path index = LogFileNames.file(segment.getParent(), base, LogFileNames.INDEX);
        try {
            return !new OffsetIndex(index, base, 0)
                    .entriesAfter(base, from, to, 1)
                    .isEmpty();
        } catch (CorruptIndexException e) {
            // The broker has just truncated it.
            return false;
        }
    }

    /** Whether the file has zeros at this position and at its end. */
    private static boolean isPreallocatedFrom(FileRecords records, int position) throws IOException {
        int length = Math.min(RecordBatch.RECORD_BATCH_OVERHEAD, records.sizeInBytes() - position);
        ByteBuffer ends = ByteBuffer.allocate(2 * length);
        records.readInto(ends, records.sizeInBytes() - length);
        records.readInto(ends, position);
        return length > 0 && Arrays.equals(ends.array(), new byte[2 * length]);
    }

    /** Checks the current batch as a coordinator does, and counts its records. Returns the offset after it. */
    private long take(FileBatchCursor batches, long minOffset) throws IOException {
        if (batches.header().sizeInBytes() > MAX_BATCH_BYTES) {
            throw new IOException("a batch is too large for this check");
        }
        RecordBatch batch = batches.load(MAX_BATCH_BYTES);
        batch.ensureValid();
        // The checksum does not cover the offset.
        if (batch.headerOffset() < minOffset) {
            throw new CorruptRecordException("The batch has a lower offset than the one before it");
        }
        if (batch.isControlBatch()) {
            var unused = batch.endTransactionMarker();
        } else {
            batch.forEach(this::count);
        }
        return batch.nextOffset();
    }

    private void count(Record stored) {
        CoordinatorRecord record = serde.read(stored.key(), stored.value());
        if (record == null) {
            return;
        }
        // The cursor reuses its buffer.
        ByteBuffer key = ByteBuffer.allocate(stored.key().remaining())
                .put(stored.key().duplicate())
                .flip();
        if (record.isTombstone()) {
            bytesByKey.remove(key);
        } else if (record.key() instanceof OffsetCommitKey names
                && record.value() instanceof OffsetCommitValue offset) {
            put(key, OffsetAndMetadata.bytes(offset.metadata()));
            put(names.group(), OFFSETS_BYTES);
        } else if (record.value() instanceof GroupMetadataValue group) {
            long dataBytes = stored.value().remaining();
            put(key, GROUP_BYTES + MEMBER_BYTES * group.members().size() + dataBytes);
        } else {
            put(key, RECORD_BYTES + stored.value().remaining());
        }
    }

    private void put(Object key, long bytes) {
        if (isSampled(key)) {
            bytesByKey.put(key, bytes);
        }
        if (bytesByKey.size() > MAX_KEYS) {
            step *= 2;
            bytesByKey.keySet().removeIf(each -> !isSampled(each));
        }
    }

    /** Similar keys have similar hash codes, so these are mixed first (Fibonacci hashing). */
    private boolean isSampled(Object key) {
        return ((key.hashCode() * 0x9E3779B97F4A7C15L) >>> Integer.SIZE) % step == 0;
    }
}
