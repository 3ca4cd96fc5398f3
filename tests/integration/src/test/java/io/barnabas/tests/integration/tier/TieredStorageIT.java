package io.barnabas.tests.integration.tier;

import static io.barnabas.tests.integration.ClusterAdmin.get;
import static io.barnabas.tests.integration.TieredCluster.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.tests.integration.ClusterBroker;
import io.barnabas.tests.integration.ClusterLogs;
import io.barnabas.tests.integration.Events;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.RunningProcess;
import io.barnabas.tests.integration.TieredCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Tiered storage with an operator's plugin. */
@Tag("slow")
class TieredStorageIT {
    private static final String TOPIC = "history";
    private static final TopicPartition PARTITION = new TopicPartition(TOPIC, 0);

    /** About ten segments. */
    private static final int EVENTS = 2_000;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    @RegisterExtension
    final ClusterLogs logs = new ClusterLogs();

    private ClusterBroker startOne(TieredCluster cluster) {
        logs.of(cluster.brokers).start(Product.BARNABAS);
        cluster.create(TOPIC, Map.of(0, List.of(1)));
        return cluster.brokers.broker(1);
    }

    private static void write(TieredCluster cluster, int from, int to) {
        Events.write(cluster.brokers.bootstrap(), TOPIC, from, to, "none");
    }

    @Test
    void shouldServeRecordsThatAreOnlyInTheStore() throws Exception {
        try (TieredCluster cluster = new TieredCluster(work, 1)) {
            // Given
            ClusterBroker broker = startOne(cluster);
            write(cluster, 0, EVENTS);
            cluster.awaitOnlyRemote(PARTITION, EVENTS / 2);

            // When
            broker.kill();
            broker.start(Product.BARNABAS);

            // Then
            Events.assertHolds(broker.address(), TOPIC, EVENTS);
            cluster.admin.delete(List.of(TOPIC));
            cluster.await(
                    "the store is empty", () -> cluster.segments(PARTITION).isEmpty());
            cluster.brokers.assertNoErrorsOfOurs();
        }
    }

    @Test
    @Tag("thorough")
    void shouldDelayOnlyOldRecordsWhileTheStoreFailsOrHangs() throws Exception {
        try (TieredCluster cluster = new TieredCluster(work, 1, "barnabas.plugin.timeout.ms=5000")) {
            ClusterBroker broker = startOne(cluster);
            try (AutoCloseable fault = cluster.fault("fail-copy")) {
                write(cluster, 0, EVENTS);
                broker.process().awaitLine("The store refuses the password [hidden]", LIMIT);
                Events.assertHolds(broker.address(), TOPIC, EVENTS);
                assertEquals(0, cluster.offset(PARTITION, OffsetSpec.earliestLocal()));
            }
            cluster.awaitOnlyRemote(PARTITION, EVENTS / 2);
            cluster.admin.create("local", 1, 1, Map.of());

            readDuring(cluster, "fail-read", "Could not read in the remote store");
            restart(broker);
            readDuring(cluster, "hang-read", "did not answer within 5000 ms");

            try (AutoCloseable copies = cluster.fault("hang-copy");
                    AutoCloseable closing = cluster.fault("hang-close")) {
                write(cluster, EVENTS, 2 * EVENTS);
                cluster.awaitHanging(broker);
                assertEquals(143, broker.terminate());
                assertTrue(broker.process().said("did not close within"), broker::transcript);
                assertTrue(broker.process().said("shut down completed"), broker::transcript);
            }
            broker.start(Product.BARNABAS);
            cluster.awaitOnlyRemote(PARTITION, EVENTS * 3 / 2);
            Events.assertHolds(broker.address(), TOPIC, 2 * EVENTS);
            assertFalse(broker.transcript().contains(TieredCluster.PASSWORD), broker::transcript);
            assertTrue(broker.complaints().size() < 40, cluster.brokers::state);
        }
    }

    /** Empties the cache. */
    private static void restart(ClusterBroker broker) {
        broker.terminate();
        broker.start(Product.BARNABAS);
    }

    /** One consumer reads the tiered topic and a local one. It would throw if it were asked to skip records. */
    private void readDuring(TieredCluster cluster, String fault, String logLine) throws Exception {
        ClusterBroker broker = cluster.brokers.broker(1);
        TopicPartition local = new TopicPartition("local", 0);
        List<Long> offsets = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", broker.address(), "auto.offset.reset", "none"),
                new StringDeserializer(),
                new StringDeserializer())) {
            Runnable poll = () -> consumer.poll(Duration.ofMillis(100))
                    .records(PARTITION)
                    .forEach(record -> offsets.add(record.offset()));
            consumer.assign(List.of(PARTITION, local));
            consumer.seek(PARTITION, 0);
            consumer.seek(local, 0);
            try (AutoCloseable ends = cluster.fault(fault)) {
                cluster.await(logLine, () -> {
                    poll.run();
                    return broker.process().said(logLine);
                });
                Events.write(broker.address(), local.topic(), 0, 10, "none");
                long end = cluster.offset(local, OffsetSpec.latest());
                cluster.await("the local records arrive", () -> {
                    poll.run();
                    return consumer.position(local) == end;
                });
                assertEquals(0, consumer.position(PARTITION));
                assertSays(
                        2,
                        "Could not read",
                        Installation.run(work, "kafka-tier.sh", "--bootstrap-server", broker.address(), "--status"));
            }
            cluster.await("the old records arrive", () -> {
                poll.run();
                return offsets.size() >= EVENTS;
            });
        }
        assertEquals(LongStream.range(0, EVENTS).boxed().toList(), offsets);
    }

    @Test
    @Tag("thorough")
    void shouldKeepTheTierThroughAMoveAndAReassignment() throws Exception {
        try (TieredCluster cluster = new TieredCluster(work, 2, "share.coordinator.state.topic.num.partitions=1")) {
            // Given
            ClusterBroker first = logs.of(cluster.brokers).broker(1);
            Path spare = work.resolve("spare");
            cluster.brokers.broker(2).launch(Product.BARNABAS);
            first.start(Product.BARNABAS, "log.dirs=" + first.dataDir() + "," + spare);
            cluster.create(TOPIC, Map.of(0, List.of(1)));
            write(cluster, 0, EVENTS);
            cluster.awaitOnlyRemote(PARTITION, EVENTS / 2);

            // When, then
            boolean isInSpare = Files.exists(spare.resolve(PARTITION.toString()));
            Path target = isInSpare ? first.dataDir() : spare;
            get(cluster.admin
                    .admin()
                    .alterReplicaLogDirs(Map.of(new TopicPartitionReplica(TOPIC, 0, 1), target.toString()))
                    .all());
            cluster.await("the log has moved", () -> Files.exists(target.resolve(PARTITION.toString())));
            write(cluster, EVENTS, 2 * EVENTS);
            cluster.awaitOnlyRemote(PARTITION, EVENTS * 3 / 2);
            Events.assertHolds(first.address(), TOPIC, 2 * EVENTS);

            get(cluster.admin
                    .admin()
                    .alterPartitionReassignments(
                            Map.of(PARTITION, Optional.of(new NewPartitionReassignment(List.of(2)))))
                    .all());
            cluster.admin.awaitLeader(TOPIC, 0, 2);
            cluster.await("the old replica is gone", () -> !Files.exists(target.resolve(PARTITION.toString())));
            cluster.awaitOnlyRemote(PARTITION, EVENTS * 3 / 2);
            assertEquals(
                    IntStream.range(0, 2 * EVENTS)
                            .mapToObj(Events::value)
                            .sorted()
                            .toList(),
                    readAsShareGroup(first.address(), 2 * EVENTS).stream()
                            .sorted()
                            .toList());
            Events.assertHolds(first.address(), TOPIC, 2 * EVENTS);
            cluster.brokers.assertNoErrorsOfOurs();
        }
    }

    private List<String> readAsShareGroup(String address, int count) {
        String common = "--bootstrap-server " + address + " --group workers ";
        String earliest = common + "--alter --add-config share.auto.offset.reset=earliest";
        assertSays(0, "Completed", Installation.run(work, "kafka-configs.sh", earliest.split(" ")));
        String options = common + "--topic " + TOPIC + " --max-messages " + count;
        try (RunningProcess consumer = Installation.run(work, "kafka-console-share-consumer.sh", options.split(" "))) {
            return consumer.out();
        }
    }

    @Test
    @Tag("thorough")
    void shouldFindMistakesInTheSettings() throws Exception {
        try (TieredCluster cluster = new TieredCluster(work, 1)) {
            ClusterBroker broker = startOne(cluster);
            write(cluster, 0, EVENTS);
            cluster.awaitOnlyRemote(PARTITION, EVENTS / 2);
            String topic = "--bootstrap-server " + broker.address() + " --topic " + TOPIC + " --alter ";
            assertSays(
                    1,
                    "cannot be turned off",
                    Installation.run(
                            work, "kafka-configs.sh", (topic + "--delete-config remote.storage.enable").split(" ")));
            switchesOff(cluster);
            followsDynamicSettings(cluster);
            cluster.admin.delete(List.of(TOPIC));

            assertTrue(preflight(broker).said("a test segment was written, read and deleted"));
            try (AutoCloseable fault = cluster.fault("fail-delete")) {
                assertSays(1, "Could not delete a test segment", preflight(broker));
            }
            assertEquals(
                    1,
                    cluster.segments(new TopicPartition("__barnabas_probe", 0)).size());

            broker.terminate();
            broker.launch(
                    Product.BARNABAS,
                    "remote.log.storage.manager.impl.prefix=other.",
                    "other.password=" + TieredCluster.PASSWORD);
            assertSays(1, "dir is missing in {password=[hidden]", broker.process());
            broker.launch(Product.BARNABAS, "remote.log.storage.manager.class.path=" + work);
            assertSays(1, "which was not found in remote.log.storage.manager.class.path", broker.process());
        }
    }

    private static void switchesOff(TieredCluster cluster) {
        Map<ConfigResource, Collection<AlterConfigOp>> off = Map.of(
                new ConfigResource(ConfigResource.Type.TOPIC, TOPIC),
                List.of(
                        new AlterConfigOp(new ConfigEntry("remote.storage.enable", "false"), AlterConfigOp.OpType.SET),
                        new AlterConfigOp(
                                new ConfigEntry("remote.log.delete.on.disable", "true"), AlterConfigOp.OpType.SET)));
        Admin admin = cluster.admin.admin();
        get(admin.incrementalAlterConfigs(off, new AlterConfigsOptions().validateOnly(true))
                .all());
        assertEquals(0, cluster.offset(PARTITION, OffsetSpec.earliest()));

        get(admin.incrementalAlterConfigs(off).all());

        assertEquals(
                cluster.offset(PARTITION, OffsetSpec.earliestLocal()),
                cluster.offset(PARTITION, OffsetSpec.earliest()));
        cluster.await("the store is empty", () -> cluster.segments(PARTITION).isEmpty());
    }

    private static void followsDynamicSettings(TieredCluster cluster) {
        ClusterBroker broker = cluster.brokers.broker(1);
        for (String name : List.of(
                "remote.fetch.max.wait.ms",
                "remote.log.index.file.cache.total.size.bytes",
                "remote.log.manager.copy.max.bytes.per.second",
                "remote.log.manager.fetch.max.bytes.per.second",
                "log.local.retention.ms",
                "log.local.retention.bytes",
                // The warning about a change is logged before the next change is.
                "rsm.config.last")) {
            AlterConfigOp change = new AlterConfigOp(new ConfigEntry(name, "100000000"), AlterConfigOp.OpType.SET);
            ConfigResource all = new ConfigResource(ConfigResource.Type.BROKER, "");
            get(cluster.admin
                    .admin()
                    .incrementalAlterConfigs(Map.of(all, List.of(change)))
                    .all());
            broker.process().awaitLine("changed: [" + name + "]", LIMIT);
        }
        assertFalse(broker.process().said("not supported by this broker"), broker::transcript);
    }

    private RunningProcess preflight(ClusterBroker broker) {
        return Installation.run(
                work, "kafka-doctor.sh", "--preflight", broker.properties().toString(), "--timeout-ms=30000");
    }

    private static void assertSays(int exitCode, String text, RunningProcess process) {
        assertEquals(exitCode, process.awaitExit(LIMIT), process::transcript);
        assertTrue(process.said(text), process::transcript);
        assertFalse(process.said(TieredCluster.PASSWORD), process::transcript);
    }
}
