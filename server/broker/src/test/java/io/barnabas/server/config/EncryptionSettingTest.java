package io.barnabas.server.config;

import static io.barnabas.server.config.Configs.config;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.config.ConfigException;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.storage.log.LogConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** {@code barnabas.encryption} as a setting of topics, and as their default. */
class EncryptionSettingTest {
    private static final String KEY = "barnabas.encryption";
    private static final String REQUIRED = "barnabas.encryption.required";
    private static final Map<String, String> ON = Map.of(KEY, "true");
    private static final Map<String, String> OFF = Map.of(KEY, "false");

    private final BrokerConfigs plain = BrokerConfigs.of(config("broker.id=0"));
    private final BrokerConfigs required = BrokerConfigs.of(
            plain.effective().with(Map.of(REQUIRED, "true", "barnabas.encryption.key.file", "master.key")));

    @Test
    void shouldEncryptTopicsByDefaultUnlessTheyOverrideIt() {
        // When
        BrokerConfigs configs = plain.withDefaultOverrides(ConfigChanges.replaceBroker(plain, 0, "", ON));

        // Then
        LogConfig defaults = LogConfig.of(configs.effective().topicConfigDefaults());
        assertTrue(defaults.withOverrides(Map.of()).encrypted());
        assertFalse(defaults.withOverrides(OFF).encrypted());
        assertTrue(TopicConfigs.brokerKeys().contains(KEY));
        assertEquals(List.of(), configs.effective().warnings());
        assertEquals("true", configs.describeDefaultOverrides().get(0).value());
    }

    @Test
    void shouldDescribeTheSettingOnlyIfItIsSet() {
        BrokerConfigs configs = plain.withDefaultOverrides(ON);
        assertEquals(Optional.empty(), describe(plain, Map.of()));
        assertEquals(Optional.of("true DYNAMIC_TOPIC_CONFIG"), describe(plain, ON));
        assertEquals(Optional.of("true DYNAMIC_DEFAULT_BROKER_CONFIG"), describe(configs, Map.of()));
        assertEquals(Optional.of("false DYNAMIC_TOPIC_CONFIG"), describe(configs, OFF));
    }

    private static Optional<String> describe(BrokerConfigs configs, Map<String, String> overrides) {
        return configs.describeTopic(overrides).stream()
                .filter(config -> config.name().equals(KEY))
                .map(config -> config.value() + " " + config.source())
                .findAny();
    }

    @Test
    void shouldRefuseOtherValuesThanTrueAndFalse() {
        TopicConfigs.validate(plain.effective(), ON);
        assertThrows(ApiException.class, () -> TopicConfigs.validate(plain.effective(), Map.of(KEY, "yes")));
        assertThrows(ApiException.class, () -> ConfigChanges.replaceBroker(plain, 0, "", Map.of(KEY, "yes")));
    }

    @Test
    void shouldRefuseTheSettingWhereNotAllBrokersShareIt() {
        List<String> messages = new ArrayList<>(List.of(
                assertThrows(ConfigException.class, () -> config(KEY + "=true")).getMessage(),
                assertThrows(ConfigException.class, () -> OfflineBrokerConfig.toStored(ON, false))
                        .getMessage(),
                assertThrows(ApiException.class, () -> ConfigChanges.replaceBroker(plain, 0, "0", ON))
                        .getMessage()));

        BrokerConfigs stored = plain.withStoredOverrides(ON, OFF, messages::add);

        assertEquals("true", stored.effective().topicConfigDefaults().get(KEY));
        assertEquals(4, messages.size());
        messages.forEach(message -> assertTrue(message.contains("kafka-encryption.sh"), message));
    }

    @Test
    void shouldEncryptEveryTopicIfThatIsRequiredWhateverZooKeeperHas() {
        Map<String, String> written = Map.of(KEY, "false", REQUIRED, "false");

        BrokerConfigs configs = required.withStoredOverrides(written, written, ignored -> {});

        LogConfig defaults = LogConfig.of(configs.effective().topicConfigDefaults());
        assertTrue(defaults.encrypted());
        assertTrue(defaults.withOverrides(Map.of()).encrypted());
        assertTrue(defaults.withOverrides(written).encrypted());
        assertTrue(describe(configs, written).orElseThrow().startsWith("true "));
    }

    @Test
    void shouldRefuseEveryRequestThatTurnsOffRequiredEncryption() {
        KafkaConfig config = required.effective();
        List<ConfigOp> off = List.of(new ConfigOp(KEY, ConfigOp.Type.SET, "false"));
        List<ConfigOp> delete = List.of(new ConfigOp(KEY, ConfigOp.Type.DELETE, null));

        for (Executable request : List.<Executable>of(
                () -> TopicConfigs.validate(config, OFF),
                () -> ConfigChanges.replaceTopic(config, "t", Map.of(), OFF),
                () -> ConfigChanges.alterTopic(config, "t", OFF, off),
                () -> ConfigChanges.replaceBroker(required, 0, "", OFF),
                () -> ConfigChanges.alterBroker(required, 0, "", ON, off),
                () -> ConfigChanges.alterBroker(required, 0, "", ON, delete),
                () -> ConfigChanges.replaceBroker(required, 0, "", Map.of(REQUIRED, "false")),
                () -> ConfigChanges.replaceTopic(config, "t", Map.of(), Map.of(REQUIRED, "false")))) {
            String message = assertThrows(ApiException.class, request).getMessage();
            assertTrue(message.contains(REQUIRED), message);
        }

        assertEquals(Map.of(), ConfigChanges.alterTopic(config, "t", OFF, delete));
        assertEquals(ON, ConfigChanges.replaceTopic(config, "t", Map.of(), ON));
        assertEquals(Map.of(), ConfigChanges.replaceBroker(required, 0, "", Map.of()));
    }

    @Test
    void shouldNotStartIfEncryptionIsRequiredWithoutAMasterKey() {
        assertEquals(List.of(), required.effective().refusals());
        assertTrue(config(REQUIRED + "=true").refusals().toString().contains("barnabas.encryption.key.file"));
    }
}
