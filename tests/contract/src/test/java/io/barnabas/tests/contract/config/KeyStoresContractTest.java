package io.barnabas.tests.contract.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.config.ConfigException;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.security.listener.BrokerSecurity;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.network.ChannelBuilders;
import org.apache.kafka.common.security.authenticator.CredentialCache;
import org.apache.kafka.common.utils.LogContext;
import org.apache.kafka.common.utils.Time;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import scala.jdk.javaapi.CollectionConverters;

/** A broker refuses the same key stores at its start as Apache Kafka's. Only the listener TESTED has TLS. */
@Tag("slow")
class KeyStoresContractTest {
    private static final String PASSWORD = "store-password";
    private static final String BETWEEN_BROKERS = "inter.broker.listener.name=TESTED";
    private static final String NO_STORE = "none";

    @TempDir
    private static Path dir;

    @BeforeAll
    static void writeStores() throws Exception {
        X509Bundle authority = authority("CN=authority");
        Instant past = Instant.now().minus(Duration.ofDays(10));
        Instant future = Instant.now().plus(Duration.ofDays(10));
        CertificateBuilder expired = broker().notBefore(past).notAfter(past.plusSeconds(1));
        X509Bundle pinned = expired.copy().setIsCertificateAuthority(true).buildSelfSigned();
        keyStore("good", broker().buildIssuedBy(authority));
        keyStore("untrusted", broker().buildIssuedBy(authority("CN=other")));
        keyStore("impostor", broker().buildIssuedBy(authority("CN=authority")));
        keyStore("expired", expired.buildIssuedBy(authority));
        keyStore("expired-but-pinned", pinned);
        keyStore(
                "future",
                broker().notBefore(future).notAfter(future.plusSeconds(1)).buildIssuedBy(authority));
        keyStore("server-only", broker().addExtendedKeyUsageServerAuth().buildIssuedBy(authority));
        keyStore("client-only", broker().addExtendedKeyUsageClientAuth().buildIssuedBy(authority));
        keyStore(
                "other-host",
                broker().subject("CN=elsewhere").addSanDnsName("elsewhere").buildIssuedBy(authority));
        KeyStore wrongKey = empty();
        wrongKey.setKeyEntry(
                "key",
                authority.getKeyPair().getPrivate(),
                PASSWORD.toCharArray(),
                broker().buildIssuedBy(authority).getCertificatePathWithRoot());
        write("wrong-key", wrongKey);
        write("empty", empty());
        KeyStore trusted = empty();
        trusted.setCertificateEntry("authority", authority.getCertificate());
        trusted.setCertificateEntry("pinned", pinned.getCertificate());
        write("trusted", trusted);
    }

    private static X509Bundle authority(String name) throws Exception {
        return new CertificateBuilder()
                .subject(name)
                .setIsCertificateAuthority(true)
                .buildSelfSigned();
    }

    private static CertificateBuilder broker() {
        return new CertificateBuilder().subject("CN=localhost");
    }

    private static KeyStore empty() throws Exception {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        return store;
    }

    private static void keyStore(String name, X509Bundle bundle) throws Exception {
        KeyStore store = empty();
        store.setKeyEntry(
                "key", bundle.getKeyPair().getPrivate(), PASSWORD.toCharArray(), bundle.getCertificatePathWithRoot());
        write(name, store);
    }

    private static void write(String name, KeyStore store) throws Exception {
        try (OutputStream out = Files.newOutputStream(dir.resolve(name))) {
            store.store(out, PASSWORD.toCharArray());
        }
    }

    /** @param more settings that are separated by semicolons */
    private static Map<String, String> settings(String keyStore, String trustStore, String more) {
        Map<String, String> settings = new HashMap<>(
                Map.of(
                        "zookeeper.connect", "localhost:2181",
                        "listeners", "PLAINTEXT://localhost:1,TESTED://localhost:2",
                        "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,TESTED:SSL",
                        "sasl.enabled.mechanisms", "PLAIN",
                        "sasl.mechanism.inter.broker.protocol", "PLAIN",
                        "listener.name.tested.plain.sasl.jaas.config",
                                "org.apache.kafka.common.security.plain.PlainLoginModule required username=a password=b user_a=b;"));
        Map.of("ssl.keystore", keyStore, "ssl.truststore", trustStore).forEach((prefix, name) -> {
            if (!name.equals(NO_STORE)) {
                settings.put(prefix + ".location", dir.resolve(name).toString());
                settings.put(prefix + ".password", PASSWORD);
            }
        });
        Stream.of(more.split(";")).map(each -> each.split("=", 2)).forEach(pair -> settings.put(pair[0], pair[1]));
        return settings;
    }

    /** Sets the listeners up with the arguments that Apache's {@code kafka.network.Processor} passes. */
    private static Optional<String> refusalOfApache(Map<String, String> settings) {
        var config = ApacheConfigs.config(settings);
        return ApacheConfigs.refusal(() -> CollectionConverters.asJava(config.listeners())
                .forEach(listener -> ChannelBuilders.serverChannelBuilder(
                                listener.listenerName(),
                                listener.listenerName().equals(config.interBrokerListenerName()),
                                listener.securityProtocol(),
                                config,
                                new CredentialCache(),
                                null,
                                Time.SYSTEM,
                                new LogContext(),
                                version -> null)
                        .close()));
    }

    private static Optional<String> refusal(Map<String, String> settings) {
        KafkaConfig config = KafkaConfig.of(settings);
        try {
            new BrokerSecurity(config, (mechanism, name, isToken) -> null);
            return Optional.empty();
        } catch (ConfigException e) {
            return Optional.of(e.getMessage());
        }
    }

    private static void assertSameVerdict(String keyStore, String trustStore, String more) {
        Map<String, String> settings = settings(keyStore, trustStore, more);
        Optional<String> apache = refusalOfApache(settings);
        Optional<String> ours = refusal(settings);
        assertEquals(apache.isPresent(), ours.isPresent(), keyStore + ", " + trustStore + ": " + apache + ", " + ours);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                BETWEEN_BROKERS,
                BETWEEN_BROKERS + ";ssl.client.auth=requested",
                BETWEEN_BROKERS + ";ssl.client.auth=required",
                BETWEEN_BROKERS + ";ssl.client.auth=required;ssl.enabled.protocols=TLSv1.2",
                BETWEEN_BROKERS + ";ssl.cipher.suites=TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
                BETWEEN_BROKERS
                        + ";ssl.client.auth=required;listener.security.protocol.map=PLAINTEXT:PLAINTEXT,TESTED:SASL_SSL",
                BETWEEN_BROKERS
                        + ";listener.name.tested.ssl.client.auth=required;listener.security.protocol.map=PLAINTEXT:PLAINTEXT,TESTED:SASL_SSL",
                "control.plane.listener.name=TESTED;ssl.client.auth=required",
                "ssl.client.auth=required"
            })
    void shouldRefuseExactlyTheStoresThatApacheRefuses(String more) {
        for (String keyStore : List.of(
                "good",
                "untrusted",
                "impostor",
                "expired",
                "expired-but-pinned",
                "future",
                "server-only",
                "client-only",
                "other-host",
                "wrong-key",
                "empty",
                "no-such-file",
                NO_STORE)) {
            assertSameVerdict(keyStore, "trusted", more);
        }
        assertSameVerdict("good", "empty", more);
        assertSameVerdict("good", NO_STORE, more);
    }

    @ParameterizedTest
    @CsvSource({
        "untrusted, The trust store lacks the authority",
        "expired, It has expired",
        "future, It is not valid yet",
        "client-only, does not permit use for TLS server authentication",
        "none, set ssl.keystore.location"
    })
    void shouldNameTheCause(String keyStore, String expected) {
        String message = refusal(settings(keyStore, "trusted", BETWEEN_BROKERS)).orElseThrow();

        assertTrue(message.contains(expected), message);
    }

    @Test
    void shouldWarnOfAListenerForClientsWithoutAKeyStore() {
        String more = "inter.broker.listener.name=PLAINTEXT";

        List<String> warnings =
                KafkaConfig.of(settings(NO_STORE, "trusted", more)).warnings();

        assertTrue(warnings.toString().contains("The listener TESTED has no certificate"), warnings::toString);
        assertEquals(
                List.of(), KafkaConfig.of(settings("good", "trusted", more)).warnings());
    }
}
