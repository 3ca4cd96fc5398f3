package io.barnabas.tests.integration.start;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.LocalCluster;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.RunningProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that a server that cannot start prints the cause and the fix in one line, and exits with a non-zero code. */
@Tag("thorough")
class StartMistakesIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    /** On disk, because many systems mount in-memory file systems with noexec. */
    @TempDir(factory = TempDirFactory.Standard.class)
    Path work;

    /** Checks that the process exits with an error code and prints the words, without a stack trace. */
    private static void assertRefused(RunningProcess process, String... words) {
        int exit = process.awaitExit(LIMIT);
        assertNotEquals(0, exit, process.transcript());
        for (String word : words) {
            assertTrue(process.said(word), () -> "'" + word + "' not in\n" + process.transcript());
        }
        assertFalse(process.said("\tat "), () -> "a stack trace\n" + process.transcript());
    }

    private static void assertLastLine(RunningProcess broker, String word) {
        List<String> lines = broker.out();
        assertTrue(lines.get(lines.size() - 1).contains(word), broker::transcript);
    }

    @Test
    void shouldNameTheMissingZooKeeper() {
        try (LocalCluster cluster = new LocalCluster(work)) {
            assertRefused(
                    cluster.launchBroker("zookeeper.connection.timeout.ms=2000"),
                    "127.0.0.1:" + cluster.zooKeeperPort,
                    "ZooKeeper");
        }
    }

    @Test
    void shouldEndAtOnceWhenStoppedWhileItWaitsForZooKeeper() {
        try (LocalCluster cluster = new LocalCluster(work)) {
            RunningProcess broker = cluster.launchBroker("zookeeper.connection.timeout.ms=3600000");
            broker.awaitLine("Waiting for ZooKeeper", LIMIT);

            assertEquals(143, broker.terminate(), broker.transcript());
        }
    }

    @Test
    void shouldSayWhenWhatAnswersIsNotZooKeeper() throws IOException {
        try (LocalCluster cluster = new LocalCluster(work);
                ServerSocket stranger = new ServerSocket(cluster.zooKeeperPort, 50, InetAddress.getLoopbackAddress())) {
            neverRespond(stranger);
            assertRefused(
                    cluster.launchBroker("zookeeper.connection.timeout.ms=2000"),
                    "" + cluster.zooKeeperPort,
                    "ZooKeeper");
        }
    }

    /** Acts as a web server: answers each connection with an HTTP error and closes it. */
    private static void neverRespond(ServerSocket server) {
        Thread stranger = new Thread(() -> {
            while (!server.isClosed()) {
                try (Socket socket = server.accept()) {
                    socket.getOutputStream()
                            .write("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                } catch (IOException e) {
                    // The peer disconnected, or the test closed the server. The loop condition handles both.
                }
            }
        });
        stranger.setDaemon(true);
        stranger.start();
    }

    @Test
    void shouldNameThePortThatIsTaken() throws IOException {
        try (LocalCluster cluster = new LocalCluster(work);
                ServerSocket holder = new ServerSocket(cluster.brokerPort, 50, InetAddress.getLoopbackAddress())) {
            cluster.startZooKeeper();
            assertTrue(holder.isBound());
            RunningProcess broker = cluster.launchBroker();
            assertRefused(broker, "" + cluster.brokerPort, "in use");
            assertLastLine(broker, "in use");
        }
    }

    @Test
    void shouldNameTheLogDirThatCannotBeWritten() throws IOException {
        try (LocalCluster cluster = new LocalCluster(work)) {
            cluster.startZooKeeper();
            Path file = Files.writeString(work.resolve("plain-file"), "in the way");
            assertRefused(
                    cluster.launchBroker("log.dirs=" + file.resolve("data")),
                    file.resolve("data").toString());
        }
    }

    @Test
    void shouldRefuseALogDirOfAnotherCluster() throws IOException {
        try (LocalCluster cluster = new LocalCluster(work)) {
            cluster.startZooKeeper();
            Files.createDirectories(cluster.dataDir());
            Files.write(
                    cluster.dataDir().resolve("meta.properties"),
                    List.of("version=0", "broker.id=0", "cluster.id=anotherclusterXXXXXXXX"));
            assertRefused(cluster.launchBroker(), "anotherclusterXXXXXXXX", "meta.properties");
        }
    }

    @Test
    void shouldRefuseABrokerIdThatIsAlive() {
        try (LocalCluster cluster = LocalCluster.started(work)) {
            Path second = Installation.write(
                    work.resolve("second.properties"),
                    "broker.id=0",
                    "listeners=PLAINTEXT://127.0.0.1:" + Ports.free(),
                    "log.dirs=" + work.resolve("second-data"),
                    "zookeeper.connect=127.0.0.1:" + cluster.zooKeeperPort);
            try (RunningProcess process = Installation.start(work, "kafka-server-start.sh", second.toString())) {
                assertRefused(process, "broker.id", "127.0.0.1:" + cluster.brokerPort);
            }
            assertTrue(cluster.broker().isAlive());
        }
    }

    @Test
    void shouldRefuseALogDirInUse() {
        try (LocalCluster cluster = LocalCluster.started(work)) {
            Path second = Installation.write(
                    work.resolve("second.properties"),
                    "broker.id=1",
                    "listeners=PLAINTEXT://127.0.0.1:" + Ports.free(),
                    "log.dirs=" + cluster.dataDir(),
                    "zookeeper.connect=127.0.0.1:" + cluster.zooKeeperPort);
            try (RunningProcess process = Installation.start(work, "kafka-server-start.sh", second.toString())) {
                assertRefused(process, cluster.dataDir().toString());
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "broker.id=abc,broker.id,abc,INT",
        "num.partitions=0,num.partitions,0,at least 1",
        "listeners=PLAINTEXT://127.0.0.1:99999,listeners,99999,listeners",
        "compression.type=brotli,compression.type,brotli,producer",
        "log.retention.ms=0,log.retention.ms,0,-1",
        "zookeeper.connect=,zookeeper.connect,zookeeper.connect,zookeeper.connect",
    })
    void shouldNameKeyValueAndRangeOfABadSetting(String override, String key, String value, String range) {
        try (LocalCluster cluster = new LocalCluster(work)) {
            RunningProcess broker = cluster.launchBroker(override);
            assertRefused(broker, key, value, range);
            assertFalse(broker.said("Waiting for ZooKeeper"), broker::transcript);
        }
    }

    @Test
    void shouldWarnOnceAboutAnUnknownSettingAndStart() {
        try (LocalCluster cluster = LocalCluster.started(work, "log.retention.huors=1")) {
            long warnings = cluster.broker().out().stream()
                    .filter(line -> line.contains(" WARN "))
                    .count();
            assertTrue(warnings == 1 && cluster.broker().said("log.retention.huors"), () -> cluster.broker()
                    .transcript());
        }
    }

    @Test
    void shouldNameTheMissingPropertiesFile() {
        try (RunningProcess process = Installation.start(work, "kafka-server-start.sh", "no-such.properties")) {
            assertRefused(process, "no-such.properties");
        }
    }

    @Test
    void shouldRefuseAnOlderJavaBeforeStartingIt() throws IOException {
        Path home = Files.createDirectories(work.resolve("jdk8/bin")).getParent();
        Files.writeString(home.resolve("release"), "JAVA_VERSION=\"1.8.0_392\"\n");
        Path java = Files.writeString(home.resolve("bin/java"), "#!/bin/sh\necho started >&2\nexit 3\n");
        assertTrue(java.toFile().setExecutable(true));
        try (RunningProcess process = Installation.start(
                work, Map.of("JAVA_HOME", home.toString()), "kafka-server-start.sh", "any.properties")) {
            assertRefused(process, "1.8.0_392", "17", "JAVA_HOME");
        }
    }

    @Test
    void shouldNameTheZooKeeperPortThatIsTaken() throws IOException {
        try (ServerSocket holder = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            Path file = Installation.write(
                    work.resolve("zookeeper.properties"),
                    "dataDir=" + work.resolve("zookeeper"),
                    "clientPort=" + holder.getLocalPort(),
                    "clientPortAddress=127.0.0.1",
                    "admin.enableServer=false");
            try (RunningProcess process = Installation.start(work, "zookeeper-server-start.sh", file.toString())) {
                assertRefused(process, "" + holder.getLocalPort());
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "clientPort=PORT,dataDir",
        "dataDir=DIR,clientPort",
        "dataDir=DIR;clientPort=abc,abc",
        "dataDir=DIR;clientPort=PORT;tickTime=x,x"
    })
    void shouldNameWhatIsWrongInZooKeeperProperties(String settings, String word) {
        String[] lines = settings.replace("PORT", "" + Ports.free())
                .replace("DIR", work.resolve("zookeeper").toString())
                .split(";");
        Path file = Installation.write(work.resolve("zookeeper.properties"), lines);
        try (RunningProcess process = Installation.start(work, "zookeeper-server-start.sh", file.toString())) {
            assertRefused(process, word);
        }
    }
}
