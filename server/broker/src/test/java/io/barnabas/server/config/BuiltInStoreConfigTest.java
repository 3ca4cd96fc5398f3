package io.barnabas.server.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.storage.log.LogConfigKeys;
import io.barnabas.storage.tier.StoreSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BuiltInStoreConfigTest {
    private static final String SWITCH = "remote.log.storage.system.enable";
    /** {@code file:///}, and on Windows a drive. */
    private static final String ROOT = Path.of("/").toUri().toString();

    private final KafkaConfig plain = KafkaConfig.of(Map.of(
            "zookeeper.connect", "localhost:2181", "log.dirs", "/data/kafka", "offsets.topic.replication.factor", "1"));
    private final KafkaConfig tiered = plain.with(Map.of("barnabas.tier.url", ROOT + "data/kafka-tier"));

    @Test
    void shouldNeedOnlyTheUrl() {
        assertEquals(List.of(), tiered.refusals());
        assertEquals(List.of(), tiered.warnings());
        assertEquals(true, tiered.value(SWITCH));
        assertEquals("true", tiered.topicConfigDefaults().get(LogConfigKeys.REMOTE_STORAGE_SYSTEM_ENABLE));
        assertEquals(1, RemoteLogMetadataConfig.of(tiered).replicas());
        assertEquals(3, RemoteLogMetadataConfig.of(plain).replicas());
    }

    @Test
    void shouldTakeTheSettingsForApacheWithoutLoadingAPlugin() {
        KafkaConfig config = plain.with(Map.of(
                SWITCH,
                "true",
                "remote.log.storage.manager.class.name",
                StoreSettings.MANAGER_CLASS,
                "rsm.config.url",
                ROOT + "data/kafka-tier"));

        assertEquals(tiered.builtInStore(), config.builtInStore());
        assertEquals(List.of(), config.refusals());
        assertEquals(List.of(), PluginSetting.of(config));
    }

    @Test
    void shouldRefuseAUrlWithoutEffectOrInsideALogDirectory() {
        assertRefused(Map.of(SWITCH, "false"), "Remove one of these settings");
        assertRefused(Map.of("barnabas.tier.url", ROOT + "data/kafka"), "inside the log directory");
        assertRefused(Map.of("barnabas.tier.url", ROOT + "data/x/../kafka/tier"), "inside the log directory");
    }

    private void assertRefused(Map<String, String> changes, String reason) {
        List<String> refusals = tiered.with(changes).refusals();
        assertTrue(refusals.size() == 1 && refusals.get(0).contains(reason), refusals.toString());
    }
}
