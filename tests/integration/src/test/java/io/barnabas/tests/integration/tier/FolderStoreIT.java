package io.barnabas.tests.integration.tier;

import static io.barnabas.tests.integration.TieredCluster.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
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
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Tiered storage with the built-in store and a folder. */
@Tag("thorough")
class FolderStoreIT {
    private static final String TOPIC = "history";
    private static final TopicPartition PARTITION = new TopicPartition(TOPIC, 0);
    private static final int EVENTS = 2_000;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    @RegisterExtension
    final ClusterLogs logs = new ClusterLogs();

    private Path mount;

    @BeforeEach
    void createMount() throws IOException {
        mount = Files.createDirectory(work.resolve("mount"));
    }

    @Test
    void shouldNoticeAMissingMountAndAnotherStore() throws Exception {
        try (TieredCluster cluster = TieredCluster.withStore(work, 1, url(mount))) {
            ClusterBroker broker =
                    logs.of(cluster.brokers).start(Product.BARNABAS).broker(1);
            fill(cluster);

            // The mount goes while the broker runs, and is still missing at its next start.
            Path data = Files.move(mount, work.resolve("data"));
            assertSays(
                    Installation.run(
                            work, "kafka-doctor.sh", "--bootstrap-server", broker.address(), "--timeout-ms", "30000"),
                    "Copying to the remote store is suspended");
            // Not earlier: a write that has just seen the marker would go into the empty folder.
            Files.createDirectory(mount);
            Events.write(broker.address(), TOPIC, EVENTS, 2 * EVENTS, "none");
            broker.process().awaitLine("that the folder is mounted", LIMIT);
            broker.terminate();
            broker.start(Product.BARNABAS);
            broker.process().awaitLine("Mount the folder", LIMIT);
            Events.write(broker.address(), TOPIC, 2 * EVENTS, 3 * EVENTS, "none");
            assertTrue(cluster.offset(PARTITION, OffsetSpec.earliestLocal()) <= EVENTS);
            assertSays(
                    Installation.run(
                            work,
                            "kafka-doctor.sh",
                            "--timeout-ms=30000",
                            "--preflight",
                            broker.properties().toString()),
                    "Mount the folder");
            broker.terminate();
            assertEquals(List.of(), List.of(mount.toFile().list()));

            broker.launch(Product.BARNABAS, url(Files.createDirectory(work.resolve("other"))));
            assertEquals(1, broker.process().awaitExit(LIMIT));
            assertSays(broker.process(), "is not the store of this cluster");

            broker.start(Product.BARNABAS, url(data));
            cluster.awaitOnlyRemote(PARTITION, 2 * EVENTS);
            Events.assertHolds(broker.address(), TOPIC, 3 * EVENTS);
        }
    }

    @Test
    void shouldTierNoTopicWhileABrokerLacksTheStore() throws Exception {
        try (TieredCluster cluster = TieredCluster.withStore(work, 2)) {
            ClusterBroker second = logs.of(cluster.brokers).broker(2);
            cluster.brokers.broker(1).start(Product.BARNABAS, url(mount));
            second.start(Product.BARNABAS);
            cluster.admin.awaitBrokers(1, 2);
            cluster.admin.create("local", 1, 1, Map.of());
            assertRefused(create(cluster), "broker 2 has no barnabas.tier.url");

            // As with a folder of the same name on the second broker's own disk.
            Path data = Files.move(mount, work.resolve("data"));
            second.terminate();
            second.start(Product.BARNABAS, url(Files.createDirectory(mount)));
            second.process().awaitLine("which all brokers must share", LIMIT);
            assertRefused(create(cluster), "broker 2 cannot use its store");
            assertRefused(turnOn(cluster, "local"), "broker 2 cannot use its store");

            Files.delete(mount);
            Files.move(data, mount);
            second.process().awaitLine("has passed its test", LIMIT);
            awaitAccepted(cluster, () -> create(cluster));
            awaitAccepted(cluster, () -> turnOn(cluster, "local"));
        }
    }

    /** Both brokers run on one machine, so broker 1 has lacked the folder too. If it has noticed, it tests it again at its own time. */
    private static void awaitAccepted(TieredCluster cluster, Supplier<KafkaFuture<Void>> request) {
        cluster.await("broker 1 can use the store", () -> {
            try {
                request.get().get();
                return true;
            } catch (ExecutionException e) {
                String reason = e.getCause().getMessage();
                assertTrue(reason.contains("broker 1 cannot use its store") && !reason.contains("broker 2"), reason);
                return false;
            }
        });
    }

    private static void fill(TieredCluster cluster) {
        cluster.create(TOPIC, Map.of(0, List.of(1)));
        Events.write(cluster.brokers.bootstrap(), TOPIC, 0, EVENTS, "none");
        cluster.awaitOnlyRemote(PARTITION, EVENTS / 2);
    }

    private static KafkaFuture<Void> create(TieredCluster cluster) {
        NewTopic topic = new NewTopic(TOPIC, 1, (short) 1).configs(Map.of("remote.storage.enable", "true"));
        return cluster.admin.admin().createTopics(List.of(topic)).all();
    }

    private static KafkaFuture<Void> turnOn(TieredCluster cluster, String topic) {
        var change = new AlterConfigOp(new ConfigEntry("remote.storage.enable", "true"), AlterConfigOp.OpType.SET);
        return cluster.admin
                .admin()
                .incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, topic), List.of(change)))
                .all();
    }

    private static void assertRefused(KafkaFuture<Void> request, String reason) {
        Throwable error = assertThrows(ExecutionException.class, request::get).getCause();
        assertTrue(
                error instanceof InvalidConfigurationException
                        && error.getMessage().contains(reason),
                error::toString);
    }

    private static void assertSays(RunningProcess process, String text) {
        assertTrue(process.transcript().replaceAll("\\s+", " ").contains(text), process::transcript);
    }

    private static String url(Path folder) {
        return "barnabas.tier.url=" + folder.toUri();
    }
}
