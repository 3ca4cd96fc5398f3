package io.barnabas.tests.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;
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
    private static final int PARTITIONS = 6;
    private static final int PER_SECOND = 300;
    private static final String TOPIC = "orders";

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
                admin.create(TOPIC, PARTITIONS, 3, Map.of());
                allowAlice(admin);
                roll(cluster, admin, security);
            }
        }
    }

    private void roll(BrokerCluster cluster, ClusterAdmin admin, TestSecurity security) {
        Map<String, String> alice = client(security, "alice");
        try (SteadyProducer orders = new SteadyProducer(
                        RecordSink.apache(cluster.bootstrap(), alice), TOPIC, PARTITIONS, PER_SECOND);
                Intruder mallory = new Intruder(cluster.bootstrap(), client(security, "mallory"))) {
            orders.awaitMore(PER_SECOND, cluster);
            for (Product kind : List.of(Product.BARNABAS, Product.APACHE)) {
                for (ClusterBroker broker : cluster.brokers()) {
                    assertEquals(143, broker.terminate(), cluster::state);
                    broker.start(kind);
                    admin.awaitInSync(TOPIC, 3);
                    admin.electPreferred(TOPIC);
                    orders.awaitMore(PER_SECOND, cluster);
                    mallory.awaitRefusals(3);
                }
            }
            Ledger ledger = orders.finish();
            assertEquals(List.of(), ledger.failures(), cluster::state);
            ledger.assertHeldBy(Events.read(cluster.bootstrap(), TOPIC, alice));
            assertEquals(0, mallory.admitted(), "records without permission");
        }
        cluster.assertNoErrorsOfOurs();
    }

    private static void allowAlice(ClusterAdmin admin) {
        AclBinding all = new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, TOPIC, PatternType.LITERAL),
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

    /** Writes records without permission until it is closed. */
    private static final class Intruder implements AutoCloseable {
        private final KafkaProducer<String, String> producer;
        private final Thread thread = new Thread(this::run, "intruder");
        private volatile boolean stopping;
        private volatile int refused;
        private volatile int admitted;

        Intruder(String bootstrap, Map<String, String> client) {
            Map<String, Object> settings = new HashMap<>(client);
            settings.put("bootstrap.servers", bootstrap);
            settings.put("max.block.ms", "5000");
            settings.put("delivery.timeout.ms", "10000");
            settings.put("request.timeout.ms", "5000");
            this.producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
            thread.setDaemon(true);
            thread.start();
        }

        @SuppressWarnings("NonAtomicOperationOnVolatileField") // Only this thread writes.
        private void run() {
            while (!stopping) {
                try {
                    producer.send(new ProducerRecord<>(TOPIC, "stolen")).get();
                    admitted++;
                } catch (ExecutionException e) {
                    boolean denied = e.getCause() instanceof TopicAuthorizationException;
                    refused += denied ? 1 : 0;
                } catch (InterruptedException e) {
                    return;
                }
            }
        }

        void awaitRefusals(int more) {
            int goal = refused + more;
            Await.until("the intruder is refused", Duration.ofSeconds(60), () -> refused >= goal);
            assertTrue(thread.isAlive());
        }

        int admitted() {
            return admitted;
        }

        @Override
        public void close() {
            stopping = true;
            thread.interrupt();
            producer.close(Duration.ZERO);
        }
    }
}
