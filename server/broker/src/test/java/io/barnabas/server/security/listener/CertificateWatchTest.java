package io.barnabas.server.security.listener;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.config.ConfigException;
import io.barnabas.common.security.SaslLogins;
import io.barnabas.common.security.tls.ExpiryLog;
import io.barnabas.common.security.tls.TestCertificates;
import io.barnabas.common.security.tls.TestCertificates.Format;
import io.barnabas.common.security.tls.WatchedCertificate;
import io.barnabas.server.config.KafkaConfig;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.log4j.Level;
import org.apache.log4j.Logger;
import org.apache.log4j.PatternLayout;
import org.apache.log4j.WriterAppender;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertificateWatchTest {
    private static final Instant START = Instant.parse("2025-01-01T00:00:00Z");

    private TestCertificates authority;
    private List<WatchedCertificate> served;

    @BeforeEach
    void makeAuthority(@TempDir Path dir) throws Exception {
        authority = new TestCertificates(dir);
    }

    private List<WatchedCertificate> issue(Instant from, Duration lifetime) throws Exception {
        authority.issue("own", from, from.plus(lifetime));
        return List.of(new WatchedCertificate("listener A", authority.certificate("own"), false));
    }

    private static long warningsAt(CertificateWatch watch, Instant time) {
        StringWriter log = new StringWriter();
        WriterAppender appender = new WriterAppender(new PatternLayout("%m%n"), log);
        Logger logger = Logger.getLogger(ExpiryLog.class);
        logger.setLevel(Level.WARN);
        logger.addAppender(appender);
        try {
            watch.check(time.toEpochMilli());
        } finally {
            logger.removeAppender(appender);
            logger.setLevel(null);
        }
        return log.toString().lines().count();
    }

    @Test
    void shouldWarnDailyAndAtTheExpiry() throws Exception {
        // Given
        served = issue(START, Duration.ofDays(365));
        Instant end = START.plus(Duration.ofDays(365));
        CertificateWatch watch = new CertificateWatch(() -> served, List.of(), Runnable::run);
        // When, then
        assertEquals(0, warningsAt(watch, end.minus(Duration.ofDays(31))));
        assertEquals(1, warningsAt(watch, end.minus(Duration.ofHours(25))));
        assertEquals(0, warningsAt(watch, end.minus(Duration.ofHours(2))));
        assertEquals(1, warningsAt(watch, end.minus(Duration.ofHours(1))));
        assertEquals(1, warningsAt(watch, end.plusSeconds(1)));
    }

    @Test
    void shouldNotWarnOfAServerThatRenewsAShortLivedCertificateOnTime() throws Exception {
        // Given a certificate that lives for less than the usual time between two reads
        CertificateWatch watch = new CertificateWatch(List::of, List.of(() -> served), Runnable::run);
        // When, then
        for (int second = 0; second < 900; second += 10) {
            if (second % 200 == 0) {
                served = issue(START.plusSeconds(second), Duration.ofMinutes(5));
            }
            assertEquals(0, warningsAt(watch, START.plusSeconds(second)), "second " + second);
        }
        assertEquals(1, warningsAt(watch, START.plusSeconds(1090)), "the last renewal is missed");
    }

    @Test
    void shouldStartNoReadWhileOneHangs() {
        // Given
        List<Runnable> reads = new ArrayList<>();
        CertificateWatch watch = new CertificateWatch(List::of, List.of(List::of), reads::add);
        // When
        watch.check(START.toEpochMilli());
        watch.check(START.plus(Duration.ofDays(1)).toEpochMilli());
        // Then
        assertEquals(1, reads.size());
    }

    @Test
    void shouldWatchTheOtherCertificatesIfAStoreCannotBeRead() throws Exception {
        // Given
        served = issue(START, Duration.ofDays(1));
        Supplier<List<WatchedCertificate>> failing = () -> {
            throw new ConfigException("unreadable");
        };
        CertificateWatch watch = new CertificateWatch(List::of, List.of(failing, () -> served), Runnable::run);
        // When
        watch.check(START.toEpochMilli());
        // Then
        assertEquals(served, watch.all());
    }

    @Test
    void shouldWatchTheClientCertificateForTheOAuthProvider() throws Exception {
        // Given
        Path file = authority.issue("client", "CN=broker").keyStore("client", Format.PEM);
        KafkaConfig config = KafkaConfig.of(Map.of(
                "zookeeper.connect", "zk:2181",
                "listeners", "PLAINTEXT://:9092,SASL_PLAINTEXT://:9093",
                "listener.name.sasl_plaintext.oauthbearer.sasl.jaas.config",
                        SaslLogins.module("OAUTHBEARER") + " required ssl.keystore.type=PEM ssl.keystore.location=\""
                                + file.toString().replace('\\', '/') + "\";"));
        CertificateWatch watch = new CertificateWatch(config, List::of, Runnable::run);
        // When
        watch.check(START.toEpochMilli());
        // Then
        assertEquals(
                new WatchedCertificate(
                        "the broker's connection to the OAuth provider", authority.certificate("client"), false),
                watch.all().get(0));
    }

    @Test
    void shouldWatchTheClientCertificateForTheSchemaRegistry() throws Exception {
        // Given
        Path file = authority.issue("client", "CN=broker").keyStore("client", Format.PEM);
        KafkaConfig config = KafkaConfig.of(Map.of(
                "zookeeper.connect", "zk:2181",
                "confluent.schema.registry.url", "https://registry:8081",
                "confluent.ssl.keystore.type", "PEM",
                "confluent.ssl.keystore.location", file.toString()));
        CertificateWatch watch = new CertificateWatch(config, List::of, Runnable::run);
        // When
        watch.check(START.toEpochMilli());
        // Then
        assertEquals(
                new WatchedCertificate(
                        "the broker's connection to the schema registry", authority.certificate("client"), false),
                watch.all().get(0));
    }
}
