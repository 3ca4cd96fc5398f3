package io.barnabas.console.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.security.tls.TestCertificates;
import io.barnabas.common.security.tls.TestCertificates.Format;
import io.barnabas.server.config.HttpListenerConfig;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.security.listener.BrokerSecurity;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class ListenerChoiceTest {
    private static Path keyStore;

    @BeforeAll
    static void issueCertificate(@TempDir Path dir) throws Exception {
        keyStore = new TestCertificates(dir)
                .issue("broker", "CN=broker", "localhost")
                .keyStore("broker", Format.PEM);
    }

    /** The first listener is that of the brokers. All are on a loopback address. */
    @ParameterizedTest
    @CsvSource({
        "OPEN, 127.0.0.1:0, OPEN",
        "OPEN TLS, 127.0.0.1:0, TLS",
        "TLS OPEN, 127.0.0.1:0, OPEN",
        "SASL, 0.0.0.0:0, SASL",
        "TLS MTLS, 127.0.0.1:0, MTLS",
        "TLS SASL, 127.0.0.1:0, SASL",
        "MTLS SASL, 127.0.0.1:0, SASL",
        "MTLS SASL, 0.0.0.0:0, off",
        "OPEN OPTIONAL SASL, 127.0.0.1:0, SASL",
        "MTLS OPEN, 127.0.0.1:0, off",
        "OPEN MTLS SASL, 127.0.0.1:0, off",
        "OPEN MTLS SASL, mtls://127.0.0.1:0, MTLS",
        "OPEN, 0.0.0.0:0, off",
        "OPEN, OPEN://0.0.0.0:0, OPEN",
    })
    void shouldNotGiveMoreAccessThanTheListenersForClients(String names, String http, String expected) {
        // Given
        KafkaConfig config = config(List.of(names.split(" ")), http);
        BrokerSecurity security = new BrokerSecurity(config, (mechanism, name, isToken) -> null);

        // When
        ListenerChoice choice =
                new ListenerChoice(HttpListenerConfig.of(config), config.listeners(), security::allListeners);

        // Then
        String problem = choice.problem();
        assertEquals(expected, problem == null ? choice.name() : "off");
        assertTrue(problem == null || problem.contains("barnabas.http.listener=LISTENER://"), problem);
    }

    private static KafkaConfig config(List<String> names, String http) {
        List<String> listeners = new ArrayList<>();
        names.forEach(name -> listeners.add(name + "://127.0.0.1:" + (9092 + listeners.size())));
        Map<String, String> settings = new HashMap<>(Map.of(
                "zookeeper.connect", "zk:2181",
                "barnabas.http.listener", http,
                "listeners", String.join(",", listeners),
                "inter.broker.listener.name", names.get(0),
                "listener.security.protocol.map", "OPEN:PLAINTEXT,TLS:SSL,OPTIONAL:SSL,MTLS:SSL,SASL:SASL_PLAINTEXT",
                "sasl.enabled.mechanisms", "PLAIN",
                "sasl.mechanism.inter.broker.protocol", "PLAIN"));
        settings.put("ssl.keystore.type", "PEM");
        settings.put("ssl.keystore.location", keyStore.toString());
        settings.put("ssl.truststore.type", "PEM");
        settings.put("ssl.truststore.location", keyStore.toString());
        settings.put("listener.name.mtls.ssl.client.auth", "required");
        settings.put("listener.name.optional.ssl.client.auth", "requested");
        settings.put(
                "listener.name.sasl.plain.sasl.jaas.config",
                "org.apache.kafka.common.security.plain.PlainLoginModule required username=a password=b user_a=b;");
        return KafkaConfig.of(settings);
    }
}
