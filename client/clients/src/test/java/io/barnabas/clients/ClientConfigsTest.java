package io.barnabas.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.concurrent.Backoff;
import io.barnabas.common.config.ConfigDef;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.config.ConfigKey;
import io.barnabas.common.config.ConfigType;
import io.barnabas.common.config.PluginAdapters;
import io.barnabas.common.message.MetadataResponseData;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseBroker;
import io.barnabas.common.security.ClientSecurity;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.junit.jupiter.api.Test;

class ClientConfigsTest {
    private static final long NOW_MS = 1_800_000_000_000L;

    /** Every shared duration set to the largest long. */
    private static Map<String, Object> longest() {
        List<ConfigKey<?>> keys = ClientConfigs.keys("", 30_000, -1, -1);
        Map<String, String> settings = new HashMap<>();
        for (ConfigKey<?> key : keys) {
            if (key.type() == ConfigType.LONG) {
                settings.put(key.name(), Long.toString(Long.MAX_VALUE));
            }
        }
        return ConfigDef.of(keys).parse(settings);
    }

    @Test
    void shouldKeepDeadlinesAheadOfTheClockWhenDurationsAreTheLargestLong() {
        // Given
        Map<String, Object> values = longest();

        // When
        ClientSettings settings = ClientConfigs.settings(values, 5);

        // Then
        long yearMs = TimeUnit.DAYS.toMillis(365);
        for (int failures = 1; failures < 100; failures++) {
            assertTrue(NOW_MS + settings.retryBackoff().afterFailures(failures, failures) > NOW_MS + yearMs);
            assertTrue(NOW_MS + settings.reconnectBackoff().afterFailures(failures, failures) > NOW_MS + yearMs);
        }
        assertTrue(NOW_MS + settings.connectTimeoutMs() > NOW_MS + yearMs);
        assertTrue(NOW_MS + settings.bootstrapTimeoutMs() > NOW_MS + yearMs);
    }

    @Test
    void shouldNotAskForMetadataAllTheTimeWhenItsAgeIsTheLargestLong() {
        // Given
        long maxAgeMs = ClientConfigs.durationMs(longest(), ClientConfigs.METADATA_MAX_AGE_MS);
        Metadata metadata = new Metadata(maxAgeMs, new Backoff(100, 1000), false, new ClientLogger(""));
        MetadataResponseData response = new MetadataResponseData();
        response.brokers().add(new MetadataResponseBroker().setHost("localhost"));

        // When
        metadata.onAttempt(NOW_MS);
        metadata.onResponse(response, 1, NOW_MS);

        // Then
        assertEquals(maxAgeMs, metadata.timeToUpdateMs(NOW_MS));
    }

    private static final org.apache.kafka.common.config.ConfigDef KAFKAS = AdminClientConfig.configDef();

    @Test
    void shouldHaveKafkasSecuritySettingsWithTheirTypesDefaultsAndRanges() {
        Set<String> missing = new TreeSet<>(KAFKAS.names());
        missing.removeIf(
                name -> !name.startsWith("ssl.") && !name.startsWith("sasl.") && !name.startsWith("security."));
        for (ConfigKey<?> key : SecurityConfigs.keys()) {
            org.apache.kafka.common.config.ConfigDef.ConfigKey kafkas =
                    KAFKAS.configKeys().get(key.name());
            assertEquals(kafkas.type.name(), key.type().name(), key.name());
            assertEquals(kafkas.importance.name(), key.importance().name(), key.name());
            assertEquals(
                    org.apache.kafka.common.config.ConfigDef.convertToString(kafkas.defaultValue, kafkas.type),
                    key.defaultText(),
                    key.name());
            missing.remove(key.name());
            // Kafka loads classes while it reads settings.
            if (key.type() != ConfigType.CLASS) {
                assertSameRange(key);
            }
        }
        assertEquals(Set.of(), missing);
    }

    private static void assertSameRange(ConfigKey<?> key) {
        for (String value : List.of(
                "-1",
                "0",
                "0.24",
                "0.26",
                "0.5",
                "1.0",
                "1.1",
                "900",
                "901",
                "3600",
                "3601",
                "70000",
                "",
                "true",
                "ssl",
                "Sasl_Ssl")) {
            assertEquals(
                    isAccepted(() -> KAFKAS.parse(Map.of(key.name(), value))),
                    isAccepted(() -> ConfigDef.of(List.of(key)).parse(Map.of(key.name(), value))),
                    () -> key.name() + "=" + value);
        }
    }

    private static boolean isAccepted(Runnable parsing) {
        try {
            parsing.run();
            return true;
        } catch (ConfigException | org.apache.kafka.common.config.ConfigException e) {
            return false;
        }
    }

    private static String refusal(Map<String, String> settings) {
        return assertThrows(ConfigException.class, () -> ClientConfigs.security(settings))
                .getMessage();
    }

    @Test
    void shouldSayWhyALoginPluginCannotRun() {
        for (String key : List.of(
                "sasl.login.class", "sasl.login.callback.handler.class", "sasl.client.callback.handler.class")) {
            Map<String, String> settings = new HashMap<>(Map.of(
                    "security.protocol", "SASL_SSL", "sasl.jaas.config", "org.acme.M required;", key, "org.acme.Mine"));
            assertTrue(refusal(settings).startsWith(key + " names the plugin org.acme.Mine, but GSSAPI works only"));
            settings.put("sasl.mechanism", "PLAIN");
            assertEquals(PluginAdapters.whyUnavailable(key, "org.acme.Mine"), refusal(settings));
        }
    }

    @Test
    void shouldLoadNoClassesOfOthers() {
        for (String key : List.of("ssl.engine.factory.class", "security.providers")) {
            String message = refusal(Map.of("security.protocol", "SASL_SSL", key, "org.acme.Mine"));
            assertTrue(message.startsWith("Invalid value org.acme.Mine for configuration " + key), message);
        }
        String jaas = refusal(Map.of(
                "security.protocol",
                "SASL_SSL",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                "org.acme.M required;"));
        assertEquals(PluginAdapters.whyUnavailable("The JAAS configuration", "org.acme.M"), jaas);
        String mechanism = refusal(Map.of(
                "security.protocol", "SASL_SSL", "sasl.mechanism", "ACME", "sasl.jaas.config", "org.acme.M required;"));
        assertTrue(mechanism.startsWith("SASL mechanism ACME is not supported. Supported are GSSAPI,"), mechanism);
    }

    @Test
    void shouldIgnoreSecuritySettingsWithoutTheProtocol() {
        assertSame(
                ClientSecurity.PLAINTEXT,
                ClientConfigs.security(
                        Map.of("ssl.truststore.location", "/none", "sasl.login.class", "org.acme.Mine")));
    }

    @Test
    void shouldNeedALogin() {
        assertTrue(refusal(Map.of("security.protocol", "SASL_PLAINTEXT"))
                .startsWith("Could not find a 'KafkaClient' entry in the JAAS configuration."));
    }
}
