package io.barnabas.tests.integration.migration;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.common.security.tls.TestCertificates;
import io.barnabas.common.security.tls.TestCertificates.Format;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.Place;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.ZooKeeperEnsemble;
import java.net.URI;
import java.nio.file.Path;
import java.security.URIParameter;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import javax.security.auth.login.Configuration;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.X509Util;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replaces Apache Kafka's ZooKeeper servers by ours, and goes back. They use TLS with a certificate that has no address. */
@Tag("rolls")
class ZooKeeperRollIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    /** Also the number of transactions between snapshots, so that each product reads a snapshot of the other. */
    private static final int WRITES_PER_STEP = 20;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path work;

    private int written;

    @AfterEach
    void logOut() {
        Configuration.setConfiguration(null);
    }

    @ParameterizedTest(name = "SASL: {0}")
    @ValueSource(booleans = {false, true})
    void shouldKeepDataAndSessionThroughARollAndBack(boolean sasl) throws Exception {
        TestCertificates certificates = new TestCertificates(work).issue("server", "CN=zookeeper", "localhost");
        try (ZooKeeperEnsemble ensemble = startApache(certificates, sasl);
                ZooKeeper client = connect(ensemble, sasl)) {
            // Given
            writeAndReadAll(ensemble, client, sasl);
            client.create("/session", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);

            for (Product product : List.of(Product.BARNABAS, Product.APACHE)) {
                for (int id = 1; id <= ensemble.size(); id++) {
                    // When
                    ensemble.replace(id, product);
                    ensemble.awaitServing();

                    // Then
                    assertTrue(ensemble.process(id).isAlive(), ensemble::transcript);
                    assertFalse(ensemble.process(id).said("problem reading snap file"), ensemble::transcript);
                    writeAndReadAll(ensemble, client, sasl);
                    assertEquals(
                            client.getSessionId(),
                            client.exists("/session", false).getEphemeralOwner());
                }
            }
            assertAnotherNameIsRefused(ensemble, certificates);
        }
    }

    private static void assertAnotherNameIsRefused(ZooKeeperEnsemble ensemble, TestCertificates certificates)
            throws Exception {
        ensemble.replace(1, Product.BARNABAS);
        ensemble.awaitServing();
        // The running servers do not read the file again.
        certificates.issue("server", "CN=zookeeper", "elsewhere.example").keyStore("server", Format.PKCS12);

        ensemble.replace(2, Product.APACHE);

        ensemble.process(1).awaitLine("Failed to verify hostname: localhost", LIMIT);
    }

    private ZooKeeperEnsemble startApache(TestCertificates certificates, boolean sasl) throws Exception {
        // The reverse lookup of the address must not depend on the machine.
        String options = "-Djdk.net.hosts.file=" + Installation.write(work.resolve("hosts"), "127.0.0.1 localhost")
                + (sasl ? " -Djava.security.auth.login.config=" + jaasFile() : "");
        Place place = new Place("localhost", List.of("env", "JAVA_TOOL_OPTIONS=" + options));
        List<String> settings = List.of(
                "tickTime=2000",
                "snapCount=" + WRITES_PER_STEP,
                "sslQuorum=true",
                "ssl.quorum.keyStore.location=" + certificates.keyStore("server", Format.PKCS12),
                "ssl.quorum.keyStore.password=" + TestCertificates.PASSWORD,
                "ssl.quorum.trustStore.location=" + certificates.trustStore(Format.PKCS12),
                "ssl.quorum.trustStore.password=" + TestCertificates.PASSWORD,
                "quorum.auth.enableSasl=" + sasl,
                "quorum.auth.learnerRequireSasl=" + sasl,
                "quorum.auth.serverRequireSasl=" + sasl,
                sasl ? "authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider" : "");
        return ZooKeeperEnsemble.ofApache(work, Collections.nCopies(3, place), settings);
    }

    private Path jaasFile() {
        String module = " { org.apache.zookeeper.server.auth.DigestLoginModule required ";
        return Installation.write(
                work.resolve("zookeeper.jaas"),
                "QuorumServer" + module + "user_peer=secret; };",
                "QuorumLearner" + module + "username=peer password=secret; };",
                "Server" + module + "user_kafka=secret; };",
                "Client" + module + "username=kafka password=secret; };");
    }

    private ZooKeeper connect(ZooKeeperEnsemble ensemble, boolean sasl) throws Exception {
        URI file = jaasFile().toUri();
        Configuration.setConfiguration(Configuration.getInstance("JavaLoginConfig", new URIParameter(file)));
        ZKClientConfig config = new ZKClientConfig();
        config.setProperty(ZKClientConfig.ENABLE_CLIENT_SASL_KEY, Boolean.toString(sasl));
        config.setProperty(X509Util.FIPS_MODE_PROPERTY, "false");
        return new ZooKeeper(ensemble.connect(), (int) LIMIT.toMillis(), event -> {}, config);
    }

    private void writeAndReadAll(ZooKeeperEnsemble ensemble, ZooKeeper client, boolean sasl) throws Exception {
        Await.until("the client is connected", LIMIT, () -> client.exists("/", false) != null, ensemble::transcript);
        var acl = sasl ? Ids.CREATOR_ALL_ACL : Ids.OPEN_ACL_UNSAFE;
        for (int i = 0; i < WRITES_PER_STEP; i++, written++) {
            client.create("/" + written, new byte[] {(byte) written}, acl, CreateMode.PERSISTENT);
        }
        for (int i = 0; i < written; i++) {
            assertArrayEquals(new byte[] {(byte) i}, client.getData("/" + i, false, null));
        }
    }
}
