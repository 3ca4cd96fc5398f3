package io.barnabas.tools.zookeeperbackup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.server.StartupException;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.storage.log.checkpoint.PartitionMetadataFile;
import io.barnabas.storage.log.segment.LogFileNames;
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
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DiskScanTest {

    @TempDir
    Path dir;

    private Path folder;

    @BeforeEach
    void createLog() throws IOException {
        Files.writeString(dir.resolve("meta.properties"), "version=0\nbroker.id=4\ncluster.id=c\n");
        folder = Files.createDirectory(dir.resolve("t-0"));
        new PartitionMetadataFile(folder).write(Fixtures.ID);
        Files.writeString(folder.resolve("leader-epoch-checkpoint"), "0\n2\n3 0\n8 2\n");
    }

    @Test
    void shouldListALogButNoDeletedOrStrayOne() throws IOException {
        write(0, LogFileNames.LOG, batch(0, 3), batch(1, 3));
        write(2, LogFileNames.LOG);
        for (String name : List.of("u-0.1-delete", "u-0.1-stray", "t-0.1-future")) {
            new PartitionMetadataFile(Files.createDirectory(dir.resolve(name))).write(Fixtures.ID);
        }
        Files.createDirectory(dir.resolve("notes-2024"));

        Inventory inventory = scan();

        assertEquals(4, inventory.broker().id());
        assertEquals(1, inventory.logs().size());
        assertEquals(Fixtures.ID.toString(), inventory.logs().get(0).topicId());
        assertEquals(new Inventory.End(2, 3, 8, 41), inventory.logs().get(0).end());
    }

    @Test
    void shouldSeeThatALogStartsInTheTierOnlyIfItsCheckpointAndItsEpochsAgree() throws IOException {
        write(2, LogFileNames.LOG, batch(2, 8));
        assertNull(scan().logs().get(0).tier());

        Files.writeString(dir.resolve("log-start-offset-checkpoint"), "0\n1\nt 0 0\n");
        assertTrue(scan().logs().get(0).tier().startsInTier());
        assertEquals(2, scan().logs().get(0).content().remoteRecords());

        Files.writeString(folder.resolve("leader-epoch-checkpoint"), "0\n1\n8 2\n");
        assertNull(scan().logs().get(0).tier());
    }

    /** Each topic has one segment, with the topic's id. */
    private static byte[] update(Uuid id, RemoteSegment.State state) {
        return MetadataRecords.encode(new MetadataRecord.Update(id, new TopicPartition("u", 0), id, 1, 0, null, state));
    }

    @Test
    void shouldListTheTopicsThatTheMetadataOfTheTierNames() throws IOException {
        // Given
        folder = Files.move(folder, dir.resolve("__remote_log_metadata-0"));
        Uuid id = new Uuid(5, 5);
        Uuid emptied = new Uuid(7, 7);
        ByteBuffer batch = new RecordBatchBuilder(Compression.NONE)
                .baseOffset(1)
                .append(1, null, update(id, RemoteSegment.State.COPY_FINISHED))
                .append(1, null, update(emptied, RemoteSegment.State.COPY_FINISHED))
                .append(1, null, update(emptied, RemoteSegment.State.DELETE_STARTED))
                .build()
                .buffer();
        byte[] bytes = new byte[batch.remaining()];
        batch.get(bytes);
        write(0, LogFileNames.LOG, batch(0, 3));
        write(1, LogFileNames.LOG, bytes);
        byte[] withAnotherId = bytes.clone();
        withAnotherId[indexOf(bytes, id)] ^= 1;
        write(2, LogFileNames.LOG, withAnotherId);

        // When
        Inventory inventory = scan();

        // Then
        assertEquals(
                new Inventory.Tier(false, List.of(id.toString()), List.of(emptied.toString())),
                inventory.logs().get(0).tier());
        Inventory.InternalTopic topic =
                inventory.broker().settings().internalTopics().get("__remote_log_metadata");
        assertEquals("-1", topic.configs().get("retention.ms"));
    }

    @Test
    void shouldEndAtTheFirstDamagedBatchAfterACrash() throws IOException {
        write(0, LogFileNames.LOG, batch(0, 3), damaged(batch(1, 3)));
        write(2, LogFileNames.LOG, batch(2, 8));

        assertEquals(new Inventory.End(1, 3, 8, 40), scan().logs().get(0).end());
    }

    @Test
    void shouldNotReadBelowTheRecoveryPoint() throws IOException {
        write(0, LogFileNames.LOG, damaged(batch(0, 3)));
        write(1, LogFileNames.LOG, damaged(batch(1, 3)), batch(2, 8), batch(3, 8));
        write(
                1,
                LogFileNames.INDEX,
                ByteBuffer.allocate(64).putInt(1).putInt(batch(1, 3).length).array());
        write(1, LogFileNames.TIME_INDEX, ByteBuffer.allocate(12).putLong(1).array());
        Files.writeString(dir.resolve("recovery-point-offset-checkpoint"), "0\n1\nt 0 3\n");

        assertEquals(new Inventory.End(4, 8, 8, 43), scan().logs().get(0).end());
    }

    /** Only the last flushed batch is intact, so any other start ends elsewhere. */
    @ParameterizedTest
    @ValueSource(ints = {12, 13, 14, 15, 16, 17, 18})
    void shouldFindTheLastFlushedBatchByTheIndex(int recoveryPoint) throws IOException {
        // Given
        byte[][] batches = new byte[8][];
        ByteBuffer index = ByteBuffer.allocate(7 * 8);
        for (int i = 0; i < batches.length; i++) {
            batches[i] = 10 + i == recoveryPoint - 1 ? batch(10 + i, 8) : new byte[batch(10 + i, 8).length];
            if (i > 0) {
                index.putInt(i).putInt(i * batches[0].length);
            }
        }
        write(10, LogFileNames.LOG, batches);
        write(10, LogFileNames.INDEX, index.array());
        write(recoveryPoint, LogFileNames.SNAPSHOT, snapshot());
        write(10, LogFileNames.TIME_INDEX, ByteBuffer.allocate(12).putLong(1).array());
        Files.writeString(dir.resolve("recovery-point-offset-checkpoint"), "0\n1\nt 0 " + recoveryPoint + "\n");

        // When / Then
        assertEquals(recoveryPoint, scan().logs().get(0).end().offset());
    }

    @Test
    void shouldEndAtATornBatchAfterACrash() throws IOException {
        write(0, LogFileNames.LOG, batch(0, 3), Arrays.copyOf(batch(1, 3), 30));
        write(2, LogFileNames.LOG, batch(2, 8));

        assertEquals(new Inventory.End(1, 3, 8, 40), scan().logs().get(0).end());
    }

    @Test
    void shouldTakeTheEpochAndTheTimeFromTheLastRecordsButTheEndFromAnEmptySegment() throws IOException {
        write(0, LogFileNames.LOG, batch(0, 3));
        write(2, LogFileNames.LOG);
        Files.createFile(folder.resolve("notes.log"));
        Files.setLastModifiedTime(LogFileNames.file(folder, 0, LogFileNames.LOG), FileTime.fromMillis(7_000));
        Files.createFile(dir.resolve(".kafka_cleanshutdown"));

        Inventory.Log log = scan().logs().get(0);

        assertEquals(new Inventory.End(2, 3, 8, 40), log.end());
        assertEquals(7_000, log.content().writtenMs());
    }

    @Test
    void shouldTakeTheAgeOfASegmentFromItsIndexOrItsLastBatchesOrElseFromItsFile() throws IOException {
        // Given an intact time index, none, and one that is still preallocated
        for (long base = 0; base < 3; base++) {
            write(base, LogFileNames.LOG, batch(base, 3));
            Files.setLastModifiedTime(LogFileNames.file(folder, base, LogFileNames.LOG), FileTime.fromMillis(7_000));
        }
        write(
                0,
                LogFileNames.TIME_INDEX,
                ByteBuffer.allocate(24).putLong(0, 400).putLong(12, 500).array());
        write(2, LogFileNames.TIME_INDEX, new byte[120]);
        Files.writeString(dir.resolve("recovery-point-offset-checkpoint"), "0\n1\nt 0 3\n");
        Files.writeString(dir.resolve("cleaner-offset-checkpoint"), "0\n1\nt 0 1\n");

        // When
        Inventory.Log log = scan().logs().get(0);

        // Then
        int size = batch(0, 3).length;
        assertEquals(
                List.of(
                        new Inventory.Segment(size, 500, 7_000, true),
                        new Inventory.Segment(size, 7_000, 7_000, false),
                        new Inventory.Segment(size, 1, 7_000, false)),
                log.content().segments());
        assertEquals(1, log.content().oldestMs());
        assertTrue(log.compacted());
    }

    @Test
    void shouldTakeProducerIdsFromTheNewestIntactSnapshotUnlessTheyAreAbsurd() throws IOException {
        write(1, LogFileNames.SNAPSHOT, snapshot(900));
        write(2, LogFileNames.SNAPSHOT, snapshot(70, 1L << 62));
        write(3, LogFileNames.SNAPSHOT, damaged(snapshot(800)));

        assertEquals(new Inventory.End(0, -1, 8, 70), scan().logs().get(0).end());
    }

    @Test
    void shouldReadTheSegmentIfItsIndexIsDamaged() throws IOException {
        write(0, LogFileNames.LOG, batch(0, 3), batch(1, 3));
        write(
                0,
                LogFileNames.INDEX,
                ByteBuffer.allocate(8).putInt(1).putInt(9_999).array());
        Files.createFile(dir.resolve(".kafka_cleanshutdown"));

        assertEquals(2, scan().logs().get(0).end().offset());
    }

    @Test
    void shouldEstimateAnEncryptedLogAndLeaveItsComparisonToTheBroker() throws IOException {
        write(0, LogFileNames.LOG, new byte[100]);
        Files.createFile(folder.resolve("encryption.key"));
        Files.writeString(dir.resolve("recovery-point-offset-checkpoint"), "0\n1\nt 0 2\n");

        Inventory inventory = scan();

        assertEquals(new Inventory.End(2, 3, 8, -1), inventory.logs().get(0).end());
        assertTrue(inventory.logs().get(0).encrypted() && inventory.broker().progress() > 0);
    }

    @Test
    void shouldListNoFolderThatCannotBeAPartition() throws IOException {
        for (String name : List.of("__cluster_metadata-0", "no topic-0", "u-999999", "u-1000000")) {
            new PartitionMetadataFile(Files.createDirectory(dir.resolve(name))).write(Fixtures.ID);
        }
        Files.createFile(dir.resolve("file-0"));

        assertEquals(
                List.of(new TopicPartition("t", 0), new TopicPartition("u", 999_999)),
                scan().logs().stream().map(Inventory.Log::name).toList());
    }

    @Test
    void shouldDescribeTheBrokerByItsSettingsAndItsNewestCheckpoint() throws IOException {
        // Given
        Files.setLastModifiedTime(
                Files.createFile(dir.resolve("recovery-point-offset-checkpoint")), FileTime.fromMillis(5_000));
        Files.setLastModifiedTime(
                Files.createFile(dir.resolve("replication-offset-checkpoint")), FileTime.fromMillis(3_000));
        KafkaConfig config = config().with(Map.of("reserved.broker.max.id", "50"));

        // When
        Inventory.Broker broker = DiskScan.of(config, 9_000).broker();

        // Then
        Inventory.Settings settings = new Inventory.Settings(
                1, 50, false, false, false, broker.settings().internalTopics(), Fixtures.DEFAULTS, Fixtures.CHECK_MS);
        assertEquals(new Inventory.Broker(4, "c", 9_000, 5_000, 0, List.of(dir.toString()), settings), broker);
    }

    @Test
    void shouldRefuseDirectoriesOfTwoClusters(@TempDir Path other) throws IOException {
        Files.writeString(other.resolve("meta.properties"), "version=0\nbroker.id=4\ncluster.id=d\n");
        KafkaConfig config = config().with(Map.of("log.dirs", dir + "," + other));

        String message = assertThrows(StartupException.class, () -> DiskScan.of(config, 1))
                .getMessage();

        assertTrue(message.contains("Expected d, but read c"), message);
    }

    @Test
    void shouldRefuseADamagedTopicId() throws IOException {
        Files.writeString(folder.resolve("partition.metadata"), "version: 0\nnonsense");

        assertRefused("partition.metadata is damaged");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Symbolic links need a privilege")
    void shouldRefuseARunningBroker() throws IOException {
        try (FileChannel lock =
                FileChannel.open(dir.resolve(".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            assertTrue(lock.lock().isValid());
            // The files of a running broker come and go. That must not be reported as a broken disk.
            Files.createSymbolicLink(dir.resolve("u-0"), dir.resolve("missing"));

            assertRefused("A broker is using");
        }
    }

    @Test
    void shouldRefuseADirectoryWithoutItsVolume() throws IOException {
        Files.delete(dir.resolve("meta.properties"));

        assertRefused("has no meta.properties");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Symbolic links need a privilege")
    void shouldRefuseALogThatCannotBeRead() throws IOException {
        Files.createSymbolicLink(dir.resolve("u-0"), dir.resolve("missing"));

        assertRefused("Could not read the log directory");
    }

    @Test
    void shouldRefuseTheCopyOfAMoveWithoutItsOriginal() throws IOException {
        Files.move(folder, dir.resolve("t-0.1-future"));

        assertRefused("the original is missing");
    }

    private void assertRefused(String text) {
        String message = assertThrows(TerseException.class, this::scan).getMessage();
        assertTrue(message.contains(text), message);
    }

    private Inventory scan() {
        return DiskScan.of(config(), 1);
    }

    private KafkaConfig config() {
        return KafkaConfig.of(Map.of("zookeeper.connect", "localhost:1", "log.dirs", dir.toString()));
    }

    private void write(long base, String suffix, byte[]... parts) throws IOException {
        Path file = Files.createFile(LogFileNames.file(folder, base, suffix));
        for (byte[] part : parts) {
            Files.write(file, part, StandardOpenOption.APPEND);
        }
    }

    private static byte[] batch(long offset, int epoch) {
        ByteBuffer buffer = new RecordBatchBuilder(Compression.NONE)
                .baseOffset(offset)
                .partitionLeaderEpoch(epoch)
                .producerState(40 + offset, (short) 0, 0)
                .append(1, null, new byte[10])
                .build()
                .buffer();
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return bytes;
    }

    /** The file has a version, a checksum and a count, and then 46 bytes for each producer, which begin with its id. */
    private static byte[] snapshot(long... producerIds) {
        ByteBuffer bytes = ByteBuffer.allocate(10 + 46 * producerIds.length);
        bytes.putShort((short) 1).putInt(0).putInt(producerIds.length);
        for (long id : producerIds) {
            bytes.putLong(id).put(new byte[38]);
        }
        CRC32C checksum = new CRC32C();
        checksum.update(bytes.slice(6, bytes.limit() - 6));
        return bytes.putInt(2, (int) checksum.getValue()).array();
    }

    private static int indexOf(byte[] bytes, Uuid id) {
        return IntStream.range(0, bytes.length)
                .filter(index -> ByteBuffer.wrap(bytes).getLong(index) == id.mostSignificantBits())
                .findFirst()
                .orElseThrow();
    }

    private static byte[] damaged(byte[] batch) {
        batch[batch.length - 2] ^= 1;
        return batch;
    }
}
