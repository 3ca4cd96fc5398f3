package io.barnabas.tests.integration.start;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.RunningProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;

/** ZooKeeper and a broker on a Windows JDK. */
@Tag("rolls")
class WindowsIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String STARTED = "started (kafka.server.KafkaServer)";

    /** On disk, because many systems mount in-memory file systems with noexec. */
    @TempDir(factory = TempDirFactory.Standard.class)
    Path folder;

    private final int zooKeeperPort = Ports.free();
    private final int port = Ports.free();
    private final String address = "127.0.0.1:" + port;
    private Path work;
    private Path data;
    private Wine wine;

    @BeforeEach
    void findWindows() throws IOException {
        work = Files.createDirectories(folder.resolve("a folder"));
        Optional<Wine> found = Wine.find();
        assumeTrue(found.isPresent(), "Wine is not installed, or micromamba could not install a Windows JDK");
        wine = found.get();
        data = work.resolve("data");
        Installation.write(
                work.resolve("zookeeper.properties"),
                "dataDir=" + slashes(work.resolve("zookeeper")),
                "clientPort=" + zooKeeperPort,
                "clientPortAddress=127.0.0.1",
                "admin.enableServer=false");
        Installation.write(
                work.resolve("server.properties"),
                "broker.id=0",
                "listeners=PLAINTEXT://" + address,
                "log.dirs=" + slashes(data),
                "zookeeper.connect=127.0.0.1:" + zooKeeperPort,
                "offsets.topic.replication.factor=1",
                "offsets.topic.num.partitions=1",
                "log.segment.bytes=100000",
                "log.segment.delete.delay.ms=100",
                "log.retention.check.interval.ms=1000",
                "log.cleaner.backoff.ms=500",
                "log.cleaner.min.cleanable.ratio=0.01");
    }

    /** Backslashes have a meaning in properties files. */
    private static String slashes(Path file) {
        return Wine.path(file).replace('\\', '/');
    }

    @Test
    void shouldKeepAndDeleteRecordsOnWindows() throws IOException {
        try (RunningProcess zooKeeper = startZooKeeper()) {
            RunningProcess broker = startBroker();

            // When records fill many segments, old ones are deleted, and others are compacted
            tool("kafka-topics.sh", "--create", "--topic", "short", "--config", "retention.bytes=200000");
            tool("kafka-topics.sh", "--create", "--topic", "compacted", "--config", "cleanup.policy=compact");
            write("short");
            tool("kafka-verifiable-producer.sh", "--topic", "compacted", "--max-messages=10", "--repeating-keys=2");
            Await.until("old segments are deleted", LIMIT, () -> segments("short") <= 4, broker::transcript);

            // And the broker is killed, and starts again
            server("kafka.Kafka").destroyForcibly();
            broker.awaitExit(LIMIT);
            broker = startBroker();
            RunningProcess list = wine.start(work, "kafka-topics.bat", "--bootstrap-server", address, "--list");
            assertEquals(0, list.awaitExit(LIMIT), list.transcript());
            assertTrue(list.out().containsAll(List.of("compacted", "short")), list.transcript());

            // And a topic is deleted
            tool("kafka-topics.sh", "--delete", "--topic", "short");
            Await.until("the folder is deleted", LIMIT, () -> count(data, "short-0") == 0, broker::transcript);

            // Then the broker stops cleanly when the user presses Ctrl+C
            interrupt("kafka.Kafka");
            broker.awaitExit(LIMIT);
            assertTrue(Files.exists(data.resolve(".kafka_cleanshutdown")), broker.transcript());
            assertTrue(broker.out().stream().noneMatch(line -> line.contains("] ERROR ")), broker.transcript());
            interrupt("QuorumPeerMain");
            zooKeeper.awaitExit(LIMIT);
        }
    }

    @Test
    void shouldRunTheQuickstartTwice() throws IOException {
        // Given: an installation with the ports and folders of this test
        Files.createSymbolicLink(work.resolve("bin"), Installation.HOME.resolve("bin"));
        Files.createSymbolicLink(work.resolve("libs"), Installation.HOME.resolve("scripts/distribution/target/libs"));
        Path config = Files.createDirectory(work.resolve("config"));
        for (String file : List.of("zookeeper.properties", "server.properties")) {
            Files.move(work.resolve(file), config.resolve(file));
        }
        for (String file : List.of("log4j.properties", "tools-log4j.properties")) {
            Files.copy(Installation.HOME.resolve("config").resolve(file), config.resolve(file));
        }

        // When
        RunningProcess first = quickstart();
        RunningProcess second = quickstart();

        // Then the second run has used the servers of the first
        assertTrue(first.said("customer-5 order 5 of "), first.transcript());
        assertTrue(first.said("'orders' holds 5 events"), first.transcript());
        assertEquals(2, Collections.frequency(second.out(), "    already running"), second.transcript());
        assertTrue(second.said("'orders' holds 10 events"), second.transcript());
    }

    @Test
    void shouldStopNothingForAnUnknownArgument() {
        for (String script : List.of("kafka-server-stop.bat", "zookeeper-server-stop.bat")) {
            for (String argument : List.of("--help", "2")) {
                RunningProcess stop = wine.start(work, script, "-daemon", "server.properties", argument);

                assertEquals(1, stop.awaitExit(LIMIT), stop::transcript);
                assertTrue(stop.said("USAGE: " + script), stop::transcript);
                assertEquals(
                        script.startsWith("kafka") && argument.equals("2"), stop.said("--node-id=2"), stop::transcript);
            }
        }
    }

    private RunningProcess quickstart() {
        RunningProcess script = wine.start(work, work.resolve("bin/windows/quickstart.bat"));
        assertEquals(0, script.awaitExit(LIMIT.multipliedBy(2)), script::transcript);
        return script;
    }

    @AfterEach
    void endServers() {
        Wine.servers(work, "").forEach(ProcessHandle::destroyForcibly);
    }

    private ProcessHandle server(String mainClass) {
        List<ProcessHandle> found = Wine.servers(work, mainClass);
        assertEquals(1, found.size(), mainClass);
        return found.get(0);
    }

    private RunningProcess startZooKeeper() {
        RunningProcess server =
                wine.start(work, "zookeeper-server-start.bat", Wine.path(work.resolve("zookeeper.properties")));
        server.awaitLine("binding to port", LIMIT);
        return server;
    }

    private RunningProcess startBroker() {
        RunningProcess server =
                wine.start(work, "kafka-server-start.bat", Wine.path(work.resolve("server.properties")));
        server.awaitLine(STARTED, LIMIT);
        return server;
    }

    private void write(String topic) {
        RunningProcess load = Installation.run(
                work,
                "kafka-producer-perf-test.sh",
                "--topic",
                topic,
                "--num-records",
                "10000",
                "--record-size",
                "100",
                "--throughput",
                "-1",
                "--producer-props",
                "bootstrap.servers=" + address);
        assertTrue(load.said("10000 records sent"), load.transcript());
    }

    /** Runs a tool on Linux, because each start in Wine takes seconds. */
    private void tool(String name, String... arguments) {
        String[] all = Stream.concat(Stream.of("--bootstrap-server", address), Stream.of(arguments))
                .toArray(String[]::new);
        RunningProcess tool = Installation.run(work, name, all);
        assertEquals(0, tool.awaitExit(LIMIT), tool.transcript());
    }

    private long segments(String topic) throws IOException {
        return count(data.resolve(topic + "-0"), "0000") / 3;
    }

    private static long count(Path folder, String start) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.getFileName().toString().startsWith(start))
                    .count();
        }
    }

    private void interrupt(String mainClass) {
        long pid = server(mainClass).pid();
        RunningProcess.start("kill", work, Map.of(), List.of("kill", "-INT", Long.toString(pid)))
                .awaitExit(LIMIT);
    }
}
