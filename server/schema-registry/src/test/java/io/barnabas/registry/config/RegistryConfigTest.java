package io.barnabas.registry.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.config.ConfigException;
import io.barnabas.registry.election.Identity;
import io.barnabas.schema.CompatibilityLevel;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RegistryConfigTest {
    private static final String BROKERS = "kafkastore.bootstrap.servers";

    private static RegistryConfig config(String... namesAndValues) {
        Map<String, String> settings = new HashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            settings.put(namesAndValues[i], namesAndValues[i + 1]);
        }
        return new RegistryConfig(settings);
    }

    @Test
    void shouldBeReachableOnlyFromThisMachineByDefault() {
        List<Listener> listeners = config().listeners();
        assertEquals(List.of(new Listener(false, "127.0.0.1", 8081)), listeners);
        assertEquals(new Identity("http", "127.0.0.1", 8081, true), config().identity(listeners));
    }

    @Test
    void shouldReachOtherRegistriesByHttpsIfThereIsNothingElse() {
        RegistryConfig config = config("listeners", "https://127.0.0.1:443");
        assertEquals(new Identity("https", "127.0.0.1", 443, true), config.identity(config.listeners()));
    }

    @Test
    void shouldReadListeners() {
        RegistryConfig config = config(
                "listeners", "http://0.0.0.0:80, https://[::1]:443",
                "inter.instance.protocol", "https",
                "host.name", "registry.example.com",
                "leader.eligibility", "false");
        assertEquals(List.of(new Listener(false, "", 80), new Listener(true, "::1", 443)), config.listeners());
        assertFalse(config.listeners().get(0).isLocal());
        assertTrue(config.listeners().get(1).isLocal());
        assertEquals(new Identity("https", "registry.example.com", 443, false), config.identity(config.listeners()));
        for (String wrong : List.of("8081", "ftp://a:1", "http://a", "http://a:99999")) {
            assertThrows(ConfigException.class, () -> config("listeners", wrong).listeners(), wrong);
        }
    }

    @Test
    void shouldHandSettingsToTheKafkaClients() {
        // Given
        RegistryConfig config = config(
                BROKERS,
                "PLAINTEXT://a:1,SASL_SSL://b:2,c:3",
                "kafkastore.security.protocol",
                "SASL_SSL",
                "kafkastore.sasl.mechanism",
                "PLAIN",
                "kafkastore.sasl.mecanism",
                "PLAIN",
                "debug",
                "true");

        // Then
        assertEquals(
                Map.of(
                        "bootstrap.servers", "SASL_SSL://b:2,c:3",
                        "security.protocol", "SASL_SSL",
                        "sasl.mechanism", "PLAIN"),
                config.clientSettings());
        assertEquals(Set.of("debug", "kafkastore.sasl.mecanism"), config.unknown());
    }

    @Test
    void shouldSayWhatIsMissing() {
        assertTrue(assertThrows(ConfigException.class, () -> config().clientSettings())
                .getMessage()
                .contains(BROKERS));
        assertTrue(assertThrows(ConfigException.class, () -> config(BROKERS, "SSL://a:1")
                        .clientSettings())
                .getMessage()
                .contains("PLAINTEXT://"));
    }

    @Test
    void shouldPreferTheNewNames() {
        assertEquals(
                CompatibilityLevel.FULL,
                config("avro.compatibility.level", "none", "schema.compatibility.level", "full")
                        .compatibilityLevel());
        assertEquals(
                CompatibilityLevel.NONE,
                config("avro.compatibility.level", "none").compatibilityLevel());
        assertThrows(ConfigException.class, () -> config("avro.compatibility.level", "some")
                .compatibilityLevel());
    }

    @Test
    void shouldRefuseUnknownSettingsThatProtectSomething() {
        for (String name : List.of(
                "rest.servlet.initializor.classes",
                "confluent.schema.registry.authorizer.class",
                "listener.name.external.ssl.client.authentication",
                "ssl.engine.factory.class",
                "kafkastore.security.protocoll",
                "csrf.prevention.enable",
                "metadata.encoder.secret",
                "schema.providers.json.validate.defaults",
                "dos.filter.enabled")) {
            ConfigException failure = assertThrows(ConfigException.class, () -> config(name, "true"), name);
            assertTrue(failure.getMessage().contains(name), failure.getMessage());
            assertEquals(Set.of(name), config(name, "false").unknown());
        }
    }

    @Test
    void shouldAcceptUnknownSettingsThatOnlyLookLikeProtections() {
        for (String name :
                List.of("inter.instance.listener.name", "schema.search.default.limit", "subject.search.max.limit")) {
            assertEquals(Set.of(name), config(name, "1").unknown());
        }
    }

    @Test
    void shouldRefuseExtensions() {
        ConfigException failure = assertThrows(ConfigException.class, () -> config("resource.extension.class", "a.B"));
        assertTrue(failure.getMessage().contains("extensions"), failure.getMessage());
    }
}
