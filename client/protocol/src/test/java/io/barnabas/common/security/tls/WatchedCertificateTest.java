package io.barnabas.common.security.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.security.tls.TestCertificates.Format;
import java.io.ByteArrayInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WatchedCertificateTest {
    private static final Instant END = Instant.parse("2025-03-01T12:00:00Z");
    private static final Instant YEAR_BEFORE = END.minus(Duration.ofDays(365));
    private static final long DAY_BEFORE_MS = END.minus(Duration.ofDays(1)).toEpochMilli();

    @TempDir
    private Path dir;

    private TestCertificates root;

    @BeforeEach
    void makeRoot() throws Exception {
        root = new TestCertificates(dir);
    }

    private static KeyStore load(Path file) throws Exception {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(new ByteArrayInputStream(Files.readAllBytes(file)), TestCertificates.PASSWORD.toCharArray());
        return store;
    }

    private TestCertificates expiringAuthority(String folder) throws Exception {
        return root.intermediate(Files.createDirectory(dir.resolve(folder)), "CN=Issuing", YEAR_BEFORE, END)
                .issue("own", "CN=broker");
    }

    @ParameterizedTest
    @CsvSource({"P3650D, P30D", "P90D, P9D", "PT10H, PT1H"})
    void shouldBeDueInTheLastTenthOfItsLifetimeButAtMostFor30Days(Duration lifetime, Duration notice) throws Exception {
        // Given
        root.issue("own", END.minus(lifetime), END);
        List<WatchedCertificate> watched = WatchedCertificate.of("listener A", List.of(root.certificate("own")), null);
        long dueMs = END.minus(notice).toEpochMilli();

        // Then
        assertEquals(List.of(), WatchedCertificate.warnings(watched, dueMs - 1));
        assertEquals(
                List.of("The certificate CN=localhost of listener A expires on 2025-03-01 at 12:00:00 UTC."),
                WatchedCertificate.warnings(watched, dueMs));
    }

    @Test
    void shouldNameAnIntermediateAuthorityOnceForAllItsUses() throws Exception {
        // Given
        KeyStore keys = load(expiringAuthority("ca").keyStore("own", Format.JKS));
        List<WatchedCertificate> watched = new ArrayList<>(WatchedCertificate.ofStores("listener A", keys, null));
        watched.addAll(WatchedCertificate.ofStores("listener B", keys, null));

        // Then
        assertEquals(
                List.of("The CA certificate CN=Issuing in the chain of listener A and listener B expired on"
                        + " 2025-03-01 at 12:00:00 UTC."),
                WatchedCertificate.warnings(watched, END.toEpochMilli() + 1));
    }

    @Test
    void shouldWatchOnlyTheTrustedAuthorityThatHasIssuedTheChain() throws Exception {
        // Given two authorities with the same name, and a chain that lacks its authority
        TestCertificates issuer = expiringAuthority("used");
        KeyStore used = load(issuer.trustStore(Format.JKS));
        KeyStore unused = load(expiringAuthority("unused").trustStore(Format.JKS));
        var chain = List.of(issuer.certificate("own"));

        // Then
        assertEquals(List.of(), WatchedCertificate.warnings(WatchedCertificate.of("A", chain, unused), DAY_BEFORE_MS));
        assertEquals(
                List.of("The CA certificate CN=Issuing in the chain of A expires on 2025-03-01 at 12:00:00 UTC."),
                WatchedCertificate.warnings(WatchedCertificate.of("A", chain, used), DAY_BEFORE_MS));
    }
}
