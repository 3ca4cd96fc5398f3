package io.barnabas.tests.integration.migration;

import io.barnabas.tests.integration.BrokerCluster;
import io.barnabas.tests.integration.ClusterAdmin;
import io.barnabas.tests.integration.ClusterLogs;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.Place;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.SecuredRoll;
import io.barnabas.tests.integration.TestSecurity;
import io.barnabas.tests.integration.ZooKeeperEnsemble;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Rolls a secured cluster of Apache's brokers to Barnabas and back, one at a time. The cluster uses SASL_SSL with SCRAM, ACLs,
 * and ZooKeeper with a login and protected znodes. One user writes throughout. Another user tries to write without permission.
 */
@Tag("rolls")
class SecuredRollIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    @RegisterExtension
    final ClusterLogs logs = new ClusterLogs();

    @Test
    void shouldRollASecuredClusterToBarnabasAndBack() {
        TestSecurity security = new TestSecurity(work);
        List<Place> places = Collections.nCopies(3, withZooKeeperLogin());
        try (ZooKeeperEnsemble zooKeeper = ZooKeeperEnsemble.started(work, places.subList(0, 1))) {
            TestSecurity.createUsers(work, zooKeeper.connect(), "admin", "alice", "mallory");
            try (BrokerCluster cluster = logs.of(new BrokerCluster(work, zooKeeper, places, settings(security)))
                            .start(Product.APACHE);
                    ClusterAdmin admin = new ClusterAdmin(cluster, client(security, "admin"))) {
                admin.create(SecuredRoll.TOPIC, SecuredRoll.PARTITIONS, 3, Map.of());
                allowAlice(admin);
                SecuredRoll.run(cluster, admin, client(security, "alice"), client(security, "mallory"));
            }
        }
    }

    private static void allowAlice(ClusterAdmin admin) {
        AclBinding all = new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, SecuredRoll.TOPIC, PatternType.LITERAL),
                new AccessControlEntry("User:alice", "*", AclOperation.ALL, AclPermissionType.ALLOW));
        try {
            admin.admin().createAcls(List.of(all)).all().get();
        } catch (InterruptedException | ExecutionException e) {
            throw new AssertionError("The ACL was not created", e);
        }
    }

    private static Map<String, String> client(TestSecurity security, String user) {
        return security.client("SASL_SSL", "SCRAM-SHA-256", user);
    }

    /** The listener keeps the name PLAINTEXT but uses SASL_SSL. */
    private static String[] settings(TestSecurity security) {
        List<String> settings = new ArrayList<>(security.brokerTls());
        settings.addAll(List.of(
                "listener.security.protocol.map=PLAINTEXT:SASL_SSL",
                "inter.broker.listener.name=PLAINTEXT",
                "sasl.enabled.mechanisms=SCRAM-SHA-256",
                "sasl.mechanism.inter.broker.protocol=SCRAM-SHA-256",
                "listener.name.plaintext.scram-sha-256.sasl.jaas.config=" + TestSecurity.jaas("SCRAM-SHA-256", "admin"),
                "authorizer.class.name=kafka.security.authorizer.AclAuthorizer",
                "super.users=User:admin",
                "zookeeper.set.acl=true"));
        return settings.toArray(String[]::new);
    }

    private Place withZooKeeperLogin() {
        Path jaas = Installation.write(
                work.resolve("zookeeper.jaas"),
                "Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_kafka=\"kafka-secret\"; };",
                "Client { org.apache.zookeeper.server.auth.DigestLoginModule required username=\"kafka\""
                        + " password=\"kafka-secret\"; };");
        return new Place(
                "127.0.0.1",
                List.of(
                        "env",
                        "JDK_JAVA_OPTIONS=-Djava.security.auth.login.config=" + jaas
                                + " -Dzookeeper.authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider"));
    }
}
