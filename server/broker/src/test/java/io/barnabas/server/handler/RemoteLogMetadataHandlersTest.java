package io.barnabas.server.handler;

import static io.barnabas.storage.tier.MetadataRecords.TOPIC;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.message.FetchRequestData;
import io.barnabas.common.message.MetadataRequestData;
import io.barnabas.common.message.ProduceRequestData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.server.network.SocketServerTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the core's handlers do differently for {@code __remote_log_metadata}. */
class RemoteLogMetadataHandlersTest {
    private static final String BROKER = "cluster_ClusterAction";

    private TestBroker broker;

    @BeforeEach
    void start(@TempDir Path logDir) throws IOException {
        broker = new TestBroker(
                logDir,
                Map.of(
                        "rlmm.config.remote.log.metadata.topic.num.partitions",
                        "3",
                        "rlmm.config.remote.log.metadata.topic.replication.factor",
                        "1"));
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    private Errors send(String permissions, String clientId, ApiMessage request) {
        FakeContext context =
                new FakeContext(ApiKeys.forId(request.apiKey()), 9).authorizedBy(new NamedClient(permissions));
        context.clientId(clientId);
        List<Errors> errors = new ArrayList<>();
        context.handledBy(broker.handlers.forId(request.apiKey()), request)
                .awaited()
                .response()
                .errorCodes((short) 9, code -> errors.add(Errors.forCode((short) code)));
        return errors.stream().filter(error -> error != Errors.NONE).findFirst().orElse(Errors.NONE);
    }

    private static ProduceRequestData produce(String topic) {
        RecordBatchBuilder batch = new RecordBatchBuilder(Compression.NONE).append(0, (byte[]) null, new byte[1]);
        ProduceRequestData request = new ProduceRequestData().setAcks((short) 1);
        request.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName(topic)
                        .setPartitionData(
                                List.of(new ProduceRequestData.PartitionProduceData().setRecords(batch.build()))));
        return request;
    }

    @Test
    void shouldLetOnlyBrokersUseTheTopicWithoutAnAclOnIt() {
        // Given
        broker.cluster.create(TOPIC, 3);
        broker.cluster.create("t", 1);
        FetchRequestData fetch = new FetchRequestData()
                .setTopics(List.of(new FetchRequestData.FetchTopic()
                        .setTopic(TOPIC)
                        .setPartitions(List.of(new FetchRequestData.FetchPartition()))));

        // Then
        for (ApiMessage request : List.of(produce(TOPIC), fetch)) {
            assertEquals(Errors.NONE, send(BROKER, Permissions.BROKER_METADATA_ID, request));
            assertEquals(Errors.TOPIC_AUTHORIZATION_FAILED, send(BROKER, "other", request));
            assertEquals(
                    Errors.TOPIC_AUTHORIZATION_FAILED,
                    send("cluster_Describe", Permissions.BROKER_METADATA_ID, request));
        }
        assertEquals(Errors.TOPIC_AUTHORIZATION_FAILED, send(BROKER, Permissions.BROKER_METADATA_ID, produce("t")));
    }

    @Test
    void shouldNotCreateTheTopicWithTheBrokersDefaultsForAClient() {
        // When
        MetadataRequestData request = new MetadataRequestData()
                .setAllowAutoTopicCreation(true)
                .setTopics(List.of(new MetadataRequestData.MetadataRequestTopic().setName(TOPIC)));
        new FakeContext(ApiKeys.METADATA, 9)
                .handledBy(broker.handlers.forId(request.apiKey()), request)
                .awaited();
        SocketServerTest.await(() -> broker.metadataCache.image().topic(TOPIC) != null);

        // Then
        assertEquals(3, broker.metadataCache.image().topic(TOPIC).partitionCount());
        assertEquals("-1", broker.cluster.read(ConfigEntity.topic(TOPIC)).join().get("retention.ms"));
    }
}
