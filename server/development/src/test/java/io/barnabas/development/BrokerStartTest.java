package io.barnabas.development;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.apache.zookeeper.CreateMode.EPHEMERAL;
import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Uuid;
import io.barnabas.coordination.znode.ErasureZNode;
import io.barnabas.coordination.zookeeper.EmbeddedZooKeeper;
import io.barnabas.server.KafkaServer;
import io.barnabas.server.StartupException;
import io.barnabas.server.config.KafkaConfig;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.LockSupport;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The order of a real broker's start. It is tested here because this module has both the broker and ZooKeeper's server. */
@Tag("slow")
class BrokerStartTest {
    private static final String REGISTRATION = "/brokers/ids/0";
    private static final byte[] PREDECESSOR =
            """
            {"version":4,"endpoints":["PLAINTEXT://localhost:1"],"listener_security_protocol_map":{"PLAINTEXT":"PLAINTEXT"},
             "host":"localhost","port":1,"jmx_port":-1,"timestamp":"0"}"""
                    .getBytes(UTF_8);

    /** An erasure can finish without a broker until it has registered. A read that fails shows that the start waits for it. */
    @Test
    void shouldTakeNoRoleBeforeItHasReadTheErasuresAfterItsRegistration(@TempDir Path data) throws Exception {
        try (EmbeddedZooKeeper server = EmbeddedZooKeeper.startInMemory(data.resolve("zookeeper"))) {
            ZooKeeper client = new ZooKeeper(server.connectString(), 20_000, event -> {});
            Path logs = data.resolve("kafka");
            KafkaServer broker = broker(server, logs, 0);
            try {
                // Given a broker that has read the erasures and found its logs, but cannot register yet
                for (String folder : List.of("/brokers", "/brokers/ids", "/barnabas", "/barnabas/erasure")) {
                    client.create(folder, null, Ids.OPEN_ACL_UNSAFE, PERSISTENT);
                }
                client.create(REGISTRATION, PREDECESSOR, Ids.OPEN_ACL_UNSAFE, EPHEMERAL);
                CompletableFuture<Void> start = CompletableFuture.runAsync(broker::startup);
                while (Files.notExists(logs.resolve("recovery-point-offset-checkpoint")) && !start.isDone()) {
                    LockSupport.parkNanos(MILLISECONDS.toNanos(10));
                }
                assertFalse(start.isDone(), start::toString);

                // When
                List<ACL> unreadable = Collections.singletonList(new ACL(Perms.ADMIN, Ids.ANYONE_ID_UNSAFE));
                client.create(ErasureZNode.OPEN, null, unreadable, PERSISTENT);
                client.delete(REGISTRATION, -1);

                // Then
                String failure = assertThrows(ExecutionException.class, () -> start.get(1, MINUTES))
                        .getMessage();
                assertTrue(failure.contains("Could not read the open erasures"), failure);
                assertNull(client.exists("/controller", false));
            } finally {
                broker.shutdown();
                client.close();
            }
        }
    }

    /** A file of one log is a named pipe, so its load waits for the test. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldStayClosedDuringTheLoadAndCleanAfterAStopInIt(@TempDir Path data) throws Exception {
        try (EmbeddedZooKeeper server = EmbeddedZooKeeper.startInMemory(data.resolve("zookeeper"))) {
            // Given
            Path logs = data.resolve("kafka");
            int port = startAndStop(server, logs);
            Path marker = logs.resolve(".kafka_cleanshutdown");
            String cleanStop = Files.readString(marker);
            Path pipe = Files.createDirectory(logs.resolve("slow-0")).resolve("partition.metadata");
            // A log without a segment has lost its records, so the stop would not count as clean.
            Files.createFile(pipe.resolveSibling("00000000000000000000.log"));
            assertEquals(
                    0, new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor());
            ZooKeeper client = new ZooKeeper(server.connectString(), 20_000, event -> {});
            KafkaServer broker = broker(server, logs, port);
            Thread start = new Thread(broker::startup);
            Thread stop = new Thread(broker::shutdown);

            // When
            start.start();
            try (OutputStream toLoad = Files.newOutputStream(pipe)) {
                // Then
                assertFalse(isOpen(port));
                assertNull(client.exists(REGISTRATION, false));
                assertFalse(Files.exists(marker));

                // When
                stop.start();
                start.join();
                toLoad.write(("version: 0\ntopic_id: " + new Uuid(1, 2)).getBytes(UTF_8));
            } finally {
                client.close();
            }
            stop.join();

            // Then the marker has the epoch of the first run, because the second one has not registered
            assertEquals(cleanStop, Files.readString(marker));
        }
    }

    @Test
    void shouldStayCleanAfterAStopWhileItWaitsForItsRegistration(@TempDir Path data) throws Exception {
        try (EmbeddedZooKeeper server = EmbeddedZooKeeper.startInMemory(data.resolve("zookeeper"))) {
            // Given a broker that has loaded its logs, and waits until a predecessor's session ends
            Path logs = data.resolve("kafka");
            int port = startAndStop(server, logs);
            Path marker = logs.resolve(".kafka_cleanshutdown");
            String cleanStop = Files.readString(marker);
            ZooKeeper client = new ZooKeeper(server.connectString(), 20_000, event -> {});
            KafkaServer broker = broker(server, logs, port);
            try {
                client.create(REGISTRATION, PREDECESSOR, Ids.OPEN_ACL_UNSAFE, EPHEMERAL);
                CompletableFuture<Void> start = CompletableFuture.runAsync(broker::startup);
                while (!isOpen(port) && !start.isDone()) {
                    LockSupport.parkNanos(MILLISECONDS.toNanos(10));
                }
                assertFalse(start.isDone(), start::toString);
            } finally {
                // When
                broker.shutdown();
                client.close();
            }

            // Then
            assertEquals(cleanStop, Files.readString(marker));
        }
    }

    private static boolean isOpen(int port) {
        try {
            new Socket(InetAddress.getLoopbackAddress(), port).close();
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    @Test
    void shouldRefuseAPortInUseBeforeItTouchesTheLogs(@TempDir Path data) throws Exception {
        try (EmbeddedZooKeeper server = EmbeddedZooKeeper.startInMemory(data.resolve("zookeeper"));
                ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            // Given
            Path logs = data.resolve("kafka");
            startAndStop(server, logs);
            String highWatermarks = "0\n1\norders 0 7\n";
            Path checkpoint = Files.writeString(logs.resolve("replication-offset-checkpoint"), highWatermarks);
            KafkaServer broker = broker(server, logs, other.getLocalPort());

            // When
            String failure =
                    assertThrows(StartupException.class, broker::startup).getMessage();
            boolean hasMarker = Files.exists(logs.resolve(".kafka_cleanshutdown"));
            broker.shutdown();

            // Then
            assertTrue(failure.startsWith("Socket server failed to bind to"), failure);
            assertTrue(hasMarker);
            assertEquals(highWatermarks, Files.readString(checkpoint));
        }
    }

    /** Leaves a log directory that was shut down cleanly, and returns the port that the broker had. */
    private static int startAndStop(EmbeddedZooKeeper server, Path logs) {
        KafkaServer broker = broker(server, logs, 0);
        try {
            broker.startup();
            return broker.boundPort("PLAINTEXT");
        } finally {
            broker.shutdown();
        }
    }

    private static KafkaServer broker(EmbeddedZooKeeper server, Path logs, int port) {
        return KafkaServer.embedded(
                KafkaConfig.of(Map.of(
                        "broker.id",
                        "0",
                        "listeners",
                        "PLAINTEXT://localhost:" + port,
                        "log.dirs",
                        logs.toString(),
                        "zookeeper.connect",
                        server.connectString())),
                () -> {});
    }
}
