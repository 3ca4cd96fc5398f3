package io.barnabas.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.consumer.Consumer;
import io.barnabas.clients.errors.SslAuthenticationException;
import io.barnabas.clients.producer.Producer;
import io.barnabas.clients.producer.ProducerRecord;
import io.barnabas.clients.serialization.Deserializers;
import io.barnabas.clients.serialization.Serializers;
import io.barnabas.common.Node;
import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.concurrent.Backoff;
import io.barnabas.common.config.ConfigDef;
import io.barnabas.common.message.MetadataRequestData;
import io.barnabas.common.message.MetadataResponseData;
import io.barnabas.common.message.SaslAuthenticateRequestData;
import io.barnabas.common.message.SaslAuthenticateResponseData;
import io.barnabas.common.message.SaslHandshakeRequestData;
import io.barnabas.common.message.SaslHandshakeResponseData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Clients that a broker with TLS or SASL accepts or refuses. No test waits for a time-out. */
@Timeout(30)
@Tag("slow")
class SecureClientTest {
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required";

    private FakeBroker broker;
    private volatile long sessionLifetimeMs;

    @AfterEach
    void stop() throws IOException {
        broker.close();
    }

    /** A broker with the mechanisms PLAIN and OAUTHBEARER, whose user "me" has the password "secret". */
    private void startWithSasl() throws IOException {
        broker = new FakeBroker()
                .topic("orders", 1)
                .serve(ApiKeys.SASL_HANDSHAKE, request -> {
                    List<String> enabled = List.of("OAUTHBEARER", "PLAIN");
                    boolean known = enabled.contains(((SaslHandshakeRequestData) request).mechanism());
                    return new SaslHandshakeResponseData()
                            .setErrorCode((known ? Errors.NONE : Errors.UNSUPPORTED_SASL_MECHANISM).code())
                            .setMechanisms(enabled);
                })
                .serve(ApiKeys.SASL_AUTHENTICATE, request -> {
                    String token = new String(((SaslAuthenticateRequestData) request).authBytes(), UTF_8);
                    boolean right = token.equals("\0me\0secret") || token.startsWith("n,,\1auth=Bearer ");
                    return new SaslAuthenticateResponseData()
                            .setErrorCode((right ? Errors.NONE : Errors.SASL_AUTHENTICATION_FAILED).code())
                            .setErrorMessage(right ? null : "Authentication failed: Invalid username or password")
                            .setAuthBytes(new byte[0])
                            .setSessionLifetimeMs(sessionLifetimeMs);
                });
    }

    private Map<String, String> sasl(String mechanism, String jaas) {
        return connectingWith(
                Map.of("security.protocol", "sasl_plaintext", "sasl.mechanism", mechanism, "sasl.jaas.config", jaas));
    }

    private Map<String, String> plain(String password) {
        return sasl("PLAIN", PLAIN + " username=\"me\" password=\"" + password + "\";");
    }

    private Map<String, String> connectingWith(Map<String, String> security) {
        Map<String, String> settings = new HashMap<>(security);
        settings.put(ClientConfigs.BOOTSTRAP_SERVERS, broker.address());
        return settings;
    }

    private static ApiException failureOf(Map<String, String> settings) {
        try (Admin admin = Admin.create(settings)) {
            ExecutionException failure = assertThrows(
                    ExecutionException.class, () -> admin.listTopics(true).get());
            return assertInstanceOf(ApiException.class, failure.getCause());
        }
    }

    private static void assertConnects(Map<String, String> settings) throws Exception {
        try (Admin admin = Admin.create(settings)) {
            assertTrue(admin.listTopics(true).get().containsKey("orders"));
        }
    }

    @Test
    void shouldConnectWithTlsAndACertificate() throws Exception {
        broker = new FakeBroker(TestTls.listen(true)).topic("orders", 1);

        assertConnects(connectingWith(TestTls.withCertificate()));
    }

    @Test
    void shouldFailAtOnceWithoutTheCertificateThatTheBrokerRequires() throws Exception {
        broker = new FakeBroker(TestTls.listen(true));

        ApiException failure = failureOf(connectingWith(TestTls.trusting()));

        assertInstanceOf(SslAuthenticationException.class, failure, failure.toString());
    }

    @Test
    void shouldFailEachClientAtOnceWhenItDoesNotTrustTheBroker() throws Exception {
        // Given
        broker = new FakeBroker(TestTls.listen(false)).topic("orders", 1);

        // When, Then
        assertFailAtOnce(connectingWith(Map.of("security.protocol", "SSL")), "SSL handshake failed");
    }

    @Test
    void shouldFailEachClientAtOnceWhenThePasswordIsWrong() throws IOException {
        startWithSasl();

        assertFailAtOnce(plain("wrong"), "Authentication failed: Invalid username or password");
    }

    private static void assertFailAtOnce(Map<String, String> settings, String message) {
        assertEquals(message, failureOf(settings).getMessage());
        Producer<String, String> producer = new Producer<>(settings, Serializers.string(), Serializers.string());
        ExecutionException sending =
                assertThrows(ExecutionException.class, () -> producer.send(new ProducerRecord<>("orders", "v"))
                        .get());
        assertEquals(message, sending.getCause().getMessage());
        producer.close(0);
        try (Consumer<String, String> consumer =
                new Consumer<>(settings, Deserializers.string(), Deserializers.string())) {
            consumer.assign(List.of(new TopicPartition("orders", 0)));
            for (int attempt = 0; attempt < 2; attempt++) {
                ApiException polling = assertThrows(ApiException.class, () -> consumer.poll(Duration.ofSeconds(25)));
                assertEquals(message, polling.getMessage());
            }
        }
        Map<String, String> transactional = new HashMap<>(settings);
        transactional.put("transactional.id", "t");
        Producer<String, String> transactions =
                new Producer<>(transactional, Serializers.string(), Serializers.string());
        assertEquals(
                message,
                assertThrows(ApiException.class, transactions::initTransactions).getMessage());
        transactions.close(0);
    }

    @Test
    void shouldLogInBeforeTheFirstRequest() throws Exception {
        startWithSasl();

        assertConnects(plain("secret"));

        assertEquals(
                List.of(ApiKeys.API_VERSIONS, ApiKeys.SASL_HANDSHAKE, ApiKeys.SASL_AUTHENTICATE, ApiKeys.METADATA),
                broker.requested());
    }

    @Test
    void shouldLogInWithATokenFromAnotherThread() throws Exception {
        startWithSasl();

        assertConnects(sasl(
                "OAUTHBEARER",
                "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required"
                        + " unsecuredLoginStringClaim_sub=me;"));
    }

    @Test
    void shouldRetryWhileTheProviderHasTroubleAndFailOnAWrongSecret() throws Exception {
        // Given a provider that fails three times, then issues a token, and then refuses
        startWithSasl();
        Queue<Integer> statuses = new ConcurrentLinkedQueue<>(List.of(503, 503, 503, 200));
        String claims = Base64.getUrlEncoder().encodeToString("{\"exp\":9999999999}".getBytes(UTF_8));
        byte[] body = ("{\"access_token\":\"a." + claims + ".c\"}").getBytes(UTF_8);
        HttpServer provider = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        provider.createContext("/", exchange -> {
            exchange.sendResponseHeaders(Objects.requireNonNullElse(statuses.poll(), 401), body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        provider.start();
        Map<String, String> settings = sasl(
                "OAUTHBEARER",
                "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required clientId=a clientSecret=b;");
        settings.put(
                "sasl.oauthbearer.token.endpoint.url",
                "http://127.0.0.1:" + provider.getAddress().getPort());
        settings.put("sasl.login.retry.backoff.max.ms", "0");

        // When, then
        try {
            assertConnects(settings);
            assertEquals(Errors.SASL_AUTHENTICATION_FAILED, failureOf(settings).error());
        } finally {
            provider.stop(0);
        }
    }

    @Test
    void shouldNameTheMechanismsOfTheBroker() throws IOException {
        startWithSasl();

        ApiException failure = failureOf(sasl(
                "SCRAM-SHA-256",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=me password=secret;"));

        assertEquals(Errors.UNSUPPORTED_SASL_MECHANISM, failure.error());
        assertEquals(
                "Client SASL mechanism 'SCRAM-SHA-256' not enabled in the server, enabled mechanisms are"
                        + " [OAUTHBEARER, PLAIN]",
                failure.getMessage());
    }

    @Test
    void shouldUseTheBrokerAgainWhenItAcceptsTheLogin() throws Exception {
        // Given
        startWithSasl();
        try (Admin admin = Admin.create(plain("secret"))) {
            broker.serve(ApiKeys.SASL_AUTHENTICATE, request -> new SaslAuthenticateResponseData()
                    .setErrorCode(Errors.SASL_AUTHENTICATION_FAILED.code()));
            assertThrows(ExecutionException.class, () -> admin.listTopics(true).get());

            // When
            broker.serve(ApiKeys.SASL_AUTHENTICATE, request -> new SaslAuthenticateResponseData());

            // Then the first calls may still get the last answer
            boolean listed = false;
            while (!listed) {
                listed = !admin.listTopics(true).isCompletedExceptionally()
                        && admin.listTopics(true)
                                .handle((topics, failure) -> failure == null)
                                .get();
            }
        }
    }

    /** A client whose clock the test moves. */
    private NetworkClient client(AtomicLong nowMs) {
        Time time = new Time() {
            @Override
            public long milliseconds() {
                return nowMs.get();
            }

            @Override
            public long nanoseconds() {
                return nowMs.get() * 1_000_000;
            }
        };
        Map<String, Object> values =
                ConfigDef.of(ClientConfigs.keys("c", 30_000, -1, -1)).parse(plain("secret"));
        ClientLogger log = new ClientLogger("");
        return new NetworkClient(
                ClientConfigs.settings(values, 5),
                BootstrapServers.resolve(List.of(broker.address()), false, log),
                new Metadata(300_000, new Backoff(100, 1000), false, log).onlyOnRequest(),
                time,
                log);
    }

    @Test
    void shouldLogInAgainBeforeTheSessionEndsWithoutLosingRequests() throws IOException {
        // Given
        startWithSasl();
        sessionLifetimeMs = 10_000;
        AtomicLong nowMs = new AtomicLong(1_000_000);
        List<Integer> answered = new ArrayList<>();
        try (NetworkClient client = client(nowMs)) {
            Node node = client.leastLoadedNode();
            for (int request = 0; request < 4; request++) {
                int number = request;
                while (!client.ready(node)) {
                    client.poll(1000);
                }
                client.send(new ClientRequest(
                        node.id(),
                        ApiKeys.METADATA,
                        version -> new MetadataRequestData(),
                        MetadataResponseData::new,
                        30_000,
                        response -> answered.add(response.isFailure() ? -1 : number)));

                // When the session is about to end while the second request is in flight
                nowMs.addAndGet(request == 1 ? 9_500 : 0);
            }
            while (answered.size() < 4) {
                client.poll(1000);
            }
        }

        // Then
        assertEquals(List.of(0, 1, 2, 3), answered);
        List<ApiKeys> login = List.of(ApiKeys.SASL_HANDSHAKE, ApiKeys.SASL_AUTHENTICATE);
        List<ApiKeys> expected = new ArrayList<>(List.of(ApiKeys.API_VERSIONS));
        expected.addAll(login);
        expected.addAll(List.of(ApiKeys.METADATA, ApiKeys.METADATA));
        expected.addAll(login);
        expected.addAll(List.of(ApiKeys.METADATA, ApiKeys.METADATA));
        assertEquals(expected, broker.requested());
    }
}
