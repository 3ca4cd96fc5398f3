package io.barnabas.tests.conformance;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.BrokerCluster;
import io.barnabas.tests.integration.ClusterBroker;
import io.barnabas.tests.integration.ClusterLogs;
import io.barnabas.tests.integration.Events;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.Place;
import io.barnabas.tests.integration.Ports;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.ZooKeeperEnsemble;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.kerby.kerberos.kerb.KrbException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One of Apache's brokers and one of ours log in to each other with Kerberos. */
@Tag("rolls")
class KerberosBetweenBrokersIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String SERVICE = "kafka/localhost";
    private static final String TOPIC = "orders";
    private static final int RECORDS = 100;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    @RegisterExtension
    final ClusterLogs logs = new ClusterLogs();

    @ParameterizedTest(name = "the controller is {0}")
    @CsvSource({"BARNABAS, APACHE", "APACHE, BARNABAS"})
    void shouldControlAndReplicateInBothDirections(Product controller, Product other) throws KrbException {
        try (KerberosServer kerberos = new KerberosServer(work);
                ZooKeeperEnsemble zooKeeper = ZooKeeperEnsemble.started(work, 1);
                BrokerCluster cluster =
                        logs.of(new BrokerCluster(work, zooKeeper, places(kerberos), settings(kerberos)))) {
            // Given
            start(cluster.broker(1), controller);
            start(cluster.broker(2), other);
            createTopic(cluster);

            // When: a record is acknowledged only after the follower has fetched it
            Events.write(cluster.bootstrap(), TOPIC, 0, RECORDS, "none");

            // Then
            Events.assertHolds(cluster.bootstrap(), TOPIC, RECORDS);
            cluster.assertNoErrorsOfOurs();
        }
    }

    /** Each broker leads one partition. ClusterAdmin needs a newer kafka-clients than this module has. */
    private void createTopic(BrokerCluster cluster) {
        String arguments = "--bootstrap-server " + cluster.bootstrap() + " --create --topic " + TOPIC
                + " --replica-assignment 1:2,2:1";
        Await.until(
                "the topic is created",
                LIMIT,
                () -> Installation.run(work, "kafka-topics.sh", arguments.split(" "))
                        .said("Created topic"),
                cluster::state);
    }

    private static List<Place> places(KerberosServer kerberos) {
        Place place = new Place(
                Place.LOOPBACK.host(),
                List.of("env", "JAVA_TOOL_OPTIONS=-Djava.security.krb5.conf=" + kerberos.configuration()));
        return List.of(place, place);
    }

    private static void start(ClusterBroker broker, Product kind) {
        broker.start(kind, "listeners=PLAINTEXT://" + broker.address() + ",SASL_PLAINTEXT://localhost:" + Ports.free());
    }

    private static String[] settings(KerberosServer kerberos) throws KrbException {
        return new String[] {
            "security.inter.broker.protocol=SASL_PLAINTEXT",
            "sasl.enabled.mechanisms=GSSAPI",
            "sasl.mechanism.inter.broker.protocol=GSSAPI",
            "sasl.kerberos.service.name=kafka",
            "listener.name.sasl_plaintext.gssapi.sasl.jaas.config=com.sun.security.auth.module.Krb5LoginModule required"
                    + " useKeyTab=true storeKey=true keyTab=\"" + kerberos.keyTab(SERVICE) + "\" principal=\""
                    + KerberosServer.principal(SERVICE) + "\";",
            "authorizer.class.name=kafka.security.authorizer.AclAuthorizer",
            "super.users=User:ANONYMOUS;User:kafka"
        };
    }
}
