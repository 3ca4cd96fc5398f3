package io.barnabas.server.config;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.protocol.ApiException;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class TlsChangeRulesTest {
    private static final String PREFIX = "listener.name.ssl.ssl.keystore.";
    private static final String TRUST_STORE = "listener.name.ssl.ssl.truststore.location";
    private static final String BETWEEN_BROKERS = ";inter.broker.listener.name=SSL;ssl.truststore.type=PKCS12"
            + ";ssl.truststore.password=store-password;ssl.truststore.location=";

    @TempDir
    private static Path dir;

    @BeforeAll
    static void makeCertificates() throws Exception {
        selfSigned("present", "CN=broker", "broker", "other");
        selfSigned("renewed", "CN=broker", "broker", "other", "third");
        selfSigned("fewer", "CN=broker", "broker");
        selfSigned("foreign", "CN=somebody", "broker", "other");
    }

    private static void selfSigned(String name, String subject, String... hosts) throws Exception {
        CertificateBuilder builder = new CertificateBuilder().subject(subject).setIsCertificateAuthority(true);
        List.of(hosts).forEach(builder::addSanDnsName);
        X509Bundle bundle = builder.buildSelfSigned();
        char[] password = "store-password".toCharArray();
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry("mykey", bundle.getKeyPair().getPrivate(), password, bundle.getCertificatePath());
        try (OutputStream out = Files.newOutputStream(Path.of(file(name)))) {
            store.store(out, password);
        }
    }

    private static String file(String name) {
        return dir.resolve(name + ".p12").toString();
    }

    private static void change(String moreSettings, Map<String, String> values) {
        BrokerConfigs configs = BrokerConfigs.of(Configs.config(
                "broker.id=0;listeners=PLAINTEXT://:1,SSL://:2;ssl.keystore.type=PKCS12;ssl.keystore.location="
                        + file("present") + ";ssl.keystore.password=store-password" + moreSettings));
        List<ConfigOp> ops = new ArrayList<>();
        values.forEach((key, value) -> ops.add(new ConfigOp(key, ConfigOp.Type.SET, value)));
        ConfigChanges.alterBroker(configs, 0, "0", Map.of(), ops);
    }

    private static String refusal(Map<String, String> values) {
        return assertThrows(ApiException.class, () -> change("", values)).getMessage();
    }

    @Test
    void shouldAcceptARenewedCertificate() {
        assertDoesNotThrow(() -> change("", Map.of(PREFIX + "location", file("renewed"))));
        assertDoesNotThrow(() -> change(";ssl.allow.dn.changes=true", Map.of(PREFIX + "location", file("foreign"))));
        assertDoesNotThrow(() -> change(";ssl.allow.san.changes=true", Map.of(PREFIX + "location", file("fewer"))));
    }

    @Test
    void shouldNotReadKeyStoresOfListenersWithoutTls() {
        assertDoesNotThrow(() -> change("", Map.of("listener.name.plaintext.ssl.keystore.location", "/no/such")));
        assertDoesNotThrow(() -> change("", Map.of("listener.name.later.ssl.keystore.location", "/no/such")));
    }

    @Test
    void shouldRefuseWhatWouldEndAllNewConnections() {
        String start = "The listener SSL cannot use these TLS settings: ";
        assertEquals(
                start + "ssl.keystore.location=/no/such does not exist",
                refusal(Map.of(PREFIX + "location", "/no/such")));
        assertEquals(
                start + "ssl.keystore.password is wrong for " + file("renewed"),
                refusal(Map.of(PREFIX + "location", file("renewed"), PREFIX + "password", "wrong-password")));
        assertEquals(
                "The listener SSL has a certificate for [CN=broker], and the new one is for [CN=somebody]."
                        + " ssl.allow.dn.changes=true allows this.",
                refusal(Map.of(PREFIX + "location", file("foreign"))));
        assertEquals(
                "The listener SSL has a certificate with the alternative names [broker, other], and the new one has only"
                        + " [broker]. ssl.allow.san.changes=true allows this.",
                refusal(Map.of(PREFIX + "location", file("fewer"))));
    }

    @Test
    void shouldRefuseACertificateThatOtherBrokersWouldNotTrust() {
        // Given
        Map<String, String> renewed = Map.of(PREFIX + "location", file("renewed"));
        // When
        ApiException refusal =
                assertThrows(ApiException.class, () -> change(BETWEEN_BROKERS + file("present"), renewed));
        // Then
        assertTrue(refusal.getMessage().startsWith("Other brokers would not accept"), refusal.getMessage());
        assertDoesNotThrow(() -> change(BETWEEN_BROKERS + file("renewed"), renewed));
    }

    @Test
    void shouldChangeTheAuthorityOnlyAfterItIsTrusted() throws IOException, GeneralSecurityException {
        // Given
        String both = trustStoreOf("present", "renewed");
        Map<String, String> atOnce = Map.of(PREFIX + "location", file("renewed"), TRUST_STORE, both);
        Map<String, String> withoutOld = Map.of(PREFIX + "location", file("renewed"), TRUST_STORE, file("renewed"));
        // When
        List<ApiException> refusals = List.of(
                assertThrows(ApiException.class, () -> change(BETWEEN_BROKERS + file("present"), atOnce)),
                assertThrows(ApiException.class, () -> change(BETWEEN_BROKERS + both, withoutOld)));
        // Then
        refusals.forEach(refusal ->
                assertTrue(refusal.getMessage().startsWith("This broker could no longer"), refusal.getMessage()));
        assertDoesNotThrow(() -> change(BETWEEN_BROKERS + file("present"), Map.of(TRUST_STORE, both)));
        assertDoesNotThrow(() -> change(BETWEEN_BROKERS + both, Map.of(PREFIX + "location", file("renewed"))));
    }

    private static String trustStoreOf(String... names) throws IOException, GeneralSecurityException {
        char[] password = "store-password".toCharArray();
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        for (String name : names) {
            trusted.setCertificateEntry(
                    name, KeyStore.getInstance(new File(file(name)), password).getCertificate("mykey"));
        }
        try (OutputStream out = Files.newOutputStream(Path.of(file("trusted")))) {
            trusted.store(out, password);
        }
        return file("trusted");
    }

    @Test
    void shouldRefuseACertificateWithTheWrongKey() throws IOException, GeneralSecurityException {
        // Given
        char[] password = "store-password".toCharArray();
        KeyStore store = KeyStore.getInstance(new File(file("renewed")), password);
        PrivateKey other = KeyPairGenerator.getInstance("EC").generateKeyPair().getPrivate();
        store.setKeyEntry("mykey", other, password, store.getCertificateChain("mykey"));
        try (OutputStream out = Files.newOutputStream(Path.of(file("mixed")))) {
            store.store(out, password);
        }
        // When, then
        assertEquals(
                "The listener SSL cannot use these TLS settings: The private key does not belong to the certificate",
                refusal(Map.of(PREFIX + "location", file("mixed"))));
    }
}
