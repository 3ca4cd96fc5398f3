package io.barnabas.server.security.listener;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.security.tls.Handshake;
import io.barnabas.common.security.tls.TlsContext;
import io.barnabas.server.config.KafkaConfig;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStore.PrivateKeyEntry;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** {@code scripts/test-certificates} makes the certificates. Each is signed with its own key. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Symbolic links need a privilege")
class CertificateReloadTest {
    private static final char[] PASSWORD = "secret".toCharArray();
    private static final PrivateKeyEntry PRESENT = read("server/network/localhost.p12");
    private static final PrivateKeyEntry RENEWED = read("common/security/tls/localhost.p12");
    private static final PrivateKeyEntry FOREIGN = read("common/security/tls/elsewhere.p12");

    @TempDir
    private Path folder;

    private BrokerSecurity security;

    private static PrivateKeyEntry read(String name) {
        try (InputStream file = CertificateReloadTest.class.getResourceAsStream("/io/barnabas/" + name)) {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(file, PASSWORD);
            String alias = store.aliases().nextElement();
            return (PrivateKeyEntry) store.getEntry(alias, new KeyStore.PasswordProtection(PASSWORD));
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private Path write(PrivateKeyEntry... entries) throws Exception {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        for (PrivateKeyEntry entry : entries) {
            store.setEntry("key" + store.size(), entry, new KeyStore.PasswordProtection(PASSWORD));
        }
        Path file = Files.createTempFile(folder, "store", ".jks");
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, PASSWORD);
        }
        return file;
    }

    private void start(PrivateKeyEntry... trusted) throws Exception {
        Path link = Files.createSymbolicLink(folder.resolve("current"), write(PRESENT));
        KafkaConfig config = KafkaConfig.of(Map.of(
                "zookeeper.connect", "zk:2181",
                "listeners", "INTERNAL://:1,EXTERNAL://:2,CONTROL://:3",
                "listener.security.protocol.map", "INTERNAL:SSL,EXTERNAL:SSL,CONTROL:SSL",
                "inter.broker.listener.name", "INTERNAL",
                "control.plane.listener.name", "CONTROL",
                "ssl.client.auth", "required",
                "ssl.keystore.location", link.toString(),
                "ssl.keystore.password", "secret",
                "ssl.truststore.location", write(trusted).toString(),
                "ssl.truststore.password", "secret"));
        security = new BrokerSecurity(config, (mechanism, name, isToken) -> null);
    }

    private void switchTo(Path file) throws IOException {
        Files.delete(folder.resolve("current"));
        Files.createSymbolicLink(folder.resolve("current"), file);
        security.renewCertificates(System.currentTimeMillis());
    }

    private void assertUses(PrivateKeyEntry expected, String listener) {
        TlsContext tls = security.listener(listener).tls();
        assertEquals(List.of(expected.getCertificate()), tls.ownCertificates());
    }

    private void assertLinksUse(PrivateKeyEntry expected) throws SSLException {
        for (String listener : List.of("INTERNAL", "CONTROL")) {
            SSLEngine server = security.listener(listener).tls().newServerEngine();
            Handshake.between(security.link(listener).newEngine("localhost", 1), server);
            assertEquals(expected.getCertificate(), server.getSession().getPeerCertificates()[0]);
        }
    }

    @Test
    void shouldFollowASwitchedSymbolicLink() throws Exception {
        // Given
        start(PRESENT, RENEWED);
        // When
        switchTo(write(RENEWED));
        // Then
        assertUses(RENEWED, "INTERNAL");
        assertUses(RENEWED, "EXTERNAL");
        assertLinksUse(RENEWED);
    }

    @Test
    void shouldRefuseAHalfWrittenFile() throws Exception {
        // Given
        start(PRESENT, RENEWED);
        Path file = write(RENEWED);
        // When
        switchTo(Files.write(file, Arrays.copyOf(Files.readAllBytes(file), 200)));
        // Then
        assertUses(PRESENT, "EXTERNAL");
        assertLinksUse(PRESENT);
    }

    @Test
    void shouldRefuseACertificateThatBrokersDoNotTrust() throws Exception {
        // Given
        start(PRESENT);
        // When
        switchTo(write(RENEWED));
        // Then
        assertUses(PRESENT, "INTERNAL");
        assertLinksUse(PRESENT);
    }

    @Test
    void shouldRefuseACertificateWithAnotherName() throws Exception {
        // Given
        start(PRESENT, FOREIGN);
        // When
        switchTo(write(FOREIGN));
        // Then
        assertUses(PRESENT, "EXTERNAL");
        assertLinksUse(PRESENT);
    }

    @Test
    void shouldRefuseACertificateWithTheWrongKey() throws Exception {
        // Given
        start(PRESENT, RENEWED);
        // When
        switchTo(write(new PrivateKeyEntry(PRESENT.getPrivateKey(), RENEWED.getCertificateChain())));
        // Then
        assertUses(PRESENT, "EXTERNAL");
    }

    @Test
    void shouldRefuseAKeyStoreWithoutAKey() throws Exception {
        // Given
        start(PRESENT);
        // When
        switchTo(write());
        // Then
        assertUses(PRESENT, "EXTERNAL");
    }
}
