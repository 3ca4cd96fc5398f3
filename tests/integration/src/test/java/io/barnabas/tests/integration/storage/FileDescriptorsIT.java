package io.barnabas.tests.integration.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.LocalCluster;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.RunningProcess;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Tests a broker under {@code ulimit -n 400}. It must refuse what does not fit, and keep its log directory. */
@EnabledOnOs(OS.LINUX)
@Tag("thorough")
class FileDescriptorsIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final List<String> ULIMIT = List.of("bash", "-c", "ulimit -n 400 && exec \"$@\"", "bash");

    private final int httpPort = Ports.free();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    @Test
    void shouldRefuseConnectionsAndLogsAndKeepServing() throws Exception {
        try (LocalCluster cluster = new LocalCluster(work)) {
            cluster.startZooKeeper();
            RunningProcess broker = cluster.launchBroker(
                    ULIMIT,
                    "barnabas.http.listener=127.0.0.1:" + httpPort,
                    "socket.listen.backlog.size=500",
                    "replica.high.watermark.checkpoint.interval.ms=100");
            broker.awaitLine("started (kafka.server.KafkaServer)", LIMIT);
            assertTrue(broker.said("may have only 400 file descriptors"), broker::transcript);
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()));
                    NumberedWriter writer = new NumberedWriter(cluster.bootstrap(), "old", 1, "x")) {
                create(admin, "old", 1);
                write(writer, broker);
                withIdleConnections(cluster, admin, writer);
                withLargeTopic(cluster, admin);
                withoutAnyDescriptor(broker, writer);
            }
            broker.terminate();
            assertTrue(broker.said("shut down completed"), broker::transcript);
            assertFalse(broker.said("is taken offline"), broker::transcript);
        }
    }

    private void withIdleConnections(LocalCluster cluster, Admin admin, NumberedWriter writer) throws IOException {
        List<Socket> idle = new ArrayList<>();
        try {
            // When
            for (int i = 0; i < 420; i++) {
                idle.add(new Socket(InetAddress.getLoopbackAddress(), cluster.brokerPort));
            }
            Socket last = idle.get(idle.size() - 1);
            last.setSoTimeout((int) LIMIT.toMillis());

            // Then
            assertEquals(-1, last.getInputStream().read());
            write(writer, cluster.broker());
            awaitRefusals("client_connection");
            create(admin, "late", 1);
            awaitRefusals("log");
        } finally {
            for (Socket socket : idle) {
                socket.close();
            }
        }
        cluster.broker().awaitLine("Created log for partition late-0", LIMIT);
        writeWithNewClient(cluster, "late");
    }

    private void withLargeTopic(LocalCluster cluster, Admin admin) {
        create(admin, "large", 500);

        Path stateChanges = work.resolve("logs/state-change.log");
        Await.until("the last log is refused", LIMIT, () -> Files.readString(stateChanges)
                .contains("A log for large-499 cannot be created"));
        writeWithNewClient(cluster, "old");
    }

    /** As if segments had used up the reserve. */
    private void withoutAnyDescriptor(RunningProcess broker, NumberedWriter writer) {
        setSoftLimit(broker, 3);

        write(writer, broker);
        broker.awaitLine("Disk error while writing high watermarks", LIMIT);
        setSoftLimit(broker, 400);
    }

    private void setSoftLimit(RunningProcess broker, int limit) {
        List<String> command = List.of("prlimit", "--pid", Long.toString(broker.pid()), "--nofile=" + limit + ":");
        try (RunningProcess prlimit = RunningProcess.start("prlimit", work, Map.of(), command)) {
            assertEquals(0, prlimit.awaitExit(LIMIT), prlimit::transcript);
        }
    }

    private void awaitRefusals(String use) {
        String series = "kafka_server_filedescriptors_refusals_total{use=\"" + use + "\"} ";
        Await.until("refusals in " + series, LIMIT, () -> {
            URI metrics = URI.create("http://127.0.0.1:" + httpPort + "/metrics");
            try (InputStream in = metrics.toURL().openStream()) {
                return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                        .lines()
                        .anyMatch(line ->
                                line.startsWith(series) && Double.parseDouble(line.substring(series.length())) > 0);
            }
        });
    }

    private static void create(Admin admin, String topic, int partitions) {
        ClusterAdmin.get(admin.createTopics(Set.of(new NewTopic(topic, partitions, (short) 1)))
                .all());
    }

    private static void writeWithNewClient(LocalCluster cluster, String topic) {
        try (NumberedWriter writer = new NumberedWriter(cluster.bootstrap(), topic, 1, "x")) {
            write(writer, cluster.broker());
        }
    }

    private static void write(NumberedWriter writer, RunningProcess broker) {
        writer.send(10);
        writer.assertAllAcknowledged(broker);
    }
}
