package io.barnabas.tests.integration.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.BrokerCluster;
import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.ClusterBroker;
import io.barnabas.tests.integration.ClusterLogs;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.RunningProcess;
import io.barnabas.tests.integration.TestSecurity;
import io.barnabas.tests.integration.ZooKeeperEnsemble;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Apache Kafka 2.8 and Barnabas share the ACLs of {@code SimpleAclAuthorizer}, which Apache removed in 3.0. */
@Tag("rolls")
class OldAuthorizerIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String TOPIC = "orders";
    private static final String[] SETTINGS = {
        "inter.broker.protocol.version=2.8",
        "sasl.enabled.mechanisms=PLAIN",
        "listener.name.sasl_plaintext.plain.sasl.jaas.config="
                + TestSecurity.jaas("PLAIN", "bob", "user_bob=bob-secret"),
        "authorizer.class.name=kafka.security.auth.SimpleAclAuthorizer",
        "super.users=User:ANONYMOUS"
    };

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    @RegisterExtension
    final ClusterLogs logs = new ClusterLogs();

    private final int[] saslPorts = {Ports.free(), Ports.free()};

    @ParameterizedTest(name = "the controller is {0}")
    @CsvSource({"BARNABAS, APACHE", "APACHE, BARNABAS"})
    void shouldGrantAndRevokeOnBothBrokers(Product controller, Product other) {
        try (ZooKeeperEnsemble zooKeeper = ZooKeeperEnsemble.started(work, 1);
                BrokerCluster cluster =
                        logs.of(new BrokerCluster(work, zooKeeper, 2, SETTINGS).withApacheRelease("2.8.2"))) {
            // Given: each broker leads one partition
            start(cluster.broker(1), controller);
            start(cluster.broker(2), other);
            try (ClusterAdmin admin = new ClusterAdmin(cluster)) {
                admin.awaitBrokers(1, 2);
                admin.create(TOPIC, List.of(List.of(1, 2), List.of(2, 1)));
            }
            // With this permission the producer reaches the leader, so the leader decides.
            changeAcl(cluster, "--add", "Describe");
            awaitBothLeaders(false);

            // When
            changeAcl(cluster, "--add", "Write");
            // Then
            awaitBothLeaders(true);

            // When
            changeAcl(cluster, "--remove", "Write");
            // Then
            awaitBothLeaders(false);
            cluster.assertNoErrorsOfOurs();
        }
    }

    private void start(ClusterBroker broker, Product kind) {
        int port = saslPorts[broker.id() - 1];
        broker.start(kind, "listeners=PLAINTEXT://" + broker.address() + ",SASL_PLAINTEXT://127.0.0.1:" + port);
    }

    private void changeAcl(BrokerCluster cluster, String action, String operation) {
        String arguments = "--bootstrap-server " + cluster.broker(1).address() + " " + action
                + " --force --allow-principal User:bob --topic " + TOPIC + " --operation " + operation;
        RunningProcess changed = Installation.run(work, "kafka-acls.sh", arguments.split(" "));
        assertEquals(0, changed.awaitExit(LIMIT), changed::transcript);
    }

    private void awaitBothLeaders(boolean accept) {
        Await.until(
                "both leaders " + (accept ? "accept" : "refuse") + " bob's records",
                LIMIT,
                () -> isAccepted(0) == accept && isAccepted(1) == accept);
    }

    private boolean isAccepted(int partition) throws ExecutionException, InterruptedException {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", "127.0.0.1:" + saslPorts[partition],
                "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", "PLAIN",
                "sasl.jaas.config", TestSecurity.jaas("PLAIN", "bob"),
                "enable.idempotence", "false");
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(TOPIC, partition, null, "order")).get();
            return true;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof TopicAuthorizationException) {
                return false;
            }
            throw e;
        }
    }
}
