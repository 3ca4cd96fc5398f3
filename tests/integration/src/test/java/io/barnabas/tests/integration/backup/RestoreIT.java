package io.barnabas.tests.integration.backup;

import static io.barnabas.tests.integration.ClusterAdmin.get;
import static io.barnabas.tests.integration.KeyedCluster.LIMIT;
import static io.barnabas.tests.integration.KeyedCluster.expect;
import static io.barnabas.tests.integration.Product.APACHE;
import static io.barnabas.tests.integration.Product.BARNABAS;
import static io.barnabas.tests.integration.backup.Outcome.PLAIN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.BrokerOfProduct;
import io.barnabas.tests.integration.ExampleShell;
import io.barnabas.tests.integration.KeyedCluster;
import io.barnabas.tests.integration.RunningProcess;
import io.barnabas.tests.integration.backup.Log.Entry;
import java.io.File;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restores topics into a running cluster, after the events that a backup must notice. Each test has its own topics and its own store. */
@Tag("thorough")
class RestoreIT {
    @TempDir
    static Path shared;

    private static KeyedCluster cluster;
    private static Clients clients;

    @TempDir
    Path work;

    private Backup backup;

    @BeforeAll
    static void start() {
        cluster = new KeyedCluster(shared, Site.NO_RETENTION);
        // The third broker lets the clients find the cluster while the other two are stopped.
        cluster.brokers.start(BARNABAS);
        cluster.admin.awaitBrokers(1, 2, 3);
        clients = new Clients(cluster.brokers.bootstrap());
    }

    @AfterAll
    static void stop() {
        clients.close();
        cluster.close();
    }

    @BeforeEach
    void createStore() throws IOException {
        backup = Backup.inFolder(work);
    }

    private RunningProcess save(String options) {
        return backup.save(clients.bootstrap, options);
    }

    private static void writeAt(String topic, Long... timestamps) {
        try (var producer = clients.producer(Map.of("linger.ms", "60000"))) {
            Clients.send(
                    producer,
                    Stream.of(timestamps)
                            .map(time -> new ProducerRecord<>(topic, 0, time, "key", "at " + time))
                            .toList());
        }
    }

    @Test
    void shouldRestoreTheRunBeforeATimeWholeAndLaterRecordsUpToTheFirstNewerOne() {
        // Given
        clients.create("spoiled", 1, 2, Map.of());
        writeAt(
                "spoiled",
                1_000L,
                System.currentTimeMillis() + Duration.ofHours(1).toMillis(),
                2_000L);
        clients.commit("spoiled", List.of(2L));
        expect(0, save("--topic spoiled"));
        long cutMs = System.currentTimeMillis();
        writeAt("spoiled", cutMs - 1, cutMs, cutMs + 1, cutMs - 2);
        Log all = clients.read("spoiled").get(0);
        clients.commit("spoiled", List.of(7L));
        expect(0, save("--topic spoiled"));

        // When, then
        Log beforeCut = new Log(0, 5, all.records().subList(0, 5), all.groups());
        backup.assertRestores(List.of(beforeCut), clients, "spoiled", "--until " + Instant.ofEpochMilli(cutMs));
    }

    @Test
    void shouldApplyStrictSettingsAfterTheRecordsAndPrintTheCommandThatEndsTheFreeze() {
        // Given
        Map<String, String> strict = Map.of(
                "message.timestamp.type",
                "LogAppendTime",
                "message.timestamp.before.max.ms",
                "1000",
                "max.message.bytes",
                "100");
        clients.create("strict", 1, 2, Map.of("retention.ms", "3600000"));
        try (var producer = clients.producer(Map.of())) {
            Clients.send(
                    producer,
                    List.of(clients.record("strict", 0, null, new BigInteger(5_000, new Random(1)).toString())));
        }
        clients.set("strict", strict);
        expect(0, save("--topic strict"));

        // When
        String output =
                expect(0, backup.restore(clients.bootstrap, "--topic strict --as lenient"), "would delete ALL RECORDS");

        // Then
        assertEquals(clients.read("strict"), clients.read("lenient"));
        Await.until("the settings apply", LIMIT, () -> clients.configs("lenient")
                .entrySet()
                .containsAll(strict.entrySet()));
        assertEquals("9000000000000000000", clients.configs("lenient").get("retention.ms"));
        expect(1, backup.restore(clients.bootstrap, "--topic strict --as lenient"), "is not an unfinished restore");

        // When
        String printed = output.lines()
                .filter(line -> line.contains("kafka-configs.sh"))
                .findFirst()
                .orElseThrow();
        new ExampleShell(work, Map.of("bin/", "")).succeed(printed);

        // Then
        Await.until(
                "the settings are those of the original",
                LIMIT,
                () -> clients.configs("strict").equals(clients.configs("lenient")),
                () -> clients.configs("strict") + "\n" + clients.configs("lenient"));
    }

    @Test
    void shouldEndTheFreezeWithTheRetentionOfTheRestoredRun() {
        // Given a newest run with a mistaken retention
        clients.create("kept", 1, 2, Map.of("retention.ms", "3600000"));
        clients.write(PLAIN, "kept", 10, 0);
        expect(0, save("--topic kept"));
        Map<String, String> original = clients.configs("kept");
        clients.set("kept", Map.of("retention.ms", "1"));
        expect(0, save("--topic kept"));
        expect(0, backup.restore(clients.bootstrap, "--topic kept --as kept-1 --run 1"), "--end-freeze");
        expect(0, backup.restore(clients.bootstrap, "--topic kept --as kept-2 --run 1"));
        clients.set("kept-2", Map.of("retention.ms", "-1"));
        expect(0, save("--topic kept-1"));
        expect(0, backup.restore(clients.bootstrap, "--topic kept-1 --as kept-3"), "own retention is unknown");
        String end = "--bootstrap-server " + clients.bootstrap + " --end-freeze --include kept.*";

        // When, then
        expect(2, backup.from(end), "kept-1: ALL RECORDS", "kept-2: nothing", "kept-3: Its own retention is unknown");
        assertEquals("9000000000000000000", clients.configs("kept-1").get("retention.ms"));
        expect(2, backup.from(end + " --execute"), "freeze of 2 topics");
        Await.until("the settings are back", LIMIT, () -> original.equals(clients.configs("kept-1")));
        Await.until("the freeze ends", LIMIT, () -> "0"
                .equals(clients.configs("kept-2").get("min.compaction.lag.ms")));
        assertEquals("-1", clients.configs("kept-2").get("retention.ms"));
        assertEquals("9000000000000000000", clients.configs("kept-3").get("retention.ms"));
    }

    @Test
    void shouldRepeatRecordsWhoseCopiesAnOpenTransactionHasHidden() {
        // Given
        clients.create("copier-in", 1, 2, Map.of());
        clients.create("copier-out", 1, 2, Map.of());
        clients.write(PLAIN, "copier-in", 20, 0);
        clients.write(Outcome.COMMITTED, "copier-out", 5, 0);
        clients.commit("copier-in", List.of(5L));
        try (var open = clients.transaction(Map.of());
                var copier = clients.producer(Map.of())) {
            Clients.send(open, List.of(clients.record("copier-out", 0, "key", "open")));
            expect(0, save("--include copier-.*"), "It has a cut");
            Clients.send(copier, List.of(clients.record("copier-out", 0, "key", "hidden")));
            clients.commit("copier-in", List.of(6L));
            RunningProcess heldBack = save("--include copier-.*");
            heldBack.awaitExit(LIMIT);
            assertTrue(heldBack.said("It has no cut"), heldBack::transcript);
            open.abortTransaction();
        }
        cluster.admin.delete(List.of("copier-in", "copier-out"));
        Await.until(
                "the topics are deleted",
                LIMIT,
                () -> cluster.zooKeeper.children("/admin/delete_topics").isEmpty()
                        && clients.topics().stream().noneMatch(name -> name.startsWith("copier-")));

        // When
        String refusal = expect(1, backup.restore(clients.bootstrap, "--all-groups"), "Run 1-", "twice: billing");
        String printed = refusal.lines()
                .filter(line -> line.endsWith("--execute --all-groups --allow-inconsistent"))
                .findFirst()
                .orElseThrow();
        new ExampleShell(work, Map.of("bin/", "")).succeed(printed);

        // Then
        assertEquals(5, clients.read("copier-out").get(0).records().size());
        assertEquals(
                5, clients.read("copier-in").get(0).groups().get(Clients.GROUP).offset());
    }

    @Test
    void shouldRememberTheTopicsThatARunHasNotSelected() {
        // Given
        Stream.of("part-a", "part-b", "part-c").forEach(topic -> clients.create(topic, 1, 2, Map.of()));
        expect(0, save("--include part-.*"));
        clients.set("part-b", Map.of(KeyedCluster.ENCRYPTION, "true"));

        // When
        expect(0, save("--topic part-a"));

        // Then
        String plan = "--plan-cluster --plan plan --brokers 1";
        expect(1, backup.from(plan), "would store them unencrypted: part-b");
        expect(0, backup.from(plan + " --exclude part-b"), "from older runs", "part-c");
        cluster.admin.delete(List.of("part-c"));
        Await.until("the topic is deleted", LIMIT, () -> !clients.topics().contains("part-c"));
        expect(3, save("--include part-[ac]"), "part-c was deleted");
    }

    @Test
    void shouldCopyAnEncryptedTopicInClearOnlyIfThatIsAllowed() throws IOException {
        // Given
        clients.create("public", 1, 2, Map.of());
        clients.create("secret", 1, 2, Map.of(KeyedCluster.ENCRYPTION, "true"));
        clients.write(PLAIN, "secret", 10, 0);
        List<Log> secret = clients.read("secret");

        // When, then
        expect(2, save("--topic public --topic secret"), "1 topic", "secret: It is encrypted");
        expect(1, backup.restore(clients.bootstrap, "--topic secret --as none"), "no copy of secret");
        expect(0, save("--topic secret --allow-unencrypted"));
        expect(0, backup.restore(clients.bootstrap, "--topic secret --as secret-again"));
        assertEquals(secret, clients.read("secret-again"));
        assertEquals("true", clients.configs("secret-again").get(KeyedCluster.ENCRYPTION));
        expect(1, backup.from("--plan-cluster --plan plan --brokers 1 --execute"), "--allow-unencrypted");

        // When Apache's broker refuses the setting, then
        try (var apache = BrokerOfProduct.start(APACHE, work, Site.NO_RETENTION);
                Clients target = new Clients(apache.bootstrap())) {
            target.create("first", 1, 1, Map.of());
            expect(1, backup.restore(target.bootstrap, "--topic secret"), "--allow-unencrypted");
            assertEquals(Set.of("first"), target.topics());
            String output = backup.assertRestores(secret, target, "secret", "--allow-unencrypted");
            assertTrue(output.contains("does not get barnabas.encryption=true"), output);
        }
    }

    @Test
    void shouldBringErasedRecordsBackOnlyIfThatIsAllowed() {
        // Given
        clients.create("people", 1, 2, Map.of());
        clients.write(PLAIN, "people", 10, 0);
        List<Log> before = clients.read("people");
        expect(0, save("--topic people"));

        // When
        expect(0, cluster.command("kafka-erase.sh", "--topic people --key key-3 --execute"));

        // Then
        expect(1, backup.restore(clients.bootstrap, "--topic people --as none"), "--allow-erased");
        expect(0, save("--topic people"), "people: records were erased");
        List<Log> after = clients.read("people");
        assertEquals(9, after.get(0).records().size());
        backup.assertRestores(after, clients, "people", "");
        expect(1, backup.from("--plan-cluster --plan plan --brokers 1 --run 1"), "--allow-erased");
        backup.assertRestores(before, clients, "people", "--run 1 --allow-erased");
    }

    @Test
    void shouldRestoreAroundADamagedObjectAndSaveItsRecordsAgain() throws IOException {
        // Given
        clients.create("rotten", 1, 2, Map.of());
        for (int run = 0; run < 3; run++) {
            clients.write(PLAIN, "rotten", 10, 0);
            expect(0, save("--topic rotten"));
        }
        List<Log> all = clients.read("rotten");
        try (var files = Files.find(
                work,
                4,
                (file, any) -> file.getParent().getFileName().toString().startsWith("2-"))) {
            Path object = files.filter(file -> file.toString().endsWith(".zst"))
                    .findFirst()
                    .orElseThrow();
            byte[] bytes = Files.readAllBytes(object);
            bytes[bytes.length / 2] ^= 1;
            Files.write(object, bytes);
        }

        // When a restore stops at the object, then the option continues it
        expect(1, backup.restore(clients.bootstrap, "--topic rotten --as rest"), "--skip-damaged");
        expect(
                0,
                backup.restore(clients.bootstrap, "--topic rotten --as rest --skip-damaged"),
                "LOST: rotten-0, offsets 10 to 19");
        List<Entry> rest = new ArrayList<>(all.get(0).records());
        rest.subList(10, 20).clear();
        assertEquals(Log.renumbered(List.of(new Log(0, 30, rest, Map.of()))), clients.read("rest"));

        // When the damage is verified, then the next run repairs it
        expect(1, backup.from("--verify"), "rotten-0, offsets 10 to 19");
        expect(3, save("--topic rotten"), "rotten: objects are missing");
        backup.assertRestores(all, clients, "rotten", "");
        expect(0, backup.from("--prune --keep 0s --execute"));
        expect(0, backup.from("--verify"));
    }

    @Test
    void shouldReportCommittedRecordsThatAnOpenTransactionHoldsBack() {
        clients.create("held", 1, 2, Map.of());
        try (var open = clients.transaction(Map.of());
                var plain = clients.producer(Map.of())) {
            // Given
            Clients.send(open, List.of(clients.record("held", 0, "key", "open")));
            Clients.send(plain, List.of(clients.record("held", 0, "key", "committed")));

            // When, then
            expect(2, save("--topic held"), "behind an open transaction were NOT SAVED", "held-0");
            expect(1, backup.from("--check --max-age 1h"), "held: none");
            open.commitTransaction();
        }
        clients.awaitStable("held");
        expect(0, save("--topic held"), "2 records");
        expect(0, backup.from("--check --max-age 1h --metrics-file backup.prom"));
        assertTrue(Files.exists(work.resolve("backup.prom")));
    }

    @Test
    void shouldContinueARunThatWasKilled() {
        // Given
        clients.create("long", 20, 2, Map.of());
        clients.write(PLAIN, "long", 50, IntStream.range(0, 20).toArray());
        try (RunningProcess slow = save("--topic long --rate-limit 0.001")) {
            Await.until("the run has a checkpoint", LIMIT, this::hasCheckpoint, slow::transcript);
            slow.killHard();
        }

        // When, then
        expect(0, save("--topic long"), "added 1,000 records", "interrupted runs had copied: 1-");
        backup.assertRestores(clients.read("long"), clients, "long", "");
    }

    private boolean hasCheckpoint() {
        File[] runs = work.resolve(Backup.FOLDER).resolve("data").toFile().listFiles();
        return runs != null && Stream.of(runs).anyMatch(run -> new File(run, "1.json.gz").exists());
    }

    @Test
    void shouldKeepBothHistoriesOfALogThatAnUncleanElectionHasTruncated() {
        // Given
        cluster.create("torn", List.of(List.of(1, 2)), Map.of("unclean.leader.election.enable", "true"));
        clients.write(PLAIN, "torn", 10, 0);
        cluster.broker(2).terminate();
        clients.write(PLAIN, "torn", 10, 0);
        List<Log> before = clients.read("torn");
        expect(0, save("--topic torn"));

        // When the log grows beyond its old end with other records
        cluster.broker(1).terminate();
        cluster.broker(2).start(BARNABAS);
        cluster.admin.awaitLeader("torn", 0, 2);
        clients.write(PLAIN, "torn", 15, 0);
        cluster.broker(1).start(BARNABAS);
        for (String topic : get(clients.admin
                .listTopics(new ListTopicsOptions().listInternal(true))
                .names())) {
            cluster.admin.awaitInSync(topic, 2);
        }
        List<Log> after = clients.read("torn");
        assertEquals(25, after.get(0).end());

        // Then
        expect(3, save("--topic torn"), "torn-0 was truncated");
        expect(0, save("--topic torn"));
        expect(0, backup.from("--prune --keep 0s --execute"), "Keeping 2 of 3 runs");
        backup.assertRestores(after, clients, "torn", "");
        backup.assertRestores(before, clients, "torn", "--run 1");
    }
}
