package io.barnabas.tools.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.common.ManualTime;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.OffsetCommitValue;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.coordination.zookeeper.ClusterSnapshot.Partition;
import io.barnabas.coordinator.common.CoordinatorRecord;
import io.barnabas.feature.group.rules.common.GroupRecords;
import io.barnabas.metadata.ReplicaAssignment;
import io.barnabas.server.coordinator.runtime.RecordSerde;
import io.barnabas.storage.encryption.TopicKeyFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class HeapCheckTest {
    private static final RecordSerde SERDE = new RecordSerde(GroupRecords::newKey, GroupRecords::newValue);

    @TempDir
    Path logDir;

    @ParameterizedTest
    @CsvSource({
        "500000, 0, 0, OK, ''",
        "0, 120, 0, OK, ''",
        "0, 120, 120, WARN, -Xmx768M",
        "1200000, 0, 0, WARN, -Xmx1024M",
        "0, 200, 0, FAIL, -Xmx768M",
        "2000000, 0, 200, FAIL, -Xmx2048M"
    })
    void shouldNameTheHeapThatIsNeededAfterAFailover(
            long producers, long ownMb, long failoverMb, Finding.Verdict verdict, String option) {
        Finding finding =
                HeapCheck.judge(producers, ownMb * 1_000_000, failoverMb * 1_000_000, OptionalLong.of(512 << 20));

        assertEquals(verdict, finding.verdict());
        assertEquals(option, String.join("", finding.advice()).replaceAll(".*(-Xmx\\w+).*", "$1"));
    }

    @Test
    void shouldCountTheOwnCoordinatorsAndTheLargestFailover() throws IOException {
        // Given
        List<Partition> partitions = List.of(
                offsets(0, 15, 1, 2),
                offsets(1, 15, 2, 1),
                offsets(2, 15, 2, 1),
                offsets(3, 15, 3, 1),
                offsets(4, 15, 2, 3));
        Files.write(logDir.resolve("__consumer_offsets-0/00000000000000000001.snapshot"), new byte[10 + 9 * 46]);
        Files.write(logDir.resolve("__consumer_offsets-0/00000000000000000002.snapshot"), new byte[10 + 7 * 46]);
        List<Finding> findings = new ArrayList<>();

        // When
        new HeapCheck(1, List.of(logDir), partitions, new ManualTime())
                .run(OptionalLong.of(512 << 20), false, findings);

        // Then
        assertEquals(
                List.of(Finding.ok("is enough for 7 producer ids (counted in each replica) and 2 kB of groups and"
                        + " transactions, plus 4 kB if this broker takes over from a failed one")),
                findings);
    }

    @Test
    void shouldWarnOnceOfEncryptedLogs() throws IOException {
        // Given
        List<Partition> partitions = List.of(offsets(0, 1, 1), offsets(1, 1, 1), offsets(2, 1, 1));
        Path first = logDir.resolve("__consumer_offsets-0");
        Files.createFile(first.resolve(TopicKeyFile.NAME));
        Files.createFile(logDir.resolve("__consumer_offsets-2").resolve(TopicKeyFile.NAME));
        List<Finding> findings = new ArrayList<>();

        // When
        new HeapCheck(1, List.of(logDir), partitions, new ManualTime()).run(OptionalLong.empty(), false, findings);

        // Then
        assertEquals(
                Finding.warn("The state in 2 of the logs was not counted, for example in " + first
                        + ": the log is encrypted"),
                findings.get(0));
    }

    @Test
    void shouldStopReadingWhenItIsLate() throws IOException {
        offsets(0, 1, 1);
        Path folder = logDir.resolve("__consumer_offsets-0");

        var late = assertThrows(
                IOException.class, () -> CoordinatorLogScan.heapBytes(folder, SERDE, () -> true, part -> {}));

        assertEquals("reading all logs takes too long", late.getMessage());
    }

    @Test
    void shouldSkipASegmentThatVanishes() throws IOException {
        // Given
        offsets(0, 1, 1);
        Path folder = logDir.resolve("__consumer_offsets-0");
        Path segment = folder.resolve("00000000000000000000.log");
        List<String> skipped = new ArrayList<>();

        // When: it is deleted after the listing
        CoordinatorLogScan.heapBytes(folder, SERDE, () -> !segment.toFile().delete(), skipped::add);

        // Then
        assertEquals(List.of("00000000000000000000.log was deleted meanwhile"), skipped);
    }

    @Test
    void shouldEstimateALargeLogFromASample() throws IOException {
        int count = CoordinatorLogScan.MAX_KEYS + 10_000;
        offsets(0, count, 1);

        long bytes =
                CoordinatorLogScan.heapBytes(logDir.resolve("__consumer_offsets-0"), SERDE, () -> false, part -> {});

        assertEquals(120.0, (double) bytes / count, 2.0);
    }

    @ParameterizedTest
    @CsvSource({"-Xmx512m, 536870912", "-XX:MaxHeapSize=2G, 2147483648", "-Xmx4096, 4096", "-Xms5G, 1073741824"})
    void shouldReadTheLastMaximumOfTheHeap(String option, long bytes) {
        JvmCheck jvm = new JvmCheck(List.of("java", "-Xmx1G", option, "kafka.Kafka", "file"));

        assertEquals(OptionalLong.of(bytes), jvm.heapBytes());
    }

    /** Writes a log with this many offsets of one group, and one more that is deleted. */
    private Partition offsets(int index, int count, Integer... replicas) throws IOException {
        RecordBatchBuilder batch = new RecordBatchBuilder(Compression.NONE);
        for (int i = 0; i <= count; i++) {
            append(batch, GroupRecords.offsetCommit("g", new TopicPartition("t", i), new OffsetCommitValue()));
        }
        append(batch, GroupRecords.offsetTombstone("g", new TopicPartition("t", 0)));
        ByteBuffer records = batch.build().buffer();
        byte[] bytes = new byte[records.remaining()];
        records.get(bytes);
        TopicPartition name = new TopicPartition("__consumer_offsets", index);
        Files.write(Files.createDirectory(logDir.resolve(name.toString())).resolve("00000000000000000000.log"), bytes);
        return new Partition(name, ReplicaAssignment.of(List.of(replicas)), List.of(replicas));
    }

    private static void append(RecordBatchBuilder batch, CoordinatorRecord record) {
        batch.append(0, SERDE.writeKey(record), SERDE.writeValue(record));
    }
}
