package io.barnabas.tools.tier;

import static io.barnabas.storage.tier.RemoteSegment.State.DELETE_STARTED;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.clients.admin.TopicDescription;
import io.barnabas.clients.admin.TopicPartitionInfo;
import io.barnabas.common.Uuid;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.ControlRecordType;
import io.barnabas.common.record.EndTransactionMarker;
import io.barnabas.common.record.Header;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.storage.log.index.AbortedTxn;
import io.barnabas.storage.producer.ProducerSnapshotFile;
import io.barnabas.storage.tier.MetadataRecord;
import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.SegmentFiles;
import io.barnabas.tools.TerseException;
import io.barnabas.tools.tier.TierCluster.Retention;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The leader has lost its disk, and has started again with epoch 5. The value of a record is {@code EPOCH@OFFSET}. */
class SalvageTest extends TierFixture {
    private static final Header HEADER = new Header("trace", new byte[] {7});

    @TempDir
    Path work;

    private TopicDescription target = new TopicDescription(
            "saved", new Uuid(3, 3), false, List.of(new TopicPartitionInfo(0, null, List.of(), List.of())));

    /** The transaction index and the producer snapshot of the next segments. */
    private byte[] aborted = {};

    private byte[] snapshot = snapshot(1, -1);

    private boolean isNamed;

    @BeforeEach
    void loseTheDisk() {
        cluster.epochs = List.of(new EpochEntry(5, 0));
    }

    @Test
    void shouldCopyTheRecordsOfALostDiskUnchangedAndOnlyWithExecute() throws Exception {
        segment(3, at(0, 2));
        finish(segment(1, at(0, 0)));
        finish(segment(1, at(5, 0)));

        assertEquals("", salvage(false));
        assertSaid("orders " + FakeCluster.TOPIC_ID + " 2 ");
        assertSaid("to copy: offsets 0 to 3 of partition 0");
        assertSaid("--into TOPIC --execute copies up to 4 records");

        assertEquals("0@0 0@1 0@2 0@3", salvage(true));
        assertSaid("Copied 4 records to saved.");
        assertFalse(hasProblems, output);
        var last = cluster.produced.get(3);
        assertEquals(
                List.of("saved", 0, 1003L, List.of(HEADER)),
                List.of(last.topic(), last.partition(), last.timestamp(), last.headers()));
        assertEquals("key", new String(last.key(), UTF_8));
    }

    @Test
    void shouldCopyEachRecordOnceIfSegmentsOverlapOrHaveSeveralHistories() throws Exception {
        segment(1, at(3, 0));
        segment(2, at(0, 0));
        segment(4, at(0, 1), at(1, 4));
        segment(1, at(0, 1));
        segment(5, at(1, 4));

        assertEquals("0@0 0@1 0@2 0@3 1@4 1@5 3@0 3@1", salvage(true));
    }

    @Test
    void shouldCopyOnlyWhatAnUncleanElectionHasDropped() throws Exception {
        cluster.epochs = List.of(at(0, 0), at(5, 3));
        finish(segment(1, at(0, 0)));
        finish(segment(5, at(0, 2), at(1, 5)));

        assertEquals("0@3 0@4 1@5", salvage(true));
    }

    @Test
    void shouldCopyAFormerSegmentThatTheNewLogStartHasEntered() throws Exception {
        cluster.logStart = 2;
        cluster.epochs = List.of(at(0, 2), at(5, 2));
        segment(3, at(0, 0));

        assertEquals("0@0 0@1 0@2 0@3", salvage(true));
    }

    @Test
    void shouldCopySegmentsBelowTheLogStartUnlessTheirDeletionIsRecorded() throws Exception {
        cluster.logStart = 5;
        record(finish(segment(1, at(5, 0))), DELETE_STARTED);
        segment(3, at(5, 2));
        segment(5, at(5, 4));

        assertEquals("5@2 5@3", salvage(true));
    }

    @Test
    void shouldCopyWhatWasGivenUpWithTheTierOnlyForANamedId() throws Exception {
        cluster.logStart = 6;
        finish(segment(1, at(5, 0)));
        segment(3, at(5, 2));
        cluster.tiering = new TierCluster.Switch(true, segment(5, at(5, 4)).eventTimestampMs());

        assertEquals("5@4 5@5", salvage(true));
        assertSaid("left out: given up with the tier");
        assertFalse(output.contains("erased"), output);

        isNamed = true;
        assertEquals("5@0 5@1 5@2 5@3 5@4 5@5", salvage(true));
        assertSaid("may have been erased");
    }

    @Test
    void shouldCopyAFormerLogAlthoughTieringWasSwitchedOffAfterItsLoss() throws Exception {
        cluster.tiering = new TierCluster.Switch(false, segment(1, at(0, 0)).eventTimestampMs() + 1);

        assertEquals("0@0 0@1", salvage(true));
        assertSaid("may have been erased");
    }

    @Test
    void shouldCopyAMissingTopicUnlessItsDeletionIsRecorded() throws Exception {
        cluster.hasTopic = false;
        segment(1, at(5, 0));
        assertEquals("5@0 5@1", salvage(true));

        cluster.records.add(new MetadataRecord.PartitionDeletion(FakeCluster.TOPIC_ID, FakeCluster.ORDERS, 1, 0));
        assertEquals("", salvage(true));
        assertSaid("There is nothing to salvage.");
    }

    @Test
    void shouldLeaveOutTransactionsThatAreAbortedOrEndAfterTheLastSegment() throws Exception {
        snapshot = snapshot(1, 0);
        store(2, List.of(at(0, 0)), inTransaction(1, 0), inTransaction(2, 1), marker(2, 2, ControlRecordType.COMMIT));
        // Version 0, and the fields of the transaction.
        aborted = ByteBuffer.allocate(AbortedTxn.SIZE)
                .putLong(2, 1)
                .putLong(10, 0)
                .putLong(18, 3)
                .array();
        snapshot = snapshot(2, 6);
        store(
                7,
                List.of(at(0, 3)),
                marker(1, 3, ControlRecordType.ABORT),
                inTransaction(1, 4),
                marker(1, 5, ControlRecordType.COMMIT),
                inTransaction(2, 6),
                batch(0, 7));

        assertEquals("0@1 0@4 0@7", salvage(true));
        assertSaid("Left out of orders-0: 1 record of transactions that end after offset 7");
        assertTrue(hasProblems);
    }

    @Test
    void shouldKeepATombstone() throws Exception {
        store(
                0,
                List.of(at(0, 0)),
                new RecordBatchBuilder(Compression.NONE)
                        .append(1, new byte[1], (byte[]) null)
                        .build());

        run((workers, report) -> new Salvage(workers, report, cluster, target, false, false, true));

        assertNull(cluster.produced.get(0).value());
    }

    @Test
    void shouldStopAtADamagedSegmentAndLeaveItOutWithChecksums() throws Exception {
        flipLastByte(logOf(segment(1, at(0, 0))));
        segment(3, at(0, 2));
        assertThrows(IOException.class, () -> salvage(true));

        run((workers, report) -> new Salvage(workers, report, cluster, target, false, true, true));

        assertSaid("is damaged or gone, and is left out.");
        assertSaid("Copied 2 records");
    }

    @ParameterizedTest
    @CsvSource({
        "1, -1, -1, false, 1, is not new",
        "0,  0, -1, false, 1, could delete the records",
        "0, -1,  0, false, 1, could delete the records",
        "0, -1, -1, true,  1, could delete the records",
        "0, -1, -1, false, 0, lacks partition 0"
    })
    void shouldRefuseATargetThatDoesNotFit(
            long end, long ms, long bytes, boolean isCompacted, int partitions, String text) throws Exception {
        segment(1, at(0, 0));
        cluster.otherEnd = end;
        cluster.retention = new Retention(ms, bytes, isCompacted);
        target = new TopicDescription(
                "saved", target.topicId(), false, target.partitions().subList(0, partitions));

        String message = assertThrows(TerseException.class, () -> salvage(true)).getMessage();

        assertTrue(message.contains(text), message);
        assertEquals(List.of(), cluster.produced);
    }

    /** Returns the values that reach the target. */
    private String salvage(boolean executes) throws Exception {
        cluster.produced.clear();
        assertEquals(
                List.of(),
                run((workers, report) -> new Salvage(workers, report, cluster, target, isNamed, false, executes)));
        return cluster.produced.stream()
                .map(record -> new String(record.value(), UTF_8))
                .collect(Collectors.joining(" "));
    }

    private static EpochEntry at(int epoch, long offset) {
        return new EpochEntry(epoch, offset);
    }

    private RemoteSegment segment(long end, EpochEntry... epochs) throws IOException {
        EpochEntry last = epochs[epochs.length - 1];
        return store(
                end,
                List.of(epochs),
                LongStream.rangeClosed(epochs[0].startOffset(), end)
                        .mapToObj(offset -> batch((offset < last.startOffset() ? epochs[0] : last).epoch(), offset))
                        .toArray(MemoryRecords[]::new));
    }

    private RemoteSegment store(long end, List<EpochEntry> epochs, MemoryRecords... batches) throws IOException {
        var log = new ByteArrayOutputStream();
        for (MemoryRecords batch : batches) {
            byte[] bytes = new byte[batch.sizeInBytes()];
            batch.buffer().get(bytes);
            log.writeBytes(bytes);
        }
        files = new SegmentFiles(
                Files.write(work.resolve("log"), log.toByteArray()),
                files.offsetIndex(),
                files.timeIndex(),
                Files.write(work.resolve("aborted"), aborted),
                Files.write(work.resolve("snapshot"), snapshot),
                files.leaderEpochs());
        return copy(epochs.get(0).startOffset(), end, epochs.toArray(EpochEntry[]::new));
    }

    private static MemoryRecords batch(int epoch, long offset) {
        return build(new RecordBatchBuilder(Compression.NONE), epoch, offset);
    }

    private static MemoryRecords inTransaction(long producerId, long offset) {
        var builder = new RecordBatchBuilder(Compression.NONE).producerState(producerId, (short) 0, 0);
        return build(builder.transactional(true), 0, offset);
    }

    private static MemoryRecords build(RecordBatchBuilder builder, int epoch, long offset) {
        return builder.baseOffset(offset)
                .append(1000 + offset, "key".getBytes(UTF_8), (epoch + "@" + offset).getBytes(UTF_8), HEADER)
                .build();
    }

    private static MemoryRecords marker(long producerId, long offset, ControlRecordType type) {
        return MemoryRecords.withEndTransactionMarker(
                offset, 0, producerId, (short) 0, new EndTransactionMarker(type, 0));
    }

    /** A snapshot of one producer: the version, the checksum, the count, and its entry, which ends with its open transaction. */
    private static byte[] snapshot(long producerId, long openFrom) {
        ByteBuffer bytes = ByteBuffer.allocate(10 + ProducerSnapshotFile.ENTRY_SIZE);
        bytes.putShort(0, (short) 1).putInt(6, 1).putLong(10, producerId).putLong(bytes.limit() - 8, openFrom);
        CRC32C crc = new CRC32C();
        crc.update(bytes.array(), 6, bytes.limit() - 6);
        return bytes.putInt(2, (int) crc.getValue()).array();
    }
}
