package io.barnabas.tests.integration.start;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.LocalCluster;
import io.barnabas.tests.integration.RunningProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests starting and stopping ZooKeeper and the broker, and the state that survives a restart. */
@Tag("slow")
class StartStopIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir
    Path work;

    @Test
    @Tag("thorough")
    void shouldStartQuietlyWithTheLinesPeopleGrepFor() throws IOException {
        String commit = Files.readString(Installation.HOME.resolve("scripts/distribution/target/libs/commit-id"))
                .strip();
        assertTrue(commit.matches("[0-9a-f]{16}|unknown"), commit);
        try (LocalCluster cluster = LocalCluster.started(work)) {
            String controller = "Recorded new ZK controller, from now on will use node 127.0.0.1:" + cluster.brokerPort
                    + " (id: 0 rack: null) (kafka.server.NodeToControllerRequestThread)";
            cluster.broker().awaitLine(controller, LIMIT);
            List<String> lines = cluster.broker().out();
            for (String expected : List.of(
                    "Awaiting socket connections on 127.0.0.1:" + cluster.brokerPort
                            + ". (kafka.network.DataPlaneAcceptor)",
                    "Kafka version: ",
                    "Kafka commitId: " + commit + " (org.apache.kafka.common.utils.AppInfoParser)",
                    "[KafkaServer id=0] started (kafka.server.KafkaServer)",
                    "Cluster ID = ")) {
                assertTrue(
                        lines.stream().anyMatch(line -> line.contains(expected)),
                        () -> expected + " not in\n" + cluster.broker().transcript());
            }
            assertTrue(
                    lines.size() < 60,
                    () -> lines.size() + " lines\n" + cluster.broker().transcript());
            assertFalse(cluster.broker().said(" WARN "), () -> cluster.broker().transcript());
            assertTrue(
                    cluster.zooKeeper().said("|___  /"),
                    () -> "ZooKeeper's banner\n" + cluster.zooKeeper().transcript());
            assertFalse(cluster.zooKeeper().said(" WARN "), () -> cluster.zooKeeper()
                    .transcript());
        }
    }

    @Test
    void shouldBeFoundByPs() {
        try (LocalCluster cluster = LocalCluster.started(work)) {
            String brokerLine = commandLine(cluster.broker());
            assertTrue(brokerLine.contains(" kafka.Kafka "), brokerLine);
            assertTrue(commandLine(cluster.zooKeeper()).contains("QuorumPeerMain"));
        }
    }

    /** Reads what ps reads. ProcessHandle cuts the line after 4 KiB, and the class path is longer in a deep folder. */
    private String commandLine(RunningProcess process) {
        String functions = Installation.HOME.resolve("bin/functions.bash").toString();
        List<String> command = List.of("bash", "-c", "source \"$0\"; command_line " + process.pid(), functions);
        RunningProcess ps = RunningProcess.start("ps", work, Map.of(), command);
        assertEquals(0, ps.awaitExit(LIMIT), ps::transcript);
        return String.join("\n", ps.out());
    }

    @Test
    void shouldStopCleanlyOnSigtermAndHaveNothingToRecover() {
        try (LocalCluster cluster = LocalCluster.started(work)) {
            createTopicWithEvents(cluster, "orders", 100);

            int exit = cluster.broker().terminate();

            assertEquals(143, exit, cluster.broker().transcript());
            assertTrue(cluster.broker().said("shut down completed (kafka.server.KafkaServer)"));
            assertTrue(Files.exists(cluster.dataDir().resolve(".kafka_cleanshutdown")));
            cluster.startBroker();
            assertFalse(cluster.broker().said("Recovering"), cluster.broker().transcript());
            assertFalse(Files.exists(cluster.dataDir().resolve(".kafka_cleanshutdown")));
            assertEquals(100, readAll(cluster, "orders", 100));
        }
    }

    @Test
    @Tag("thorough")
    void shouldTakeOverItsOwnRegistrationAfterKillNine() {
        try (LocalCluster cluster = LocalCluster.started(work)) {
            createTopicWithEvents(cluster, "orders", 100);

            cluster.broker().killHard();
            cluster.startBroker();

            assertEquals(100, readAll(cluster, "orders", 100));
        }
    }

    @Test
    @Tag("thorough")
    void shouldReRegisterAfterZooKeeperCameBack() {
        try (LocalCluster cluster = LocalCluster.started(work)) {
            cluster.zooKeeper().killHard();
            cluster.startZooKeeper();

            Await.until(
                    "topics can be created again",
                    LIMIT,
                    () -> cluster.tool("kafka-topics.sh", "--create", "--if-not-exists", "--topic", "after")
                                    .awaitExit(LIMIT)
                            == 0,
                    cluster.broker()::transcript);
        }
    }

    @Test
    @Tag("thorough")
    void shouldAcceptOverridesOnTheCommandLine() {
        try (LocalCluster cluster = LocalCluster.started(work, "num.partitions=7", "auto.create.topics.enable=true")) {
            cluster.toolWithInput("hello\n", "kafka-console-producer.sh", "--topic", "seven");
            RunningProcess described = cluster.tool("kafka-topics.sh", "--describe", "--topic", "seven");
            assertTrue(described.said("PartitionCount: 7"), described.transcript());
        }
    }

    @Test
    @Tag("thorough")
    void shouldStartWithTheBrokerSettingsStoredInZooKeeper() {
        try (LocalCluster cluster = new LocalCluster(work)) {
            cluster.startZooKeeper();
            String zooKeeper = "127.0.0.1:" + cluster.zooKeeperPort;
            for (String path : List.of("/config", "/config/brokers")) {
                Installation.run(work, "zookeeper-shell.sh", zooKeeper, "create", path);
            }
            // Apache's broker stores this for kafka-configs --entity-type brokers --entity-default.
            String stored = "{\"version\":1,\"config\":{\"message.max.bytes\":\"2000\"}}";
            Installation.run(work, "zookeeper-shell.sh", zooKeeper, "create", "/config/brokers/<default>", stored);

            cluster.startBroker();
            cluster.tool("kafka-topics.sh", "--create", "--topic", "small");
            RunningProcess refused =
                    cluster.toolWithInput("x".repeat(5_000) + "\n", "kafka-console-producer.sh", "--topic", "small");

            assertEquals(1, refused.awaitExit(LocalCluster.START_LIMIT), refused::transcript);
            assertTrue(
                    refused.said("RecordTooLargeException"),
                    refused.transcript() + cluster.broker().transcript());
        }
    }

    static void createTopicWithEvents(LocalCluster cluster, String topic, int events) {
        RunningProcess created = cluster.tool("kafka-topics.sh", "--create", "--topic", topic);
        assertEquals(List.of("Created topic " + topic + "."), created.out(), created.transcript());
        StringBuilder lines = new StringBuilder();
        for (int n = 0; n < events; n++) {
            lines.append("event ").append(n).append('\n');
        }
        RunningProcess produced =
                cluster.toolWithInput(lines.toString(), "kafka-console-producer.sh", "--topic", topic);
        assertEquals(0, produced.awaitExit(LIMIT), produced.transcript());
    }

    static long readAll(LocalCluster cluster, String topic, int events) {
        RunningProcess consumed = cluster.tool(
                "kafka-console-consumer.sh",
                "--topic",
                topic,
                "--from-beginning",
                "--max-messages",
                "" + events,
                "--timeout-ms",
                "50000");
        return consumed.out().stream().filter(line -> line.startsWith("event ")).count();
    }
}
