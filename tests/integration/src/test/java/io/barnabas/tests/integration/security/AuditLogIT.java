package io.barnabas.tests.integration.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.common.Json;
import io.barnabas.tests.integration.BrokerCluster;
import io.barnabas.tests.integration.ClusterLogs;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.RunningProcess;
import io.barnabas.tests.integration.TestSecurity;
import io.barnabas.tests.integration.ZooKeeperEnsemble;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The audit log of a real broker with logins, ACLs and a console. Alice is a super user, and Bob has no permissions. */
@Tag("thorough")
class AuditLogIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    @RegisterExtension
    final ClusterLogs logs = new ClusterLogs();

    private final int securePort = Ports.free();
    private final int httpPort = Ports.free();
    private TestSecurity security;

    @Test
    void shouldRecordChangesDenialsAndFailedLoginsWithoutSecrets() throws Exception {
        security = new TestSecurity(work);
        try (ZooKeeperEnsemble zooKeeper = ZooKeeperEnsemble.started(work, 1);
                BrokerCluster cluster = logs.of(new BrokerCluster(work, zooKeeper, 1))) {
            // Given
            cluster.broker(1).start(Product.BARNABAS, settings(cluster.broker(1).address()));

            // When
            change();
            beRefused();
            commitInATransaction(cluster.bootstrap());
            RunningProcess doctor = Installation.run(
                    work, "kafka-doctor.sh", "--bootstrap-server", cluster.bootstrap(), "--timeout-ms", "60000");
            cluster.terminate();

            // Then
            assertTrue(doctor.said("the audit log is on at 1 broker"), doctor.transcript());
            cluster.assertNoErrorsOfOurs();
        }
        List<String> changes = assertEntries(
                "changes.log",
                "User:alice CreateTopics orders OK",
                "User:alice IncrementalAlterConfigs 1 OK",
                "User:alice AlterUserScramCredentials carol OK",
                "User:alice CreateAcls orders OK",
                "User:alice DeleteAcls orders OK",
                "User:alice OffsetCommit billing OK",
                "User:alice DeleteGroups billing OK",
                "User:ANONYMOUS AutoCreateTopic automatic OK",
                "null AutoCreateTopic __consumer_offsets OK",
                "null Stop changes.log OK");
        assertFalse(changes.toString().contains("WriteTxnMarkers"), changes::toString);
        assertEntries(
                "refusals.log",
                "User:bob DeleteTopics orders DENIED",
                "User:bob DeleteTopics orders TOPIC_AUTHORIZATION_FAILED",
                "User:alice Login SASL_SSL AUTHENTICATION_FAILED",
                "null Login SASL_SSL AUTHENTICATION_FAILED",
                "null Login HTTP AUTHENTICATION_FAILED");
    }

    private String[] settings(String address) {
        List<String> settings = new ArrayList<>(security.brokerTls());
        settings.addAll(List.of(
                "listeners=PLAINTEXT://" + address + ",SASL_SSL://127.0.0.1:" + securePort,
                "sasl.enabled.mechanisms=PLAIN",
                "listener.name.sasl_ssl.plain.sasl.jaas.config="
                        + TestSecurity.jaas("PLAIN", "bob", "user_bob=bob-secret", "user_alice=alice-secret"),
                "authorizer.class.name=kafka.security.authorizer.AclAuthorizer",
                "super.users=User:ANONYMOUS;User:alice",
                "auto.create.topics.enable=true",
                "default.replication.factor=1",
                "min.insync.replicas=1",
                "offsets.topic.num.partitions=1",
                "offsets.topic.replication.factor=1",
                "transaction.state.log.num.partitions=1",
                "transaction.state.log.replication.factor=1",
                "transaction.state.log.min.isr=1",
                "barnabas.http.listener=SASL_SSL://127.0.0.1:" + httpPort,
                "barnabas.audit.log.dir=" + work.resolve("audit")));
        return settings.toArray(String[]::new);
    }

    private Admin admin(String jaas) {
        Map<String, Object> settings = new HashMap<>(security.tlsClient());
        settings.putAll(Map.of(
                "bootstrap.servers",
                "127.0.0.1:" + securePort,
                "security.protocol",
                "SASL_SSL",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                jaas));
        return Admin.create(settings);
    }

    private void change() throws Exception {
        try (Admin alice = admin(TestSecurity.jaas("PLAIN", "alice"))) {
            alice.createTopics(List.of(new NewTopic("orders", 1, (short) 1)))
                    .all()
                    .get();
            var setting = new AlterConfigOp(new ConfigEntry("of.a.plugin", "plugin-secret"), AlterConfigOp.OpType.SET);
            alice.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, "1"), List.of(setting)))
                    .all()
                    .get();
            var scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096);
            alice.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion("carol", scram, "carol-secret")))
                    .all()
                    .get();
            var acl = new AclBinding(
                    new ResourcePattern(ResourceType.TOPIC, "orders", PatternType.LITERAL),
                    new AccessControlEntry("User:carol", "*", AclOperation.READ, AclPermissionType.ALLOW));
            alice.createAcls(List.of(acl)).all().get();
            alice.deleteAcls(List.of(AclBindingFilter.ANY)).all().get();
            var offset = new OffsetAndMetadata(0, "metadata-secret");
            alice.alterConsumerGroupOffsets("billing", Map.of(new TopicPartition("orders", 0), offset))
                    .all()
                    .get();
            alice.deleteConsumerGroups(List.of("billing")).all().get();
        }
    }

    private void beRefused() {
        for (String jaas : List.of(
                TestSecurity.jaas("PLAIN", "bob"),
                TestSecurity.jaas("PLAIN", "alice").replace("-secret", "-secret2"))) {
            try (Admin client = admin(jaas)) {
                assertThrows(
                        ExecutionException.class,
                        () -> client.deleteTopics(List.of("orders")).all().get());
            }
        }
        for (int port : List.of(securePort, httpPort)) {
            Await.until("port " + port + " refuses a client without TLS", LIMIT, () -> sendsPlainText(port));
        }
    }

    private static boolean sendsPlainText(int port) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream().write("GET /plain-secret HTTP/1.0\r\n\r\n".getBytes(UTF_8));
            socket.getInputStream().readAllBytes();
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** The second transaction can begin only after the markers of the first. */
    private static void commitInATransaction(String bootstrap) {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrap, "transactional.id", "t"),
                new StringSerializer(),
                new StringSerializer())) {
            producer.initTransactions();
            for (int i = 0; i < 2; i++) {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>("automatic", "record-secret"));
                producer.commitTransaction();
            }
        }
    }

    /** Checks that the file has these entries and no secret. Returns all its entries. */
    private List<String> assertEntries(String file, String... expected) throws IOException {
        String text = Files.readString(work.resolve("audit").resolve(file));
        assertFalse(text.contains("-secret"), text);
        List<String> entries = text.lines()
                .map(line -> Json.object(line.getBytes(UTF_8), file))
                .map(json -> json.get("user") + " " + json.get("operation") + " " + json.get("resource") + " "
                        + json.get("result"))
                .toList();
        assertEquals(
                List.of(),
                Stream.of(expected).filter(entry -> !entries.contains(entry)).toList(),
                text);
        return entries;
    }
}
