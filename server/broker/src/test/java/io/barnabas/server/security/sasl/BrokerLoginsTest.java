package io.barnabas.server.security.sasl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.config.ConfigException;
import io.barnabas.common.security.SaslLogins;
import io.barnabas.common.security.jaas.JaasConfig;
import io.barnabas.server.config.KafkaConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BrokerLoginsTest {
    private static final String PLAIN = SaslLogins.module("PLAIN") + " required from=";

    @BeforeEach
    void writeFile(@TempDir Path folder) throws IOException {
        String sections = "KafkaServer { " + PLAIN + "common; };"
                + " internal.KafkaServer { " + PLAIN + "own; };"
                + " twice.KafkaServer { " + PLAIN + "first; " + PLAIN + "second; };"
                + " external.KafkaServer { com.example.Directory required; };";
        Path file = Files.writeString(folder.resolve("jaas.conf"), sections);
        System.setProperty(JaasConfig.FILE_PROPERTY, file.toString());
    }

    @AfterEach
    void forgetFile() {
        System.clearProperty(JaasConfig.FILE_PROPERTY);
    }

    private static String source(String listener, String key) {
        KafkaConfig config = KafkaConfig.of(Map.of("zookeeper.connect", "zk:2181", key, PLAIN + "setting;"));
        return new BrokerLogins(config, listener).required("PLAIN").option("from");
    }

    @Test
    void shouldSearchThePrefixedSettingThenTheOwnSectionThenTheCommonOne() {
        assertEquals("setting", source("INTERNAL", "listener.name.internal.plain.sasl.jaas.config"));
        assertEquals("own", source("INTERNAL", "sasl.jaas.config"));
        assertEquals("common", source("OTHER", "sasl.jaas.config"));
    }

    @Test
    void shouldNotIgnoreASecondEntryOfAModule() {
        ConfigException refusal = assertThrows(ConfigException.class, () -> source("TWICE", "sasl.jaas.config"));
        assertTrue(refusal.getMessage().contains("more than once"), refusal.getMessage());
    }

    @Test
    void shouldNotUseTheCommonSectionIfTheListenerHasItsOwn() {
        // When
        ConfigException refusal = assertThrows(ConfigException.class, () -> source("EXTERNAL", "sasl.jaas.config"));
        // Then
        assertTrue(refusal.getMessage().contains("com.example.Directory"), refusal.getMessage());
    }
}
