package io.barnabas.tools.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.message.MetadataResponseData;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseBroker;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseTopic;
import io.barnabas.common.message.SaslAuthenticateResponseData;
import io.barnabas.common.message.SaslHandshakeResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.security.tls.TestCertificates;
import io.barnabas.common.security.tls.TestCertificates.Format;
import io.barnabas.tools.ScriptedBroker;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The doctor finds what is wrong with TLS, logins and permissions. {@code scripts/test-certificates} makes the files. */
@Tag("slow")
class SecurityStepsTest {
    private static final char[] PASSWORD = "secret".toCharArray();
    private static final Map<ApiKeys, ApiMessage> WITH_PLAIN =
            Map.of(ApiKeys.SASL_HANDSHAKE, new SaslHandshakeResponseData().setMechanisms(List.of("PLAIN")));

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private ScriptedBroker broker;

    @TempDir
    private Path folder;

    @AfterEach
    void stop() throws IOException {
        broker.close();
    }

    private static File file(String name) throws URISyntaxException {
        return new File(SecurityStepsTest.class.getResource(name).toURI());
    }

    private static ServerSocket tls(String keyStore, boolean requiresCertificate)
            throws IOException, GeneralSecurityException, URISyntaxException {
        return tls(file(keyStore), PASSWORD, requiresCertificate);
    }

    private static ServerSocket tls(File keyStore, char[] password, boolean requiresCertificate)
            throws IOException, GeneralSecurityException {
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(KeyStore.getInstance(keyStore, password), password);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        SSLServerSocket server = (SSLServerSocket)
                context.getServerSocketFactory().createServerSocket(0, 50, InetAddress.getLoopbackAddress());
        server.setNeedClientAuth(requiresCertificate);
        return server;
    }

    private String examine(String settings, String... more) throws IOException {
        Path config = Files.writeString(folder.resolve("client.properties"), settings);
        List<String> args =
                new ArrayList<>(List.of("--bootstrap-server", broker.address(), "--command-config", config.toString()));
        args.addAll(List.of(more));
        PrintStream stream = new PrintStream(out, true, StandardCharsets.UTF_8);
        int status = new DoctorCommand(stream, stream).run(args.toArray(String[]::new));
        String said = out.toString(StandardCharsets.UTF_8);
        assertEquals(said.contains("FAIL") ? 1 : 0, status, said);
        return said;
    }

    private static void assertContains(String said, String... parts) {
        for (String part : parts) {
            assertTrue(said.contains(part), () -> "not said: " + part + "\n" + said);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    expired.p12   | a certificate that expired on 2020-12-3 | new certificate
                    future.p12    | not valid before 2                      | Compare the clocks
                    elsewhere.p12 | for elsewhere.example, *.kafka.example, and not for localhost | Connect with a name
                    localhost.p12 | does not trust. Its issuer is CN=localhost | Set ssl.truststore.location
                    """)
    void shouldExplainWhyACertificateIsNoGood(String keyStore, String problem, String advice) throws Exception {
        broker = new ScriptedBroker(tls(keyStore, false), Map.of());

        assertContains(examine("security.protocol=SSL"), "3 tls        FAIL", problem, advice);
    }

    @Test
    void shouldWarnOfACertificateThatExpiresSoon() throws Exception {
        Instant end = Instant.now().plus(Duration.ofDays(2));
        TestCertificates authority = new TestCertificates(folder).issue("own", end.minus(Duration.ofDays(90)), end);
        File keyStore = authority.keyStore("own", Format.PKCS12).toFile();
        broker = new ScriptedBroker(tls(keyStore, TestCertificates.PASSWORD.toCharArray(), false), Map.of());
        String trusting = "security.protocol=SSL\nssl.truststore.type=PEM\nssl.truststore.location="
                + authority.trustStore(Format.PEM).toString().replace('\\', '/');

        assertContains(
                examine(trusting),
                "3 tls        warn",
                "The certificate CN=localhost of " + broker.address() + " expires on "
                        + end.toString().substring(0, 10));
    }

    @Test
    void shouldNotBlameTheNameIfTheClientDoesNotCheckIt() throws Exception {
        broker = new ScriptedBroker(tls("elsewhere.p12", false), Map.of());

        assertContains(examine("security.protocol=SSL\nssl.endpoint.identification.algorithm="), "does not trust");
    }

    @Test
    void shouldNoticeThatTheBrokerRequiresACertificate() throws Exception {
        broker = new ScriptedBroker(tls("localhost.p12", true), Map.of());
        String trusting = "security.protocol=SSL\nssl.truststore.password=secret\nssl.truststore.location="
                + file("localhost.p12");

        assertContains(examine(trusting), "requires a certificate of the client", "Set ssl.keystore.location");
    }

    @Test
    void shouldNoticeAListenerWithoutTls() throws IOException {
        broker = new ScriptedBroker(Map.of());

        assertContains(
                examine("security.protocol=SSL"), "speaks Kafka's protocol without TLS", "security.protocol=PLAINTEXT");
    }

    @Test
    void shouldNoticeAListenerWithTls() throws Exception {
        broker = new ScriptedBroker(tls("localhost.p12", false), Map.of());

        assertContains(examine(""), "3 protocol   FAIL", "It speaks TLS");
    }

    private static String login(String mechanism, String module) {
        return "security.protocol=SASL_PLAINTEXT\nsasl.mechanism=" + mechanism
                + "\nsasl.jaas.config=org.apache.kafka.common.security." + module
                + " required username=me password=secret;";
    }

    @Test
    void shouldListTheMechanismsOfTheBroker() throws IOException {
        broker = new ScriptedBroker(Map.of(
                ApiKeys.SASL_HANDSHAKE,
                new SaslHandshakeResponseData()
                        .setErrorCode(Errors.UNSUPPORTED_SASL_MECHANISM.code())
                        .setMechanisms(List.of("PLAIN", "GSSAPI"))));

        assertContains(
                examine(login("SCRAM-SHA-256", "scram.ScramLoginModule")),
                "4 login      FAIL",
                "does not support the mechanism SCRAM-SHA-256. It supports PLAIN, GSSAPI");
    }

    @Test
    void shouldReportAWrongPassword() throws IOException {
        broker = new ScriptedBroker(Map.of(
                ApiKeys.SASL_HANDSHAKE,
                WITH_PLAIN.get(ApiKeys.SASL_HANDSHAKE),
                ApiKeys.SASL_AUTHENTICATE,
                new SaslAuthenticateResponseData()
                        .setErrorCode(Errors.SASL_AUTHENTICATION_FAILED.code())
                        .setErrorMessage("Invalid username or password")));

        assertContains(
                examine(login("PLAIN", "plain.PlainLoginModule")),
                "refuses the login: Invalid username or password",
                "Check the credentials");
    }

    private static MetadataResponseData clusterOf(ScriptedBroker advertised) {
        return new MetadataResponseData()
                .setBrokers(List.of(
                        new MetadataResponseBroker().setHost("localhost").setPort(advertised.port())));
    }

    @Test
    void shouldNotBlameTheAddressOfABrokerWithABadCertificate() throws Exception {
        try (ScriptedBroker other = new ScriptedBroker(tls("expired.p12", false), Map.of())) {
            broker = new ScriptedBroker(tls("localhost.p12", false), Map.of(ApiKeys.METADATA, clusterOf(other)));

            String said = examine("security.protocol=SSL\nssl.truststore.password=secret\nssl.truststore.location="
                    + file("localhost.p12"));

            assertContains(said, "advertised FAIL", "a certificate that expired", "Give the broker a new certificate");
            assertFalse(said.contains("advertised.listeners"), said);
        }
    }

    @Test
    void shouldNotBlameTheAddressOfABrokerThatRefusesTheLogin() throws IOException {
        try (ScriptedBroker other = new ScriptedBroker(WITH_PLAIN)) {
            other.serve(ApiKeys.SASL_AUTHENTICATE, request -> new SaslAuthenticateResponseData()
                    .setErrorCode(Errors.SASL_AUTHENTICATION_FAILED.code()));
            broker = new ScriptedBroker(WITH_PLAIN);
            broker.serve(ApiKeys.SASL_AUTHENTICATE, request -> new SaslAuthenticateResponseData());
            broker.serve(ApiKeys.METADATA, request -> clusterOf(other));

            String said = examine(login("PLAIN", "plain.PlainLoginModule"));

            assertContains(said, "advertised FAIL broker 0 at " + other.address() + " refuses the login");
            assertFalse(said.contains("advertised.listeners"), said);
        }
    }

    @Test
    void shouldNoticeThatALoginIsRequired() throws IOException {
        broker = new ScriptedBroker(WITH_PLAIN);

        assertContains(
                examine(""),
                "4 metadata   FAIL",
                "requires a login with SASL: PLAIN",
                "security.protocol=SASL_PLAINTEXT");
    }

    @Test
    void shouldNoticeAListenerWithoutSasl() throws IOException {
        broker = new ScriptedBroker(Map.of(
                ApiKeys.SASL_HANDSHAKE,
                new SaslHandshakeResponseData().setErrorCode(Errors.ILLEGAL_SASL_STATE.code())));

        assertContains(
                examine(login("PLAIN", "plain.PlainLoginModule")), "does not use SASL", "security.protocol=PLAINTEXT");
    }

    @Test
    void shouldNameTheMissingPermission() throws IOException {
        broker = new ScriptedBroker(Map.of(
                ApiKeys.METADATA,
                new MetadataResponseData()
                        .setBrokers(List.of(new MetadataResponseBroker().setHost("localhost")))
                        .setTopics(List.of(new MetadataResponseTopic()
                                .setName("orders")
                                .setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code())))));

        assertContains(
                examine("", "--topic", "orders"),
                "5 topic      FAIL the client may not see the topic orders",
                "--operation Describe --topic orders");
    }

    @Test
    void shouldRefuseSettingsThatCannotBeUsed() throws IOException {
        broker = new ScriptedBroker(Map.of());
        PrintStream stream = new PrintStream(out, true, StandardCharsets.UTF_8);
        Path config = Files.writeString(folder.resolve("x"), "security.protocol=SSL\nssl.truststore.location=/no/file");

        int status = new DoctorCommand(stream, stream)
                .run(new String[] {"--bootstrap-server", "localhost:1", "--command-config", config.toString()});

        assertEquals(1, status);
        assertContains(out.toString(StandardCharsets.UTF_8), "ssl.truststore.location=/no/file does not exist");
    }
}
