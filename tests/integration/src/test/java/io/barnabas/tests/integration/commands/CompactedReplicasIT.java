package io.barnabas.tests.integration.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.BrokerCluster;
import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.ClusterLogs;
import io.barnabas.tests.integration.Events;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.LocalCluster;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.RunningProcess;
import io.barnabas.tests.integration.ZooKeeperEnsemble;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code kafka-replica-verification.sh --compacted} before, while and after a broker misses a tombstone whose hold is ended. */
@Tag("thorough")
class CompactedReplicasIT {
    private static final String TOPIC = "customers";
    private static final TopicPartition PARTITION = new TopicPartition(TOPIC, 0);
    private static final Map<String, String> EAGER_COMPACTION = Map.of(
            "cleanup.policy",
            "compact,delete",
            "delete.retention.ms",
            "0",
            "segment.ms",
            "100",
            "min.cleanable.dirty.ratio",
            "0");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    @RegisterExtension
    final ClusterLogs logs = new ClusterLogs();

    @Test
    void shouldNameTheReplicaThatMissedATombstoneUntilAReassignmentCopiesItAnew() throws Exception {
        try (ZooKeeperEnsemble zooKeeper = ZooKeeperEnsemble.started(work, 1);
                BrokerCluster cluster = logs.of(
                        new BrokerCluster(work, zooKeeper, 2, "log.cleaner.backoff.ms=100", "min.insync.replicas=1"));
                ClusterAdmin admin = new ClusterAdmin(cluster.start(Product.BARNABAS));
                KafkaProducer<String, String> producer = new KafkaProducer<>(
                        Map.of("bootstrap.servers", cluster.bootstrap(), "compression.type", "gzip"),
                        new StringSerializer(),
                        new StringSerializer())) {
            // Given: equal replicas that start at offset 1
            admin.create("not-compacted", List.of(List.of(1, 2)));
            NewTopic topic = new NewTopic(TOPIC, Map.of(0, List.of(1, 2))).configs(EAGER_COMPACTION);
            ClusterAdmin.get(admin.admin().createTopics(List.of(topic)).all());
            producer.send(new ProducerRecord<>(TOPIC, "bob", "address"));
            producer.send(new ProducerRecord<>(TOPIC, "alice", "address")).get();
            ClusterAdmin.get(admin.admin()
                    .deleteRecords(Map.of(PARTITION, RecordsToDelete.beforeOffset(1)))
                    .all());
            assertVerdict(cluster, 0, "Compacted partitions: 1 the same, 0 different, 0 not compared.");

            // When
            cluster.broker(2).terminate();
            producer.send(new ProducerRecord<>(TOPIC, "alice", null)).get();
            Await.until("the doctor names the hold", Duration.ofMinutes(2), () -> {
                producer.send(new ProducerRecord<>(TOPIC, "filler", "x")).get();
                return Installation.run(
                                work,
                                "kafka-doctor.sh",
                                "--bootstrap-server",
                                cluster.broker(1).address(),
                                "--timeout-ms",
                                "30000")
                        .said("customers-0 holds ");
            });
            switchHolds(admin, false);
            Await.until("the tombstone is gone", Duration.ofMinutes(2), () -> {
                producer.send(new ProducerRecord<>(TOPIC, "filler", "x")).get();
                return Events.read(cluster.broker(1).address(), TOPIC).get(0).stream()
                        .noneMatch(record -> record.key().equals("alice"));
            });
            assertVerdict(cluster, 1, "customers-0: not compared: broker 2 is offline or out of sync");
            cluster.broker(2).start(Product.BARNABAS);
            admin.awaitInSync(TOPIC, 2);

            // Then
            assertVerdict(cluster, 1, "customers-0:   \"alice\": no value on [1], offset 1 on [2]");

            // When: the replica is removed while its broker is down, and a reassignment finds its old log
            cluster.broker(2).terminate();
            switchHolds(admin, true);
            admin.move(PARTITION, 1);
            producer.send(new ProducerRecord<>(TOPIC, "filler", "x")).get();
            cluster.broker(2).start(Product.BARNABAS);
            admin.awaitBrokers(1, 2);
            admin.move(PARTITION, 1, 2);
            admin.awaitInSync(TOPIC, 2);

            // Then
            assertVerdict(cluster, 0, "Compacted partitions: 1 the same, 0 different, 0 not compared.");
            // A lone leader is no proof that the old log is needless.
            cluster.broker(2).process().awaitLine("Set the offsets 1 to ", LocalCluster.START_LIMIT);
        }
    }

    private static void switchHolds(ClusterAdmin admin, boolean on) {
        var change = new AlterConfigOp(
                new ConfigEntry("barnabas.log.cleaner.hold.enable", Boolean.toString(on)), AlterConfigOp.OpType.SET);
        var allBrokers = new ConfigResource(ConfigResource.Type.BROKER, "");
        ClusterAdmin.get(admin.admin()
                .incrementalAlterConfigs(Map.of(allBrokers, List.of(change)))
                .all());
    }

    private void assertVerdict(BrokerCluster cluster, int exitCode, String line) {
        RunningProcess tool = Installation.run(
                work,
                "kafka-replica-verification.sh",
                "--broker-list",
                cluster.broker(1).address(),
                "--compacted");
        assertTrue(tool.out().contains(line), tool::transcript);
        assertEquals(exitCode, tool.awaitExit(LocalCluster.START_LIMIT), tool::transcript);
    }
}
