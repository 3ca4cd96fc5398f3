package io.barnabas.tests.integration.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.common.security.tls.TestCertificates;
import io.barnabas.common.security.tls.TestCertificates.Format;
import io.barnabas.tests.integration.Events;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.KeyedCluster;
import io.barnabas.tests.integration.LocalCluster;
import io.barnabas.tests.integration.RunningProcess;
import io.barnabas.tests.integration.SecuredListeners;
import io.barnabas.tests.integration.TestSecurity;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A broker with a listener of every protocol, and Apache's clients with and without permission. */
@Tag("thorough")
public class SecurityIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String LARGE = "x".repeat(2_000);

    @TempDir
    static Path work;

    private static final SecuredListeners LISTENERS = new SecuredListeners();

    private static LocalCluster cluster;
    private static TestSecurity security;

    @BeforeAll
    static void start() throws Exception {
        security = new TestSecurity(work);
        cluster = new LocalCluster(work);
        cluster.startZooKeeper();
        TestSecurity.createUsers(work, "127.0.0.1:" + cluster.zooKeeperPort, "alice");
        cluster.startBroker(LISTENERS.settings(security, cluster.bootstrap()));
    }

    public static AclBinding mayDescribeCluster(String principal) {
        return new AclBinding(
                new ResourcePattern(ResourceType.CLUSTER, Resource.CLUSTER_NAME, PatternType.LITERAL),
                new AccessControlEntry(principal, "*", AclOperation.DESCRIBE, AclPermissionType.ALLOW));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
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
        String[] erase = ("--bootstrap-server 127.0.0.1:" + LISTENERS.saslPlaintext + " --command-config " + settings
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
    void shouldListClientsOnlyWithTheTopicsThatTheUserMayDescribe() throws Exception {
        // Given a client that keeps writing to two topics
        Path settings = Installation.write(
                work.resolve("bob.properties"),
                "security.protocol=SASL_PLAINTEXT",
                "sasl.mechanism=PLAIN",
                "sasl.jaas.config=" + TestSecurity.jaas("PLAIN", "bob"));
        String[] list = ("--bootstrap-server 127.0.0.1:" + LISTENERS.saslPlaintext + " --command-config " + settings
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

    @Test
    void shouldOnboardAUserFromAFileAndExportIt() throws Exception {
        // Given
        Path file = Installation.write(
                work.resolve("dora.yaml"),
                "{apiVersion: kafka.strimzi.io/v1, kind: KafkaUser, metadata: {name: dora}, spec: {",
                "  authentication: {type: scram-sha-512}, quotas: {producerByteRate: 4096},",
                "  authorization: {type: simple, acls: [{resource: {type: group, name: dora}, operations: [Read]}]}}}");
        String secret = "--secret-file=dora/password=" + Installation.write(work.resolve("dora.txt"), "dora-secret");
        String script = "kafka-resources.sh";
        Path export = work.resolve("export");

        // When
        KeyedCluster.expect(
                0, cluster.tool(script, "--from=" + file, secret, "--execute", "--allow-dangerous"), "3 applied");
        KeyedCluster.expect(0, cluster.tool(script, "--export=" + export));

        // Then
        String exported = Files.readString(export.resolve("users/dora.yaml"));
        assertTrue(exported.matches("(?s).*scram-sha-512.*type: group.*Read.*producerByteRate: 4096\\s*"), exported);
        KeyedCluster.expect(0, cluster.tool(script, "--from=" + export), "The cluster matches the files.");
    }

    private static void allowAlice(String what) {
        RunningProcess added = cluster.tool("kafka-acls.sh", ("--add --allow-principal User:alice " + what).split(" "));
        assertEquals(0, added.awaitExit(LIMIT), added::transcript);
    }

    /** Apache's broker sends a TLS alert here, which the client takes for the length of a response of 352 MB. */
    @Test
    void shouldNotHarmAClientThatForgetsTls() {
        try (Admin admin = Admin.create(Map.of(
                "bootstrap.servers",
                "127.0.0.1:" + LISTENERS.ssl,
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

    private static BigInteger serialNumber() throws Exception {
        SSLSocketFactory sockets = TestSecurity.sslContext(security.tlsClient()).getSocketFactory();
        try (SSLSocket socket = (SSLSocket) sockets.createSocket("127.0.0.1", LISTENERS.saslSsl)) {
            socket.startHandshake();
            return ((X509Certificate) socket.getSession().getPeerCertificates()[0]).getSerialNumber();
        }
    }
}
