package io.barnabas.server.handler.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.message.AlterConfigsRequestData;
import io.barnabas.common.message.AlterConfigsResponseData;
import io.barnabas.common.message.DescribeConfigsRequestData;
import io.barnabas.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import io.barnabas.common.message.DescribeConfigsResponseData;
import io.barnabas.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import io.barnabas.common.message.IncrementalAlterConfigsRequestData;
import io.barnabas.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import io.barnabas.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import io.barnabas.common.message.IncrementalAlterConfigsResponseData;
import io.barnabas.common.message.ListConfigResourcesRequestData;
import io.barnabas.common.message.ListConfigResourcesResponseData;
import io.barnabas.common.message.UpdateMetadataRequestData;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataBroker;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataPartitionState;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataTopicState;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.feature.share.deadletter.DeadLetterTopics;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.server.config.BrokerConfigs;
import io.barnabas.server.config.BrokerSecrets;
import io.barnabas.server.config.ConfigOp.Type;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.StoredGroupConfigs;
import io.barnabas.server.handler.ConfigPolicy;
import io.barnabas.server.handler.FakeCluster;
import io.barnabas.server.handler.FakeContext;
import io.barnabas.server.handler.config.ConfigAlteration.Outcome;
import io.barnabas.server.handler.config.ConfigAlteration.Wanted;
import io.barnabas.server.metadata.MetadataCache;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The settings of groups in the four APIs for settings. */
class GroupConfigHandlersTest {
    private static final byte GROUP = 32;
    private static final String SESSION = "consumer.session.timeout.ms";
    private static final String HEARTBEAT = "consumer.heartbeat.interval.ms";

    private final FakeCluster store = new FakeCluster(Runnable::run);
    private final KafkaConfig config = KafkaConfig.of(
            Map.of("zookeeper.connect", "localhost:2181", "group.consumer.max.heartbeat.interval.ms", "50000"));
    private final BrokerConfigs configs = BrokerConfigs.of(config);
    private final FakeContext altering = new FakeContext(ApiKeys.INCREMENTAL_ALTER_CONFIGS, 1);
    private final FakeContext describing = new FakeContext(ApiKeys.DESCRIBE_CONFIGS, 4);
    private ConfigPolicy policy;

    @Test
    void shouldCheckSettingsThatOnlyGroupsHave() {
        // When
        String key = "share.auto.offset.reset";
        assertEquals("NONE null", alter("g", Type.SET, key, "by_duration:PT1H"));

        // Then
        assertTrue(lines(describe("g"))
                .contains(key + "=by_duration:PT1H 8 [8:" + key + "=by_duration:PT1H, 5:" + key + "=latest]"));
        for (String invalid : List.of("none", "by_duration:", "by_duration:-PT1H", "by_duration:P106751991167300D")) {
            assertTrue(alter("g", Type.SET, key, invalid).startsWith("INVALID_CONFIG"), invalid);
        }
        assertEquals(
                "INVALID_CONFIG share.delivery.count.limit must be in the range 2 to 10 inclusive.",
                alter("g", Type.SET, "share.delivery.count.limit", "11"));
    }

    @Test
    void shouldRefuseAnUnusableDeadLetterTopic() {
        // Given
        String name = "errors.deadletterqueue.topic.name";
        String copy = "errors.deadletterqueue.copy.record.enable";
        String enable = "errors.deadletterqueue.group.enable";
        store.alter(ConfigEntity.topic("orders"), stored -> Map.of(enable, "true"));
        store.alter(ConfigEntity.topic("dlq.a"), stored -> Map.of(enable, "true", "cleanup.policy", "compact"));
        assertTrue(alter("g", Type.SET, name, "dlq.a").contains("--feature share.version=2"));
        store.alter(ConfigEntity.features(), stored -> Map.of("epoch", "1", "share.version", "2"));

        // When and then
        Map.of(
                        "__consumer_offsets",
                        "internal",
                        "a/b",
                        "invalid",
                        "orders",
                        "must begin with 'dlq.'",
                        "dlq.b",
                        "does not exist",
                        "dlq.a",
                        "compacted")
                .forEach((topic, reason) -> assertTrue(
                        alter("g", Type.SET, name, topic).matches("INVALID_CONFIG .*" + reason + ".*"), topic));
        assertEquals(Map.of(), stored());
        assertEquals("NONE null", alter("g", Type.SET, copy, "true"));
        assertEquals("NONE null", alter("g", Type.SET, name, "dlq.a"));
        assertTrue(alter("g", Type.DELETE, copy, null).contains("compacted"));

        store.alter(ConfigEntity.topic("dlq.a"), stored -> Map.of());
        assertEquals("NONE null", alter("g", Type.SET, SESSION, "50000"));
        assertEquals("NONE null", alter("g", Type.DELETE, name, null));
    }

    @Test
    void shouldSetDescribeAndDelete() {
        // When
        assertEquals("NONE null", alter("g", Type.SET, SESSION, " 050000 "));

        // Then
        assertEquals(Map.of(SESSION, "50000"), stored());
        assertEquals(
                List.of(
                        "consumer.assignment.interval.ms=1000 5 [5:group.consumer.assignment.interval.ms=1000]",
                        HEARTBEAT + "=5000 5 [5:group." + HEARTBEAT + "=5000]",
                        SESSION + "=50000 8 [8:" + SESSION + "=50000, 5:group." + SESSION + "=45000]"),
                lines(describe("g")).subList(0, 3));

        // When
        assertEquals("NONE null", alter("g", Type.DELETE, SESSION, null));

        // Then
        assertEquals(Map.of(), stored());
    }

    @ParameterizedTest
    @CsvSource({
        "g, SET, " + SESSION + ", 1000, INVALID_CONFIG " + SESSION + " must be in the range 45000 to 60000 inclusive.",
        "g, SET, " + SESSION + ", 60001, INVALID_CONFIG " + SESSION + " must be in the range",
        "g, SET, " + SESSION + ", x, INVALID_CONFIG Invalid value x for configuration " + SESSION,
        "g, SET, " + SESSION + ", , INVALID_REQUEST Null value",
        "g, SET, " + HEARTBEAT + ", 45000, INVALID_CONFIG " + SESSION + " must be greater than " + HEARTBEAT,
        "g, SET, nonsense, 1, INVALID_CONFIG Unknown group config name: nonsense",
        "g, APPEND, " + SESSION + ", 50000, INVALID_CONFIG APPEND needs a list",
        "'', SET, " + SESSION + ", 50000, INVALID_REQUEST The group id is empty"
    })
    void shouldRefuse(String group, Type type, String name, String value, String start) {
        String outcome = alter(group, type, name, value);

        assertTrue(outcome.startsWith(start), outcome);
        assertEquals(Map.of(), store.readAll(ConfigEntity.GROUPS).join());
    }

    @Test
    void shouldKeepWhatAnotherBrokerHasAcceptedUntilItIsReplaced() {
        // Given
        store.alter(ConfigEntity.group("g"), present -> Map.of(SESSION, "90000", "newer", "1"));

        // When
        alter("g", Type.SET, HEARTBEAT, "6000");

        // Then
        assertEquals(Map.of(SESSION, "90000", "newer", "1", HEARTBEAT, "6000"), stored());
        assertEquals(
                SESSION + "=60000 8 [8:" + SESSION + "=90000, 5:group." + SESSION + "=45000]",
                lines(describe("g")).get(2));

        // When
        AlterConfigsResponseData response = new FakeContext(ApiKeys.ALTER_CONFIGS, 2)
                .handledBy(
                        new AlterConfigsHandler(alteration(), () -> configs),
                        new AlterConfigsRequestData()
                                .setResources(List.of(new AlterConfigsRequestData.AlterConfigsResource()
                                        .setResourceType(GROUP)
                                        .setResourceName("g")
                                        .setConfigs(List.of(new AlterConfigsRequestData.AlterableConfig()
                                                .setName(HEARTBEAT)
                                                .setValue("7000"))))))
                .response();

        // Then
        assertEquals(0, response.responses().get(0).errorCode());
        assertEquals(Map.of(HEARTBEAT, "7000"), stored());
    }

    @Test
    void shouldNeedPermissionsForTheGroup() {
        // Given
        altering.denied(AclOperation.ALTER_CONFIGS);
        describing.denied(AclOperation.DESCRIBE_CONFIGS);

        // When
        String altered = alter("g", Type.SET, SESSION, "50000");
        DescribeConfigsResult described = describe("g");

        // Then
        assertEquals("GROUP_AUTHORIZATION_FAILED null", altered);
        assertEquals(List.of("ALTER_CONFIGS GROUP g"), altering.authorizations);
        assertEquals(Map.of(), stored());
        assertEquals(Errors.GROUP_AUTHORIZATION_FAILED.code(), described.errorCode());
        assertEquals(List.of("DESCRIBE_CONFIGS GROUP g"), describing.authorizations);
        assertEquals(List.of(), described.configs());
    }

    @Test
    void shouldAskThePolicy() {
        policy = (type, name, requested, overrides) -> requested.containsKey(SESSION)
                ? CompletableFuture.failedFuture(new ApiException(Errors.POLICY_VIOLATION, type + " " + name))
                : CompletableFuture.completedFuture(null);

        assertEquals("POLICY_VIOLATION 32 g", alter("g", Type.SET, SESSION, "50000"));
        assertEquals("NONE null", alter("g", Type.SET, HEARTBEAT, "6000"));
        assertEquals(Map.of(HEARTBEAT, "6000"), stored());
    }

    @Test
    void shouldNotOverflowTheQueueOfThePolicyWithOneRequest() {
        // Given
        Queue<CompletableFuture<Void>> checks = new ArrayDeque<>();
        policy = (type, name, requested, overrides) -> {
            CompletableFuture<Void> check = new CompletableFuture<>();
            checks.add(check);
            return check;
        };
        List<Wanted> all = IntStream.range(0, 250)
                .mapToObj(i -> new Wanted(GROUP, "g" + i, Map.of(), present -> Map.of(SESSION, "50000")))
                .toList();

        // When
        CompletableFuture<List<Outcome>> outcomes = alteration().alter(altering, all, false);

        // Then
        assertEquals(100, checks.size());
        checks.remove().completeExceptionally(new ApiException(Errors.POLICY_VIOLATION, "no"));
        assertEquals(100, checks.size());
        while (!checks.isEmpty()) {
            checks.remove().complete(null);
        }
        assertEquals(new Outcome(Errors.POLICY_VIOLATION, "no"), outcomes.join().get(0));
        assertEquals(Collections.nCopies(249, Outcome.DONE), outcomes.join().subList(1, 250));
    }

    @Test
    void shouldListResourcesToClientsThatMayDescribeTheSettingsOfTheCluster() {
        // Given
        alter("g", Type.SET, SESSION, "50000");
        FakeContext denied = listing(1).denied(AclOperation.DESCRIBE_CONFIGS);

        // When / Then
        assertEquals(List.of("2 t", "4 7", "8 7", "32 g"), names(list(listing(1))));
        assertEquals(List.of("32 g"), names(list(listing(1), GROUP, GROUP)));
        assertEquals(List.of(), names(list(listing(0))));
        assertEquals(
                Errors.UNSUPPORTED_VERSION, list(listing(1), GROUP, (byte) 3).failure());
        assertEquals(Errors.CLUSTER_AUTHORIZATION_FAILED, list(denied).failure());
        assertEquals(List.of("DESCRIBE_CONFIGS CLUSTER kafka-cluster"), denied.authorizations);
    }

    private static FakeContext listing(int version) {
        return new FakeContext(ApiKeys.LIST_CONFIG_RESOURCES, version);
    }

    private FakeContext list(FakeContext context, Byte... types) {
        MetadataCache metadata = new MetadataCache();
        metadata.update(new UpdateMetadataRequestData()
                .setLiveBrokers(List.of(new UpdateMetadataBroker().setId(7)))
                .setTopicStates(List.of(new UpdateMetadataTopicState()
                        .setTopicName("t")
                        .setPartitionStates(List.of(new UpdateMetadataPartitionState())))));
        StoredGroupConfigs groups = new StoredGroupConfigs(config, store);
        groups.start();
        return context.handledBy(
                new ListConfigResourcesHandler(metadata, groups),
                new ListConfigResourcesRequestData().setResourceTypes(List.of(types)));
    }

    private static List<String> names(FakeContext listed) {
        return listed.<ListConfigResourcesResponseData>response().configResources().stream()
                .map(each -> each.resourceType() + " " + each.resourceName())
                .toList();
    }

    private Map<String, String> stored() {
        return store.read(ConfigEntity.group("g")).join();
    }

    private ConfigAlteration alteration() {
        return new ConfigAlteration(
                1,
                store,
                null,
                new BrokerSecrets(config),
                Runnable::run,
                new ConfigAlteration.Checks(
                        policy, null, List.of(new DeadLetterTopics(() -> config, new MetadataCache(), store))));
    }

    private String alter(String group, Type type, String name, String value) {
        AlterableConfig change = new AlterableConfig()
                .setName(name)
                .setConfigOperation(type.id())
                .setValue(value);
        IncrementalAlterConfigsResponseData response = altering.handledBy(
                        new IncrementalAlterConfigsHandler(alteration(), () -> configs),
                        new IncrementalAlterConfigsRequestData()
                                .setResources(List.of(new AlterConfigsResource()
                                        .setResourceType(GROUP)
                                        .setResourceName(group)
                                        .setConfigs(List.of(change)))))
                .response();
        var result = response.responses().get(0);
        return Errors.forCode(result.errorCode()) + " " + result.errorMessage();
    }

    private DescribeConfigsResult describe(String group) {
        DescribeConfigsResponseData response = describing
                .handledBy(
                        new DescribeConfigsHandler(store, null, () -> configs, 1),
                        new DescribeConfigsRequestData()
                                .setIncludeSynonyms(true)
                                .setResources(List.of(new DescribeConfigsResource()
                                        .setResourceType(GROUP)
                                        .setResourceName(group))))
                .response();
        return response.results().get(0);
    }

    private static List<String> lines(DescribeConfigsResult result) {
        return result.configs().stream()
                .map(line -> line.name() + "=" + line.value() + " " + line.configSource() + " "
                        + line.synonyms().stream()
                                .map(each -> each.source() + ":" + each.name() + "=" + each.value())
                                .toList())
                .toList();
    }
}
