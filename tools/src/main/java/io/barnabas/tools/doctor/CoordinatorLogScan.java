package io.barnabas.tools.doctor;

import io.barnabas.common.message.GroupMetadataValue;
import io.barnabas.common.message.OffsetCommitKey;
import io.barnabas.common.message.OffsetCommitValue;
import io.barnabas.common.record.FileBatchCursor;
import io.barnabas.common.record.FileRecords;
import io.barnabas.common.record.Record;
import io.barnabas.coordinator.common.CoordinatorRecord;
import io.barnabas.feature.group.rules.offsets.OffsetAndMetadata;
import io.barnabas.server.coordinator.runtime.RecordSerde;
import io.barnabas.storage.encryption.TopicKeyFile;
import io.barnabas.storage.log.segment.LogFileNames;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Estimates the heap that a coordinator needs for one partition of {@code __consumer_offsets} or {@code __transaction_state}. This
 * process has less heap than the broker, so it keeps only a sample of the keys.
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
     * @throws IOException also if the log is encrypted, or if it is too late for the next segment
     */
    static long heapBytes(Path folder, RecordSerde serde, BooleanSupplier isLate) throws IOException {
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
            try (FileChannel file = FileChannel.open(folder.resolve(name))) {
                scan.read(new FileRecords(file, 0, Math.toIntExact(file.size())).batches(0));
            } catch (NoSuchFileException e) {
                // The cleaner has merged it into an earlier segment, so the estimate can be too low.
            }
        }
        return scan.bytesByKey.values().stream().mapToLong(Long::longValue).sum() * scan.step;
    }

    private void read(FileBatchCursor batches) throws IOException {
        while (batches.next()) {
            if (!batches.header().isControlBatch()) {
                batches.load(MAX_BATCH_BYTES).forEach(this::count);
            }
        }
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
