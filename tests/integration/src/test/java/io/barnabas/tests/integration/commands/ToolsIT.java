package io.barnabas.tests.integration.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.Events;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.LocalCluster;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.RunningProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the command lines of common Kafka tutorials. */
@Tag("slow")
public class ToolsIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir
    static Path work;

    private static LocalCluster cluster;

    @BeforeAll
    static void start() {
        cluster = LocalCluster.started(work, "file.delete.delay.ms=1000", "log.segment.delete.delay.ms=1000");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    public static void assertSays(RunningProcess tool, int exit, List<String> out) {
        assertEquals(exit, tool.awaitExit(LIMIT), tool.transcript());
        assertEquals(out, tool.out(), tool.transcript());
        assertFalse(tool.said("\tat "), () -> "a stack trace\n" + tool.transcript());
    }

    @Test
    @Tag("thorough")
    void shouldCreateAMisspeltTopicAsApacheDoes() {
        RunningProcess produced = cluster.toolWithInput("oops\n", "kafka-console-producer.sh", "--topic", "ordrs");
        assertSays(produced, 0, List.of());
        assertTrue(produced.said("{ordrs=LEADER_NOT_AVAILABLE}"), produced.transcript());
        assertTrue(cluster.tool("kafka-topics.sh", "--list").out().contains("ordrs"));
    }

    @Test
    @Tag("thorough")
    void shouldTellTheLikelyCauseOfAWrongPortWithoutWaitingAMinute() {
        RunningProcess produced = Installation.start(
                work,
                "kafka-console-producer.sh",
                "--bootstrap-server",
                "127.0.0.1:" + Ports.free(),
                "--topic",
                "orders");
        produced.type("lost\n");
        produced.awaitExit(Duration.ofSeconds(55));
        assertSays(produced, 1, List.of());
        assertEquals(
                1,
                produced.err().stream()
                        .filter(line -> line.contains("could not be established"))
                        .count());
        assertTrue(produced.said("kafka\\.Kafka"), produced.transcript());
    }

    @Test
    void shouldRefuseInOneLineWhatCannotBe() {
        cluster.tool("kafka-topics.sh", "--create", "--topic", "twice");
        assertSays(
                cluster.tool("kafka-topics.sh", "--create", "--topic", "twice"),
                1,
                List.of("Error while executing topic command : Topic 'twice' already exists."));
        assertSays(
                cluster.tool("kafka-topics.sh", "--create", "--topic", "three", "--replication-factor", "3"),
                1,
                List.of(
                        "Error while executing topic command : Replication factor: 3 larger than available brokers: 1."));
    }

    @Test
    void shouldUnderstandPastedDashes() {
        // Without a UTF-8 locale, this JVM would pass question marks. So bash makes the bytes of two en dashes and an
        // em dash.
        String command = "exec \"$0\" $'\\xe2\\x80\\x93\\xe2\\x80\\x93bootstrap-server' \"$1\" $'\\xe2\\x80\\x94list'";
        RunningProcess listed = Installation.start(
                work, List.of("bash", "-c", command), Map.of(), "kafka-topics.sh", cluster.bootstrap());
        assertEquals(0, listed.awaitExit(LIMIT), listed.transcript());
    }

    @Test
    @Tag("thorough")
    void shouldFreeTheDiskOfADeletedTopic() throws IOException {
        cluster.tool("kafka-topics.sh", "--create", "--topic", "gone", "--partitions", "3");
        Events.write(cluster.bootstrap(), "gone", 0, 300, "none");
        assertEquals(3, directoriesOf("gone").size());

        assertSays(cluster.tool("kafka-topics.sh", "--delete", "--topic", "gone"), 0, List.of());

        Await.until(
                "the topic's directories are gone",
                LIMIT,
                () -> directoriesOf("gone").isEmpty(),
                cluster.broker()::transcript);
        assertFalse(cluster.tool("kafka-topics.sh", "--list").out().contains("gone"));
    }

    private static List<String> directoriesOf(String topic) throws IOException {
        try (Stream<Path> entries = Files.list(cluster.dataDir())) {
            return entries.map(entry -> entry.getFileName().toString())
                    .filter(name -> name.startsWith(topic + "-"))
                    .toList();
        }
    }

    @Test
    void shouldFailInTheShellIfAnyCommandOfAScriptFails() {
        String zooKeeper = cluster.zooKeeperAddress();
        RunningProcess script = Installation.runWithInput(
                work,
                """
                create /kept
                create /kept/child
                setAcl /kept world:anyone:r
                get /nosuch
                ls /kept
                quit
                """,
                "zookeeper-shell.sh",
                zooKeeper);
        assertEquals(1, script.awaitExit(LIMIT), script.transcript());
        assertTrue(script.said("[child]"), script.transcript());

        RunningProcess refused = Installation.run(work, "zookeeper-shell.sh", zooKeeper, "deleteall", "/kept");
        assertEquals(1, refused.awaitExit(LIMIT), refused.transcript());

        RunningProcess deleted =
                Installation.runWithInput(work, "create /gone\ndeleteall /gone\n", "zookeeper-shell.sh", zooKeeper);
        assertEquals(0, deleted.awaitExit(LIMIT), deleted.transcript());
    }

    @Test
    void shouldShowTheZnodesInTheShell() {
        RunningProcess shell = Installation.run(
                work, "zookeeper-shell.sh", "127.0.0.1:" + cluster.zooKeeperPort, "get", "/brokers/ids/0");
        assertEquals(0, shell.awaitExit(LIMIT), shell.transcript());
        assertTrue(
                shell.said("\"endpoints\":[\"PLAINTEXT://127.0.0.1:" + cluster.brokerPort + "\"]"), shell.transcript());
    }
}
