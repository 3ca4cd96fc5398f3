package io.barnabas.tools.topicbackup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Comparator.comparing;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.barnabas.common.Samples;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.storage.log.epoch.EpochEntry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.GZIPInputStream;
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

    private void succeed(String... args) {
        var output = new ByteArrayOutputStream();
        var out = new PrintStream(output, true, UTF_8);
        assertEquals(0, new TopicBackupCommand(out, out, false).run(args), () -> output.toString(UTF_8));
    }

    /** Opens the sample of version 2, and returns the ids of its runs. The third one is unfinished. */
    private List<String> openEventful() throws IOException {
        folder = Samples.FOURTH.copy("eventful-backup", dir);
        store = new Backups(folder).store;
        return List.copyOf(store.started().keySet());
    }

    @Test
    void shouldReadTheFieldsOfVersion2() throws Exception {
        // When
        List<String> ids = openEventful();
        BackupStore.Marker resuming = store.marker(ids.get(3));
        SavedPartition ledger =
                store.topics(ids.get(3)).get("ledger").partitions().get(0);
        Run heldBack = store.summary(ids.get(5));

        // Then
        assertEquals(
                Map.of("ledger", Run.PRUNED, "rates", Run.PRUNED),
                store.summary(ids.get(0)).skipped());
        assertEquals(Set.copyOf(ids.subList(0, 3)), resuming.current());
        assertEquals(
                ledger.chunks().subList(0, 1),
                store.checkpoint(resuming.checkpoint()).chunks());
        assertTrue(store.summary(ids.get(3)).hasCut());
        assertEquals(new SavedPartition.Cut(6, Map.of(3L, 5L)), ledger.cut());
        assertTrue(!heldBack.hasCut() && heldBack.holdsBack("ledger"));
        assertEquals(store.summary(ids.get(4)).startedMs(), heldBack.completeMs("ledger"));
        assertEquals(Map.of("rates", false), heldBack.unselected());
        assertTrue(Files.exists(folder.resolve(
                store.topics(ids.get(1)).get("rates").chunks().get(0).noteKey())));
        assertTrue(ClusterPlan.read(Samples.FOURTH.path("inconsistent.plan"))
                .inconsistency()
                .contains("ledger"));
        succeed("--from", "" + folder, "--verify");
    }

    /** The version and the content of an object. The order of topics and within sets means nothing. */
    private static List<JsonNode> json(Path file) throws IOException {
        try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
            List<JsonNode> values = new ObjectMapper()
                    .readerFor(JsonNode.class)
                    .<JsonNode>readValues(in)
                    .readAll();
            for (String field : List.of("chosen", "topics", "bases", "current", "heldBack")) {
                for (JsonNode node : values.get(1).findValues(field)) {
                    if (node instanceof ArrayNode array) {
                        List<JsonNode> sorted = array.valueStream()
                                .sorted(comparing(JsonNode::toString))
                                .toList();
                        array.removeAll().addAll(sorted);
                    }
                }
            }
            return values;
        }
    }

    @Test
    void shouldWriteTheSameObjects() throws IOException {
        // Given
        Path again = Files.createDirectory(dir.resolve("again"));
        BackupStore other = new Backups(again).store;

        // When
        for (String run : openEventful()) {
            other.begin(run, store.marker(run));
            String checkpoint = store.lastCheckpoint(run);
            if (checkpoint != null) {
                other.put(checkpoint, GzipJson.encode(store.checkpoint(checkpoint)));
            }
            if (store.finished().contains(run)) {
                other.finish(store.summary(run), List.copyOf(store.topics(run).values()));
            }
        }
        ClusterPlan.read(Samples.FOURTH.path("inconsistent.plan")).write(dir.resolve("plan"));

        // Then
        for (Path file : Samples.filesBelow(again)) {
            assertEquals(json(folder.resolve(again.relativize(file))), json(file));
        }
        assertEquals(json(Samples.FOURTH.path("inconsistent.plan")), json(dir.resolve("plan")));
    }

    @Test
    void shouldPruneAndVerifyTheRunsOfVersion1() throws Exception {
        succeed("--from", "" + folder, "--prune", "--keep", "0s", "--execute");
        succeed("--from", "" + folder, "--verify");

        assertEquals(Set.of("gone", "_schemas"), store.summary(FIRST).topics().keySet());
        assertEquals(List.of("0 g:1"), records(FIRST, "gone"));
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

        // When
        succeed("--from", "" + folder, "--restore-broker", "" + settings, "--plan", "" + plan, "--execute");

        // Then
        byte[] segment = Files.readAllBytes(logs.resolve("orders-0/00000000000000000000.log"));
        assertEquals(
                List.of("0 alice:book", "2 carol:desk", "4 dave:chair"),
                Samples.texts(new MemoryRecords(ByteBuffer.wrap(segment)).batches()));
    }
}
