package io.barnabas.server.handler.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.message.AlterConfigsRequestData;
import io.barnabas.common.message.AlterConfigsResponseData;
import io.barnabas.common.message.IncrementalAlterConfigsRequestData;
import io.barnabas.common.message.IncrementalAlterConfigsResponseData;
import io.barnabas.common.message.UpdateMetadataRequestData;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataPartitionState;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordination.EncryptionRules;
import io.barnabas.feature.encryption.EncryptionCheck;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.Tiering;
import io.barnabas.server.config.BrokerConfigs;
import io.barnabas.server.config.BrokerSecrets;
import io.barnabas.server.config.ConfigOp.Type;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.handler.FakeCluster;
import io.barnabas.server.handler.FakeContext;
import io.barnabas.server.metadata.MetadataCache;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes of {@code barnabas.encryption} of a topic, and of the default of all brokers, whose name is empty. */
class EncryptionChangesTest {
    private static final String KEY = "barnabas.encryption";

    private final FakeCluster store = new FakeCluster(Runnable::run);
    private BrokerConfigs configs = BrokerConfigs.of(KafkaConfig.of(Map.of("zookeeper.connect", "zk:2181")));

    /** Its rules refuse every change that they are asked about. */
    private ConfigAlteration alteration() {
        MetadataCache metadata = new MetadataCache();
        metadata.update(new UpdateMetadataRequestData()
                .setUngroupedPartitionStates(List.of(new UpdateMetadataPartitionState().setTopicName("t"))));
        EncryptionRules rules = (EncryptionRules) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {EncryptionRules.class},
                (proxy, method, args) -> CompletableFuture.failedFuture(Errors.POLICY_VIOLATION.exception()));
        return new ConfigAlteration(
                0,
                store,
                metadata,
                new BrokerSecrets(configs.effective()),
                Runnable::run,
                new ConfigAlteration.Checks(null, null, List.of(new EncryptionCheck(rules))));
    }

    private static ConfigEntity entity(String name) {
        return name.isEmpty() ? ConfigEntity.defaultBroker() : ConfigEntity.topic(name);
    }

    private static byte type(String name) {
        return (name.isEmpty() ? ConfigResourceType.BROKER : ConfigResourceType.TOPIC).id();
    }

    private Errors alter(String name, Type operation, boolean validateOnly) {
        var resource = new IncrementalAlterConfigsRequestData.AlterConfigsResource()
                .setResourceType(type(name))
                .setResourceName(name)
                .setConfigs(List.of(new IncrementalAlterConfigsRequestData.AlterableConfig()
                        .setName(KEY)
                        .setConfigOperation(operation.id())
                        .setValue(operation == Type.SET ? "true" : null)));
        IncrementalAlterConfigsResponseData response = new FakeContext(ApiKeys.INCREMENTAL_ALTER_CONFIGS, 1)
                .handledBy(
                        new IncrementalAlterConfigsHandler(alteration(), () -> configs),
                        new IncrementalAlterConfigsRequestData()
                                .setResources(List.of(resource))
                                .setValidateOnly(validateOnly))
                .response();
        return Errors.forCode(response.responses().get(0).errorCode());
    }

    private Errors replace(String name, String key, String value) {
        var resource = new AlterConfigsRequestData.AlterConfigsResource()
                .setResourceType(type(name))
                .setResourceName(name)
                .setConfigs(List.of(new AlterConfigsRequestData.AlterableConfig()
                        .setName(key)
                        .setValue(value)));
        AlterConfigsResponseData response = new FakeContext(ApiKeys.ALTER_CONFIGS, 2)
                .handledBy(
                        new AlterConfigsHandler(alteration(), () -> configs),
                        new AlterConfigsRequestData().setResources(List.of(resource)))
                .response();
        return Errors.forCode(response.responses().get(0).errorCode());
    }

    @ParameterizedTest
    @ValueSource(strings = {"t", ""})
    void shouldAskTheRulesAboutEveryChange(String name) {
        store.alter(entity(name), present -> Map.of(KEY, "false")).join();

        assertEquals(Errors.POLICY_VIOLATION, alter(name, Type.SET, true));
        assertEquals(Errors.POLICY_VIOLATION, alter(name, Type.SET, false));
        assertEquals(Errors.POLICY_VIOLATION, alter(name, Type.DELETE, false));
        assertEquals(Errors.POLICY_VIOLATION, replace(name, KEY, "true"));
        assertEquals(Map.of(KEY, "false"), store.read(entity(name)).join());
    }

    @Test
    void shouldAskTheRulesAboutTieredStorage() {
        configs = BrokerConfigs.of(configs.effective().with(Map.of(Tiering.BROKER_SETTING, "true")));

        assertEquals(Errors.POLICY_VIOLATION, replace("t", Tiering.TOPIC_SETTING, "true"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"t", ""})
    void shouldKeepTheSettingWhenAnOldToolReplacesAllOthers(String name) {
        store.alter(entity(name), present -> Map.of(KEY, "true", "compression.type", "lz4"))
                .join();

        assertEquals(Errors.NONE, replace(name, "min.insync.replicas", "2"));

        assertEquals(
                Map.of(KEY, "true", "min.insync.replicas", "2"),
                store.read(entity(name)).join());
    }
}
