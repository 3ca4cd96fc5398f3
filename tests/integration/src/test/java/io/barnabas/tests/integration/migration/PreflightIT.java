package io.barnabas.tests.integration.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.tests.integration.BrokerCluster;
import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.ClusterBroker;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.RunningProcess;
import io.barnabas.tests.integration.ZooKeeperEnsemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code kafka-doctor.sh --preflight} next to Apache's brokers. */
@Tag("slow")
class PreflightIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String SECRET = "hunter2";

    @TempDir
    Path work;

    @Test
    void shouldSayWhetherABrokerOfApacheCanBeReplaced() throws Exception {
        // Apache's periodic tasks are put off, because they write checkpoints.
        try (ZooKeeperEnsemble zooKeeper = ZooKeeperEnsemble.started(work, 1);
                BrokerCluster cluster = new BrokerCluster(
                        work, zooKeeper, 2, "min.insync.replicas=1", "log.initial.task.delay.ms=3600000")) {
            cluster.start(Product.APACHE);
            try (ClusterAdmin admin = new ClusterAdmin(cluster)) {
                admin.awaitBrokers(1, 2);
                isReadyAndChangesNothing(cluster.broker(1), zooKeeper);
                namesTheObstaclesOfTheMachine(cluster);

                admin.create("orders", List.of(List.of(1, 2)));
                admin.create("single", List.of(List.of(1)));
                admin.create("strict", 1, 2, Map.of("min.insync.replicas", "2"));
            }
            assertObstacles(
                    preflight(cluster.broker(1), Map.of()),
                    "Offline while broker 1 is stopped: single-0",
                    "No writes with acks=all while broker 1 is stopped: strict-0");

            cluster.broker(2).terminate();
            try (ClusterAdmin admin = new ClusterAdmin(cluster)) {
                admin.awaitBrokers(1);
            }
            assertObstacles(preflight(cluster.broker(1), Map.of()), "Under-replicated: orders-0, strict-0");

            Map<String, String> stopped = files(cluster.broker(2).dataDir());
            assertReady(preflight(cluster.broker(2), Map.of()));
            assertEquals(stopped, files(cluster.broker(2).dataDir()));
        }
    }

    private void isReadyAndChangesNothing(ClusterBroker broker, ZooKeeperEnsemble zooKeeper) throws Exception {
        // Given: options with which another JVM would write to the broker's logs, or fail because the port is in use
        Path logs = Files.createDirectory(work.resolve("apache-logs"));
        Path gcLog = Installation.write(logs.resolve("kafkaServer-gc.log"), "Apache's");
        Path log4j = Installation.write(
                logs.resolve("log4j.properties"),
                "log4j.rootLogger=INFO, file",
                "log4j.appender.file=org.apache.log4j.FileAppender",
                "log4j.appender.file.layout=org.apache.log4j.SimpleLayout",
                "log4j.appender.file.File=" + logs.resolve("server.log"));
        Map<String, String> environment = Map.of(
                "LOG_DIR", logs.toString(),
                "JMX_PORT", "" + broker.port(),
                "KAFKA_OPTS", "-Xlog:gc:file=" + gcLog,
                "KAFKA_LOG4J_OPTS", "-Dlog4j.configuration=file:" + log4j,
                "JAVA_TOOL_OPTIONS", "-Djavax.net.ssl.keyStorePassword=" + SECRET);
        List<Object> before = List.of(files(logs), files(broker.dataDir()), znodes(zooKeeper));

        // When
        RunningProcess ready = preflight(broker, environment, "ssl.key.password=" + SECRET);
        RunningProcess elsewhere =
                preflight(broker, environment, "zookeeper.connect=" + zooKeeper.connect() + "/other");

        // Then
        assertReady(ready);
        assertObstacles(elsewhere, "has no Kafka cluster");
        assertEquals(before, List.of(files(logs), files(broker.dataDir()), znodes(zooKeeper)));
    }

    private void namesTheObstaclesOfTheMachine(BrokerCluster cluster) {
        Path missing = work.resolve("missing");
        RunningProcess doctor = preflight(
                cluster.broker(1),
                Map.of("KAFKA_OPTS", "-XX:+UseConcMarkSweepGC -javaagent:" + missing + ".jar=token=" + SECRET),
                "create.topic.policy.class.name=com.example.Policy",
                "log.dirs=" + cluster.broker(2).dataDir() + "," + missing);

        assertObstacles(
                doctor,
                "missing.jar names a file that cannot be read",
                "The JVM refuses its options",
                "names the plugin com.example.Policy",
                "Stored broker.id 2 doesn't match broker.id 1",
                "missing is not a directory");
        assertFalse(Files.exists(missing));
    }

    private RunningProcess preflight(ClusterBroker broker, Map<String, String> environment, String... overrides) {
        List<String> arguments =
                new ArrayList<>(List.of("--preflight", broker.properties().toString(), "--timeout-ms=30000"));
        Stream.of(overrides).forEach(override -> arguments.add("--override=" + override));
        RunningProcess doctor =
                Installation.start(work, environment, "kafka-doctor.sh", arguments.toArray(String[]::new));
        doctor.awaitExit(LIMIT);
        assertFalse(doctor.said(SECRET), doctor::transcript);
        return doctor;
    }

    private static void assertReady(RunningProcess doctor) {
        assertEquals(0, doctor.awaitExit(LIMIT), doctor::transcript);
        assertEquals("ready", doctor.out().get(doctor.out().size() - 1), doctor::transcript);
    }

    private static void assertObstacles(RunningProcess doctor, String... expected) {
        assertEquals(1, doctor.awaitExit(LIMIT), doctor::transcript);
        List<String> found = doctor.out().stream()
                .dropWhile(line -> !line.equals("not ready:"))
                .filter(line -> line.contains(" FAIL "))
                .toList();
        assertEquals(expected.length, found.size(), doctor::transcript);
        for (int i = 0; i < expected.length; i++) {
            assertTrue(found.get(i).contains(expected[i]), doctor::transcript);
        }
    }

    private static Map<String, String> files(Path folder) throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path file : all.toList()) {
                files.put(file.toString(), Files.size(file) + " " + Files.getLastModifiedTime(file));
            }
        }
        return files;
    }

    /** The numbers of each znode. They change with its data, its children and its ACL. */
    private static Map<String, String> znodes(ZooKeeperEnsemble ensemble) throws Exception {
        ZooKeeper client = new ZooKeeper(ensemble.connect(), (int) LIMIT.toMillis(), event -> {});
        try {
            Map<String, String> znodes = new TreeMap<>();
            for (String path : ZKUtil.listSubTreeBFS(client, "/")) {
                znodes.put(path, client.exists(path, false).toString());
            }
            return znodes;
        } finally {
            client.close();
        }
    }
}
