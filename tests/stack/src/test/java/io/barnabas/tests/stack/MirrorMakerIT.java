package io.barnabas.tests.stack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.BrokerOfProduct;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.RunningProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** MirrorMaker 2 between a cluster of Apache's and one of ours. */
class MirrorMakerIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String AUTO_CREATE = "auto.create.topics.enable=true";
    private static final List<String> EVENTS =
            IntStream.range(0, 10).mapToObj(i -> "event " + i).toList();
    private static final int COMMITTED = 6;
    /** One setting to copy, one that MirrorMaker excludes by default, and those that Apache Kafka would refuse. */
    private static final Map<String, String> SETTINGS = Map.of(
            "retention.ms", "-1",
            "unclean.leader.election.enable", "true",
            "confluent.key.schema.validation", "false",
            "confluent.value.schema.validation", "false",
            "errors.deadletterqueue.group.enable", "true");

    @TempDir
    Path work;

    /** Otherwise the first start would install it while a test waits for the copies. */
    @BeforeEach
    void installConnect() {
        RunningProcess install = Installation.start(work, "install-component.sh", "connect");
        assertEquals(0, install.awaitExit(Duration.ofMinutes(10)), install::transcript);
    }

    @Test
    @Tag("rolls")
    void shouldCopyTopicsAndOffsetsOfGroupsInBothDirections() throws Exception {
        try (BrokerOfProduct apache = BrokerOfProduct.start(Product.APACHE, folder("a"), AUTO_CREATE);
                BrokerOfProduct ours = BrokerOfProduct.start(Product.BARNABAS, folder("b"), AUTO_CREATE)) {
            // Given
            fill(apache, "orders", Map.of());
            fill(ours, "payments", SETTINGS);

            // When
            try (RunningProcess mirrorMaker = mirror(
                    "clusters=apache, ours",
                    "apache.bootstrap.servers=" + apache.bootstrap(),
                    "ours.bootstrap.servers=" + ours.bootstrap(),
                    "apache->ours.enabled=true",
                    "apache->ours.topics=orders",
                    "ours->apache.enabled=true",
                    "ours->apache.topics=payments",
                    "sync.group.offsets.enabled=true",
                    // Synchronize the group offsets quickly and exactly.
                    "sync.group.offsets.interval.seconds=1",
                    "emit.checkpoints.interval.seconds=1",
                    "refresh.groups.interval.seconds=1",
                    "offset.lag.max=0")) {
                // Then
                awaitCopy(ours, "apache.orders", mirrorMaker);
                awaitCopy(apache, "ours.payments", mirrorMaker);
                assertEquals(Map.of("retention.ms", "-1"), ownSettings(apache, "ours.payments"));
            }
        }
    }

    @Test
    @Tag("thorough")
    void shouldCopyAnEncryptedTopicOnlyToAClusterThatEncryptsIt() throws Exception {
        Path key = work.resolve("master.key");
        RunningProcess created = Installation.run(work, "kafka-encryption.sh", "--create-key-file", key.toString());
        assertEquals(0, created.awaitExit(LIMIT), created::transcript);
        String withKey = "barnabas.encryption.key.file=" + key;
        try (BrokerOfProduct apache = BrokerOfProduct.start(Product.APACHE, folder("a"), AUTO_CREATE);
                BrokerOfProduct ours = BrokerOfProduct.start(Product.BARNABAS, folder("b"), withKey);
                BrokerOfProduct safe = BrokerOfProduct.start(Product.BARNABAS, folder("c"), withKey, AUTO_CREATE)) {
            // Given
            Map<String, String> encrypted = Map.of("retention.ms", "-1", "barnabas.encryption", "true");
            fill(ours, "cards", encrypted);
            fill(ours, "clicks", Map.of("retention.ms", "-1", "barnabas.encryption", "false"));
            String[] flows = {
                "clusters=apache, ours, safe",
                "apache.bootstrap.servers=" + apache.bootstrap(),
                "ours.bootstrap.servers=" + ours.bootstrap(),
                "safe.bootstrap.servers=" + safe.bootstrap(),
                "ours->apache.enabled=true",
                "ours->safe.enabled=true",
                "emit.heartbeats.enabled=false",
                "emit.checkpoints.enabled=false"
            };

            // When
            try (RunningProcess mirrorMaker = mirror(flows)) {
                // Then
                awaitRecords(safe, "ours.cards", mirrorMaker);
                assertEquals(encrypted, ownSettings(safe, "ours.cards"));
                awaitRecords(apache, "ours.clicks", mirrorMaker);
                assertEquals(Map.of("retention.ms", "-1"), ownSettings(apache, "ours.clicks"));
                assertTrue(mirrorMaker.said("Skipping the topic cards: it is encrypted"), mirrorMaker::transcript);
                assertEquals(0, records(apache, "ours.cards"));
                mirrorMaker.terminate();
            }

            // When a topic is encrypted between two runs
            RunningProcess enabled = Installation.run(
                    work,
                    "kafka-encryption.sh",
                    "--bootstrap-server",
                    ours.bootstrap(),
                    "--enable",
                    "--topic",
                    "clicks");
            assertEquals(0, enabled.awaitExit(LIMIT), enabled::transcript);
            write(ours, "clicks");
            fill(ours, "later", Map.of());
            try (RunningProcess mirrorMaker = mirror(flows)) {
                // Then the tasks of the first run do not go on
                awaitRecords(apache, "ours.later", mirrorMaker);
                assertEquals(EVENTS.size(), records(apache, "ours.clicks"));
            }
        }
    }

    private static void awaitRecords(BrokerOfProduct cluster, String topic, RunningProcess mirrorMaker) {
        Await.until(
                "the records of " + topic,
                LIMIT,
                () -> records(cluster, topic) >= EVENTS.size(),
                mirrorMaker::transcript);
    }

    /** Does not create the topic. */
    private static long records(BrokerOfProduct cluster, String topic) {
        TopicPartition partition = new TopicPartition(topic, 0);
        try (KafkaConsumer<String, String> reader = consumer(cluster)) {
            return reader.listTopics().containsKey(topic)
                    ? reader.endOffsets(List.of(partition)).get(partition)
                    : 0;
        }
    }

    private static Map<String, String> ownSettings(BrokerOfProduct cluster, String topic)
            throws ExecutionException, InterruptedException {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
            return admin.describeConfigs(List.of(resource)).all().get().get(resource).entries().stream()
                    .filter(entry -> entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)
                    .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value));
        }
    }

    private Path folder(String name) throws IOException {
        return Files.createDirectory(work.resolve(name));
    }

    /** Creates a topic with ten records, and commits offset 6 for a group. */
    private static void fill(BrokerOfProduct cluster, String topic, Map<String, String> settings)
            throws ExecutionException, InterruptedException {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
            admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1).configs(settings)))
                    .all()
                    .get();
        }
        write(cluster, topic);
        try (KafkaConsumer<String, String> reader = consumer(cluster)) {
            reader.commitSync(Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(COMMITTED)));
        }
    }

    private static void write(BrokerOfProduct cluster, String topic) throws ExecutionException, InterruptedException {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrap()), new StringSerializer(), new StringSerializer())) {
            for (String event : EVENTS) {
                producer.send(new ProducerRecord<>(topic, event)).get();
            }
        }
    }

    private static KafkaConsumer<String, String> consumer(BrokerOfProduct cluster) {
        return new KafkaConsumer<>(
                Map.of("bootstrap.servers", cluster.bootstrap(), "group.id", "readers", "enable.auto.commit", "false"),
                new StringDeserializer(),
                new StringDeserializer());
    }

    /** Starts MirrorMaker with the sample, changed for clusters of one broker, and with further lines. */
    private RunningProcess mirror(String... lines) throws IOException {
        Path settings = Installation.write(
                work.resolve("mm2.properties"),
                Files.readString(Installation.HOME.resolve("config/connect-mirror-maker.properties"))
                        .replace("replication.factor=3", "replication.factor=1"),
                "offset.storage.partitions=1",
                "status.storage.partitions=1",
                String.join("\n", lines));
        return Installation.start(work, Map.of("BARNABAS_NO_CDS", "1"), "connect-mirror-maker.sh", settings.toString());
    }

    /** Checks that a consumer on the other cluster continues at the offset of its group. */
    private static void awaitCopy(BrokerOfProduct cluster, String topic, RunningProcess mirrorMaker) {
        TopicPartition partition = new TopicPartition(topic, 0);
        try (KafkaConsumer<String, String> reader = consumer(cluster)) {
            // MirrorMaker translates to an earlier offset as long as it knows only the copy of an earlier record.
            Await.until(
                    "the offset of the group in " + topic,
                    LIMIT,
                    () -> {
                        OffsetAndMetadata committed =
                                reader.committed(Set.of(partition)).get(partition);
                        return committed != null && committed.offset() >= COMMITTED;
                    },
                    mirrorMaker::transcript);
            reader.assign(List.of(partition));
            List<String> rest = new ArrayList<>();
            Await.until("the rest of " + topic, LIMIT, () -> {
                reader.poll(Duration.ofMillis(100)).forEach(record -> rest.add(record.value()));
                return rest.size() >= EVENTS.size() - COMMITTED;
            });
            assertEquals(EVENTS.subList(COMMITTED, EVENTS.size()), rest);
        }
    }
}
