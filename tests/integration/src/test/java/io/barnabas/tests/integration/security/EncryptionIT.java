package io.barnabas.tests.integration.security;

import static io.barnabas.tests.integration.KeyedCluster.ENCRYPTION;
import static io.barnabas.tests.integration.KeyedCluster.LIMIT;
import static io.barnabas.tests.integration.KeyedCluster.expect;
import static io.barnabas.tests.integration.Product.APACHE;
import static io.barnabas.tests.integration.Product.BARNABAS;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.ClusterBroker;
import io.barnabas.tests.integration.KeyedCluster;
import io.barnabas.tests.integration.KeyedRecords;
import io.barnabas.tests.integration.KeyedRecords.Entry;
import io.barnabas.tests.integration.Marks;
import io.barnabas.tests.integration.RunningProcess;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidReplicaAssignmentException;
import org.apache.kafka.common.record.MemoryRecords;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** The life of one cluster, from its first encrypted topic back to Apache Kafka. Each test builds on those before it. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
class EncryptionIT {
    /** In every record of a topic that is encrypted when a test ends, except for the last test. */
    private static final String SECRET = "secret-mark";

    private static final String ORDERS = "orders";
    private static final String EXISTING = "existing";
    private static final String PLAIN = "plain";
    private static final String GROUP = "readers";
    private static final Map<String, String> ON = Map.of(ENCRYPTION, "true");
    private static final List<List<Integer>> ON_BOTH = List.of(List.of(1, 2));
    private static final Map<TopicPartition, OffsetAndMetadata> COMMITTED =
            Map.of(new TopicPartition(ORDERS, 0), new OffsetAndMetadata(7, SECRET));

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
        cluster.launch(2, BARNABAS);
        cluster.launch(3, APACHE);
        cluster.brokers.brokers().forEach(ClusterBroker::awaitStarted);
        admin.awaitBrokers(1, 2, 3);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    @Order(1)
    void shouldRefuseEncryptionWhileApachesBrokerIsRegistered() {
        // Given
        cluster.create(EXISTING, ON_BOTH, Map.of());

        // When, then
        expect(1, encryption("--enable --topic " + EXISTING), "broker 3 runs Apache Kafka");
        assertEquals(List.of(), Marks.files(cluster.broker(1), ".*/encryption.key"));

        cluster.broker(3).terminate();
        admin.awaitBrokers(1, 2);
    }

    @Test
    @Order(2)
    void shouldEncryptTheRecordsThatATopicHasAlready() {
        // Given: the search finds the marks of a plain topic, also those that only decompression shows
        records.write(EXISTING, "gzip", 100, EncryptionIT::key);
        Path compressed = cluster.segments(EXISTING, 1).get(0);
        assertFalse(new String(Marks.read(compressed), ISO_8859_1).contains(SECRET));
        assertEquals(List.of(compressed), Marks.filesWith(cluster.broker(1), SECRET));
        records.write(EXISTING, "none", 1_000, EncryptionIT::key);
        assertEquals(cluster.segments(EXISTING, 2), Marks.filesWith(cluster.broker(2), SECRET));

        // When
        expect(0, encryption("--enable --topic " + EXISTING), "All replicas are encrypted.");

        // Then
        assertHiddenAndServed(EXISTING);
    }

    @Test
    @Order(3)
    void shouldServeLargeFetchesAndTransactionsOfATopicThatWasCreatedEncrypted() {
        // Given
        cluster.create(ORDERS, ON_BOTH, Map.of(ENCRYPTION, "true", "segment.bytes", "2000000"));

        // When
        records.write(ORDERS, "none", 10_000, EncryptionIT::key);
        try (KafkaProducer<String, String> producer =
                records.producer(Map.of("transactional.id", "shop", "compression.type", "lz4"))) {
            producer.initTransactions();
            producer.beginTransaction();
            records.forget(ORDERS, Set.copyOf(records.write(producer, ORDERS, 50, EncryptionIT::key))::contains);
            producer.abortTransaction();
            producer.beginTransaction();
            records.write(producer, ORDERS, 50, EncryptionIT::key);
            producer.commitTransaction();
        }

        // Then
        Await.until(
                "the commit has its marker", LIMIT, () -> records.read(ORDERS).size() > 10_000);
        assertHiddenAndServed(ORDERS);
    }

    @Test
    @Order(4)
    void shouldEncryptInternalAndNewTopicsByDefault() {
        // Given
        cluster.create(PLAIN, ON_BOTH, Map.of(ENCRYPTION, "false"));
        ClusterAdmin.get(
                admin.admin().alterConsumerGroupOffsets(GROUP, COMMITTED).all());
        assertTrue(Marks.filesWith(cluster.brokers, SECRET).containsAll(cluster.segments("__consumer_offsets", 1)));

        // When
        expect(0, encryption("--enable --default"));
        cluster.create("by-default", ON_BOTH, Map.of());
        records.write("by-default", "zstd", 100, EncryptionIT::key);

        // Then
        assertHiddenAndServed("by-default");
        String status = expect(0, encryption("--status"), "Topics without a setting of their own are encrypted.");
        assertTrue(status.lines().anyMatch(line -> line.matches("__consumer_offsets +on .* 2 encrypted *")), status);
        assertTrue(status.lines().anyMatch(line -> line.matches(PLAIN + " +off .* 2 plain *")), status);
    }

    @Test
    @Order(5)
    void shouldKeepApachesFilesForAPlainTopic() {
        // When
        records.write(PLAIN, "none", 500, n -> "readable-" + n);

        // Then
        for (int id : List.of(1, 2)) {
            for (Path segment : cluster.segments(PLAIN, id)) {
                MemoryRecords batches = MemoryRecords.readableRecords(ByteBuffer.wrap(Marks.read(segment)));
                assertEquals(batches.sizeInBytes(), batches.validBytes(), segment.toString());
                batches.batches().forEach(batch -> batch.ensureValid());
            }
            assertEquals(cluster.segments(PLAIN, id), Marks.filesWith(cluster.broker(id), "readable-"));
            assertEquals(List.of(), keysOf(PLAIN, id));
        }
    }

    @Test
    @Order(6)
    void shouldCompactAnEncryptedTopic() {
        // Given
        cluster.create("compacted", ON_BOTH, Map.of("cleanup.policy", "compact"));
        List<Entry> kept = records.write("compacted", "none", 100, EncryptionIT::key);

        // When
        List<Entry> updates = records.write("compacted", "none", 2_000, n -> key(n % 10));
        for (int id : List.of(1, 2)) {
            Await.until(
                    "broker " + id + " has compacted",
                    LIMIT,
                    () -> cluster.segments("compacted", id).stream()
                                    .mapToLong(file -> file.toFile().length())
                                    .sum()
                            < 200_000);
        }

        // Then
        Marks.assertNowhere(cluster.brokers, SECRET);
        List<Entry> found = records.read("compacted");
        assertTrue(Set.copyOf(records.expected("compacted")).containsAll(found));
        assertTrue(found.containsAll(kept));
        assertTrue(found.containsAll(updates.subList(updates.size() - 10, updates.size())));
    }

    @Test
    @Order(7)
    void shouldMoveAnEncryptedLogToAnotherDirectory() {
        // When
        cluster.moveToOtherDirectory(EXISTING, 1);
        records.write(EXISTING, "snappy", 100, EncryptionIT::key);

        // Then
        admin.electPreferred(EXISTING);
        assertHiddenAndServed(EXISTING);
    }

    @Test
    @Order(8)
    void shouldDumpAnEncryptedSegmentOnlyWithItsKey() {
        // Given
        String last = records.expected("by-default").get(99).value();

        // When, then
        expect(0, cluster.dump("by-default", "--key-file", cluster.keyFile.toString()), last);
        assertFalse(expect(1, cluster.dump("by-default"), "--key-file").contains(SECRET));
    }

    @Test
    @Order(9)
    void shouldRecoverAfterAKillAndTruncateInTheMiddleOfASegment() {
        // Given: records that only broker 1 has
        cluster.create("diverging", ON_BOTH, Map.of("unclean.leader.election.enable", "true"));
        records.write("diverging", "none", 50, EncryptionIT::key);
        cluster.broker(2).terminate();
        records.forget("diverging", Set.copyOf(records.write("diverging", "none", 50, EncryptionIT::key))::contains);
        records.write(ORDERS, "none", 100, EncryptionIT::key);

        // When
        cluster.broker(1).kill();
        cluster.start(2, BARNABAS);
        records.write("diverging", "none", 20, EncryptionIT::key);
        cluster.start(1, BARNABAS);

        // Then
        for (String topic : List.of("diverging", ORDERS)) {
            admin.awaitInSync(topic, 2);
            admin.electPreferred(topic);
            records.write(topic, "none", 20, EncryptionIT::key);
        }
        assertHiddenAndServed("diverging", ORDERS);
    }

    /** Leaves broker 2 stopped. */
    @Test
    @Order(10)
    void shouldKeepApacheOutOfAMarkedDirectory() {
        // Given
        cluster.broker(2).terminate();
        Map<Path, Integer> before = checksums(2, ".*(?<!/\\.lock)");

        // When
        cluster.launch(2, APACHE);

        // Then
        expect(1, cluster.broker(2).process(), "meta.properties");
        assertEquals(before, checksums(2, ".*(?<!/\\.lock)"));
    }

    @Test
    @Order(11)
    void shouldNeedTheOldMasterKeyUntilAnAbsentBrokerHasReturned() throws IOException {
        // Given
        String segments = ".*/" + ORDERS + "-0/.*\\.log";
        List<Map<Path, Integer>> before = List.of(checksums(1, segments), checksums(2, segments));
        String oldKeys = Files.readString(cluster.keyFile);

        // When
        expect(
                2,
                encryption("--rotate --key-file " + cluster.keyFile),
                "Broker 2 is absent",
                "Keep the old master key");
        cluster.start(2, BARNABAS);
        admin.awaitBrokers(1, 2);
        Await.until(
                "broker 2 has finished the rotation by itself",
                LIMIT,
                () -> Marks.filesWith(cluster.broker(2), KeyedCluster.keyName(oldKeys)).stream()
                        .noneMatch(file -> file.toString().endsWith("-0/encryption.key")));
        expect(0, encryption("--rotate"), "No broker needs an older master key");
        Files.writeString(cluster.keyFile, Files.readString(cluster.keyFile).replace(oldKeys, ""));
        Path outdated = Files.writeString(work.resolve("outdated.key"), oldKeys);
        expect(2, encryption("--verify-backup " + outdated), "which the file lacks");
        expect(0, encryption("--verify-backup " + cluster.keyFile), "It has every master key");

        // Then. The next test starts a broker without the old key.
        String newKey = KeyedCluster.keyName(Files.readString(cluster.keyFile));
        assertNotEquals(KeyedCluster.keyName(oldKeys), newKey);
        for (int id : List.of(1, 2)) {
            List<Path> keys = Marks.files(cluster.broker(id), ".*-0/encryption.key");
            assertFalse(keys.isEmpty());
            assertTrue(Marks.filesWith(cluster.broker(id), newKey).containsAll(keys));
        }
        assertEquals(before, List.of(checksums(1, segments), checksums(2, segments)), "no record is rewritten");
    }

    @Test
    @Order(12)
    void shouldLeaveALogOfflineAndUnchangedWhileItsKeyIsMissingOrWrong() throws IOException {
        // Given: a crash, after which recovery would cut what it cannot read
        cluster.create("only-on-2", List.of(List.of(2)), ON);
        records.write("only-on-2", "none", 500, EncryptionIT::key);
        cluster.set(KeyedCluster.ALL_BROKERS, "log.segment.delete.delay.ms", "100");
        cluster.broker(2).kill();
        String files = ".*/(only-on-2|" + ORDERS + ")-0/.*";
        Map<Path, Integer> before = checksums(2, files);
        String name = KeyedCluster.keyName(Files.readString(cluster.keyFile));

        // When the file is missing
        Path saved = Files.move(cluster.keyFile, work.resolve("saved.key"));
        cluster.start(2, BARNABAS);

        // Then
        cluster.broker(2).process().awaitLine("The master key " + name + " is not available", LIMIT);
        admin.awaitLeader("only-on-2", 0, -1);
        admin.awaitInSync(PLAIN, 2);
        assertEquals(before, checksums(2, files));

        // When it has another key
        cluster.createKeyFile(cluster.keyFile);

        // Then
        cluster.broker(2).process().awaitLine("The master key " + name + " is missing from", LIMIT);
        expect(2, encryption("--status --topic only-on-2"), "offline", name);
        assertEquals(before, checksums(2, files));

        // When a topic is deleted that is open on one broker and offline on the other
        assertFalse(keysOf("by-default", 2).isEmpty());
        admin.delete(List.of("by-default"));

        // Then
        Await.until(
                "its keys are gone",
                LIMIT.dividedBy(2),
                () -> keysOf("by-default", 1).isEmpty()
                        && keysOf("by-default", 2).isEmpty());

        // When the file is right again
        Files.move(saved, cluster.keyFile, StandardCopyOption.REPLACE_EXISTING);

        // Then
        admin.awaitLeader("only-on-2", 0, 2);
        admin.awaitInSync(ORDERS, 2);
        records.write("only-on-2", "none", 10, EncryptionIT::key);
        assertHiddenAndServed("only-on-2");
    }

    @Test
    @Order(13)
    void shouldReportAnApacheBrokerThatJoinsAndGiveItNoEncryptedReplica() {
        // When
        cluster.start(3, APACHE);
        admin.awaitBrokers(1, 2, 3);
        admin.create("spread", 6, 2, Map.of());
        records.write("spread", "none", 60, EncryptionIT::key);

        // Then
        Await.until("one of our brokers reports it", LIMIT, () -> List.of(1, 2).stream()
                .anyMatch(id -> cluster.broker(id).process().said("Encryption is on, but broker 3 runs Apache Kafka")));
        assertEquals(List.of(), Marks.files(cluster.broker(3), ".*/spread-.*"));
        Throwable refusal = assertThrows(
                IllegalStateException.class, () -> cluster.create("on-3", List.of(List.of(1, 3)), Map.of()));
        assertInstanceOf(InvalidReplicaAssignmentException.class, refusal.getCause());
        assertHiddenAndServed("spread");

        cluster.broker(3).terminate();
        admin.awaitBrokers(1, 2);
    }

    @Test
    @Order(14)
    void shouldGoBackToApacheWithOneCommand() {
        // Given
        List<String> topics = List.of(ORDERS, EXISTING, PLAIN, "diverging", "spread", "__consumer_offsets");
        topics.forEach(topic -> admin.awaitInSync(topic, 2));

        // When: Apache's broker is alone, so it cannot fetch what it fails to read
        expect(0, encryption("--disable --all"), "Apache Kafka can open the log directories now.");
        cluster.broker(1).terminate();
        cluster.broker(2).kill();
        cluster.start(2, APACHE);

        // Then
        assertEquals(List.of(), Marks.files(cluster.broker(2), ".*/encryption.key"));
        records.assertServed(ORDERS, EXISTING, PLAIN, "diverging", "spread", "only-on-2");
        assertEquals(
                COMMITTED,
                ClusterAdmin.get(admin.admin().listConsumerGroupOffsets(GROUP).partitionsToOffsetAndMetadata()));
    }

    private static String key(int n) {
        return SECRET + "-" + n;
    }

    private static RunningProcess encryption(String arguments) {
        return cluster.command("kafka-encryption.sh", arguments);
    }

    private static void assertHiddenAndServed(String... topics) {
        Marks.assertNowhere(cluster.brokers, SECRET);
        records.assertServed(topics);
    }

    /** Also in directories that wait for their deletion. */
    private static List<Path> keysOf(String topic, int id) {
        return Marks.files(cluster.broker(id), ".*/" + topic + "-[^/]*/encryption.key");
    }

    private static Map<Path, Integer> checksums(int id, String regex) {
        Map<Path, Integer> checksums = new TreeMap<>();
        Marks.files(cluster.broker(id), regex).forEach(file -> checksums.put(file, Arrays.hashCode(Marks.read(file))));
        assertFalse(checksums.isEmpty(), regex);
        return checksums;
    }
}
