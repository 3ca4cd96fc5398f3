package io.barnabas.tests.integration.migration;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.tests.integration.BrokerCluster;
import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.ClusterBroker;
import io.barnabas.tests.integration.ClusterLogs;
import io.barnabas.tests.integration.Events;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.TestSecurity;
import io.barnabas.tests.integration.ZooKeeperEnsemble;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A mixed cluster in which clients, replication and the controller each have their own listener and protocol. Its ACLs are
 * in another ZooKeeper path.
 */
@Tag("rolls")
class BrokerListenersIT {
    private static final String TOPIC = "orders";
    private static final int RECORDS = 100;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    @RegisterExtension
    final ClusterLogs logs = new ClusterLogs();

    @ParameterizedTest(name = "the controller is {0}")
    @CsvSource({"BARNABAS, APACHE", "APACHE, BARNABAS"})
    void shouldReplicateWithTokensAndControlWithCertificates(Product controller, Product other) {
        try (ZooKeeperEnsemble zooKeeper = ZooKeeperEnsemble.started(work, 1);
                BrokerCluster cluster = logs.of(new BrokerCluster(work, zooKeeper, 2, settings(zooKeeper)))) {
            // Given
            start(cluster.broker(1), controller);
            start(cluster.broker(2), other);
            try (ClusterAdmin admin = new ClusterAdmin(cluster)) {
                admin.awaitBrokers(1, 2);
                admin.create(TOPIC, List.of(List.of(1, 2), List.of(2, 1)));

                // When
                Events.write(cluster.bootstrap(), TOPIC, 0, RECORDS, "none");
                ClusterAdmin.get(
                        admin.admin().createAcls(List.of(aliceMayRead())).all());
            }

            // Then
            Events.assertHolds(cluster.bootstrap(), TOPIC, RECORDS);
            String acl =
                    zooKeeper.shell("get", "/acls/kafka-acl/Topic/" + TOPIC).toString();
            assertTrue(acl.contains("User:alice"), acl);
            cluster.assertNoErrorsOfOurs();
        }
    }

    private static void start(ClusterBroker broker, Product kind) {
        broker.start(
                kind,
                "listeners=PLAINTEXT://" + broker.address() + ",REPLICATION://localhost:" + Ports.free()
                        + ",CONTROL://localhost:" + Ports.free());
    }

    private static AclBinding aliceMayRead() {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, TOPIC, PatternType.LITERAL),
                new AccessControlEntry("User:alice", "*", AclOperation.READ, AclPermissionType.ALLOW));
    }

    private String[] settings(ZooKeeperEnsemble zooKeeper) {
        List<String> settings = new ArrayList<>(new TestSecurity(work).brokerTls());
        settings.addAll(List.of(
                "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,REPLICATION:SASL_PLAINTEXT,CONTROL:SSL",
                "inter.broker.listener.name=REPLICATION",
                "control.plane.listener.name=CONTROL",
                "ssl.client.auth=required",
                "sasl.enabled.mechanisms=OAUTHBEARER",
                "sasl.mechanism.inter.broker.protocol=OAUTHBEARER",
                "barnabas.sasl.oauthbearer.allow.unsigned.tokens=true",
                "listener.name.replication.oauthbearer.sasl.jaas.config="
                        + "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required"
                        + " unsecuredLoginStringClaim_sub=\"replica\";",
                "authorizer.class.name=kafka.security.authorizer.AclAuthorizer",
                "authorizer.zookeeper.url=" + zooKeeper.connect() + "/acls",
                "super.users=User:ANONYMOUS;User:replica;User:CN=broker"));
        return settings.toArray(String[]::new);
    }
}
