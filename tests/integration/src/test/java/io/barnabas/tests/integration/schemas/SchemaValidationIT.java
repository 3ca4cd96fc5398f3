package io.barnabas.tests.integration.schemas;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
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
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Tests a broker that validates records with a real schema registry. Apache's broker replaces it for part of the test. */
@Tag("thorough")
class SchemaValidationIT {
    private static final String VALIDATION = "confluent.value.schema.validation=true";
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Pattern ID = Pattern.compile("\"id\":(\\d+)");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    @RegisterExtension
    final ClusterLogs logs = new ClusterLogs();

    private final int registryPort = Ports.free();

    @Test
    void shouldAcceptOnlyRecordsWithKnownSchemasAlsoAfterARoll() {
        try (ZooKeeperEnsemble zooKeeper = ZooKeeperEnsemble.started(work, 1);
                BrokerCluster cluster = logs.of(new BrokerCluster(
                                work,
                                zooKeeper,
                                1,
                                "default.replication.factor=1",
                                "min.insync.replicas=1",
                                "offsets.topic.replication.factor=1",
                                "confluent.schema.registry.url=http://127.0.0.1:" + registryPort))
                        .start(Product.BARNABAS)) {
            tool(cluster, "kafka-topics.sh", "--create", "--topic", "orders", "--config", VALIDATION);
            int id;
            try (RunningProcess registry = startRegistry(cluster)) {
                id = register();
                assertNull(refusal(cluster, withSchema(id)));
                String unknown = refusal(cluster, withSchema(id + 1000));
                assertTrue(unknown.contains("does not know the schema id " + (id + 1000)), unknown);
                assertTrue(registry.isAlive());
            }

            // When: Apache's broker must be able to alter the topic.
            // It would refuse if it saw an unknown topic setting.
            roll(cluster, Product.APACHE);
            alter(cluster, "retention.ms=100000000");
            assertNull(refusal(cluster, "text".getBytes(StandardCharsets.UTF_8)));
            roll(cluster, Product.BARNABAS);

            // Then
            String text = refusal(cluster, "text without schema".getBytes(StandardCharsets.UTF_8));
            assertTrue(text.contains("does not begin with a zero byte"), text);
            String described = tool(
                    cluster, "kafka-configs.sh", "--describe", "--entity-type", "topics", "--entity-name", "orders");
            assertTrue(described.contains(VALIDATION) && described.contains("retention.ms=100000000"), described);
            alter(cluster, "confluent.value.schema.validation=false");
            Await.until(
                    "the broker stops to validate",
                    LIMIT,
                    () -> refusal(cluster, "text".getBytes(StandardCharsets.UTF_8)) == null);
        }
    }

    private static void roll(BrokerCluster cluster, Product product) {
        assertEquals(143, cluster.broker(1).terminate(), cluster::state);
        cluster.broker(1).start(product);
        try (ClusterAdmin admin = new ClusterAdmin(cluster)) {
            admin.awaitInSync("orders", 1);
        }
    }

    private String tool(BrokerCluster cluster, String script, String... arguments) {
        String[] all = new String[arguments.length + 2];
        all[0] = "--bootstrap-server";
        all[1] = cluster.bootstrap();
        System.arraycopy(arguments, 0, all, 2, arguments.length);
        RunningProcess tool = Installation.run(work, script, all);
        assertEquals(0, tool.awaitExit(LIMIT), tool::transcript);
        return String.join("\n", tool.out());
    }

    private void alter(BrokerCluster cluster, String config) {
        tool(
                cluster,
                "kafka-configs.sh",
                "--alter",
                "--entity-type",
                "topics",
                "--entity-name",
                "orders",
                "--add-config",
                config);
    }

    private RunningProcess startRegistry(BrokerCluster cluster) {
        Path settings = Installation.write(
                work.resolve("schema-registry.properties"),
                "listeners=http://127.0.0.1:" + registryPort,
                "kafkastore.bootstrap.servers=PLAINTEXT://" + cluster.bootstrap(),
                "kafkastore.topic.replication.factor=1");
        return Installation.start(work, "schema-registry-start.sh", settings.toString());
    }

    /** Registers a schema as soon as the registry answers, and returns its id. */
    private int register() {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + registryPort + "/subjects/orders-value/versions"))
                .header("Content-Type", "application/vnd.schemaregistry.v1+json")
                .timeout(LIMIT)
                .POST(BodyPublishers.ofString("{\"schema\": \"{\\\"type\\\": \\\"string\\\"}\"}"))
                .build();
        HttpClient client = HttpClient.newHttpClient();
        int[] id = new int[1];
        Await.until("the schema is registered", LIMIT, () -> {
            try {
                Matcher answer =
                        ID.matcher(client.send(request, BodyHandlers.ofString()).body());
                boolean isRegistered = answer.find();
                id[0] = isRegistered ? Integer.parseInt(answer.group(1)) : 0;
                return isRegistered;
            } catch (IOException e) {
                return false;
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        });
        return id[0];
    }

    private static byte[] withSchema(int id) {
        return ByteBuffer.allocate(7)
                .put((byte) 0)
                .putInt(id)
                .put((byte) 2)
                .put((byte) 'a')
                .array();
    }

    /** Writes a record, and returns why it was refused, or null. */
    private static String refusal(BrokerCluster cluster, byte[] value) {
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrap()),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            producer.send(new ProducerRecord<>("orders", value)).get();
            return null;
        } catch (ExecutionException e) {
            assertEquals(InvalidRecordException.class, e.getCause().getClass());
            return e.getCause().getMessage();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
