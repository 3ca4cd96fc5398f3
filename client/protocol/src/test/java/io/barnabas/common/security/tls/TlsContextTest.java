package io.barnabas.common.security.tls;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.common.config.ConfigDef;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.security.tls.TestCertificates.Format;
import io.barnabas.common.security.tls.TlsConfig.ClientAuth;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code scripts/test-certificates} makes the files. */
@Tag("slow")
class TlsContextTest {
    private static final String TRUSTED = "ssl.truststore.type=PEM ssl.truststore.location=certificate.pem";

    @TempDir
    private Path folder;

    private static Path file(String name) {
        try {
            return Path.of(TlsContextTest.class.getResource("certificate.pem").toURI())
                    .resolveSibling(name);
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String text(String name) {
        try {
            return Files.readString(file(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Settings in one line. Names of files become paths, and {@code <NAME} the text of a file. */
    private static Map<String, String> settings(String line) {
        Map<String, String> settings = new TreeMap<>();
        for (String pair : line.split(" ")) {
            String key = pair.substring(0, pair.indexOf('='));
            String value = pair.substring(pair.indexOf('=') + 1);
            if (value.startsWith("<")) {
                settings.put(key, text(value.substring(1)));
            } else {
                settings.put(key, key.endsWith(".location") ? file(value).toString() : value);
            }
        }
        return settings;
    }

    private static TlsConfig config(Map<String, String> settings) {
        return TlsConfig.of(ConfigDef.of(TlsKeys.ofClients()).parse(settings));
    }

    private static TlsConfig config(String line) {
        return config(settings(line));
    }

    private static void connect(TlsConfig client, TlsConfig server) throws SSLException {
        Handshake.between(
                TlsContext.forClient(client).newClientEngine("localhost", 9093),
                TlsContext.forServer(server).newServerEngine());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ssl.keystore.type=PKCS12 ssl.keystore.location=localhost.p12 ssl.keystore.password=secret",
                "ssl.keystore.location=localhost.p12 ssl.keystore.password=secret",
                "ssl.keystore.location=localhost.jks ssl.keystore.password=secret ssl.key.password=other-secret",
                "ssl.keystore.type=PEM ssl.keystore.certificate.chain=<certificate.pem ssl.keystore.key=<key.pem",
                "ssl.keystore.type=PEM ssl.keystore.certificate.chain=<certificate.pem ssl.keystore.key=<key-aes.pem"
                        + " ssl.key.password=secret",
                "ssl.keystore.type=PEM ssl.keystore.certificate.chain=<certificate.pem ssl.keystore.key=<key-pbes1.pem"
                        + " ssl.key.password=secret",
            })
    void shouldConnectWithKeysInEachFormat(String line) {
        assertDoesNotThrow(() -> connect(config(TRUSTED), config(line)));
        assertEquals(1, TlsContext.forServer(config(line)).ownCertificates().size());
    }

    @Test
    void shouldConnectWithKeyAndCertificateInOnePemFile() throws IOException {
        // Given
        Path both = folder.resolve("both.pem");
        Files.writeString(both, text("key-aes.pem") + text("certificate.pem"));
        Map<String, String> server = new HashMap<>(settings("ssl.keystore.type=PEM ssl.key.password=secret"));
        server.put("ssl.keystore.location", both.toString());

        // When, Then
        assertDoesNotThrow(() -> connect(config(TRUSTED), config(server)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ssl.keystore.password is wrong for | ssl.keystore.location=localhost.p12 ssl.keystore.password=x",
                "ssl.keystore.password is wrong for | ssl.keystore.location=localhost.jks ssl.keystore.password=x",
                "ssl.truststore.password is wrong for | ssl.truststore.location=localhost.p12"
                        + " ssl.truststore.password=x",
                "ssl.key.password is wrong for | ssl.keystore.location=localhost.jks ssl.keystore.password=secret",
                "ssl.key.password is wrong for | ssl.keystore.type=PEM ssl.keystore.certificate.chain=<certificate.pem"
                        + " ssl.keystore.key=<key-aes.pem ssl.key.password=x",
                "ssl.key.password is not set | ssl.keystore.type=PEM ssl.keystore.certificate.chain=<certificate.pem"
                        + " ssl.keystore.key=<key-aes.pem",
                "'openssl pkcs8 -topk8' converts it | ssl.keystore.type=PEM ssl.keystore.key=<key-sec1.pem"
                        + " ssl.keystore.certificate.chain=<certificate.pem",
                "encrypts it with AES | ssl.keystore.type=PEM ssl.keystore.certificate.chain=<certificate.pem"
                        + " ssl.keystore.key=<key-des3.pem ssl.key.password=secret",
                "does not exist | ssl.keystore.location=none.p12 ssl.keystore.password=x",
                "cannot be read as JKS. Check ssl.truststore.type | ssl.truststore.location=certificate.pem",
                "it has no certificate in PEM | ssl.truststore.type=PEM ssl.truststore.location=key.pem",
                "TLSv9 | ssl.enabled.protocols=TLSv9",
                "TLS_NONE | ssl.cipher.suites=TLS_NONE",
                "no such provider | ssl.provider=Acme",
                "ROT13 | ssl.secure.random.implementation=ROT13",
            })
    void shouldNameTheSettingThatIsWrong(String expectation) {
        String message = expectation.substring(0, expectation.indexOf(" | "));
        TlsConfig config = config(expectation.substring(expectation.indexOf(" | ") + 3));

        ConfigException failure = assertThrows(ConfigException.class, () -> TlsContext.forClient(config));

        assertTrue(failure.getMessage().contains(message), failure.getMessage());
        String withoutFolder = failure.getMessage().replace(file("").toString(), "");
        assertFalse(withoutFolder.contains("secret"), withoutFolder);
    }

    /**
     * Random combinations of settings, of which most do not go together. Kafka also refuses a password for a PEM key that
     * is not encrypted. That does no harm here.
     */
    @Test
    void shouldRefuseTheCombinationsThatKafkaRefuses() {
        List<String> pool = List.of(
                "ssl.keystore.type=PEM",
                "ssl.truststore.type=PEM",
                "ssl.keystore.location=localhost.p12",
                "ssl.keystore.password=secret",
                "ssl.keystore.certificate.chain=<certificate.pem",
                "ssl.keystore.key=<key.pem",
                "ssl.truststore.location=localhost.p12",
                "ssl.truststore.password=secret",
                "ssl.truststore.certificates=<certificate.pem");
        long seed = Long.getLong("seed", 1);
        Random random = new Random(seed);
        int accepted = 0;
        for (int round = 0; round < 150; round++) {
            List<String> chosen = new ArrayList<>(List.of("ssl.protocol=TLSv1.3"));
            for (String each : pool) {
                if (random.nextInt(3) == 0) {
                    chosen.add(each);
                }
            }
            Map<String, String> settings = settings(String.join(" ", chosen));
            boolean theirs = isAcceptedByKafka(settings);
            accepted += theirs ? 1 : 0;
            assertEquals(theirs, isAccepted(settings), () -> "seed " + seed + " " + chosen);
        }
        assertTrue(accepted > 0, "seed " + seed);
    }

    private static boolean isAccepted(Map<String, String> settings) {
        try {
            TlsContext.forClient(config(settings));
            return true;
        } catch (ConfigException e) {
            return false;
        }
    }

    private static boolean isAcceptedByKafka(Map<String, String> settings) {
        Properties properties = new Properties();
        properties.putAll(settings);
        org.apache.kafka.common.config.ConfigDef definition = new org.apache.kafka.common.config.ConfigDef();
        SslConfigs.addClientSslSupport(definition);
        try (DefaultSslEngineFactory factory = new DefaultSslEngineFactory()) {
            factory.configure(definition.parse(properties));
            return true;
        } catch (RuntimeException e) {
            return false;
        }
    }

    @Test
    void shouldRefuseACertificateForAnotherHostUnlessToldOtherwise() {
        // Given
        String trusted = "ssl.truststore.location=elsewhere.p12 ssl.truststore.password=secret";
        TlsConfig server = config("ssl.keystore.location=elsewhere.p12 ssl.keystore.password=secret");

        // When
        SSLException failure = assertThrows(SSLException.class, () -> connect(config(trusted), server));

        // Then
        assertTrue(failure.getCause() instanceof CertificateException, failure.toString());
        assertDoesNotThrow(() -> connect(config(trusted + " ssl.endpoint.identification.algorithm="), server));
    }

    @Test
    void shouldRefuseAClientWithoutACertificateWhereOneIsRequired() {
        TlsConfig server = config("ssl.keystore.location=localhost.p12 ssl.keystore.password=secret " + TRUSTED)
                .withClientAuth(ClientAuth.REQUIRED);

        assertThrows(SSLException.class, () -> connect(config(TRUSTED), server));
        assertDoesNotThrow(() ->
                connect(config("ssl.keystore.location=localhost.p12 ssl.keystore.password=secret " + TRUSTED), server));
        assertDoesNotThrow(() -> connect(config(TRUSTED), server.withClientAuth(ClientAuth.REQUESTED)));
    }

    @Test
    void shouldNotStartAListenerWithoutACertificate() {
        assertThrows(ConfigException.class, () -> TlsContext.forServer(config(TRUSTED)));
    }

    @Test
    void shouldGiveTheSocketsOfHttpClientsItsVersionsAndCipherSuites() throws IOException {
        TlsConfig config = config("ssl.enabled.protocols=TLSv1.3 ssl.cipher.suites=TLS_AES_256_GCM_SHA384");

        try (SSLSocket socket = (SSLSocket) TlsRenewal.clientSockets(config).createSocket()) {
            assertEquals(List.of("TLSv1.3"), List.of(socket.getEnabledProtocols()));
            assertEquals(List.of("TLS_AES_256_GCM_SHA384"), List.of(socket.getEnabledCipherSuites()));
        }
    }

    @Test
    void shouldRefuseAThirdPartyEngineFactoryForAnHttpClient() {
        String key = "confluent.ssl.engine.factory.class";

        assertDoesNotThrow(() -> TlsConfig.withPrefix("confluent.", Map.of(key, DefaultSslEngineFactory.class)));
        ConfigException refusal =
                assertThrows(ConfigException.class, () -> TlsConfig.withPrefix("confluent.", Map.of(key, "a.Fips")));
        assertTrue(refusal.getMessage().contains(key), refusal.getMessage());
    }

    @Test
    void shouldPresentARenewedCertificateOnTheNextSocketOfAnHttpClient() throws Exception {
        // Given
        TestCertificates authority = new TestCertificates(folder).issue("server", "CN=server", "localhost");
        String stores = "ssl.keystore.type=PEM ssl.truststore.type=PEM";
        Map<String, String> settings = settings(stores);
        settings.put("ssl.truststore.location", authority.trustStore(Format.PEM).toString());
        settings.put(
                "ssl.keystore.location",
                authority.keyStore("server", Format.PEM).toString());
        TlsContext server = TlsContext.forServer(config(settings));
        Path own = authority.issue("client", "CN=old").keyStore("client", Format.PEM);
        settings.put("ssl.keystore.location", own.toString());
        SSLSocketFactory sockets = TlsRenewal.clientSockets(config(settings));

        // When
        authority.issue("client", "CN=renewed").keyStore("client", Format.PEM);

        // Then
        InetAddress local = InetAddress.getLoopbackAddress();
        try (ServerSocket port = server.sslContext().getServerSocketFactory().createServerSocket(0, 1, local);
                SSLSocket client = (SSLSocket) sockets.createSocket(local, port.getLocalPort());
                SSLSocket accepted = (SSLSocket) port.accept()) {
            accepted.setNeedClientAuth(true);
            CompletableFuture<SSLSession> session = CompletableFuture.supplyAsync(accepted::getSession);
            client.startHandshake();
            assertEquals("CN=renewed", Await.value(session).getPeerPrincipal().getName());
        }
    }
}
