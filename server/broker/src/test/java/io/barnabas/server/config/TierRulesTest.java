package io.barnabas.server.config;

import static io.barnabas.server.config.Configs.config;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TierRulesTest {
    private static final String KEY = "remote.storage.enable";
    private static final String TIERING =
            "remote.log.storage.system.enable=true;remote.log.storage.manager.class.name=a.B";
    private static final KafkaConfig CONFIG = config(TIERING);
    private static final Map<String, String> ON = Map.of(KEY, " TRUE");

    private static Map<String, String> alter(
            Map<String, String> current, ConfigOp.Type type, String name, String value) {
        return ConfigChanges.alterTopic(CONFIG, "t", current, List.of(new ConfigOp(name, type, value)));
    }

    private static List<String> refusals(String settings) {
        List<String> refusals = new ArrayList<>();
        TierRules.addRefusals(config(settings), refusals);
        return refusals;
    }

    @Test
    void shouldRefuseEachWayToTurnTieringOffOnABrokerWithoutAStore() {
        KafkaConfig plain = config("");
        for (Executable change : List.<Executable>of(
                () -> ConfigChanges.alterTopic(plain, "t", ON, List.of(new ConfigOp(KEY, ConfigOp.Type.SET, "false"))),
                () -> ConfigChanges.alterTopic(plain, "t", ON, List.of(new ConfigOp(KEY, ConfigOp.Type.DELETE, null))),
                () -> ConfigChanges.replaceTopic(plain, "t", ON, Map.of(KEY, "false")),
                () -> ConfigChanges.replaceTopic(plain, "t", ON, Map.of("retention.ms", "5")),
                () -> ConfigChanges.replaceTopic(plain, "t", ON, Map.of()))) {
            ApiException refusal = assertThrows(ApiException.class, change);

            assertEquals(Errors.INVALID_CONFIG, refusal.error());
            assertTrue(refusal.getMessage().startsWith("Tiered storage cannot be turned off"), refusal.getMessage());
        }
    }

    @Test
    void shouldLeaveSwitchingOffToTheTierOnABrokerWithAStore() {
        assertEquals(Map.of(), alter(ON, ConfigOp.Type.DELETE, KEY, null));
        assertEquals(Map.of(), ConfigChanges.replaceTopic(CONFIG, "t", ON, Map.of()));
    }

    @ParameterizedTest
    @CsvSource({"retention.ms", "retention.bytes"})
    void shouldDisableCopiesOnlyIfTheLocalRetentionIsTheTotal(String total) {
        Function<String, Map<String, String>> disable = local -> alter(
                Map.of(KEY, "true", total, "500", "local." + total, local),
                ConfigOp.Type.SET,
                "remote.log.copy.disable",
                "true");

        assertEquals(4, disable.apply("-2").size());
        assertEquals(4, disable.apply("500").size());
        assertEquals(
                Errors.INVALID_CONFIG,
                assertThrows(ApiException.class, () -> disable.apply("499")).error());
    }

    @Test
    void shouldTurnTieringOnLaterAndChangeOtherSettings() {
        assertEquals(Map.of(KEY, "true"), alter(Map.of(KEY, "false"), ConfigOp.Type.SET, KEY, "true"));
        assertEquals(Map.of(), alter(Map.of(KEY, "false"), ConfigOp.Type.DELETE, KEY, null));
        assertEquals(2, alter(ON, ConfigOp.Type.SET, "local.retention.ms", "5").size());
        assertEquals(Map.of(KEY, "true"), ConfigChanges.replaceTopic(CONFIG, "t", ON, Map.of(KEY, "true")));
    }

    @Test
    void shouldRefuseCompactionAndTieringInEitherOrder() {
        for (Executable change : List.<Executable>of(
                () -> alter(ON, ConfigOp.Type.APPEND, "cleanup.policy", "compact"),
                () -> alter(Map.of("cleanup.policy", "compact"), ConfigOp.Type.SET, KEY, "true"))) {
            assertEquals(
                    Errors.INVALID_CONFIG,
                    assertThrows(ApiException.class, change).error());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "remote.log.metadata.manager.class.name=a.C, remote.log.metadata.manager.class.name=a.C is not supported",
        "rlmm.config.remote.log.metadata.topic.num.partitions=0, between 1 and",
        "barnabas.encryption.required=true, barnabas.encryption.required=true does not work with tiered storage",
        "inter.broker.protocol.version=3.4, 3.5 or newer",
        "log.local.retention.ms=-1, must not be -1 as log.retention.ms",
        "log.retention.bytes=5;log.local.retention.bytes=6, not be more than log.retention.bytes"
    })
    void shouldRefuseAStartOnlyWithTiering(String setting, String expected) {
        List<String> refusals = refusals(TIERING + ";" + setting);

        assertEquals(1, refusals.size());
        assertTrue(refusals.get(0).contains(expected), refusals.get(0));
        assertEquals(List.of(), refusals(setting));
    }

    @Test
    void shouldStartWithApachesMetadataManagerAndProtocol35() {
        String manager = "org.apache.kafka.server.log.remote.metadata.storage.TopicBasedRemoteLogMetadataManager";

        assertEquals(
                List.of(),
                refusals(TIERING + ";inter.broker.protocol.version=3.5;remote.log.metadata.manager.class.name="
                        + manager));
    }

    @Test
    void shouldShowNoValueOfTheStoresOrTheMetadataManagersSettings() {
        KafkaConfig config = config(TIERING + ";rsm.config.bucket=swordfish;rlmm.config.user=swordfish");
        BrokerConfigs configs = BrokerConfigs.of(config).withDefaultOverrides(Map.of("rsm.config.other", "swordfish"));

        String shown = List.of(
                        configs.describeBroker(),
                        configs.describeDefaultOverrides(),
                        config.describeNonDefaults(),
                        config.warnings())
                .toString();

        assertTrue(shown.contains("rsm.config.bucket"));
        assertFalse(shown.contains("swordfish"));
    }
}
