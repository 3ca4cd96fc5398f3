package io.barnabas.tests.stack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.tests.integration.RunningProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the life cycle of the stack without Connect. */
@Tag("thorough")
class StackIT {
    private static final int SIGINT = 2;

    @TempDir
    Path work;

    private LocalStack stack;

    @BeforeEach
    void install() {
        // A backslash needs an escape in the settings, like a letter outside ASCII, but works in every locale.
        stack = new LocalStack(work, "st\\ack");
    }

    @AfterEach
    void stop() {
        stack.close();
    }

    @Test
    void shouldStartWhatAServiceNeedsAndStopWhatNeedsIt() throws IOException {
        // Given
        RunningProcess started = stack.run("start", "schema-registry");
        assertEquals(
                List.of(
                        "Starting zookeeper",
                        "zookeeper is [UP]",
                        "Starting kafka",
                        "kafka is [UP]",
                        "Starting schema-registry",
                        "schema-registry is [UP]"),
                started.out(),
                started::transcript);
        assertTrue(ignoresInterrupt(stack.pid("kafka")), "Ctrl-C in the terminal does not stop the services");
        assertTrue(Files.isDirectory(stack.data.resolve("zookeeper/data")), "ZooKeeper's data are in the folder");
        assertTrue(Files.isDirectory(stack.data.resolve("kafka/data")), "the broker's data are in the folder");

        // Only a service that was started has a log.
        RunningProcess log = stack.run("log", "kafka");
        assertTrue(log.said("started (kafka.server.KafkaServer)"), log::transcript);
        assertTrue(stack.run("log", "connect").said("connect has no log yet"));

        // A second start changes nothing.
        long registry = stack.pid("schema-registry");
        assertEquals(
                List.of("zookeeper is [UP]", "kafka is [UP]", "schema-registry is [UP]"),
                stack.run("start", "schema-registry").out());
        assertEquals(registry, stack.pid("schema-registry"));

        // A service that crashed is noticed, and started again.
        ProcessHandle crashed = ProcessHandle.of(registry).orElseThrow();
        crashed.destroyForcibly();
        crashed.onExit().join();
        RunningProcess status = stack.run("status");
        assertTrue(status.out().contains("schema-registry is [DOWN]"), status::transcript);
        assertTrue(status.said("schema-registry ended unexpectedly"), status::transcript);
        assertEquals(2, status.awaitExit(Duration.ZERO));
        assertTrue(stack.run("start", "schema-registry").out().contains("Starting schema-registry"));
        assertNotEquals(registry, stack.pid("schema-registry"));

        // When
        RunningProcess stopped = stack.run("stop", "kafka");

        // Then
        assertEquals(
                List.of(
                        "connect is [DOWN]",
                        "Stopping schema-registry",
                        "schema-registry is [DOWN]",
                        "Stopping kafka",
                        "kafka is [DOWN]"),
                stopped.out());
        assertEquals("zookeeper is [UP]", stack.run("status").out().get(0));
    }

    private static boolean ignoresInterrupt(long pid) throws IOException {
        String mask =
                Files.readString(Path.of("/proc/" + pid + "/status")).replaceAll("(?s).*SigIgn:\\s*(\\w+).*", "$1");
        return (Long.parseUnsignedLong(mask, 16) & 1 << SIGINT - 1) != 0;
    }

    @Test
    void shouldNotStopAProcessThatHasTheNumberOfAnOldService() throws IOException {
        // Given
        Process other = new ProcessBuilder("sleep", "100").start();
        Files.createDirectories(stack.data.resolve("kafka"));
        Files.writeString(stack.data.resolve("kafka/pid"), "" + other.pid());

        // When
        stack.run("stop");

        // Then
        assertTrue(other.isAlive());
        other.destroy();
    }

    @Test
    void shouldStopServicesBeforeItDeletesAFolderBehindALink() throws IOException {
        // Given
        Path link = Files.createSymbolicLink(work.resolve("link"), Files.createDirectories(stack.data));
        Map<String, String> byLink = Map.of("BARNABAS_DIR", link + "/");
        stack.run(byLink, "start", "zookeeper");
        ProcessHandle zooKeeper = ProcessHandle.of(stack.pid("zookeeper")).orElseThrow();

        // When
        RunningProcess destroyed = stack.run(byLink, "destroy", "--yes");
        zooKeeper.destroyForcibly();

        // Then
        assertTrue(destroyed.said("Stopping zookeeper"), destroyed::transcript);
    }

    @Test
    void shouldNameTheSettingOfATakenPort() throws IOException {
        try (ServerSocket taken = new ServerSocket(stack.kafkaPort, 1, InetAddress.getByName("localhost"))) {
            RunningProcess started = stack.run("start", "kafka");

            assertEquals(
                    List.of("Starting zookeeper", "zookeeper is [UP]", "Starting kafka", "kafka is [DOWN]"),
                    started.out(),
                    started::transcript);
            assertEquals(1, started.err().size(), started::transcript);
            assertTrue(started.said("port " + taken.getLocalPort() + " is taken by "), started::transcript);
            assertTrue(started.said("change 'listeners' in config/server.properties"), started::transcript);
        }
    }

    @Test
    void shouldRefuseAnHttpsListenerBeforeItStartsAnything() {
        stack.set("connect-distributed.properties", "listeners=https://127.0.0.1:8443");
        assertRefused(stack.run("start"), "bin/connect-distributed.sh");

        stack.set("schema-registry.properties", "listeners=https://127.0.0.1:8444");
        assertRefused(stack.run("start", "schema-registry"), "bin/schema-registry-start.sh");
    }

    private static void assertRefused(RunningProcess started, String script) {
        assertEquals(List.of(), started.out(), started::transcript);
        assertEquals(1, started.err().size(), started::transcript);
        assertTrue(started.said(script), started::transcript);
    }

    @Test
    void shouldSayThatJavaIsMissing() {
        RunningProcess started = stack.run(Map.of("JAVA_HOME", "/missing"), "start");

        assertEquals(List.of("Starting zookeeper", "zookeeper is [DOWN]"), started.out());
        assertTrue(started.said("No Java found in JAVA_HOME=/missing"), started::transcript);
    }

    @Test
    void shouldDeleteOnlyWhatTheStackMade() throws IOException {
        // Given: a link to a folder, and a file of the user
        Path precious = Files.createDirectories(work.resolve("precious"));
        Files.writeString(precious.resolve("file"), "");
        stack.run(Map.of("JAVA_HOME", "/missing"), "start");
        Files.writeString(stack.data.resolve("notes"), "");
        Files.createSymbolicLink(stack.data.resolve("kafka"), precious);

        // When
        assertFalse(stack.run("destroy").said("Deleted"), "it asks first");
        RunningProcess destroyed = stack.run("destroy", "--yes");

        // Then
        assertTrue(destroyed.said("Deleted the stack in " + stack.data.toRealPath()), destroyed::transcript);
        assertTrue(Files.exists(precious.resolve("file")));
        try (var left = Files.list(stack.data)) {
            assertEquals(List.of(stack.data.resolve("notes")), left.toList());
        }

        // And a folder that the stack did not make is neither used nor deleted.
        assertTrue(stack.run("start").said("holds files that are not of the stack"));
        assertTrue(stack.run("destroy", "--yes").said("is not deleted"));
        assertTrue(Files.exists(stack.data.resolve("notes")));
    }
}
