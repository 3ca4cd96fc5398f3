package io.barnabas.tests.integration.tier;

import static io.barnabas.tests.integration.KeyedCluster.expect;
import static io.barnabas.tests.integration.TieredCluster.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.tests.integration.ClusterBroker;
import io.barnabas.tests.integration.ClusterLogs;
import io.barnabas.tests.integration.Events;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.RunningProcess;
import io.barnabas.tests.integration.TieredCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs kafka-tier.sh on a cluster that loses {@code __remote_log_metadata}. */
@Tag("thorough")
class TierCommandIT {
    private static final String METADATA = "__remote_log_metadata";
    private static final String TOPIC = "history";
    private static final TopicPartition PARTITION = new TopicPartition(TOPIC, 0);
    private static final int EVENTS = 2_000;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    @RegisterExtension
    final ClusterLogs logs = new ClusterLogs();

    private Path mount;
    private TieredCluster cluster;
    private ClusterBroker broker;

    @BeforeEach
    void tierATopic() throws IOException {
        mount = Files.createDirectory(work.resolve("mount"));
        cluster = TieredCluster.withStore(
                work, 1, "barnabas.tier.url=" + mount.toUri(), "auto.create.topics.enable=false");
        broker = logs.of(cluster.brokers).start(Product.BARNABAS).broker(1);
        cluster.create(TOPIC, Map.of(0, List.of(1)));
        write(0);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void shouldRebuildLostMetadataBesideARunningBroker() throws Exception {
        // Given
        expect(0, tier("--status"), TOPIC);
        expect(
                0,
                tier("--status", "--topic", METADATA, "--topic", TOPIC, "--json"),
                METADATA + " is not tiered",
                "\"logStartOffset\":0,",
                "\"logEndOffset\":" + EVENTS + "}");
        expect(0, tier("--verify", "--checksums"), "Intact by checksums");
        List<Path> objects = ageObjects();

        // When the topic is lost, and the broker has copied further segments
        cluster.admin.admin().deleteTopics(List.of(METADATA)).all().get();
        broker.process().awaitLine("No remote segment is known for offsets 0 to", LIMIT);
        broker.terminate();
        broker.start(Product.BARNABAS);
        write(EVENTS);

        // Then nothing is skipped or deleted
        assertStuckAtTheStart();
        expect(2, tier("--status", "--topic", TOPIC), "Rebuild " + METADATA);
        expect(2, tier("--verify"), "has no recorded segment for the offsets 0 to");
        expect(0, tier("--orphans", "--execute"), "kept: unrecorded");
        expect(0, tier("--orphans", "--topic-id", topicId(), "--execute"), "None of them can be deleted.");
        expect(
                0,
                tier("--rebuild", "--json"),
                "Nothing has changed.",
                "\"executed\":false",
                "\"state\":\"TO_RESTORE\"");
        assertTrue(objects.stream().allMatch(Files::exists));

        expect(0, tier("--rebuild", "--execute"), "Restored ");
        Events.assertHolds(broker.address(), TOPIC, 2 * EVENTS);
        expect(0, tier("--rebuild", "--execute"), "There is nothing to restore.");
        expect(0, tier("--verify"), "Intact by size");
    }

    /** They neither create the topic again nor notice a new one, and give up offsets without a segment when they start. */
    @Test
    void shouldRebuildLostMetadataForApachesBrokers() throws Exception {
        // Given
        String[] forApache = {
            "remote.log.storage.system.enable=true",
            "remote.log.storage.manager.class.name=io.barnabas.tier.BuiltInStorageManager",
            "remote.log.storage.manager.class.path="
                    + Installation.HOME.resolve("scripts/distribution/target/libs/tier/*"),
            "remote.log.metadata.manager.listener.name=PLAINTEXT",
            "rlmm.config.remote.log.metadata.topic.replication.factor=1",
            "rsm.config.url=" + mount.toUri(),
            "rsm.config.cluster.id="
                    + cluster.admin.admin().describeCluster().clusterId().get()
        };
        broker.terminate();
        broker.start(Product.APACHE, forApache);
        write(EVENTS);
        String status = expect(0, tier("--status"));
        assertTrue(status.matches("(?s).*history +1 +[\\d.]+ k?B +[\\d.]+ kB +[1-9]\\d* +-.*"), status);

        // When
        cluster.admin.delete(List.of(METADATA));
        // Apache's brokers hide a topic before its deletion has ended.
        var again = List.of(new NewTopic(METADATA, 1, (short) 1));
        cluster.await("its name is free", () -> cluster.admin
                .admin()
                .createTopics(again, new CreateTopicsOptions().validateOnly(true))
                .all()
                .toCompletionStage()
                .handle((nothing, failure) -> failure == null)
                .toCompletableFuture()
                .join());
        expect(0, tier("--rebuild", "--execute"), "Restored ");
        broker.terminate();
        broker.start(Product.APACHE, forApache);

        // Then
        write(2 * EVENTS);
        Events.assertHolds(broker.address(), TOPIC, 3 * EVENTS);
    }

    @Test
    void shouldDeleteOrphansOnlyOnProof() throws Exception {
        // Given a deleted topic whose objects come back, and an object of a topic that the cluster has never had
        Path key = ageObjects().stream()
                .filter(file -> file.toString().endsWith(".log"))
                .findFirst()
                .orElseThrow();
        cluster.admin.delete(List.of(TOPIC));
        // The broker deletes the empty folders last, and would take those that are created below.
        Path ofTopic = key.getParent().getParent();
        cluster.await("only the marker is left", () -> ageObjects().size() == 1 && Files.notExists(ofTopic));
        String otherId = new Uuid(1, 1).toString();
        Path unknown = ofTopic.resolveSibling(otherId).resolve("0").resolve(key.getFileName());
        for (Path file : List.of(key, unknown)) {
            Files.createDirectories(file.getParent());
            Files.writeString(file, "records");
        }
        expect(0, tier("--orphans", "--execute"), "kept for a day");
        ageObjects();

        // When the settings name a backup of the store, then nothing changes
        Path backup = Files.writeString(
                work.resolve("backup.properties"),
                Files.readString(broker.properties()) + "\nbarnabas.tier.url=" + work.toUri());
        expect(1, run(backup, "--orphans", "--execute"), "but the brokers use");
        expect(1, run(backup, "--orphans"), "so it is not the store of this cluster");

        expect(
                0,
                tier("--orphans", "--execute"),
                "deleted: its deletion is recorded",
                "kept: the topic does not exist");
        assertEquals(
                List.of(unknown), Stream.of(key, unknown).filter(Files::exists).toList());

        // When the metadata cannot be read, then even a named topic stays
        try (KafkaProducer<String, String> producer = Events.producer(broker.address(), "none")) {
            producer.send(new ProducerRecord<>(METADATA, 0, null, "garbage")).get();
        }
        expect(1, tier("--orphans", "--topic-id", otherId, "--execute"), METADATA + "-0 cannot be used");
        assertTrue(Files.exists(unknown));

        cluster.admin.admin().deleteTopics(List.of(METADATA)).all().get();
        cluster.await("the metadata is readable", () -> tier("--orphans").awaitExit(LIMIT) == 0);
        expect(0, tier("--orphans", "--topic-id", otherId, "--execute"), "Deleted 1 segment");
        assertEquals(1, ageObjects().size());
    }

    @Test
    void shouldDeleteNothingInAStoreThatIsAheadOfZooKeeper() throws Exception {
        // Given
        String clusterId = cluster.admin.admin().describeCluster().clusterId().get();
        Path generations = mount.resolve(clusterId).resolve("generations");
        cluster.await("the store has a generation", () -> Files.exists(generations));
        List<Path> objects = ageObjects();

        // When
        Files.createFile(generations.resolve("1000000"));
        broker.process().awaitLine("Deletions in the remote store are suspended", LIMIT);
        cluster.admin.delete(List.of(TOPIC));

        // Then
        broker.process().awaitLine("Could not delete a remote segment of the deleted partition", LIMIT);
        expect(1, tier("--orphans", "--execute"), "If this cluster is a clone");
        assertTrue(objects.stream().allMatch(Files::exists));
    }

    private void write(int from) {
        cluster.admin.awaitServed(TOPIC);
        Events.write(broker.address(), TOPIC, from, from + EVENTS, "none");
        // The broker would discard the objects of a copy that is running when a test deletes a topic.
        Path log = broker.dataDir().resolve(PARTITION.toString());
        cluster.await(
                "only the active segment is local",
                () -> log.toFile().list((folder, name) -> name.endsWith(".log")).length == 1);
    }

    private void assertStuckAtTheStart() {
        Map<String, Object> settings = Map.of("bootstrap.servers", broker.address(), "auto.offset.reset", "latest");
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(PARTITION));
            consumer.seek(PARTITION, 0);
            cluster.await("three fetches have failed", () -> {
                assertEquals(0, consumer.poll(Duration.ofMillis(200)).count());
                return consumer.metrics().entrySet().stream()
                        .anyMatch(metric -> metric.getKey().name().equals("fetch-total")
                                && (double) metric.getValue().metricValue() >= 3);
            });
            assertEquals(0, consumer.position(PARTITION));
        }
        assertEquals(0, cluster.offset(PARTITION, OffsetSpec.earliest()));
    }

    private String topicId() throws Exception {
        return cluster.admin
                .admin()
                .describeTopics(List.of(TOPIC))
                .allTopicNames()
                .get()
                .get(TOPIC)
                .topicId()
                .toString();
    }

    /** Returns the finished files of the store. */
    private List<Path> ageObjects() throws IOException {
        List<Path> files = TieredCluster.filesIn(mount)
                .filter(file -> !file.toString().endsWith(".tmp"))
                .toList();
        for (Path file : files) {
            Files.setLastModifiedTime(file, FileTime.fromMillis(0));
        }
        return files;
    }

    private RunningProcess tier(String... options) {
        return run(broker.properties(), options);
    }

    private RunningProcess run(Path brokerConfig, String... options) {
        Stream<String> common =
                Stream.of("--bootstrap-server", broker.address(), "--broker-config", brokerConfig.toString());
        return Installation.run(
                work, "kafka-tier.sh", Stream.concat(common, Stream.of(options)).toArray(String[]::new));
    }
}
