package io.barnabas.server.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.config.ConfigException;
import io.barnabas.server.config.keys.BarnabasConfigs;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HttpListenerConfigTest {
    private static KafkaConfig config(String listener) {
        return KafkaConfig.of(Map.of(
                "zookeeper.connect",
                "zk:2181",
                "listeners",
                "PLAINTEXT://:9092,SASL_PLAINTEXT://:9093,SECURE://:9094,SSL://:9095",
                "listener.security.protocol.map",
                "PLAINTEXT:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT,SECURE:SASL_SSL,SSL:SSL",
                BarnabasConfigs.HTTP_LISTENER.name(),
                listener));
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1:8090, 127.0.0.1, 8090, ''",
        "[::1]:0, ::1, 0, ''",
        ":8090, '', 8090, ''",
        "plaintext://broker-1.example.com:65535, broker-1.example.com, 65535, PLAINTEXT",
        "SSL://[::]:8090, ::, 8090, SSL",
    })
    void shouldReadAddressAndProtection(String text, String host, int port, String securedLike) {
        assertEquals(new HttpListenerConfig(host, port, securedLike), HttpListenerConfig.of(config(text)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"8090", "127.0.0.1", "127.0.0.1:65536", "http://127.0.0.1:8090", "a b:1", "::1:8090"})
    void shouldRefuseToStartWithAnotherForm(String text) {
        String message = assertThrows(ConfigException.class, () -> config(text)).getMessage();
        assertTrue(message.contains(BarnabasConfigs.HTTP_LISTENER.name()) && message.contains("host:port"), message);
    }

    @ParameterizedTest
    @CsvSource({"'', ''", "/, ''", "/kafka, /kafka", "/tools/kafka-1/, /tools/kafka-1"})
    void shouldReadAPathPrefix(String text, String expected) {
        assertEquals(expected, HttpListenerConfig.pathPrefix(config(BarnabasConfigs.HTTP_PATH_PREFIX.name(), text)));
    }

    @ParameterizedTest
    @CsvSource({
        "barnabas.http.path.prefix, kafka",
        "barnabas.http.path.prefix, //evil.example.com",
        "barnabas.http.path.prefix, /a/../b",
        "barnabas.http.path.prefix, /a\"b",
        "barnabas.http.sign.out.path, //evil.example.com",
        "barnabas.http.sign.out.path, https://kafka.example.com/oauth2/sign_out",
        "barnabas.http.host.names, *",
        "barnabas.http.host.names, 'a,b:443'",
        "barnabas.http.host.names, https://kafka.example.com",
    })
    void shouldRefuseToStartWithInvalidSettingsForAProxy(String key, String value) {
        String message =
                assertThrows(ConfigException.class, () -> config(key, value)).getMessage();
        assertTrue(message.contains(key), message);
    }

    private static KafkaConfig config(String key, String value) {
        return KafkaConfig.of(
                Map.of("zookeeper.connect", "zk:2181", BarnabasConfigs.HTTP_LISTENER.name(), ":8090", key, value));
    }

    @Test
    void shouldAcceptThatThereIsNone() {
        assertEquals("", config("").get(BarnabasConfigs.HTTP_LISTENER));
    }
}
