package io.barnabas.tests.integration.start;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.RunningProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what the start scripts report with -daemon. */
@Tag("slow")
class DaemonIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir
    Path work;

    private final int zooKeeperPort = Ports.free();
    private final Map<String, String> environment = new HashMap<>(Map.of("BARNABAS_NO_CDS", "1"));

    /** The servers are no children of this process. Their first options name the directory. */
    @AfterEach
    void endServers() {
        List<ProcessHandle> servers = ProcessHandle.allProcesses()
                .filter(process -> process.info().commandLine().orElse("").contains("-Dkafka.logs.dir=" + work))
                .toList();
        servers.forEach(ProcessHandle::destroyForcibly);
        Await.until("the servers have ended", LIMIT, () -> servers.stream()
                .allMatch(server -> server.info().commandLine().isEmpty()));
    }

    private String start(String server, int exit, String file) {
        RunningProcess script = Installation.start(work, environment, server + "-start.sh", "-daemon", file);
        assertEquals(exit, script.awaitExit(LIMIT), script::transcript);
        return String.join("\n", script.err());
    }

    private void writeZooKeeper(String... more) {
        Installation.write(
                work.resolve("zookeeper.properties"),
                "dataDir=" + work.resolve("zookeeper"),
                "clientPort=" + zooKeeperPort,
                "clientPortAddress=127.0.0.1",
                String.join("\n", more));
    }

    @Test
    void shouldSucceedOnceAndNameTheReasonOfASecondStart() throws IOException {
        // Given: the output of an earlier run
        Path out =
                Installation.write(Files.createDirectory(work.resolve("logs")).resolve("zookeeper.out"), "earlier");
        writeZooKeeper();
        Installation.write(
                work.resolve("server.properties"),
                "listeners=PLAINTEXT://127.0.0.1:" + Ports.free(),
                "log.dirs=" + work.resolve("data"),
                "zookeeper.connect=127.0.0.1:" + zooKeeperPort);

        // When ZooKeeper starts twice
        assertEquals("", start("zookeeper-server", 0, "zookeeper.properties"));
        String first = Files.readString(out);
        String refusal = start("zookeeper-server", 2, "zookeeper.properties");

        // Then
        assertTrue(first.contains("ZooKeeper is ready on port " + zooKeeperPort), first);
        assertFalse(first.startsWith("earlier"), first);
        assertTrue(refusal.contains("clientPort=" + zooKeeperPort), refusal);
        assertTrue(Files.readString(out).startsWith(first));

        // When a broker that logs nothing starts twice
        Installation.write(work.resolve("silent.properties"), "log4j.rootLogger=OFF");
        environment.put("KAFKA_LOG4J_OPTS", "-Dlog4j.configuration=file:silent.properties");
        assertEquals("", start("kafka-server", 0, "server.properties"));
        refusal = start("kafka-server", 1, "server.properties");

        // Then
        assertTrue(refusal.contains("Failed to acquire lock"), refusal);
    }

    @Test
    void shouldNameTheMissingFile() {
        String refusal = start("schema-registry", 1, "no-such.properties");

        assertTrue(refusal.contains("The schema registry cannot start: ") && refusal.contains("no-such"), refusal);
    }

    @Test
    void shouldShowWhyTheJvmDidNotStart() {
        environment.put("KAFKA_OPTS", "-XX:+NoSuchOption");

        String refusal = start("kafka-server", 1, "server.properties");

        assertTrue(refusal.contains("NoSuchOption"), refusal);
    }

    @Test
    @Tag("thorough")
    void shouldSucceedWhileAMemberWaitsForItsEnsemble() throws IOException {
        // Given
        Installation.write(Files.createDirectory(work.resolve("zookeeper")).resolve("myid"), "1");
        writeZooKeeper(
                "initLimit=5",
                "syncLimit=2",
                "server.1=127.0.0.1:" + Ports.free() + ":" + Ports.free(),
                "server.2=127.0.0.1:" + Ports.free() + ":" + Ports.free());

        // When
        String note = start("zookeeper-server", 0, "zookeeper.properties");

        // Then
        assertTrue(note.contains("zookeeper is still starting"), note);
    }
}
