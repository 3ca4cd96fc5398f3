package io.barnabas.tests.integration.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.BrokerCluster;
import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.ClusterLogs;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.RunningProcess;
import io.barnabas.tests.integration.ZooKeeperEnsemble;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Checks that brokers of both products apply configuration changes without a restart (KIP-226). */
@Tag("thorough")
class DynamicConfigIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    @RegisterExtension
    final ClusterLogs logs = new ClusterLogs();

    private BrokerCluster cluster;

    @Test
    void shouldFollowSettingsChangedThroughABrokerOfEitherKind() {
        try (ZooKeeperEnsemble zooKeeper = ZooKeeperEnsemble.started(work, 1);
                BrokerCluster brokers = logs.of(new BrokerCluster(work, zooKeeper, 2, "min.insync.replicas=1"))) {
            cluster = brokers;
            cluster.start(Product.BARNABAS, Product.APACHE);
            try (ClusterAdmin admin = new ClusterAdmin(cluster)) {
                admin.awaitBrokers(1, 2);
                admin.create("orders", List.of(List.of(1), List.of(2)));
                for (int asked : List.of(1, 2)) {
                    follow(asked);
                }
                followOne();
                followListeners();
            }
        }
    }

    /** Checks that all brokers apply a cluster-wide change that is sent to one of them. */
    private void follow(int asked) {
        // Retry, because not every broker knows the topic right after its creation.
        awaitSend(0, "");
        awaitSend(1, "");

        alter(asked, "--entity-default", "--add-config", "message.max.bytes=500");
        awaitSend(0, "RecordTooLargeException");
        awaitSend(1, "RecordTooLargeException");
        alter(asked, "--entity-default", "--delete-config", "message.max.bytes");
        awaitSend(0, "");
        awaitSend(1, "");
    }

    /** Checks that a per-broker change affects only that broker, and that the tool describes it. */
    private void followOne() {
        alter(2, "--entity-name", "1", "--add-config", "message.max.bytes=500,background.threads=8");
        awaitSend(0, "RecordTooLargeException");
        assertEquals("", send(1, 1_000));
        List<String> described = configs(2, 0, "--describe", "--entity-name", "1");
        assertTrue(
                described.contains("  message.max.bytes=500 sensitive=false synonyms={DYNAMIC_BROKER_CONFIG:"
                        + "message.max.bytes=500, DEFAULT_CONFIG:message.max.bytes=1048588}"),
                described::toString);
        Await.until(
                "the broker warns about a setting without effect",
                LIMIT,
                () -> cluster.broker(1).transcript().contains("not supported by this broker: [background.threads]"),
                cluster::state);
        configs(1, 1, "--alter", "--entity-name", "1", "--add-config", "listeners=PLAINTEXT://:1");
        alter(1, "--entity-name", "1", "--delete-config", "message.max.bytes,background.threads");
        awaitSend(0, "");
    }

    /** Adds and removes a listener while the broker serves its other listeners. */
    private void followListeners() {
        String present = cluster.broker(1).address();
        String added = "127.0.0.1:" + Ports.free();
        alter(
                1,
                "--entity-name",
                "1",
                "--add-config",
                "listeners=[PLAINTEXT://" + present + ",EXTRA://" + added + "],"
                        + "listener.security.protocol.map=[PLAINTEXT:PLAINTEXT,EXTRA:PLAINTEXT]");
        Await.until("a client is sent to the new listener", LIMIT, () -> List.of(added)
                .equals(brokersAt(added)));
        assertTrue(brokersAt(present).contains(present));

        alter(1, "--entity-name", "1", "--delete-config", "listeners,listener.security.protocol.map");
        Await.until("the new listener is closed", LIMIT, () -> !accepts(added));
        awaitSend(0, "");
        awaitSend(1, "");
    }

    /** Returns the broker addresses that a client gets from this bootstrap address. */
    private static List<String> brokersAt(String address) {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", address))) {
            return admin.describeCluster().nodes().get(LIMIT.toSeconds(), TimeUnit.SECONDS).stream()
                    .map(node -> node.host() + ":" + node.port())
                    .toList();
        } catch (ExecutionException | InterruptedException | TimeoutException e) {
            throw new IllegalStateException(e);
        }
    }

    private static boolean accepts(String address) {
        String[] hostAndPort = address.split(":");
        try (Socket socket = new Socket(hostAndPort[0], Integer.parseInt(hostAndPort[1]))) {
            return socket.isConnected();
        } catch (IOException refused) {
            return false;
        }
    }

    private void alter(int asked, String... arguments) {
        List<String> all = new ArrayList<>(List.of("--alter"));
        all.addAll(List.of(arguments));
        configs(asked, 0, all.toArray(String[]::new));
    }

    private List<String> configs(int asked, int status, String... arguments) {
        List<String> all = new ArrayList<>(
                List.of("--bootstrap-server", cluster.broker(asked).address(), "--entity-type", "brokers"));
        all.addAll(List.of(arguments));
        try (RunningProcess run = Installation.run(work, "kafka-configs.sh", all.toArray(String[]::new))) {
            assertEquals(status, run.awaitExit(LIMIT), run::transcript);
            return run.out();
        }
    }

    private void awaitSend(int partition, String outcome) {
        String[] last = {null};
        Await.until(
                "sending to partition " + partition + " ends with '" + outcome + "'",
                LIMIT,
                () -> {
                    last[0] = send(partition, 1_000);
                    return last[0].equals(outcome);
                },
                () -> "the last ended with '" + last[0] + "'\n" + cluster.state());
    }

    /** Sends one record. Returns the name of the exception, or an empty string on success. */
    private String send(int partition, int bytes) {
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(
                Map.of(
                        "bootstrap.servers", cluster.bootstrap(),
                        "acks", "all",
                        "retries", "0",
                        "enable.idempotence", "false",
                        "delivery.timeout.ms", "10000",
                        "request.timeout.ms", "9000"),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            producer.send(new ProducerRecord<>("orders", partition, null, new byte[bytes]))
                    .get(LIMIT.toSeconds(), TimeUnit.SECONDS);
            return "";
        } catch (ExecutionException e) {
            return e.getCause().getClass().getSimpleName();
        } catch (InterruptedException | TimeoutException e) {
            throw new IllegalStateException(e);
        }
    }
}
