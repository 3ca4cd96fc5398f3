package io.barnabas.coordination.zookeeper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.common.security.tls.TestCertificates;
import io.barnabas.common.security.tls.TestCertificates.Format;
import io.barnabas.common.security.tls.WatchedCertificate;
import io.barnabas.coordination.CoordinationException;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Write;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.curator.framework.CuratorFramework;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("slow")
class ZooKeeperTlsTest {
    /** The first handshake loads Netty and TLS in both processes, which is slow on a busy machine. No test waits this out. */
    private static final int LIMIT_MS = 60_000;

    @TempDir
    private static Path dir;

    private static TestCertificates certificates;
    private static TestCertificates strangers;
    private static SecuredServer server;

    private final Map<String, String> settings = new HashMap<>();

    @BeforeAll
    static void start() throws Exception {
        certificates = new TestCertificates(Files.createDirectory(dir.resolve("ours")))
                .issue("server", "CN=zookeeper", "localhost")
                .issue("broker", "CN=broker, O=Test");
        strangers = new TestCertificates(Files.createDirectory(dir.resolve("theirs"))).issue("broker", "CN=broker");
        server = new SecuredServer(dir).withTls(certificates).start(SecuredServer.PASSWORD);
    }

    @AfterAll
    static void stop() throws InterruptedException {
        server.close();
    }

    private void trust(Path file) {
        settings.put("zookeeper.ssl.client.enable", "true");
        settings.put("zookeeper.ssl.truststore.location", file.toString());
        settings.put("zookeeper.ssl.truststore.password", TestCertificates.PASSWORD);
    }

    private void identify(Path file) {
        settings.put("zookeeper.ssl.keystore.location", file.toString());
        if (!file.toString().endsWith(".pem")) {
            settings.put("zookeeper.ssl.keystore.password", TestCertificates.PASSWORD);
        }
    }

    private MetadataStore connect(String address) {
        return ZooKeeperConnector.connect(new ZooKeeperConfig(address, LIMIT_MS, LIMIT_MS, false, settings));
    }

    private void expectFailure(String address, String part) {
        expectFailure(address, LIMIT_MS, part);
    }

    private void expectFailure(String address, int timeoutMs, String part) {
        ZooKeeperConfig config = new ZooKeeperConfig(address, LIMIT_MS, timeoutMs, false, settings);
        String message = assertThrows(CoordinationException.class, () -> ZooKeeperConnector.connect(config))
                .getMessage();
        assertTrue(message.contains(part), message);
        assertEquals(1, message.lines().count(), message);
        assertFalse(message.contains(TestCertificates.PASSWORD), message);
    }

    @Test
    void shouldReadTheRoleOfAServer() throws Exception {
        // Given
        trust(certificates.trustStore(Format.PKCS12));
        identify(certificates.keyStore("broker", Format.PKCS12));
        ZooKeeperConfig config = new ZooKeeperConfig(server.secureAddress(), LIMIT_MS, LIMIT_MS, false, settings);
        // The server opens the port with TLS after the plain one, and a role is asked for only once.
        connect(server.secureAddress()).close();

        // Then
        assertEquals(
                "standalone", new ZooKeeperRoles(config, LIMIT_MS).read().get(0).role());
    }

    @Test
    void shouldReadTheCertificatesOfBothEndsAlthoughAServerIsDown() throws Exception {
        // Given
        trust(certificates.trustStore(Format.PKCS12));
        identify(certificates.keyStore("broker", Format.PEM));
        connect(server.secureAddress()).close();
        String servers = "localhost:1," + server.secureAddress();

        // When
        List<WatchedCertificate> found =
                ZooKeeperCertificates.read(new ZooKeeperConfig(servers, LIMIT_MS, LIMIT_MS, false, settings));

        // Then
        assertEquals(
                List.of(
                        "the broker's connection to ZooKeeper: CN=broker,O=Test",
                        "the broker's connection to ZooKeeper: CN=Test authority",
                        "ZooKeeper server " + server.secureAddress() + ": CN=zookeeper",
                        "ZooKeeper server " + server.secureAddress() + ": CN=Test authority"),
                found.stream().map(each -> each.use() + ": " + each.subject()).toList());
    }

    @ParameterizedTest
    @EnumSource(Format.class)
    void shouldOwnItsZnodesByItsCertificate(Format format) throws Exception {
        // Given
        trust(certificates.trustStore(format));
        identify(certificates.keyStore("broker", format));
        ZooKeeperConfig config = new ZooKeeperConfig(server.secureAddress(), LIMIT_MS, LIMIT_MS, true, settings);
        String path = "/" + format;

        // When
        try (MetadataStore store = ZooKeeperConnector.connect(config)) {
            Await.value(store.multi(List.of(Write.create(path, new byte[0]))));
        }

        // Then
        try (CuratorFramework client = Acls.connect(config)) {
            assertEquals("x509:CN=broker,O=Test:31,world:anyone:1", Acls.of(client, path));
        }
    }

    @Test
    void shouldLogInOverTls() throws Exception {
        trust(certificates.trustStore(Format.PKCS12));
        identify(certificates.keyStore("broker", Format.PKCS12));
        SecuredServer.logIn(dir, "kafka", SecuredServer.PASSWORD);
        ZooKeeperConfig config = new ZooKeeperConfig(server.secureAddress(), LIMIT_MS, LIMIT_MS, true, settings);
        try (MetadataStore store = ZooKeeperConnector.connect(config);
                CuratorFramework client = Acls.connect(config)) {
            Await.value(store.multi(List.of(Write.create("/both", null))));

            assertEquals(
                    "sasl:kafka:31,world:anyone:1,x509:CN=broker,O=Test:31",
                    Arrays.stream(Acls.of(client, "/both").split(",(?=[a-z])"))
                            .sorted()
                            .collect(Collectors.joining(",")));
        } finally {
            SecuredServer.logOut();
        }
    }

    @Test
    void shouldVerifyTheHostNameUnlessToldOtherwise() throws Exception {
        trust(certificates.trustStore(Format.PKCS12));
        identify(certificates.keyStore("broker", Format.PKCS12));
        String address = server.secureAddress().replace("localhost", "127.0.0.1");

        expectFailure(address, "the certificate of " + address + " is for another host (");

        settings.put("zookeeper.ssl.endpoint.identification.algorithm", "");
        try (MetadataStore store = connect(address)) {
            assertTrue(Await.value(store.exists("/zookeeper", null)).isPresent());
        }
    }

    @Test
    void shouldSayWhichCertificateIsWrong() throws Exception {
        trust(strangers.trustStore(Format.PKCS12));
        expectFailure(
                server.secureAddress(),
                "is not trusted. Add the certificate of its issuer to zookeeper.ssl.truststore.location=");

        trust(certificates.trustStore(Format.PKCS12));
        expectFailure(server.secureAddress(), "wants a client certificate. Set zookeeper.ssl.keystore.location and");

        identify(strangers.keyStore("broker", Format.PKCS12));
        expectFailure(server.secureAddress(), "refuses the client certificate (");
    }

    @Test
    void shouldSayWhichSettingIsWrong() throws Exception {
        trust(certificates.trustStore(Format.PKCS12));
        identify(certificates.keyStore("broker", Format.PKCS12));
        expectFailure(server.address(), "does not speak TLS. Use the secureClientPort of ZooKeeper");

        // ZooKeeper 3.8 offers this one by default.
        settings.put("zookeeper.ssl.cipher.suites", "TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA256");
        expectFailure(server.secureAddress(), "ZooKeeper's ssl.enabledProtocols and ssl.ciphersuites.");

        settings.put("zookeeper.ssl.cipher.suites", "TLS_NONE");
        expectFailure(server.secureAddress(), "zookeeper.ssl.cipher.suites: Unsupported CipherSuite: TLS_NONE");

        settings.put("zookeeper.ssl.keystore.password", "wrong");
        expectFailure(server.secureAddress(), "cannot be used: correct zookeeper.ssl.keystore.password.");

        settings.put(
                "zookeeper.ssl.truststore.location", dir.resolve("missing.jks").toString());
        settings.remove("zookeeper.ssl.keystore.location");
        expectFailure(server.secureAddress(), "missing.jks cannot be used: there is no such file");

        settings.clear();
        // The server waits for the rest of the handshake.
        expectFailure(server.secureAddress(), 500, "If it is a port with TLS, set zookeeper.ssl.client.enable=true.");
    }

    @Test
    void shouldReadZooKeepersSystemProperties() throws Exception {
        Map<String, String> properties = Map.of(
                "zookeeper.client.secure",
                "true",
                "zookeeper.ssl.keyStore.location",
                certificates.keyStore("broker", Format.JKS).toString(),
                "zookeeper.ssl.keyStore.password",
                TestCertificates.PASSWORD,
                "zookeeper.ssl.trustStore.location",
                certificates.trustStore(Format.JKS).toString(),
                "zookeeper.ssl.trustStore.password",
                TestCertificates.PASSWORD);
        properties.forEach(System::setProperty);
        try (MetadataStore store = connect(server.secureAddress())) {
            assertTrue(Await.value(store.exists("/zookeeper", null)).isPresent());
        } finally {
            properties.keySet().forEach(System::clearProperty);
        }
    }
}
