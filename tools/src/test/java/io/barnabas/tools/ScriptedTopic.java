package io.barnabas.tools;

import io.barnabas.clients.consumer.assignor.Assignment;
import io.barnabas.clients.consumer.assignor.ConsumerProtocol;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.FetchRequestData;
import io.barnabas.common.message.FetchResponseData;
import io.barnabas.common.message.FetchResponseData.FetchableTopicResponse;
import io.barnabas.common.message.FetchResponseData.PartitionData;
import io.barnabas.common.message.FindCoordinatorResponseData;
import io.barnabas.common.message.FindCoordinatorResponseData.Coordinator;
import io.barnabas.common.message.HeartbeatResponseData;
import io.barnabas.common.message.InitProducerIdResponseData;
import io.barnabas.common.message.JoinGroupResponseData;
import io.barnabas.common.message.LeaveGroupResponseData;
import io.barnabas.common.message.MetadataResponseData;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseBroker;
import io.barnabas.common.message.MetadataResponseData.MetadataResponsePartition;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseTopic;
import io.barnabas.common.message.OffsetCommitRequestData;
import io.barnabas.common.message.OffsetCommitResponseData;
import io.barnabas.common.message.OffsetCommitResponseData.OffsetCommitResponsePartition;
import io.barnabas.common.message.OffsetCommitResponseData.OffsetCommitResponseTopic;
import io.barnabas.common.message.OffsetFetchResponseData;
import io.barnabas.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import io.barnabas.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import io.barnabas.common.message.OffsetFetchResponseData.OffsetFetchResponseTopics;
import io.barnabas.common.message.ProduceResponseData;
import io.barnabas.common.message.ProduceResponseData.PartitionProduceResponse;
import io.barnabas.common.message.ProduceResponseData.TopicProduceResponse;
import io.barnabas.common.message.SyncGroupResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.RecordBatchBuilder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** A scripted broker with the topic {@code t} of one partition, and the group {@code g} that has committed offset 0. */
public final class ScriptedTopic implements AutoCloseable {
    private static final Uuid ID = new Uuid(1, 1);

    private final ScriptedBroker broker = new ScriptedBroker(Map.of(
            ApiKeys.JOIN_GROUP,
            new JoinGroupResponseData()
                    .setMemberId("member")
                    .setGenerationId(1)
                    .setProtocolType("consumer")
                    .setProtocolName("range")
                    .setLeader("another"),
            ApiKeys.SYNC_GROUP,
            new SyncGroupResponseData()
                    .setAssignment(ConsumerProtocol.serializeAssignment(
                            new Assignment(List.of(new TopicPartition("t", 0)), null))),
            ApiKeys.HEARTBEAT,
            new HeartbeatResponseData(),
            ApiKeys.LEAVE_GROUP,
            new LeaveGroupResponseData(),
            ApiKeys.INIT_PRODUCER_ID,
            new InitProducerIdResponseData().setProducerId(1)));
    private final List<String> values;
    private final AtomicLong committed = new AtomicLong();
    private volatile Errors writeError = Errors.NONE;

    /** @param values those of the records that consumers get. Producers add none */
    public ScriptedTopic(String... values) throws IOException {
        this.values = List.of(values);
        broker.serve(ApiKeys.METADATA, request -> metadata());
        broker.serve(ApiKeys.FIND_COORDINATOR, request -> new FindCoordinatorResponseData()
                .setCoordinators(List.of(
                        new Coordinator().setKey("g").setHost("localhost").setPort(broker.port()))));
        broker.serve(ApiKeys.OFFSET_FETCH, request -> offsets());
        broker.serve(ApiKeys.FETCH, request -> fetch((FetchRequestData) request));
        broker.serve(ApiKeys.OFFSET_COMMIT, request -> commit((OffsetCommitRequestData) request));
        broker.serve(ApiKeys.PRODUCE, request -> produce());
    }

    public String address() {
        return broker.address();
    }

    public long committed() {
        return committed.get();
    }

    /** Answers all records and commits with this error. */
    public void refuseWrites(Errors error) {
        writeError = error;
    }

    public void refuseReads(Errors error) {
        broker.serve(ApiKeys.FETCH, request -> fetched(new PartitionData().setErrorCode(error.code())));
    }

    /** Answers as to a client that may not even describe the topic. */
    public void hide() {
        broker.serve(ApiKeys.METADATA, request -> metadata()
                .setTopics(List.of(new MetadataResponseTopic()
                        .setName("t")
                        .setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code()))));
    }

    private MetadataResponseData metadata() {
        return new MetadataResponseData()
                .setBrokers(List.of(
                        new MetadataResponseBroker().setHost("localhost").setPort(broker.port())))
                .setTopics(List.of(new MetadataResponseTopic()
                        .setName("t")
                        .setTopicId(ID)
                        .setPartitions(List.of(new MetadataResponsePartition()))));
    }

    private ApiMessage offsets() {
        OffsetFetchResponseTopics topic = new OffsetFetchResponseTopics()
                .setName("t")
                .setPartitions(List.of(new OffsetFetchResponsePartitions().setCommittedOffset(committed())));
        return new OffsetFetchResponseData()
                .setGroups(
                        List.of(new OffsetFetchResponseGroup().setGroupId("g").setTopics(List.of(topic))));
    }

    private ApiMessage fetch(FetchRequestData request) {
        if (request.topics().isEmpty()
                || request.topics().get(0).partitions().get(0).fetchOffset() >= values.size()) {
            return new FetchResponseData();
        }
        RecordBatchBuilder batch = new RecordBatchBuilder(Compression.NONE);
        values.forEach(value -> batch.append(0, null, value.getBytes(StandardCharsets.UTF_8)));
        return fetched(new PartitionData().setHighWatermark(values.size()).setRecords(batch.build()));
    }

    private static ApiMessage fetched(PartitionData partition) {
        return new FetchResponseData()
                .setResponses(List.of(new FetchableTopicResponse()
                        .setTopic("t")
                        .setTopicId(ID)
                        .setPartitions(List.of(partition))));
    }

    private ApiMessage commit(OffsetCommitRequestData request) {
        if (writeError == Errors.NONE) {
            // The highest one counts, because a consumer may be killed before it takes a commit back.
            committed.accumulateAndGet(
                    request.topics().get(0).partitions().get(0).committedOffset(), Math::max);
        }
        return new OffsetCommitResponseData()
                .setTopics(List.of(new OffsetCommitResponseTopic()
                        .setName("t")
                        .setPartitions(List.of(new OffsetCommitResponsePartition().setErrorCode(writeError.code())))));
    }

    private ApiMessage produce() {
        return new ProduceResponseData()
                .setResponses(List.of(new TopicProduceResponse()
                        .setName("t")
                        .setPartitionResponses(
                                List.of(new PartitionProduceResponse().setErrorCode(writeError.code())))));
    }

    @Override
    public void close() throws IOException {
        broker.close();
    }
}
