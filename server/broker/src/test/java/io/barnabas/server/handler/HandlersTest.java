package io.barnabas.server.handler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Uuid;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.message.CreatePartitionsRequestData;
import io.barnabas.common.message.CreatePartitionsResponseData;
import io.barnabas.common.message.CreateTopicsRequestData;
import io.barnabas.common.message.CreateTopicsResponseData;
import io.barnabas.common.message.DeleteTopicsRequestData;
import io.barnabas.common.message.DeleteTopicsResponseData;
import io.barnabas.common.message.DescribeClusterRequestData;
import io.barnabas.common.message.DescribeClusterResponseData;
import io.barnabas.common.message.DescribeConfigsRequestData;
import io.barnabas.common.message.DescribeConfigsResponseData;
import io.barnabas.common.message.IncrementalAlterConfigsRequestData;
import io.barnabas.common.message.IncrementalAlterConfigsResponseData;
import io.barnabas.common.message.InitProducerIdRequestData;
import io.barnabas.common.message.InitProducerIdResponseData;
import io.barnabas.common.message.MetadataRequestData;
import io.barnabas.common.message.MetadataRequestData.MetadataRequestTopic;
import io.barnabas.common.message.MetadataResponseData;
import io.barnabas.common.message.UpdateMetadataRequestData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.config.BrokerConfigs;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.handler.admin.CreatePartitionsHandler;
import io.barnabas.server.handler.admin.CreateTopicsHandler;
import io.barnabas.server.handler.admin.DeleteTopicsHandler;
import io.barnabas.server.handler.discovery.MetadataHandler;
import io.barnabas.server.metadata.MetadataCache;
import io.barnabas.server.metadata.MetadataWaits;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the other handlers with requests that Apache's current clients do not send.
 * Only a coordinator's topic may be refused new partitions.
 */
class HandlersTest {
    private TestBroker broker;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

    @BeforeEach
    void start(@TempDir Path logDir) throws Exception {
        broker = new TestBroker(logDir, Map.of("auto.create.topics.enable", "false"));
    }

    @AfterEach
    void stop() {
        timer.shutdownNow();
        broker.close();
    }

    private FakeContext send(ApiKeys api, int version, ApiMessage request) {
        return new FakeContext(api, version).handledBy(broker.handlers.forId(api.id), request);
    }

    // Metadata

    @Test
    void shouldTellAboutTopicsByNameByIdAndAllOfThem() {
        // Given
        Uuid id = broker.cluster.create("orders", 2);

        // When / Then
        MetadataResponseData byId =
                send(ApiKeys.METADATA, 12, metadata(null, id)).response();
        assertEquals("orders", byId.topics().get(0).name());
        assertEquals(2, byId.topics().get(0).partitions().size());
        assertEquals(TestBroker.CLUSTER_ID, byId.clusterId());
        MetadataResponseData all = send(ApiKeys.METADATA, 9, new MetadataRequestData().setTopics(null))
                .response();
        assertEquals(1, all.topics().size());
        MetadataResponseData none =
                send(ApiKeys.METADATA, 9, new MetadataRequestData()).response();
        assertEquals(0, none.topics().size());
        MetadataResponseData oldest =
                send(ApiKeys.METADATA, 0, new MetadataRequestData()).response();
        assertEquals(1, oldest.topics().size());
        MetadataResponseData unknown =
                send(ApiKeys.METADATA, 12, metadata(null, new Uuid(8, 8))).response();
        assertEquals(Errors.UNKNOWN_TOPIC_ID.code(), unknown.topics().get(0).errorCode());
        assertNull(unknown.topics().get(0).name());
        assertEquals(
                Errors.INVALID_REQUEST,
                send(ApiKeys.METADATA, 10, metadata(null, id)).failure());
    }

    @Test
    void shouldNotCreateTopicsWhenThatIsSwitchedOff() {
        MetadataResponseData response =
                send(ApiKeys.METADATA, 9, metadata("nobody", Uuid.ZERO_UUID)).response();
        assertEquals(
                Errors.UNKNOWN_TOPIC_OR_PARTITION.code(),
                response.topics().get(0).errorCode());
        MetadataResponseData invalid =
                send(ApiKeys.METADATA, 9, metadata("a b", Uuid.ZERO_UUID)).response();
        assertEquals(
                Errors.INVALID_TOPIC_EXCEPTION.code(), invalid.topics().get(0).errorCode());
    }

    @Test
    void shouldLetClientsWaitForTheFirstWordOfTheController() {
        // Given
        MetadataCache nothingYet = new MetadataCache();
        MetadataWaits waits = new MetadataWaits(nothingYet, timer);
        MetadataHandler handler = new MetadataHandler(nothingYet, waits, TestBroker.CLUSTER_ID, null);
        FakeContext early = new FakeContext(ApiKeys.METADATA, 9);

        // When / Then
        early.handledBy(handler, new MetadataRequestData().setTopics(null));
        assertNull(early.response);
        var update = new UpdateMetadataRequestData();
        update.liveBrokers().add(new UpdateMetadataRequestData.UpdateMetadataBroker().setId(0));
        nothingYet.update(update);
        assertEquals(1, ((MetadataResponseData) early.response()).brokers().size());
    }

    @Test
    void shouldAnnounceTheSizeOfTheMetadataOfAllTopics() {
        // Given
        var topic = new UpdateMetadataRequestData.UpdateMetadataTopicState().setTopicName("orders");
        for (int i = 0; i < 100; i++) {
            topic.partitionStates()
                    .add(new UpdateMetadataRequestData.UpdateMetadataPartitionState().setPartitionIndex(i));
        }
        MetadataCache cache = new MetadataCache();
        cache.update(new UpdateMetadataRequestData().setTopicStates(List.of(topic)));
        MetadataHandler handler = new MetadataHandler(cache, null, TestBroker.CLUSTER_ID, null);

        // When / Then
        assertEquals(38 + 100 * 64, handler.responseBytes(new MetadataRequestData().setTopics(null)));
        assertEquals(0, handler.responseBytes(metadata("orders", Uuid.ZERO_UUID)));
    }

    @Test
    void shouldTellTheOldestClientsThatAReplicaIsDown() {
        // Given
        var update = new UpdateMetadataRequestData();
        var alive = new UpdateMetadataRequestData.UpdateMetadataBroker().setId(0);
        alive.endpoints()
                .add(new UpdateMetadataRequestData.UpdateMetadataEndpoint()
                        .setHost("a")
                        .setPort(1)
                        .setListener("PLAINTEXT"));
        update.liveBrokers().add(alive);
        var topic = new UpdateMetadataRequestData.UpdateMetadataTopicState().setTopicName("orders");
        topic.partitionStates()
                .add(new UpdateMetadataRequestData.UpdateMetadataPartitionState()
                        .setLeader(0)
                        .setReplicas(List.of(0, 1))
                        .setIsr(List.of(0)));
        update.topicStates().add(topic);
        MetadataCache cache = new MetadataCache();
        cache.update(update);
        MetadataHandler handler =
                new MetadataHandler(cache, new MetadataWaits(cache, timer), TestBroker.CLUSTER_ID, null);

        // When / Then
        for (int version = 0; version < 2; version++) {
            MetadataResponseData response = new FakeContext(ApiKeys.METADATA, version)
                    .handledBy(handler, metadata("orders", Uuid.ZERO_UUID))
                    .response();
            var partition = response.topics().get(0).partitions().get(0);
            assertEquals(version == 0 ? List.of(0) : List.of(0, 1), partition.replicaNodes());
            Errors expected = version == 0 ? Errors.REPLICA_NOT_AVAILABLE : Errors.NONE;
            assertEquals(expected.code(), partition.errorCode());
        }
    }

    /** KIP-430: without an authorizer everybody may do everything. */
    @Test
    void shouldTellAuthorizedOperationsWhenAsked() {
        // Given
        broker.cluster.create("orders", 1);

        // When
        MetadataResponseData response = send(
                        ApiKeys.METADATA,
                        9,
                        metadata("orders", Uuid.ZERO_UUID)
                                .setIncludeTopicAuthorizedOperations(true)
                                .setIncludeClusterAuthorizedOperations(true))
                .response();

        // Then
        assertEquals(3576, response.topics().get(0).topicAuthorizedOperations());
        assertEquals(8096, response.clusterAuthorizedOperations());
    }

    @Test
    void shouldLeaveOutOperationsThatAreDenied() {
        // Given
        broker.cluster.create("orders", 1);
        FakeContext context = new FakeContext(ApiKeys.METADATA, 9).denied(AclOperation.WRITE);

        // When
        MetadataResponseData response = context.handledBy(
                        broker.handlers.forId(ApiKeys.METADATA.id),
                        metadata("orders", Uuid.ZERO_UUID).setIncludeTopicAuthorizedOperations(true))
                .response();

        // Then
        assertEquals(3576 - AclOperation.WRITE.bit(), response.topics().get(0).topicAuthorizedOperations());
    }

    private static MetadataRequestData metadata(String name, Uuid id) {
        MetadataRequestData request = new MetadataRequestData();
        request.topics().add(new MetadataRequestTopic().setName(name).setTopicId(id));
        return request;
    }

    @Test
    void shouldDescribeBrokersButNoControllersOfAnotherKind() {
        DescribeClusterResponseData cluster = send(ApiKeys.DESCRIBE_CLUSTER, 1, new DescribeClusterRequestData())
                .response();
        assertEquals(1, cluster.brokers().size());
        DescribeClusterResponseData controllers = send(
                        ApiKeys.DESCRIBE_CLUSTER, 1, new DescribeClusterRequestData().setEndpointType((byte) 2))
                .response();
        assertEquals(Errors.MISMATCHED_ENDPOINT_TYPE.code(), controllers.errorCode());
    }

    // Administration

    @Test
    void shouldSendTopicAdministrationToTheController() {
        // Given
        MetadataWaits waits = new MetadataWaits(broker.metadataCache, timer);
        BrokerConfigs configs = BrokerConfigs.of(KafkaConfig.of(Map.of("zookeeper.connect", "localhost:2181")));
        var create = new CreateTopicsHandler(broker.cluster, waits, () -> false, () -> configs);
        var grow = new CreatePartitionsHandler(broker.cluster, waits, () -> false);

        // When / Then
        FakeContext creation = new FakeContext(ApiKeys.CREATE_TOPICS, 7);
        assertEquals(
                Errors.NOT_CONTROLLER,
                creation.handledBy(create, new CreateTopicsRequestData()).failure());
        FakeContext growth = new FakeContext(ApiKeys.CREATE_PARTITIONS, 3);
        assertEquals(
                Errors.NOT_CONTROLLER,
                growth.handledBy(grow, new CreatePartitionsRequestData()).failure());
    }

    @Test
    void shouldRefuseDeletionWhereItIsSwitchedOff() {
        // Given
        MetadataWaits waits = new MetadataWaits(broker.metadataCache, timer);
        var handler = new DeleteTopicsHandler(broker.cluster, broker.metadataCache, waits, () -> true, false);

        // When / Then
        DeleteTopicsRequestData request = new DeleteTopicsRequestData().setTopicNames(List.of("orders"));
        assertEquals(
                Errors.TOPIC_DELETION_DISABLED,
                new FakeContext(ApiKeys.DELETE_TOPICS, 3)
                        .handledBy(handler, request)
                        .failure());
        assertEquals(
                Errors.INVALID_REQUEST,
                new FakeContext(ApiKeys.DELETE_TOPICS, 2)
                        .handledBy(handler, request)
                        .failure());
    }

    @Test
    void shouldNotCreateTheTopicOfKraftControllers() {
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(0);
        request.topics()
                .add(new CreateTopicsRequestData.CreatableTopic()
                        .setName("__cluster_metadata")
                        .setNumPartitions(1)
                        .setReplicationFactor((short) 1));
        CreateTopicsResponseData response =
                send(ApiKeys.CREATE_TOPICS, 7, request).response();
        assertEquals(Errors.INVALID_REQUEST.code(), response.topics().get(0).errorCode());
    }

    @Test
    void shouldCreateTheOthersWhenOneTopicIsNamedTwice() {
        // Given
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(0);
        for (String name : List.of("twice", "once", "twice")) {
            request.topics()
                    .add(new CreateTopicsRequestData.CreatableTopic()
                            .setName(name)
                            .setNumPartitions(1)
                            .setReplicationFactor((short) 1));
        }

        // When
        CreateTopicsResponseData response =
                send(ApiKeys.CREATE_TOPICS, 7, request).response();

        // Then
        assertEquals(3, response.topics().size());
        assertEquals(
                "Found multiple entries for this topic.",
                response.topics().get(0).errorMessage());
        assertEquals(Errors.INVALID_REQUEST.code(), response.topics().get(2).errorCode());
        // Without time to wait for leaders, the request times out unless they are elected at once.
        Errors once = Errors.forCode(response.topics().get(1).errorCode());
        assertTrue(once == Errors.REQUEST_TIMED_OUT || once == Errors.NONE, once.name());
    }

    @Test
    void shouldConfirmADeletionOnlyWhenTheNameIsFree() {
        // Given
        broker.cluster.create("orders", 1);
        broker.cluster.namesFree = new CompletableFuture<>();
        DeleteTopicsRequestData deletion =
                new DeleteTopicsRequestData().setTopicNames(List.of("orders")).setTimeoutMs(60_000);

        // When
        FakeContext context = send(ApiKeys.DELETE_TOPICS, 5, deletion);
        MetadataWaits waits = new MetadataWaits(broker.metadataCache, timer);
        assertTrue(waits.await(image -> image.topic("orders") == null, 60_000).join());

        // Then
        assertNull(context.response);
        broker.cluster.namesFree.complete(null);
        DeleteTopicsResponseData deleted = context.awaited().response();
        assertEquals(Errors.NONE.code(), deleted.responses().get(0).errorCode());
    }

    @Test
    void shouldDeleteOnceWhatIsNamedTwice() {
        // Given
        Uuid id = broker.cluster.create("orders", 1);
        DeleteTopicsRequestData deletion = new DeleteTopicsRequestData().setTimeoutMs(60_000);
        deletion.topics().add(new DeleteTopicsRequestData.DeleteTopicState().setName("orders"));
        deletion.topics()
                .add(new DeleteTopicsRequestData.DeleteTopicState()
                        .setName(null)
                        .setTopicId(id));

        // When
        DeleteTopicsResponseData deleted =
                send(ApiKeys.DELETE_TOPICS, 6, deletion).awaited().response();

        // Then
        assertEquals(2, deleted.responses().size());
        deleted.responses().forEach(each -> assertEquals(Errors.NONE.code(), each.errorCode()));
    }

    @Test
    void shouldRefuseMorePartitionsForTheTopicsOfCoordinatorsAndOfTheTier() {
        // Given
        CreatePartitionsRequestData growth = new CreatePartitionsRequestData().setTimeoutMs(60_000);
        for (String name : List.of("__consumer_offsets", "__remote_log_metadata", "orders")) {
            broker.cluster.create(name, 1);
            growth.topics()
                    .add(new CreatePartitionsRequestData.CreatePartitionsTopic()
                            .setName(name)
                            .setCount(2)
                            .setAssignments(null));
        }

        // When
        CreatePartitionsResponseData grown =
                send(ApiKeys.CREATE_PARTITIONS, 3, growth).awaited().response();

        // Then
        assertEquals(
                List.of(Errors.INVALID_PARTITIONS.code(), Errors.INVALID_PARTITIONS.code(), Errors.NONE.code()),
                grown.results().stream()
                        .map(CreatePartitionsResponseData.CreatePartitionsTopicResult::errorCode)
                        .toList());
    }

    @Test
    void shouldTellApartWhatCannotBeDeletedOrGrown() {
        // Given
        broker.cluster.create("orders", 2);

        // When / Then
        DeleteTopicsRequestData deletion = new DeleteTopicsRequestData().setTimeoutMs(100);
        deletion.topics()
                .add(new DeleteTopicsRequestData.DeleteTopicState()
                        .setName(null)
                        .setTopicId(new Uuid(9, 9)));
        deletion.topics().add(new DeleteTopicsRequestData.DeleteTopicState().setName("nobody"));
        DeleteTopicsResponseData deleted =
                send(ApiKeys.DELETE_TOPICS, 6, deletion).response();
        assertEquals(Errors.UNKNOWN_TOPIC_ID.code(), deleted.responses().get(0).errorCode());
        assertEquals(
                Errors.UNKNOWN_TOPIC_OR_PARTITION.code(),
                deleted.responses().get(1).errorCode());
        CreatePartitionsRequestData growth = new CreatePartitionsRequestData();
        growth.topics()
                .add(new CreatePartitionsRequestData.CreatePartitionsTopic()
                        .setName("orders")
                        .setCount(2)
                        .setAssignments(null));
        CreatePartitionsResponseData grown =
                send(ApiKeys.CREATE_PARTITIONS, 3, growth).response();
        assertEquals("Topic already has 2 partitions.", grown.results().get(0).errorMessage());
    }

    @Test
    void shouldGiveIdsToIdempotentProducersAndRefuseTransactionalOnesElsewhere() {
        // Given
        InitProducerIdRequestData idempotent = new InitProducerIdRequestData().setTransactionalId(null);

        // When / Then
        InitProducerIdResponseData first =
                send(ApiKeys.INIT_PRODUCER_ID, 5, idempotent).response();
        InitProducerIdResponseData second =
                send(ApiKeys.INIT_PRODUCER_ID, 5, idempotent).response();
        assertEquals(first.producerId() + 1, second.producerId());
        assertEquals(0, first.producerEpoch());
        InitProducerIdResponseData refused = send(
                        ApiKeys.INIT_PRODUCER_ID, 5, new InitProducerIdRequestData().setTransactionalId("mine"))
                .response();
        assertEquals(Errors.NOT_COORDINATOR.code(), refused.errorCode());
        assertEquals(-1, refused.producerId());
    }

    @Test
    void shouldSayWhichResourcesCannotBeDescribedOrAltered() {
        // When / Then
        assertEquals(
                Errors.UNKNOWN_TOPIC_OR_PARTITION.code(), describe(2, "nobody").errorCode());
        assertEquals("", describe(2, "nobody").errorMessage());
        assertEquals(
                "Topic name is invalid: the empty string is not allowed",
                describe(2, "").errorMessage());
        assertEquals(
                "Broker id must be an integer, but it is: x", describe(4, "x").errorMessage());
        assertEquals(
                "Unexpected broker id, expected 0 or empty string, but received 7",
                describe(4, "7").errorMessage());
        assertEquals(Errors.INVALID_REQUEST.code(), describe(99, "x").errorCode());
        assertFalse(describe(4, "0").configs().isEmpty());
        assertEquals(
                Errors.UNKNOWN_TOPIC_OR_PARTITION.code(), alter(2, "nobody").errorCode());
        assertEquals(
                "Unexpected broker id, expected 0, but received 7",
                alter(4, "7").errorMessage());
    }

    /** The output of Apache's kafka-topics.sh depends on this order. */
    @Test
    void shouldDescribeATopicsSettingsInApachesOrder() {
        // Given
        broker.cluster.create("orders", 1);

        // When
        List<String> names = describe(2, "orders").configs().stream()
                .map(config -> config.name())
                .toList();

        // Then
        assertEquals(36, names.size());
        assertEquals("compression.type", names.get(0));
        assertEquals(names.indexOf("segment.bytes") + 1, names.indexOf("retention.ms"));
        assertEquals("segment.index.bytes", names.get(35));
    }

    private DescribeConfigsResponseData.DescribeConfigsResult describe(int type, String name) {
        DescribeConfigsRequestData request = new DescribeConfigsRequestData();
        request.resources()
                .add(new DescribeConfigsRequestData.DescribeConfigsResource()
                        .setResourceType((byte) type)
                        .setResourceName(name)
                        .setConfigurationKeys(null));
        request.resources().add(request.resources().get(0));
        DescribeConfigsResponseData response =
                send(ApiKeys.DESCRIBE_CONFIGS, 4, request).response();
        assertEquals(1, response.results().size(), "a resource that is named twice is answered once");
        return response.results().get(0);
    }

    private IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse alter(int type, String name) {
        IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData();
        request.resources()
                .add(new IncrementalAlterConfigsRequestData.AlterConfigsResource()
                        .setResourceType((byte) type)
                        .setResourceName(name));
        IncrementalAlterConfigsResponseData response =
                send(ApiKeys.INCREMENTAL_ALTER_CONFIGS, 1, request).response();
        return response.responses().get(0);
    }
}
