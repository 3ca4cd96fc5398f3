package io.barnabas.tools.topicbackup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.Samples;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.storage.log.epoch.EpochEntry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Opens the store and the plan that the {@code kafka-backup.sh} of an earlier commit has written. */
class TopicBackupSamplesTest {
    private static final String CLUSTER = "FZcszzvpTUuf3XExEIsdAA";
    private static final String FIRST = "1-bb7edea8";
    private static final String SECOND = "2-762e1c89";

    @TempDir
    Path dir;

    private Path folder;
    private BackupStore store;

    @BeforeEach
    void openStore() throws IOException {
        folder = Samples.FIRST.copy("topic-backup", dir);
        store = new Backups(folder).store;
    }

    private List<String> records(String run, String topic) throws Exception {
        List<RecordBatch> batches = new ArrayList<>();
        store.read(store.topics(run).get(topic).chunks(), batches::add);
        return Samples.texts(batches);
    }

    @Test
    void shouldReadTheRecordsOfEachRun() throws Exception {
        assertEquals(List.of(FIRST, SECOND), List.copyOf(store.finished()));
        assertEquals(List.of("0 g:1"), records(FIRST, "gone"));
        assertEquals(List.of("0 p1:10", "1 p2:20", "2 p3:30"), records(FIRST, "payments"));
        assertEquals(List.of("0 p1:10", "1 p2:20", "2 p3:30", "5 p5:50"), records(SECOND, "payments"));
        assertEquals(List.of("0 alice:book", "2 carol:desk", "4 dave:chair"), records(SECOND, "orders"));
    }

    @Test
    void shouldReadTheDescriptionOfARun() throws IOException {
        // When
        Run run = store.summary(SECOND);
        SavedTopic payments = store.topics(SECOND).get("payments");
        SavedPartition partition = payments.partitions().get(0);

        // Then
        assertEquals(new BackupStore.Marker(CLUSTER, Set.of(FIRST), null, null), store.marker(SECOND));
        assertEquals(
                new Run.Topic(1, 3, 231, 1799433361972L, List.of(), null),
                run.topics().get("orders"));
        assertEquals(Map.of("orders", 1799433361972L), run.erasures());
        assertEquals(FIRST, run.topics().get("gone").accidents().get(0).lastRunBefore());
        assertEquals("100", payments.settings().get("segment.bytes"));
        assertEquals(Set.of("file.delete.delay.ms", "retention.ms", "segment.bytes"), payments.chosen());
        assertEquals(List.of(0L, 6L), List.of(partition.start(), partition.end()));
        assertEquals(Map.of("billing", new SavedPartition.Commit(2, "")), partition.groups());
        assertEquals(List.of(new EpochEntry(0, 0)), partition.history().epochs());
    }

    @Test
    void shouldRestoreABrokerByThePlan() throws IOException {
        // Given
        Path logs = dir.resolve("logs");
        Path settings = Files.writeString(
                dir.resolve("server.properties"),
                "broker.id=1\nzookeeper.connect=localhost:1\nlog.dirs="
                        + logs.toString().replace('\\', '/'));
        Path plan = Samples.FIRST.copy("cluster.plan", dir);
        var output = new ByteArrayOutputStream();
        var out = new PrintStream(output, true, UTF_8);

        // When
        int code = new TopicBackupCommand(out, out, false)
                .run("--from", "" + folder, "--restore-broker", "" + settings, "--plan", "" + plan, "--execute");

        // Then
        assertEquals(0, code, () -> output.toString(UTF_8));
        byte[] segment = Files.readAllBytes(logs.resolve("orders-0/00000000000000000000.log"));
        assertEquals(
                List.of("0 alice:book", "2 carol:desk", "4 dave:chair"),
                Samples.texts(new MemoryRecords(ByteBuffer.wrap(segment)).batches()));
    }
}
