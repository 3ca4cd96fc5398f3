package io.barnabas.simulation.tier;

import io.barnabas.common.record.MemoryRecords;
import io.barnabas.simulation.disk.StoredBatch;
import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.RemoteStore.Index;
import io.barnabas.storage.tier.SegmentFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * The objects of one copy in the remote store.
 *
 * @param batches the content of {@code log}
 * @param indexes empty if the upload has ended after the records
 */
public record StoredSegment(
        RemoteSegment segment, ByteBuffer log, List<StoredBatch> batches, Map<Index, byte[]> indexes) {
    static StoredSegment read(RemoteSegment segment, SegmentFiles files) throws IOException {
        ByteBuffer log = ByteBuffer.wrap(Files.readAllBytes(files.log()));
        List<StoredBatch> batches = new ArrayList<>();
        new MemoryRecords(log).batches().forEach(batch -> batches.add(StoredBatch.of(batch)));
        byte[] epochs = new byte[files.leaderEpochs().remaining()];
        files.leaderEpochs().duplicate().get(epochs);
        Map<Index, byte[]> indexes = new EnumMap<>(Index.class);
        indexes.put(Index.OFFSET, Files.readAllBytes(files.offsetIndex()));
        indexes.put(Index.TIMESTAMP, Files.readAllBytes(files.timeIndex()));
        indexes.put(Index.PRODUCER_SNAPSHOT, Files.readAllBytes(files.producerSnapshot()));
        indexes.put(Index.LEADER_EPOCH, epochs);
        indexes.put(
                Index.TRANSACTION,
                files.transactionIndex() == null ? new byte[0] : Files.readAllBytes(files.transactionIndex()));
        return new StoredSegment(segment, log, batches, indexes);
    }

    StoredSegment withoutIndexes() {
        return new StoredSegment(segment, log, batches, Map.of());
    }

    /** Whether the upload has stored all parts. */
    public boolean isComplete() {
        return !indexes.isEmpty();
    }
}
