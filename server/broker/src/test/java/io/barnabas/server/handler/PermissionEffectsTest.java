package io.barnabas.server.handler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Uuid;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.AddPartitionsToTxnRequestData;
import io.barnabas.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import io.barnabas.common.message.AddPartitionsToTxnResponseData;
import io.barnabas.common.message.DeleteTopicsRequestData;
import io.barnabas.common.message.DeleteTopicsRequestData.DeleteTopicState;
import io.barnabas.common.message.DeleteTopicsResponseData;
import io.barnabas.common.message.FetchRequestData;
import io.barnabas.common.message.FetchResponseData;
import io.barnabas.common.message.FindCoordinatorRequestData;
import io.barnabas.common.message.MetadataRequestData;
import io.barnabas.common.message.MetadataRequestData.MetadataRequestTopic;
import io.barnabas.common.message.MetadataResponseData;
import io.barnabas.common.message.ProduceRequestData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.server.security.AuthorizableRequest;
import io.barnabas.server.security.Authorizer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a request without permission changes and reveals nothing. {@link PermissionMatrixTest} compares the errors. */
class PermissionEffectsTest {
    private TestBroker broker;

    @BeforeEach
    void start(@TempDir Path logDir) throws Exception {
        broker = new TestBroker(logDir, Map.of("offsets.topic.replication.factor", "1"));
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    private FakeContext send(String client, ApiKeys api, int version, ApiMessage request) {
        return new FakeContext(api, version)
                .authorizedBy(new NamedClient(client))
                .handledBy(broker.handlers.forId(api.id), request);
    }

    @Test
    void shouldWriteOnlyToTopicsWithPermission() {
        // Given
        broker.cluster.create("t", 1);
        broker.cluster.create("hidden", 1);

        // When
        FakeContext context = send("topic_Write", ApiKeys.PRODUCE, 9, produce("t", "hidden"));

        // Then
        assertEquals(1, logEndOffset("t"));
        assertEquals(0, logEndOffset("hidden"));
        assertNotNull(context.closeReason, "the only way to tell a producer with acks=0");
    }

    private long logEndOffset(String topic) {
        return broker.replicaManager.partition(topic, 0).log().logEndOffset();
    }

    private static ProduceRequestData produce(String... topics) {
        ProduceRequestData request = new ProduceRequestData().setAcks((short) 0);
        for (String name : topics) {
            var topic = new ProduceRequestData.TopicProduceData().setName(name);
            topic.partitionData()
                    .add(new ProduceRequestData.PartitionProduceData()
                            .setRecords(new RecordBatchBuilder(Compression.NONE)
                                    .append(1000, null, new byte[1])
                                    .build()));
            request.topicData().add(topic);
        }
        return request;
    }

    @Test
    void shouldNotTrustReplicaIds() {
        // Given
        broker.cluster.create("t", 1);
        FetchRequestData request = fetch("t").setReplicaId(1);

        // When
        FetchResponseData refused =
                send("topic_Read", ApiKeys.FETCH, 12, request).response();
        FetchResponseData follower =
                send("cluster_ClusterAction", ApiKeys.FETCH, 12, request).response();

        // Then
        assertEquals(List.of("t TOPIC_AUTHORIZATION_FAILED"), errors(refused));
        assertEquals(0, refused.sessionId());
        assertNotEquals(0, follower.sessionId());
    }

    @Test
    void shouldReportARevokedPermissionWithinASession() {
        // Given
        broker.cluster.create("t", 1);
        broker.cluster.create("gone", 1);
        FetchResponseData first =
                send("topic_Read", ApiKeys.FETCH, 12, fetch("t", "gone")).response();
        assertEquals(List.of("t NONE", "gone NONE"), errors(first));

        // When
        FetchRequestData next =
                new FetchRequestData().setSessionId(first.sessionId()).setSessionEpoch(1);
        FetchResponseData revoked = send("topic_Write", ApiKeys.FETCH, 12, next).response();
        FetchResponseData granted =
                send("topic_Read", ApiKeys.FETCH, 12, next.setSessionEpoch(2)).response();

        // Then
        assertEquals(List.of("t TOPIC_AUTHORIZATION_FAILED", "gone TOPIC_AUTHORIZATION_FAILED"), errors(revoked));
        assertEquals(List.of("t NONE", "gone NONE"), errors(granted), "an error is followed by news");
    }

    private static FetchRequestData fetch(String... topics) {
        FetchRequestData request = new FetchRequestData().setSessionEpoch(0);
        for (String name : topics) {
            request.topics()
                    .add(new FetchRequestData.FetchTopic()
                            .setTopic(name)
                            .setPartitions(List.of(new FetchRequestData.FetchPartition())));
        }
        return request;
    }

    private static List<String> errors(FetchResponseData response) {
        return response.responses().stream()
                .map(topic -> topic.topic() + " "
                        + Errors.forCode(topic.partitions().get(0).errorCode()))
                .toList();
    }

    /** KIP-290: the permission for the topic or the one for the cluster. */
    @Test
    void shouldCreateTopicsForMetadataOnlyWithPermission() {
        assertEquals(Errors.TOPIC_AUTHORIZATION_FAILED, autoCreation("t", "topic_Describe"));
        assertNull(broker.metadataCache.image().topic("t"));
        assertEquals(Errors.LEADER_NOT_AVAILABLE, autoCreation("t", "topic_All"));
        assertEquals(Errors.TOPIC_AUTHORIZATION_FAILED, autoCreation("gone", "cluster_Create"), "may not see it");
        assertEquals(Errors.LEADER_NOT_AVAILABLE, autoCreation("gone", "both_ClusterCreate_TopicDescribe"));
        awaitLeader("gone");
    }

    private void awaitLeader(String topic) {
        long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(10);
        while (!broker.metadataCache.image().hasLeader(topic, 0)) {
            assertTrue(System.nanoTime() < deadlineNs, "not created in time");
            Thread.onSpinWait();
        }
    }

    private Errors autoCreation(String topic, String client) {
        MetadataRequestData request =
                new MetadataRequestData().setTopics(List.of(new MetadataRequestTopic().setName(topic)));
        MetadataResponseData response =
                send(client, ApiKeys.METADATA, 9, request).awaited().response();
        return Errors.forCode(response.topics().get(0).errorCode());
    }

    @Test
    void shouldNotCreateTheTopicOfCoordinatorsForAClientWithoutPermission() {
        send(
                "topic_All",
                ApiKeys.FIND_COORDINATOR,
                4,
                new FindCoordinatorRequestData().setCoordinatorKeys(List.of("g")));
        assertNull(broker.metadataCache.image().topic("__consumer_offsets"));
        send(
                        "group_Read",
                        ApiKeys.FIND_COORDINATOR,
                        4,
                        new FindCoordinatorRequestData().setCoordinatorKeys(List.of("g")))
                .awaited();
        assertNotNull(broker.metadataCache.image().topic("__consumer_offsets"));
    }

    @Test
    void shouldNotRevealTheNameOfATopicById() {
        // Given
        Uuid id = broker.cluster.create("hidden", 1);
        DeleteTopicsRequestData request = new DeleteTopicsRequestData()
                .setTopics(List.of(new DeleteTopicState().setName(null).setTopicId(id)));

        // When
        DeleteTopicsResponseData response =
                send("topic_All", ApiKeys.DELETE_TOPICS, 6, request).response();

        // Then
        assertNull(response.responses().get(0).name());
        assertEquals(
                Errors.TOPIC_AUTHORIZATION_FAILED.code(),
                response.responses().get(0).errorCode());
        assertNotNull(broker.metadataCache.image().topic("hidden"));
    }

    @Test
    void shouldNotLetProducersAddInternalTopicsToTransactions() {
        // Given
        broker.cluster.create("__consumer_offsets", 1);
        AddPartitionsToTxnRequestData request = new AddPartitionsToTxnRequestData()
                .setV3AndBelowTransactionalId("x")
                .setV3AndBelowTopics(List.of(new AddPartitionsToTxnTopic()
                        .setName("__consumer_offsets")
                        .setPartitions(List.of(0))));

        // When
        AddPartitionsToTxnResponseData response = new FakeContext(ApiKeys.ADD_PARTITIONS_TO_TXN, 3)
                .authorizedBy(Authorizer.ALLOW_ALL)
                .handledBy(broker.handlers.forId(ApiKeys.ADD_PARTITIONS_TO_TXN.id), request)
                .response();

        // Then
        assertEquals(
                Errors.TOPIC_AUTHORIZATION_FAILED.code(),
                response.resultsByTopicV3AndBelow()
                        .get(0)
                        .resultsByPartition()
                        .get(0)
                        .partitionErrorCode());
    }

    /** The authorizer's log tells how often a request names a resource. */
    @Test
    void shouldCheckEachNameOnce() {
        // Given
        List<String> checks = new ArrayList<>();
        Authorizer authorizer = new Authorizer() {
            @Override
            public boolean authorize(
                    AuthorizableRequest request, AclOperation operation, ResourceType type, String name, Audit audit) {
                checks.add(name + " " + audit.references());
                return name.equals("a");
            }

            @Override
            public boolean authorizeByResourceType(
                    AuthorizableRequest request, AclOperation operation, ResourceType type) {
                return false;
            }
        };
        FakeContext context = new FakeContext(ApiKeys.FETCH, 12).authorizedBy(authorizer);

        // When
        List<String> names = new ArrayList<>(List.of("b", "a", "b"));
        names.add(null);
        Predicate<String> allowed =
                Permissions.allowed(context, AclOperation.READ, ResourceType.TOPIC, names, name -> name);

        // Then
        assertEquals(List.of("b 2", "a 1"), checks);
        assertEquals(List.of("a"), List.of("a", "b").stream().filter(allowed).toList());
    }
}
