package io.barnabas.tests.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.common.security.tls.TestCertificates;
import io.barnabas.common.security.tls.TestCertificates.Format;
import java.io.FileInputStream;
import java.io.InputStream;
import java.math.BigInteger;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnsupportedSaslMechanismException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A broker with a listener of every protocol, and Apache's clients with and without permission. */
class SecurityIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final int RECORDS = 400;
    /** Larger than what a response copies, so that records are read from files. */
    private static final String LARGE = "x".repeat(2_000);

    private static final String TOPIC = "orders";

    @TempDir
    static Path work;

    private static final int SSL = Ports.free();
    private static final int SASL_PLAINTEXT = Ports.free();
    private static final int SASL_SSL = Ports.free();
    private static final int HTTP = Ports.free();

    private static LocalCluster cluster;
    private static TestSecurity security;

    @BeforeAll
    static void start() throws Exception {
        security = new TestSecurity(work);
        cluster = new LocalCluster(work);
        cluster.startZooKeeper();
        TestSecurity.createUsers(work, "127.0.0.1:" + cluster.zooKeeperPort, "alice");
        List<String> settings = new ArrayList<>(security.brokerTls());
        settings.addAll(List.of(
                "listeners=PLAINTEXT://127.0.0.1:" + cluster.brokerPort + ",SSL://127.0.0.1:" + SSL
                        + ",SASL_PLAINTEXT://127.0.0.1:" + SASL_PLAINTEXT + ",SASL_SSL://127.0.0.1:" + SASL_SSL,
                "ssl.client.auth=required",
                "ssl.principal.mapping.rules=RULE:^CN=(.*?),OU=Apps$/$1/,DEFAULT",
                "sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256",
                "listener.name.sasl_plaintext.plain.sasl.jaas.config="
                        + TestSecurity.jaas("PLAIN", "bob", "user_bob=bob-secret"),
                "listener.name.sasl_ssl.plain.sasl.jaas.config="
                        + TestSecurity.jaas("PLAIN", "bob", "user_bob=bob-secret"),
                "authorizer.class.name=kafka.security.authorizer.AclAuthorizer",
                "super.users=User:ANONYMOUS",
                "barnabas.cluster.name=shop",
                "barnabas.http.listener=SSL://127.0.0.1:" + HTTP));
        cluster.startBroker(settings.toArray(String[]::new));
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
            admin.createTopics(Set.of(new NewTopic(TOPIC, 1, (short) 1))).all().get();
            admin.createAcls(List.of(mayUse("User:alice"), mayUse("User:client"), mayDescribeCluster("User:client")))
                    .all()
                    .get();
        }
    }

    private static AclBinding mayUse(String principal) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, TOPIC, PatternType.LITERAL),
                new AccessControlEntry(principal, "*", AclOperation.ALL, AclPermissionType.ALLOW));
    }

    private static AclBinding mayDescribeCluster(String principal) {
        return new AclBinding(
                new ResourcePattern(ResourceType.CLUSTER, Resource.CLUSTER_NAME, PatternType.LITERAL),
                new AccessControlEntry(principal, "*", AclOperation.DESCRIBE, AclPermissionType.ALLOW));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void shouldServeClientsThatHaveACertificateOrLogIn() throws Exception {
        Map<Integer, Map<String, String>> clients = Map.of(
                SSL, security.certifiedClient(),
                SASL_PLAINTEXT, security.client("SASL_PLAINTEXT", "SCRAM-SHA-256", "alice"),
                SASL_SSL, security.client("SASL_SSL", "SCRAM-SHA-256", "alice"));
        int expected = 0;
        for (var client : clients.entrySet()) {
            try (KafkaProducer<String, String> producer = producer(client.getKey(), client.getValue())) {
                for (int i = 0; i < RECORDS; i++) {
                    producer.send(new ProducerRecord<>(TOPIC, LARGE));
                }
                producer.flush();
            }
            expected += RECORDS;
            int found = Events.read("127.0.0.1:" + client.getKey(), TOPIC, client.getValue())
                    .get(0)
                    .size();
            assertEquals(expected, found, client.getValue().get("security.protocol"));
        }
    }

    @Test
    void shouldTellClientsWhyTheyAreRefused() throws Exception {
        Map<String, String> wrongPassword = security.client("SASL_SSL", "SCRAM-SHA-256", "alice");
        wrongPassword.put("sasl.jaas.config", TestSecurity.jaas("SCRAM-SHA-256", "mallory"));
        assertInstanceOf(SaslAuthenticationException.class, refusal(SASL_SSL, wrongPassword));

        Map<String, String> otherMechanism = security.client("SASL_SSL", "SCRAM-SHA-512", "alice");
        assertInstanceOf(UnsupportedSaslMechanismException.class, refusal(SASL_SSL, otherMechanism));

        Map<String, String> unknownAuthority = security.client("SASL_SSL", "PLAIN", "bob");
        unknownAuthority.keySet().removeIf(key -> key.startsWith("ssl.truststore"));
        assertInstanceOf(SslAuthenticationException.class, refusal(SASL_SSL, unknownAuthority));

        assertInstanceOf(SslAuthenticationException.class, refusal(SSL, security.tlsClient()), "no certificate");
        assertInstanceOf(
                TopicAuthorizationException.class,
                refusal(SASL_PLAINTEXT, security.client("SASL_PLAINTEXT", "PLAIN", "bob")));
    }

    /** The permissions are exactly those of docs/schema-registry.md. */
    @Test
    void shouldServeASchemaRegistry() throws Exception {
        // Given
        allowAlice("--topic _schemas --operation Read --operation Write --operation Describe"
                + " --operation DescribeConfigs --operation Create");
        allowAlice("--group schema-registry --operation Read");
        try (SchemaRegistries registries = new SchemaRegistries(work)) {
            // When
            registries.start("127.0.0.1:" + SASL_SSL, security.client("SASL_SSL", "SCRAM-SHA-256", "alice"));

            // Then
            assertEquals(1, registries.register(0, "order"), registries.process(0)::transcript);
        }
    }

    @Test
    @Tag("thorough")
    void shouldEraseOnlyForAUserWhoMayDelete() throws Exception {
        // Given
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
            admin.createTopics(Set.of(new NewTopic("people", 1, (short) 1)))
                    .all()
                    .get();
        }
        Events.write(cluster.bootstrap(), "people", 0, 17, "none");
        allowAlice("--topic people --operation Read --operation Write");
        Path settings = Installation.write(
                work.resolve("alice.properties"),
                "security.protocol=SASL_PLAINTEXT",
                "sasl.mechanism=SCRAM-SHA-256",
                "sasl.jaas.config=" + TestSecurity.jaas("SCRAM-SHA-256", "alice"));
        String[] erase = ("--bootstrap-server 127.0.0.1:" + SASL_PLAINTEXT + " --command-config " + settings
                        + " --topic people --key key-3 --execute")
                .split(" ");

        // When, then
        KeyedCluster.expect(1, Installation.start(work, "kafka-erase.sh", erase), "needs Delete on the topic people");
        Events.assertHolds(cluster.bootstrap(), "people", 17);

        // When, then
        allowAlice("--topic people --operation Delete");
        KeyedCluster.expect(0, Installation.start(work, "kafka-erase.sh", erase));
        assertEquals(16, Events.read(cluster.bootstrap(), "people").get(0).size());
    }

    @Test
    @Tag("thorough")
    void shouldListClientsOnlyWithTheTopicsThatTheUserMayDescribe() throws Exception {
        // Given a client that keeps writing to two topics
        Path settings = Installation.write(
                work.resolve("bob.properties"),
                "security.protocol=SASL_PLAINTEXT",
                "sasl.mechanism=PLAIN",
                "sasl.jaas.config=" + TestSecurity.jaas("PLAIN", "bob"));
        String[] list = ("--bootstrap-server 127.0.0.1:" + SASL_PLAINTEXT + " --command-config " + settings
                        + " --refresh 1 --iterations 2")
                .split(" ");
        ExecutorService writer = Executors.newSingleThreadExecutor();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()));
                KafkaProducer<String, String> producer = Events.producer(cluster.bootstrap(), "none")) {
            admin.createTopics(Set.of(new NewTopic("visits", 1, (short) 1), new NewTopic("wages", 1, (short) 1)))
                    .all()
                    .get();
            Callable<?> write = () -> {
                producer.send(new ProducerRecord<>("wages", LARGE)).get();
                return producer.send(new ProducerRecord<>("visits", LARGE)).get();
            };
            write.call();
            Future<?> writing = writer.submit(() -> {
                while (true) {
                    write.call();
                }
            });

            // When, then
            KeyedCluster.expect(1, Installation.start(work, "kafka-clients.sh", list), "needs Describe on the cluster");

            // When
            AclBinding mayDescribeVisits = new AclBinding(
                    new ResourcePattern(ResourceType.TOPIC, "visits", PatternType.LITERAL),
                    new AccessControlEntry("User:bob", "*", AclOperation.DESCRIBE, AclPermissionType.ALLOW));
            admin.createAcls(List.of(mayDescribeCluster("User:bob"), mayDescribeVisits))
                    .all()
                    .get();
            String output = KeyedCluster.expect(
                    0, Installation.start(work, "kafka-clients.sh", list), "apache-kafka-java", "visits");
            writing.cancel(true);

            // Then
            assertFalse(output.contains("wages"), output);
            assertEquals(
                    2, output.lines().filter(line -> line.contains("CLIENT-ID")).count(), output);
        } finally {
            writer.shutdownNow();
        }
    }

    private static void allowAlice(String what) {
        RunningProcess added = cluster.tool("kafka-acls.sh", ("--add --allow-principal User:alice " + what).split(" "));
        assertEquals(0, added.awaitExit(LIMIT), added::transcript);
    }

    /** Apache's broker sends a TLS alert here, which the client takes for the length of a response of 352 MB. */
    @Test
    @Tag("thorough")
    void shouldNotHarmAClientThatForgetsTls() {
        try (Admin admin = Admin.create(Map.of(
                "bootstrap.servers",
                "127.0.0.1:" + SSL,
                "request.timeout.ms",
                "1000",
                "default.api.timeout.ms",
                "2000"))) {
            ExecutionException failure = assertThrows(
                    ExecutionException.class, () -> admin.listTopics().names().get());
            assertInstanceOf(org.apache.kafka.common.errors.TimeoutException.class, failure.getCause());
            // On a busy machine, the call may time out before the client has sent anything. It keeps trying while it is
            // open.
            cluster.broker().awaitLine("this is not a TLS handshake, but listener SSL is encrypted", LIMIT);
        }
    }

    @Test
    @Tag("thorough")
    void shouldUseARenewedCertificateWithoutARestart() throws Exception {
        BigInteger before = serialNumber();
        TestCertificates certificates = security.certificates().issue("renewed", "CN=broker", "localhost", "127.0.0.1");

        Files.move(
                certificates.keyStore("renewed", Format.PKCS12),
                security.brokerKeyStore(),
                StandardCopyOption.ATOMIC_MOVE);

        Await.until("new connections get the new certificate", LIMIT, () -> !serialNumber()
                .equals(before));
    }

    @Test
    void shouldShowMetricsToAClientWhoseCertificateAllowsIt() throws Exception {
        cluster.broker().awaitLine("Metrics for Prometheus are at https://127.0.0.1:" + HTTP, LIMIT);

        HttpResponse<String> metrics = get("/metrics", security.certifiedClient());

        assertEquals(200, metrics.statusCode(), metrics.body());
        assertTrue(metrics.body().contains("\nkafka_certificate_expiry_timestamp_seconds{listener=\"SASL_SSL\""));
        assertEquals(403, get("/metrics", security.tlsClient()).statusCode());
        assertEquals(200, get("/ready", security.tlsClient()).statusCode());
    }

    @Test
    @Tag("thorough")
    void shouldShowAclsButNoSettingsToAClientThatMayOnlyDescribeTheCluster() throws Exception {
        cluster.broker().awaitLine("The console is at", LIMIT);

        String acls = get("/acls", security.certifiedClient()).body();

        assertTrue(acls.replaceAll("(<[^>]*>|\\s)+", " ").contains(" User:alice Allow All Topic orders * "), acls);
        assertTrue(acls.contains("<a href=\"/\">shop</a>"), acls);
        assertEquals(403, get("/settings", security.certifiedClient()).statusCode());
        assertEquals(403, get("/quotas", security.certifiedClient()).statusCode());
        assertEquals(
                "A client certificate is required.",
                get("/acls", security.tlsClient()).body().strip());
    }

    private static HttpResponse<String> get(String path, Map<String, String> client) throws Exception {
        return HttpClient.newBuilder()
                .sslContext(tls(client))
                .build()
                .send(
                        HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + HTTP + path))
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
    }

    private static BigInteger serialNumber() throws Exception {
        SSLSocketFactory sockets = tls(security.tlsClient()).getSocketFactory();
        try (SSLSocket socket = (SSLSocket) sockets.createSocket("127.0.0.1", SASL_SSL)) {
            socket.startHandshake();
            return ((X509Certificate) socket.getSession().getPeerCertificates()[0]).getSerialNumber();
        }
    }

    private static SSLContext tls(Map<String, String> client) throws Exception {
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(load(client.get("ssl.truststore.location")));
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(load(client.get("ssl.keystore.location")), TestCertificates.PASSWORD.toCharArray());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }

    /** Returns an empty key store if there is no file. */
    private static KeyStore load(String path) throws Exception {
        KeyStore store = KeyStore.getInstance("PKCS12");
        try (InputStream file = path == null ? null : new FileInputStream(path)) {
            store.load(file, TestCertificates.PASSWORD.toCharArray());
        }
        return store;
    }

    private static KafkaProducer<String, String> producer(int port, Map<String, String> client) {
        Map<String, Object> settings = new HashMap<>(client);
        settings.put("bootstrap.servers", "127.0.0.1:" + port);
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    private static Throwable refusal(int port, Map<String, String> client)
            throws InterruptedException, TimeoutException {
        try (KafkaProducer<String, String> producer = producer(port, client)) {
            producer.send(new ProducerRecord<>(TOPIC, "refused")).get(LIMIT.toSeconds(), TimeUnit.SECONDS);
            throw new AssertionError("The record was accepted");
        } catch (ExecutionException e) {
            return e.getCause();
        }
    }
}
