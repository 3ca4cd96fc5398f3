package io.barnabas.tests.integration.security;

import static io.barnabas.tests.integration.KeyedCluster.ENCRYPTION;
import static io.barnabas.tests.integration.KeyedCluster.LIMIT;
import static io.barnabas.tests.integration.KeyedCluster.expect;
import static io.barnabas.tests.integration.Product.APACHE;
import static io.barnabas.tests.integration.Product.BARNABAS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.clients.admin.Admin;
import io.barnabas.common.Await;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.EraseRecordsRequestData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.KeyHashes;
import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.ClusterBroker;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.KeyedCluster;
import io.barnabas.tests.integration.KeyedRecords;
import io.barnabas.tests.integration.KeyedRecords.Entry;
import io.barnabas.tests.integration.Marks;
import io.barnabas.tests.integration.RunningProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Erases keys with kafka-erase.sh, and searches the brokers' files for them. Each test has its own topics and its own person. */
@Tag("slow")
public class ErasureIT {
    private static final List<List<Integer>> ON_BOTH = List.of(List.of(1, 2));
    private static final String PLAIN = "plain";
    private static final String COMPACTED = "compacted";
    private static final String ENCRYPTED = "encrypted";
    private static final List<String> TOPICS = List.of(PLAIN, COMPACTED, ENCRYPTED);
    private static final String RATE = "log.cleaner.io.max.bytes.per.second";

    @TempDir
    static Path work;

    private static KeyedCluster cluster;
    private static KeyedRecords records;
    private static ClusterAdmin admin;

    @BeforeAll
    static void start() {
        cluster = new KeyedCluster(work);
        records = cluster.records;
        admin = cluster.admin;
        cluster.launch(1, BARNABAS);
        cluster.start(2, BARNABAS);
        cluster.broker(1).awaitStarted();
        admin.awaitBrokers(1, 2);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void shouldEraseAKeyFromEveryFileWhileClientsGoOn() throws IOException {
        // Given
        String person = "person-alice";
        createTopicsWithHiddenCopies(person);
        Map<Path, byte[]> backup = new HashMap<>();
        filesIn(cluster.segments(ENCRYPTED, 1).get(0).getParent()).forEach(file -> backup.put(file, Marks.read(file)));
        Map<String, List<Entry>> consumed = new HashMap<>();
        try (KafkaProducer<String, String> idempotent = records.producer(Map.of("compression.type", "lz4"));
                KafkaProducer<String, String> transactional =
                        records.producer(Map.of("transactional.id", "shop", "transaction.timeout.ms", "600000"));
                KafkaConsumer<String, String> consumer = committedConsumer()) {
            transactional.initTransactions();
            transactional.beginTransaction();
            List<Entry> aborted = records.write(transactional, PLAIN, 30, withOthers(person));
            records.forget(PLAIN, aborted::contains);
            transactional.abortTransaction();
            transactional.beginTransaction();
            for (String topic : TOPICS) {
                // The last batches of both producers will be empty.
                records.write(transactional, topic, 1, n -> person);
                records.write(idempotent, topic, 1, n -> person);
                records.forget(topic, entry -> entry.key().equals(person));
            }

            // When
            RunningProcess erase =
                    erase("--topic " + String.join(" --topic ", TOPICS) + " --key " + person + " --execute");
            Await.until("the command ends", LIMIT, () -> {
                TOPICS.forEach(topic -> records.write(idempotent, topic, 2, ErasureIT::other));
                poll(consumer, consumed);
                return !erase.isAlive();
            });

            // Then
            expect(0, erase, "Receipts: 8 of 8");
            Marks.assertNowhere(cluster.brokers, person);
            assertFalse(expect(0, cluster.dump(ENCRYPTED, "--key-file", cluster.keyFile.toString()), "other-")
                    .contains(person));
            TOPICS.forEach(topic -> records.write(transactional, topic, 2, ErasureIT::other));
            transactional.commitTransaction();
            for (String topic : TOPICS) {
                List<Entry> later = records.write(idempotent, topic, 1, n -> person);
                Await.until("the consumer has all of " + topic, LIMIT, () -> {
                    poll(consumer, consumed);
                    return Set.copyOf(consumed.get(topic)).containsAll(records.expected(topic));
                });
                // It may have read the person's records before the erasure.
                consumed.get(topic).removeIf(entry -> entry.key().equals(person) && !later.contains(entry));
                assertEquals(records.expected(topic).size(), consumed.get(topic).size(), topic);
                records.assertServed(topic);
            }
            aborted.removeIf(entry -> entry.key().equals(person));
            assertTrue(records.read(PLAIN, "read_uncommitted").containsAll(aborted));
        }
        assertNotLoggedOrStored(List.of(person));
        assertStaysErasedAfterARestore(backup);
    }

    /** Broker 1 gets the backup of its encrypted log, and leads again. */
    private static void assertStaysErasedAfterARestore(Map<Path, byte[]> backup) throws IOException {
        cluster.broker(1).terminate();
        restore(backup);
        cluster.start(1, BARNABAS);
        admin.awaitInSync(ENCRYPTED, 2);
        admin.electPreferred(ENCRYPTED);
        records.assertServed(ENCRYPTED);
    }

    /** Besides the served records, the person is in a deleted segment, below the log start offset, and in a deleted directory. */
    private static void createTopicsWithHiddenCopies(String person) {
        cluster.create(PLAIN, List.of(List.of(1, 2), List.of(2, 1)), Map.of());
        cluster.create(COMPACTED, ON_BOTH, Map.of("cleanup.policy", "compact", "segment.bytes", "8192"));
        cluster.create(ENCRYPTED, ON_BOTH, Map.of(ENCRYPTION, "true"));
        records.write(PLAIN, "none", 1_500, withOthers(person));
        records.write(COMPACTED, "gzip", 2_000, withOthers(person));
        records.write(ENCRYPTED, "none", 600, withOthers(person));

        cluster.moveToOtherDirectory(PLAIN, 2);
        ClusterAdmin.get(admin.admin()
                .deleteRecords(Map.of(new TopicPartition(PLAIN, 1), RecordsToDelete.beforeOffset(300)))
                .all());
        records.forget(PLAIN, entry -> entry.partition() == 1 && entry.offset() < 300);
        for (String place :
                List.of(".*/plain-0\\..*-delete/.*", ".*/plain-1/0+\\.log.*", ".*/compacted-0/.*\\.deleted")) {
            Await.until("the person is in " + place, LIMIT, () -> Marks.filesWith(cluster.brokers, person).stream()
                    .anyMatch(file -> file.toString().matches(place)));
        }
    }

    private static KafkaConsumer<String, String> committedConsumer() {
        KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers", cluster.brokers.bootstrap(),
                        "isolation.level", "read_committed",
                        "auto.offset.reset", "earliest",
                        // Small fetches keep it within the segments that are replaced.
                        "max.partition.fetch.bytes", "4096",
                        "fetch.max.wait.ms", "10"),
                new StringDeserializer(),
                new StringDeserializer());
        List<TopicPartition> partitions = new ArrayList<>(List.of(new TopicPartition(PLAIN, 1)));
        TOPICS.forEach(topic -> partitions.add(new TopicPartition(topic, 0)));
        consumer.assign(partitions);
        return consumer;
    }

    private static void poll(KafkaConsumer<String, String> consumer, Map<String, List<Entry>> consumed) {
        consumer.poll(Duration.ofMillis(20))
                .forEach(record -> consumed.computeIfAbsent(record.topic(), topic -> new ArrayList<>())
                        .add(Entry.of(record)));
    }

    @Test
    @Tag("thorough")
    void shouldStayOpenUntilAnAbsentReplicaHasReturnedAndErased() {
        // Given: only broker 2 can serve one of the topics, and broker 1 logs all requests
        String person = "person-bob";
        cluster.create("shared", List.of(List.of(2, 1)), Map.of());
        cluster.create("only-on-2", List.of(List.of(2)), Map.of());
        for (String topic : List.of("shared", "only-on-2")) {
            records.write(topic, "none", 300, withOthers(person));
            records.forget(topic, entry -> entry.key().equals(person));
        }
        cluster.broker(2).terminate();
        admin.awaitBrokers(1);
        cluster.set(new ConfigResource(ConfigResource.Type.BROKER_LOGGER, "1"), "kafka.request.logger", "DEBUG");

        // When
        String id = id(expect(
                2, erase("--topic shared --topic only-on-2 --key " + person + " --execute"), "Broker 2 is absent"));
        cluster.set(new ConfigResource(ConfigResource.Type.BROKER_LOGGER, "1"), "kafka.request.logger", "WARN");

        // Then
        assertEquals(List.of(), Marks.filesWith(cluster.broker(1), person));
        assertFalse(Marks.filesWith(cluster.broker(2), person).isEmpty());
        expect(2, erase("--status"), id, "1 open");
        List<String> secrets = secretsOf(id);
        cluster.broker(1).process().awaitLine("ERASE_RECORDS", LIMIT);

        // When: the person has a later record, and a consumer waits for the broker
        records.write("shared", "none", 1, n -> person);
        cluster.launch(2, BARNABAS);

        // Then
        records.assertServed("only-on-2");
        awaitDone(id);
        admin.awaitInSync("shared", 2);
        admin.electPreferred("shared");
        records.assertServed("shared");
        List<Path> segments = cluster.segments("shared", 2);
        assertEquals(List.of(segments.get(segments.size() - 1)), Marks.filesWith(cluster.broker(2), person));
        secrets.add(person);
        assertNotLoggedOrStored(secrets);
    }

    @Test
    @Tag("thorough")
    void shouldNotContinueALogThatHasMissedAnErasure() {
        // Given: broker 2 keeps a log that has moved away while it was down
        String person = "person-frank";
        cluster.create("returning", ON_BOTH, Map.of());
        records.write("returning", "none", 100, withOthers(person));
        records.forget("returning", entry -> entry.key().equals(person));
        cluster.broker(2).terminate();
        admin.awaitBrokers(1);
        moveTo("returning", 1);
        expect(0, erase("--topic returning --key " + person + " --execute"), "Receipts: 1 of 1");

        // When
        cluster.start(2, BARNABAS);
        admin.awaitBrokers(1, 2);
        moveTo("returning", 2);

        // Then
        records.assertServed("returning");
    }

    @Test
    @Tag("thorough")
    void shouldNotServeLogsThatWereRestoredFromBeforeAnErasure() throws IOException {
        // Given: a backup has one replica of a topic, and both replicas of another
        String person = "person-grace";
        for (String topic : List.of("one-restored", "all-restored")) {
            cluster.create(topic, List.of(List.of(2, 1)), Map.of());
            records.write(topic, "none", 70, withOthers(person));
            records.forget(topic, entry -> entry.key().equals(person));
        }
        Map<Path, byte[]> backup = new HashMap<>();
        for (Path segment : List.of(
                cluster.segments("one-restored", 2).get(0),
                cluster.segments("all-restored", 1).get(0),
                cluster.segments("all-restored", 2).get(0))) {
            filesIn(segment.getParent()).forEach(file -> backup.put(file, Marks.read(file)));
        }
        expect(0, erase("--topic one-restored --topic all-restored --key " + person + " --execute"));

        // When
        cluster.broker(2).terminate();
        cluster.broker(1).terminate();
        restore(backup);
        cluster.launch(1, BARNABAS);
        cluster.start(2, BARNABAS);
        cluster.broker(1).awaitStarted();

        // Then the single replica is copied anew
        admin.awaitInSync("one-restored", 2);
        admin.electPreferred("one-restored");
        records.assertServed("one-restored");
        expect(0, erase("--topic all-restored --key " + person), "Found 10 records", "1,2");
        expect(
                1,
                cluster.command("kafka-doctor.sh", "--timeout-ms 30000 --topic all-restored"),
                "all-restored-0 leads",
                "--accept-restored");

        // When
        expect(0, erase("--topic all-restored --accept-restored"), "Accepted all-restored-0 on broker 1.");
        admin.awaitInSync("all-restored", 2);
        expect(0, erase("--topic all-restored --key " + person + " --execute --reference T-1"), "Receipts: 2 of 2");

        // Then
        records.assertServed("all-restored");
        expect(0, erase("--export"), "\"reference\":\"T-1\"");
        Await.until("the old logs are deleted", LIMIT, () -> cluster.brokers.brokers().stream()
                .limit(2)
                .allMatch(broker ->
                        Marks.files(broker, ".*-restored-0\\..*-stray/.*").isEmpty()));
        Marks.assertNowhere(cluster.brokers, person);
    }

    private static List<Path> filesIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }

    private static void restore(Map<Path, byte[]> backup) throws IOException {
        for (Path directory :
                backup.keySet().stream().map(Path::getParent).distinct().toList()) {
            for (Path file : filesIn(directory)) {
                Files.delete(file);
            }
            // The backup was made while the broker ran.
            Files.deleteIfExists(directory.resolveSibling(".kafka_cleanshutdown"));
            Files.deleteIfExists(directory.resolveSibling("recovery-point-offset-checkpoint"));
        }
        for (Map.Entry<Path, byte[]> file : backup.entrySet()) {
            Files.write(file.getKey(), file.getValue());
        }
    }

    private static void moveTo(String topic, int broker) {
        ClusterAdmin.get(admin.admin()
                .alterPartitionReassignments(Map.of(
                        new TopicPartition(topic, 0), Optional.of(new NewPartitionReassignment(List.of(broker)))))
                .all());
        Await.until("the move ends", LIMIT, () -> ClusterAdmin.get(
                        admin.admin().listPartitionReassignments().reassignments())
                .isEmpty());
        admin.awaitLeader(topic, 0, broker);
    }

    /** The secret and the hash of an open request, in each form in which a program might print them. */
    private static List<String> secretsOf(String id) {
        String stored = String.join("\n", cluster.zooKeeper.shell("get", "/barnabas/erasure/open/" + id));
        List<String> forms = new ArrayList<>();
        for (String field : List.of("secret", "hashes")) {
            String base64 = find("\"" + field + "\":\"([^\"]+)\"", stored);
            byte[] bytes = Base64.getDecoder().decode(base64);
            forms.addAll(List.of(base64, HexFormat.of().formatHex(bytes), Arrays.toString(bytes)));
        }
        return forms;
    }

    @Test
    @Tag("thorough")
    void shouldFinishAnErasureAfterAKillInTheMiddleOfASegment() {
        // Given
        String person = "person-carol";
        cluster.create("killed", List.of(List.of(2, 1)), Map.of());
        records.write("killed", "none", 2_000, withOthers(person));
        cluster.create("untouched", List.of(List.of(2)), Map.of());
        records.write("untouched", "none", 10, withOthers("person-zoe"));
        records.forget("killed", entry -> entry.key().equals(person));
        cluster.set(KeyedCluster.ALL_BROKERS, RATE, "100000");

        // When
        RunningProcess erase = erase("--topic killed --key " + person + " --execute --no-wait");
        Await.until("broker 2 rewrites a later segment", LIMIT, () -> !Marks.files(
                        cluster.broker(2), ".*/killed-0/0*[1-9]\\d*\\.log\\.cleaned")
                .isEmpty());
        cluster.broker(2).kill();
        String id = id(expect(2, erase));
        assertFalse(Marks.filesWith(cluster.broker(2), person).isEmpty(), "the erasure was interrupted");
        cluster.set(KeyedCluster.ALL_BROKERS, RATE, "10000");
        cluster.start(2, BARNABAS);

        // Then
        records.assertServed("untouched");
        assertFalse(Marks.filesWith(cluster.broker(2), person).isEmpty(), "the start has not waited for the erasure");
        cluster.set(KeyedCluster.ALL_BROKERS, RATE, "1e9");
        awaitDone(id);
        Marks.assertNowhere(cluster.brokers, person);
        admin.awaitInSync("killed", 2);
        admin.electPreferred("killed");
        records.assertServed("killed");
    }

    @Test
    @Tag("thorough")
    void shouldNameApachesReplicaAsOpen() {
        // Given
        String person = "person-dave";
        cluster.start(3, APACHE);
        admin.awaitBrokers(1, 2, 3);
        cluster.create("mixed", List.of(List.of(3, 1)), Map.of());
        records.write("mixed", "none", 100, withOthers(person));

        // When
        String id = id(expect(
                2, erase("--topic mixed --key " + person + " --execute"), "mixed-0: Broker 3 runs Apache Kafka"));

        // Then
        assertEquals(cluster.segments("mixed", 3), Marks.filesWith(cluster.brokers, person));

        // When
        expect(0, erase("--abandon " + id));

        // Then
        assertFalse(zooKeeperTree().contains("/barnabas/erasure/open/" + id));
        cluster.broker(3).terminate();
        admin.awaitBrokers(1, 2);
    }

    @Test
    @Tag("thorough")
    void shouldRefuseAnInternalTopic() {
        // Given
        cluster.create("read", ON_BOTH, Map.of());
        ClusterAdmin.get(admin.admin()
                .alterConsumerGroupOffsets("readers", Map.of(new TopicPartition("read", 0), new OffsetAndMetadata(0)))
                .all());

        // When, then
        expect(1, erase("--topic __consumer_offsets --key readers --execute"), "is an internal topic");

        // When: a client leaves the check to the broker
        KeyHashes keys = KeyHashes.of(new byte[KeyHashes.SECRET_BYTES], List.of(new byte[1]));
        EraseRecordsRequestData request = new EraseRecordsRequestData()
                .setId(Uuid.randomUuid())
                .setSecret(keys.secret())
                .setHashes(keys.hashes())
                .setTopics(List.of("read", "__consumer_offsets"));
        try (Admin ours = Admin.create(Map.of("bootstrap.servers", cluster.brokers.bootstrap()))) {
            Throwable refusal = assertThrows(
                            ExecutionException.class, ours.privateCalls().eraseRecords(request)::get)
                    .getCause();

            // Then
            assertEquals(
                    Errors.INVALID_TOPIC_EXCEPTION,
                    assertInstanceOf(ApiException.class, refusal).error());
        }
    }

    /** Gives every seventh record to the person. All other keys are unique, so compaction keeps their records. */
    public static IntFunction<String> withOthers(String person) {
        return n -> n % 7 == 0 ? person : other(n);
    }

    private static String other(int n) {
        return "other-" + n;
    }

    private static RunningProcess erase(String arguments) {
        return cluster.command("kafka-erase.sh", arguments);
    }

    private static String id(String output) {
        return find("Stored the request (\\S+)\\.", output);
    }

    private static String find(String regex, String text) {
        Matcher matcher = Pattern.compile(regex).matcher(text);
        assertTrue(matcher.find(), text);
        return matcher.group(1);
    }

    private static void awaitDone(String id) {
        Await.until("a broker ends " + id, LIMIT, () -> cluster.brokers.brokers().stream()
                .anyMatch(broker -> broker.transcript().contains("Erasure " + id + " is done")));
        expect(0, erase("--status --id " + id), "The erasure is complete");
    }

    private static void assertNotLoggedOrStored(List<String> secrets) {
        String tree = zooKeeperTree();
        assertTrue(tree.contains("\"state\":\"done\""), tree);
        for (String secret : secrets) {
            assertFalse(tree.contains(secret), secret + " is in ZooKeeper");
            for (ClusterBroker broker : cluster.brokers.brokers()) {
                assertFalse(broker.transcript().contains(secret), secret + " is in the log of broker " + broker.id());
            }
        }
    }

    /** The path and the data of every znode. */
    private static String zooKeeperTree() {
        String commands = cluster.zooKeeper.shell("ls", "-R", "/").stream()
                .filter(line -> line.startsWith("/"))
                .map(path -> "get " + path + "\n")
                .collect(Collectors.joining());
        return commands
                + Installation.runWithInput(work, commands, "zookeeper-shell.sh", cluster.zooKeeper.connect())
                        .transcript();
    }
}
