package io.barnabas.server.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.ManualTime;
import io.barnabas.common.Time;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.ApiVersionsRequestData;
import io.barnabas.common.message.ApiVersionsResponseData;
import io.barnabas.common.message.FetchRequestData;
import io.barnabas.common.message.FetchResponseData;
import io.barnabas.common.message.ProduceRequestData;
import io.barnabas.common.message.ProduceResponseData;
import io.barnabas.common.message.SaslAuthenticateRequestData;
import io.barnabas.common.message.SaslAuthenticateResponseData;
import io.barnabas.common.message.SaslHandshakeRequestData;
import io.barnabas.common.message.SaslHandshakeResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestQuota;
import io.barnabas.server.handler.security.SaslAuthenticateHandler;
import io.barnabas.server.handler.security.SaslHandshakeHandler;
import io.barnabas.server.network.listener.SocketServerConfig.ConnectionLimits;
import io.barnabas.server.quota.ClientQuotas;
import io.barnabas.server.quota.QuotaWindows;
import io.barnabas.server.security.AuthorizableRequest;
import io.barnabas.server.security.Authorizer;
import io.barnabas.server.security.listener.BrokerSecurity;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Clients that exceed their quotas, on real connections. */
@Timeout(30)
@Tag("slow")
class ThrottlingTest {
    private static final int RECORD_BYTES = 10_000;

    private static final Authorizer DENY_ALL = new Authorizer() {
        @Override
        public boolean authorize(
                AuthorizableRequest request, AclOperation operation, ResourceType type, String name, Audit audit) {
            return false;
        }

        @Override
        public boolean authorizeByResourceType(AuthorizableRequest request, AclOperation operation, ResourceType type) {
            return false;
        }
    };

    /** Short windows, so that delays are short. */
    private ClientQuotas quotas = new ClientQuotas(new QuotaWindows(2, 100), QuotaWindows.DEFAULT, Time.SYSTEM);

    /** When each Produce request was handled. */
    private final BlockingQueue<Long> handledNs = new LinkedBlockingQueue<>();

    private void limit(String path, String key, double value) {
        quotas.update(new ConfigEntity(path), Map.of(key, Double.toString(value)));
    }

    private TestSocketServer.Builder broker() {
        return new TestSocketServer.Builder().quotas(quotas).with(ApiKeys.PRODUCE, true, this::handleProduce);
    }

    private void handleProduce(RequestContext context, ApiMessage request) {
        handledNs.add(System.nanoTime());
        TestSocketServer.acknowledge(context, request);
    }

    private long nextHandledNs() throws InterruptedException {
        Long time = handledNs.poll(10, TimeUnit.SECONDS);
        assertNotNull(time, "a request was handled");
        return time;
    }

    private static int throttleTimeMs(TestClient client, int correlationId) {
        return client.receive(ApiKeys.PRODUCE, TestClient.PRODUCE_VERSION, correlationId, new ProduceResponseData())
                .throttleTimeMs();
    }

    private static byte[] join(byte[]... parts) {
        java.io.ByteArrayOutputStream joined = new java.io.ByteArrayOutputStream();
        for (byte[] part : parts) {
            joined.writeBytes(part);
        }
        return joined.toByteArray();
    }

    @Test
    void shouldAnswerAtOnceAndHandleTheNextRequestsLater() throws InterruptedException {
        // Given
        limit("clients/test-client", "producer_byte_rate", 30_000);
        try (TestSocketServer broker = broker().start();
                TestClient client = broker.connect()) {
            // When: all requests arrive with one read.
            client.send(join(
                    TestClient.produce(1, RECORD_BYTES),
                    TestClient.produce(2, RECORD_BYTES),
                    TestClient.produce(3, RECORD_BYTES)));

            // Then
            long before = nextHandledNs();
            for (int request = 1; request <= 2; request++) {
                int delayMs = throttleTimeMs(client, request);
                assertTrue(delayMs >= 200, "delay " + delayMs);
                long next = nextHandledNs();
                assertTrue(next - before >= TimeUnit.MILLISECONDS.toNanos(delayMs), "waited " + (next - before));
                before = next;
            }
        }
    }

    @Test
    void shouldCountAllConnectionsOfAClientAndLeaveOthersAlone() {
        // Given
        limit("clients/test-client", "producer_byte_rate", 1);
        try (TestSocketServer broker = broker().start();
                TestClient first = broker.connect();
                TestClient second = broker.connect()) {
            // When
            first.send(TestClient.produce(1, RECORD_BYTES));
            second.send(TestClient.produce(1, 1));

            // Then
            assertTrue(throttleTimeMs(first, 1) > 1_000_000);
            assertTrue(throttleTimeMs(second, 1) > 0);
        }
    }

    @Test
    void shouldDelayProducersThatWantNoAcknowledgement() throws InterruptedException {
        // Given
        limit("users/ANONYMOUS", "producer_byte_rate", 1_000);
        byte[] request = TestClient.frame(
                ApiKeys.PRODUCE,
                TestClient.PRODUCE_VERSION,
                1,
                new ProduceRequestData().setAcks((short) 0).setTransactionalId("x".repeat(200)));
        try (TestSocketServer broker = broker().start();
                TestClient client = broker.connect()) {
            // When
            client.send(join(request, request));

            // Then: 200 bytes in 100 ms are 2,000 per second.
            long waitedNs = -nextHandledNs() + nextHandledNs();
            assertTrue(waitedNs >= TimeUnit.MILLISECONDS.toNanos(100), "waited " + waitedNs);
        }
    }

    @Test
    void shouldNotCloseADelayedConnectionAsIdle() {
        // Given
        limit("clients/test-client", "producer_byte_rate", 7_000);
        ConnectionLimits limits = new ConnectionLimits(Integer.MAX_VALUE, Integer.MAX_VALUE, Map.of(), 10);
        try (TestSocketServer broker = broker().connectionLimits(limits).start();
                TestClient client = broker.connect()) {
            // When: the delay is longer than the time between two checks for idle connections.
            client.send(join(TestClient.produce(1, RECORD_BYTES), TestClient.produce(2, 1)));

            // Then
            assertTrue(throttleTimeMs(client, 1) > ConnectionSweeper.INTERVAL_MS);
            throttleTimeMs(client, 2);
        }
    }

    @Test
    void shouldNotWaitForDelayedConnectionsAtShutdown() {
        // Given
        limit("clients/test-client", "producer_byte_rate", 1);
        try (TestSocketServer broker = broker().start();
                TestClient client = broker.connect()) {
            client.send(join(TestClient.produce(1, RECORD_BYTES), TestClient.produce(2, 1)));
            assertTrue(throttleTimeMs(client, 1) > 1_000_000);

            // When
            broker.server.stopProcessingRequests();

            // Then
            assertTrue(client.isClosedByServer());
        }
    }

    @Test
    void shouldLimitTheTimeOnThreadsButNotForBrokers() {
        assertEquals(100, throttleTimeOfFetch(-1, Authorizer.ALLOW_ALL), "one window at most");
        assertEquals(0, quotas.exemptTimeNs().count());
        assertEquals(0, throttleTimeOfFetch(1, Authorizer.ALLOW_ALL));
        assertTrue(quotas.exemptTimeNs().count() > 0);
        assertEquals(100, throttleTimeOfFetch(1, DENY_ALL), "a replica id proves nothing");
    }

    private int throttleTimeOfFetch(int replicaId, Authorizer authorizer) {
        limit("users/<default>", "request_percentage", 0.000_001);
        short version = 12;
        try (TestSocketServer broker = broker().authorizer(authorizer)
                        .with(ApiKeys.FETCH, false, (context, request) -> context.respond(new FetchResponseData()))
                        .start();
                TestClient client = broker.connect()) {
            client.send(TestClient.frame(ApiKeys.FETCH, version, 1, new FetchRequestData().setReplicaId(replicaId)));
            return client.receive(ApiKeys.FETCH, version, 1, new FetchResponseData())
                    .throttleTimeMs();
        }
    }

    @Test
    void shouldCountNothingBeforeTheClientHasLoggedIn() {
        // Given
        limit("users/<default>", "request_percentage", 0.000_001);
        String account = "org.apache.kafka.common.security.plain.PlainLoginModule required"
                + " username=\"alice\" password=\"secret\" user_alice=\"secret\";";
        KafkaConfig config = KafkaConfig.of(Map.of(
                "zookeeper.connect", "localhost:2181",
                "listeners", "SASL_PLAINTEXT://127.0.0.1:0",
                "security.inter.broker.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism.inter.broker.protocol", "PLAIN",
                "sasl.enabled.mechanisms", "PLAIN",
                "listener.name.sasl_plaintext.plain.sasl.jaas.config", account));
        try (TestSocketServer broker = broker().security(new BrokerSecurity(config, null).listener("SASL_PLAINTEXT"))
                        .with(ApiKeys.SASL_HANDSHAKE, false, (context, request) -> new SaslHandshakeHandler()
                                .handle(context, (SaslHandshakeRequestData) request))
                        .with(ApiKeys.SASL_AUTHENTICATE, false, (context, request) -> new SaslAuthenticateHandler()
                                .handle(context, (SaslAuthenticateRequestData) request))
                        .start();
                TestClient client = broker.connect()) {
            // When
            client.send(TestClient.frame(ApiKeys.API_VERSIONS, (short) 2, 1, new ApiVersionsRequestData()));
            ApiVersionsResponseData versions =
                    client.receive(ApiKeys.API_VERSIONS, (short) 2, 1, new ApiVersionsResponseData());
            client.send(TestClient.frame(
                    ApiKeys.SASL_HANDSHAKE, (short) 1, 2, new SaslHandshakeRequestData().setMechanism("PLAIN")));
            client.receive(ApiKeys.SASL_HANDSHAKE, (short) 1, 2, new SaslHandshakeResponseData());
            client.send(TestClient.frame(
                    ApiKeys.SASL_AUTHENTICATE,
                    (short) 1,
                    3,
                    new SaslAuthenticateRequestData()
                            .setAuthBytes("\0alice\0secret".getBytes(StandardCharsets.UTF_8))));
            SaslAuthenticateResponseData login =
                    client.receive(ApiKeys.SASL_AUTHENTICATE, (short) 1, 3, new SaslAuthenticateResponseData());

            // Then
            assertEquals(0, versions.throttleTimeMs());
            assertEquals(0, login.errorCode());
            assertTrue(client.requestMetadata(4).throttleTimeMs() > 0);
        }
    }

    @Test
    void shouldNotMeasureRequestsWithoutQuotas() throws InterruptedException {
        // Given
        BlockingQueue<RequestQuota> seen = new LinkedBlockingQueue<>();
        limit("ips/<default>", "connection_creation_rate", 1_000);
        try (TestSocketServer broker = broker().with(ApiKeys.METADATA, false, (context, request) -> {
                            seen.add(context.quota());
                            context.respond(TestSocketServer.metadata());
                        })
                        .start();
                TestClient client = broker.connect()) {
            // When
            client.requestMetadata(1);

            // Then
            assertSame(RequestQuota.UNLIMITED, seen.take());
        }
    }

    @Test
    void shouldKeepConnectionsThatComeTooFastWaitingAndCloseThem() {
        // Given a clock that stands still, so that both connections fall into one window
        quotas = new ClientQuotas(new QuotaWindows(2, 100), QuotaWindows.DEFAULT, new ManualTime());
        limit("ips/127.0.0.1", "connection_creation_rate", 10);
        ConnectionLimits limits = new ConnectionLimits(
                Integer.MAX_VALUE, Integer.MAX_VALUE, Map.of(), -1, Integer.MAX_VALUE, Map.of(), "INTERNAL");
        try (TestSocketServer broker = broker().connectionLimits(limits).start();
                TestClient first = broker.connect()) {
            first.requestMetadata(1);

            // When
            long beganNs = System.nanoTime();
            try (TestClient second = broker.connect();
                    TestClient ofBroker = broker.connectAsBroker()) {
                // Then
                assertTrue(second.isClosedByServer());
                long waitedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNs);
                assertTrue(waitedMs >= 50, "closed after " + waitedMs + " ms");
                ofBroker.requestMetadata(1);
            }
            first.requestMetadata(2);
        }
    }
}
