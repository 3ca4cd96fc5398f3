package io.barnabas.server.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.config.ConfigException;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.coordination.ConfigStore;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.server.config.keys.BarnabasConfigs;
import io.barnabas.server.config.keys.ReplicationConfigs;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class DynamicBrokerConfigTest {
    private static final ConfigEntity ALL = ConfigEntity.defaultBroker();
    private static final ConfigEntity MINE = ConfigEntity.broker(1);

    private final Store store = new Store();
    private final DynamicBrokerConfig dynamic = new DynamicBrokerConfig(
            1, BrokerConfigs.of(Configs.config("broker.id=1;num.replica.fetchers=1")), Runnable::run);

    /** A part of the broker that writes down what it was told. */
    private static final class Fetchers implements BrokerReconfigurable {
        private final List<Integer> notified = new ArrayList<>();

        @Override
        public Set<String> reconfigurableConfigs() {
            return Set.of("num.replica.fetchers");
        }

        @Override
        public void reconfigure(KafkaConfig before, KafkaConfig after) {
            notified.add(after.get(ReplicationConfigs.NUM_REPLICA_FETCHERS));
        }
    }

    @Test
    void shouldTellPartsOfTheBrokerWhatConcernsThem() {
        Fetchers fetchers = new Fetchers();
        dynamic.addReconfigurable(fetchers);
        dynamic.follow(store);

        store.change(ALL, Map.of("num.replica.fetchers", "2"));
        store.change(ALL, Map.of("num.replica.fetchers", "2", "message.max.bytes", "5"));
        store.change(MINE, Map.of("num.replica.fetchers", "3"));
        store.change(ALL, Map.of("num.replica.fetchers", "4"));
        store.change(MINE, Map.of());
        store.change(ConfigEntity.broker(2), Map.of("num.replica.fetchers", "9"));
        store.change(ConfigEntity.topic("1"), Map.of("num.replica.fetchers", "9"));

        assertEquals(List.of(2, 3, 4), fetchers.notified);
        assertEquals(4, dynamic.current().effective().get(ReplicationConfigs.NUM_REPLICA_FETCHERS));
    }

    @Test
    void shouldCatchUpWithWhatWasChangedWhileTheBrokerStarted() {
        store.configs.put(MINE, Map.of("num.replica.fetchers", "2"));
        Fetchers fetchers = new Fetchers();
        dynamic.addReconfigurable(fetchers);

        dynamic.follow(store);

        assertEquals(List.of(2), fetchers.notified);
    }

    @Test
    void shouldFindOutWhatItHasMissed() {
        // Given
        Fetchers fetchers = new Fetchers();
        dynamic.addReconfigurable(fetchers);
        dynamic.follow(store);

        // When
        store.configs.put(ALL, Map.of("num.replica.fetchers", "2"));
        store.listeners.forEach(ConfigStore.ConfigChangeListener::onMissedChanges);

        // Then
        assertEquals(List.of(2), fetchers.notified);
    }

    @Test
    void shouldGoOnWithTheRestWhenAPartFailsOrAValueIsWrong() {
        dynamic.addReconfigurable(new BrokerReconfigurable() {
            @Override
            public Set<String> reconfigurableConfigs() {
                return Set.of("num.replica.fetchers");
            }

            @Override
            public void reconfigure(KafkaConfig before, KafkaConfig after) {
                throw new IllegalStateException("cannot");
            }
        });
        Fetchers fetchers = new Fetchers();
        dynamic.addReconfigurable(fetchers);
        dynamic.follow(store);

        store.change(ALL, Map.of("num.replica.fetchers", "2", "message.max.bytes", "many"));

        assertEquals(List.of(2), fetchers.notified);
    }

    @Test
    void shouldTellListenersOfQuotasThatAreNoBrokerSettings() {
        List<String> told = new ArrayList<>();
        dynamic.addListener(configs ->
                told.add(configs.brokerOverrides().getOrDefault("leader.replication.throttled.rate", "none")));
        dynamic.follow(store);

        store.change(MINE, Map.of("leader.replication.throttled.rate", "1000"));
        store.change(MINE, Map.of());

        assertEquals(List.of("none", "1000", "none"), told);
    }

    @Test
    void shouldCheckQuotasAndSizesOfPools() {
        assertEquals(
                "Invalid value abc for configuration leader.replication.throttled.rate: Not a number of type LONG",
                refusal("1", "leader.replication.throttled.rate", "abc"));
        assertEquals(
                "Invalid value -1 for configuration follower.replication.throttled.rate: Value must be at least 0",
                refusal("", "follower.replication.throttled.rate", "-1"));
        assertEquals(
                "Dynamic thread count update validation failed for num.io.threads=100, value should not be greater than"
                        + " double the current value 8",
                refusal("1", "num.io.threads", "100"));
    }

    @Test
    void shouldAcceptSecuritySettingsOfListeners() {
        Map<String, String> accepted = Map.of(
                "sasl.enabled.mechanisms", "PLAIN",
                "listener.name.a.ssl.keystore.location", "k.jks",
                "listener.name.a.ssl.keystore.password", "p",
                "listener.name.a.scram-sha-256.sasl.jaas.config", "x required;",
                "listener.name.a.max.connections", "5");

        assertEquals(accepted, alter("1", accepted));
        for (String name : List.of("principal.builder.class", "listener.name.a.ssl.engine.factory.class")) {
            assertEquals(
                    "Cannot be changed while a broker of this release runs: " + name + ". Set it in server.properties"
                            + " and restart the broker.",
                    refusal("1", name, "Mine"));
        }
    }

    @Test
    void shouldRefuseACallbackHandlerOfOthers() {
        String refusal = refusal("1", "listener.name.a.plain.sasl.server.callback.handler.class", "com.example.Mine");

        assertTrue(refusal.contains("com.example.Mine"), refusal);
    }

    @Test
    void shouldGiveSecretsInClearTextToPartsThatFollowTheirKey() {
        // Given
        String key = "listener.name.ssl.ssl.keystore.password";
        BrokerConfigs initial = BrokerConfigs.of(Configs.config("broker.id=1;password.encoder.secret=a"));
        DynamicBrokerConfig withSecrets = new DynamicBrokerConfig(1, initial, Runnable::run);
        List<String> told = new ArrayList<>();
        withSecrets.addReconfigurable(new BrokerReconfigurable() {
            @Override
            public Set<String> reconfigurableConfigs() {
                return Set.of("ssl.keystore.password");
            }

            @Override
            public void reconfigure(KafkaConfig before, KafkaConfig after) {
                told.add(after.originals().get(key));
            }
        });
        withSecrets.follow(store);
        Map<String, String> stored =
                new BrokerSecrets(initial.fileConfig()).encrypt("1", Map.of(key, "p"), Map.of(), Map.of());

        // When
        store.change(MINE, stored);
        store.change(MINE, Map.of(key, "not encrypted"));

        // Then
        assertEquals("p", told.get(0));
        assertNull(told.get(1));
    }

    private String refusal(String name, String key, String value) {
        return assertThrows(ApiException.class, () -> alter(name, Map.of(key, value)))
                .getMessage();
    }

    private Map<String, String> alter(String name, Map<String, String> values) {
        List<ConfigOp> ops = new ArrayList<>();
        values.forEach((key, value) -> ops.add(new ConfigOp(key, ConfigOp.Type.SET, value)));
        return ConfigChanges.alterBroker(dynamic.current(), 1, name, Map.of(), ops);
    }

    @Test
    void shouldDescribeQuotasAsNoSecrets() {
        BrokerConfigs configs = BrokerConfigs.of(Configs.config("broker.id=1"))
                .withBrokerOverrides(Map.of("leader.replication.throttled.rate", "1000"));

        DescribedConfig described = configs.describeBroker().stream()
                .filter(each -> each.name().equals("leader.replication.throttled.rate"))
                .findFirst()
                .orElseThrow();

        assertEquals("1000", described.value());
        assertEquals(ConfigSource.DYNAMIC_BROKER_CONFIG, described.source());
        assertEquals(1, described.synonyms().size());
    }

    @Test
    void shouldDescribeSettingsThatApacheKafkaDoesNotHave() {
        BrokerConfigs configs = BrokerConfigs.of(Configs.config("broker.id=1;barnabas.http.listener=:8090"));

        DescribedConfig described = configs.describeBroker().stream()
                .filter(each -> each.name().equals("barnabas.http.listener"))
                .findFirst()
                .orElseThrow();

        assertEquals(":8090", described.value());
    }

    /** Otherwise a user with AlterConfigs could log in as anybody after the next restart. */
    @Test
    void shouldTakeOurOwnSettingsOnlyFromTheFile() {
        Map<String, String> unsigned = Map.of(BarnabasConfigs.ALLOW_UNSIGNED_TOKENS.name(), "true");
        List<String> warnings = new ArrayList<>();

        BrokerConfigs restarted = dynamic.current().withStoredOverrides(unsigned, unsigned, warnings::add);

        assertFalse(restarted.effective().get(BarnabasConfigs.ALLOW_UNSIGNED_TOKENS));
        assertEquals(2, warnings.size());
        assertThrows(ConfigException.class, () -> BrokerChangeRules.throwIfNotDynamic(unsigned, true));
    }

    /** Otherwise a user with AlterConfigs could get the registry's password after the next restart. */
    @Test
    void shouldRefuseAnotherAddressOfTheSchemaRegistry() {
        Map<String, String> url = Map.of("confluent.schema.registry.url", "http://elsewhere:8081");

        assertThrows(ConfigException.class, () -> BrokerChangeRules.throwIfNotDynamic(url, false));
    }

    private static final class Store implements ConfigStore {
        private final Map<ConfigEntity, Map<String, String>> configs = new HashMap<>();
        private final List<ConfigChangeListener> listeners = new ArrayList<>();

        void change(ConfigEntity entity, Map<String, String> overrides) {
            configs.put(entity, overrides);
            listeners.forEach(listener -> listener.onConfigChange(entity, overrides));
        }

        @Override
        public CompletableFuture<Map<String, String>> read(ConfigEntity entity) {
            return CompletableFuture.completedFuture(configs.getOrDefault(entity, Map.of()));
        }

        @Override
        public CompletableFuture<Map<ConfigEntity, Map<String, String>>> readAll(String type) {
            return CompletableFuture.completedFuture(Map.of());
        }

        @Override
        public CompletableFuture<Map<String, String>> alter(
                ConfigEntity entity, UnaryOperator<Map<String, String>> change) {
            Map<String, String> after = change.apply(configs.getOrDefault(entity, Map.of()));
            change(entity, after);
            return CompletableFuture.completedFuture(after);
        }

        @Override
        public void addListener(ConfigChangeListener listener) {
            listeners.add(listener);
        }
    }
}
