package io.barnabas.server.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.common.config.ConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Dynamic settings can use the built-in configuration providers, but no plugins. */
class StoredProvidersTest {
    private static final String PROVIDER = "org.apache.kafka.common.config.provider.DirectoryConfigProvider";

    @TempDir
    Path folder;

    private String variable() throws IOException {
        Files.writeString(folder.resolve("secret"), "4711");
        return "${dir:" + folder + ":secret}";
    }

    @Test
    void shouldUseABuiltInProviderOfTheFileOrOfTheChange() throws IOException {
        BrokerConfigs withProvider =
                BrokerConfigs.of(Configs.config("config.providers=dir;config.providers.dir.class=" + PROVIDER));
        Map<String, String> complete = Map.of(
                "config.providers", "dir", "config.providers.dir.class", PROVIDER, "max.connections", variable());

        assertEquals(
                4711,
                withProvider
                        .withBrokerOverrides(Map.of("max.connections", variable()))
                        .effective()
                        .value("max.connections"));
        assertEquals(
                4711,
                BrokerConfigs.of(Configs.config("broker.id=1"))
                        .withDefaultOverrides(complete)
                        .effective()
                        .value("max.connections"));
    }

    @Test
    void shouldRefuseAPluginAndNotLoadTheOneOfTheFileAgain() throws IOException {
        BrokerConfigs configs = BrokerConfigs.of(Configs.config("broker.id=1")
                .with(Map.of("config.providers", "dir", "config.providers.dir.class", "com.example.Vault")));
        Map<String, String> change = Map.of("max.connections", variable());

        assertEquals(
                5,
                configs.withBrokerOverrides(Map.of("max.connections", "5"))
                        .effective()
                        .value("max.connections"));
        assertEquals(
                "max.connections uses the configuration provider com.example.Vault. Only server.properties can use a provider that is a plugin.",
                assertThrows(ConfigException.class, () -> configs.withBrokerOverrides(change))
                        .getMessage());
        assertThrows(
                ConfigException.class,
                () -> configs.withDefaultOverrides(Map.of("config.providers.dir.class", "com.example.Other")));
    }
}
