package io.barnabas.server.network.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.common.message.ApiVersionsRequestData;
import io.barnabas.common.message.SaslAuthenticateRequestData;
import io.barnabas.common.message.SaslHandshakeRequestData;
import io.barnabas.common.metrics.Gauge;
import io.barnabas.common.metrics.Meter;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.metrics.Readings;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.handler.ClientInformation;
import io.barnabas.server.handler.security.SaslAuthenticateHandler;
import io.barnabas.server.handler.security.SaslHandshakeHandler;
import io.barnabas.server.network.TestClient;
import io.barnabas.server.network.TestSocketServer;
import io.barnabas.server.security.listener.BrokerSecurity;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class NetworkMetricsTest {
    private static final short VERSION = 1;

    private final Metrics metrics = new Metrics();

    /** The sum of an attribute over the network threads. */
    private double sum(String attribute, Map<String, String> tags) {
        double[] sum = {0};
        metrics.forEach((name, metric) -> {
            boolean matches = name.type().equals("socket-server-metrics")
                    && name.tags().entrySet().containsAll(tags.entrySet());
            if (matches
                    && metric instanceof Readings readings
                    && readings.attributes().containsKey(attribute)) {
                sum[0] += ((Number) readings.attributes().get(attribute).value()).doubleValue();
            }
        });
        return sum[0];
    }

    private double sum(String attribute) {
        return sum(attribute, Map.of("listener", "PLAINTEXT"));
    }

    @Test
    void shouldCountEachByteOfALargeRequestOnce() {
        try (TestSocketServer broker = TestSocketServer.start();
                TestClient client = broker.connect()) {
            broker.server.metrics().register(metrics, List.of(), () -> 0);
            byte[] request = TestClient.produce(1, 900_000);

            client.send(request);
            client.receive();

            assertEquals(request.length, sum("incoming-byte-total"));
        }
    }

    @Test
    void shouldCountConnectionsAndWhatTheyTransfer() {
        try (TestSocketServer broker = TestSocketServer.start()) {
            broker.server.metrics().register(metrics, List.of(), () -> 0);
            byte[] request = TestClient.metadata(2);
            byte[] hello = TestClient.frame(
                    ApiKeys.API_VERSIONS,
                    (short) 3,
                    1,
                    new ApiVersionsRequestData()
                            .setClientSoftwareName("my-client")
                            .setClientSoftwareVersion("1.0"));
            int responseBytes;

            // When
            try (TestClient client = broker.connect()) {
                client.send(hello);
                responseBytes = client.receive().length;
                client.send(request);
                responseBytes += client.receive().length;
                broker.server.metrics().update();
                metrics.tick();

                // Then
                assertEquals(1, sum("connection-count"));
                assertEquals(1, sum("connections", Map.of("clientSoftwareName", "my-client")));
                assertEquals(0, sum("connections", Map.of("clientSoftwareName", "unknown")));
                assertEquals(2, sum("response-total"), "received");
                assertEquals(2, sum("request-total"), "sent");
                assertEquals(request.length + hello.length, sum("incoming-byte-total"));
                assertEquals(responseBytes, sum("outgoing-byte-total"));
                assertEquals(1.0 / Meter.TICK_S, sum("connection-creation-rate"));
                assertEquals(1.0 / Meter.TICK_S, sum("connection-accept-rate"));
                assertEquals(0, sum("connection-count", Map.of("listener", "INTERNAL")));
            }
            Await.until("the close is counted", () -> sum("connection-close-total") == 1);
            assertEquals(0, sum("connection-count"));
            Await.until(
                    "its software has left", () -> sum("connections", Map.of("clientSoftwareName", "my-client")) == 0);
        }
    }

    @Test
    void shouldCountLogins() {
        // Given
        KafkaConfig config = KafkaConfig.of(Map.of(
                "zookeeper.connect", "zk:2181",
                "listeners", "PLAINTEXT://:9092,SASL_PLAINTEXT://:9093",
                "sasl.enabled.mechanisms", "PLAIN",
                "connection.failed.authentication.delay.ms", "0",
                "connections.max.reauth.ms", "3600000",
                "listener.name.sasl_plaintext.plain.sasl.jaas.config",
                        "org.apache.kafka.common.security.plain.PlainLoginModule required user_alice=\"right\";"));
        try (TestSocketServer broker = new TestSocketServer.Builder()
                .security(new BrokerSecurity(config, null).listener("SASL_PLAINTEXT"))
                .with(ApiKeys.SASL_HANDSHAKE, false, (context, request) -> new SaslHandshakeHandler()
                        .handle(context, (SaslHandshakeRequestData) request))
                .with(ApiKeys.SASL_AUTHENTICATE, false, (context, request) -> new SaslAuthenticateHandler()
                        .handle(context, (SaslAuthenticateRequestData) request))
                .start()) {
            broker.server.metrics().register(metrics, List.of(), () -> 0);

            // When
            try (TestClient old = broker.connect();
                    TestClient client = broker.connect();
                    TestClient stranger = broker.connect()) {
                logIn(old, "right", (short) 0);
                logIn(client, "right", VERSION);
                logIn(client, "right", VERSION);
                logIn(stranger, "wrong", VERSION);
            }

            // Then
            assertEquals(2, sum("successful-authentication-total"));
            assertEquals(1, sum("successful-authentication-no-reauth-total"), "the old client");
            assertEquals(1, sum("successful-reauthentication-total"));
            assertEquals(1, sum("failed-authentication-total"));
        }
    }

    private static void logIn(TestClient client, String password, short version) {
        byte[] token = ("\0alice\0" + password).getBytes(StandardCharsets.UTF_8);
        client.send(TestClient.frame(
                ApiKeys.SASL_HANDSHAKE, VERSION, 1, new SaslHandshakeRequestData().setMechanism("PLAIN")));
        client.receive();
        client.send(TestClient.frame(
                ApiKeys.SASL_AUTHENTICATE, version, 2, new SaslAuthenticateRequestData().setAuthBytes(token)));
        client.receive();
    }

    @Test
    void shouldBeIdleWithoutClients() {
        try (TestSocketServer broker = TestSocketServer.start()) {
            // Given
            broker.server.metrics().register(metrics, List.of(), () -> 0);

            // When
            broker.server.metrics().update();
            metrics.tick();

            // Then
            Meter handlers = (Meter) metrics.get(
                    MetricName.of("kafka.server", "KafkaRequestHandlerPool", "RequestHandlerAvgIdlePercent"));
            assertEquals(1, handlers.rate(1), 0.001);
            assertEquals(1, handlers.meanRate(), 0.001);
            MetricName thread =
                    MetricName.of("kafka.network", "Processor", "IdlePercent").with("networkProcessor", "1");
            assertEquals(1, (double) ((Gauge) metrics.get(thread)).value(), 0.001);
            MetricName memory = MetricName.of("kafka.network", "SocketServer", "MemoryPoolAvailable");
            assertTrue((long) ((Gauge) metrics.get(memory)).value() > 0);
        }
    }

    @Test
    void shouldReplaceTheKindsOfClientsThatHaveLeft() {
        try (TestSocketServer broker = TestSocketServer.start()) {
            // Given
            NetworkMetrics network = broker.server.metrics();
            network.register(metrics, List.of(), () -> 0);
            connect(network, "staying");
            for (int i = 1; i < ProcessorMetrics.MAX_KINDS; i++) {
                connect(network, "old-" + i).onClosed();
            }
            network.update();

            // When
            connect(network, "new");
            connect(network, "old-1");
            network.update();

            // Then
            for (String software : List.of("staying", "new", "old-1")) {
                assertEquals(1, sum("connections", Map.of("clientSoftwareName", software)), software);
            }
            metrics.forEach((name, metric) -> assertFalse(name.tags().containsValue("old-2")));
        }
    }

    private static ConnectionMetrics connect(NetworkMetrics network, String software) {
        ConnectionMetrics connection = network.ofConnection(null, "PLAINTEXT");
        connection.onClientInformation(new ClientInformation(software, "1"));
        return connection;
    }
}
