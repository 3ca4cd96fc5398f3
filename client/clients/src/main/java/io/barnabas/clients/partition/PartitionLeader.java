package io.barnabas.clients.partition;

import io.barnabas.clients.ClientRequest;
import io.barnabas.clients.ClientResponse;
import io.barnabas.clients.Metadata;
import io.barnabas.clients.NetworkClient;
import io.barnabas.clients.VersionRange;
import io.barnabas.clients.admin.OffsetSpec;
import io.barnabas.clients.errors.TimeoutException;
import io.barnabas.common.Node;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.ApiMessages;
import io.barnabas.common.message.FetchRequestData;
import io.barnabas.common.message.FetchRequestData.FetchPartition;
import io.barnabas.common.message.FetchRequestData.FetchTopic;
import io.barnabas.common.message.FetchResponseData;
import io.barnabas.common.message.FetchResponseData.PartitionData;
import io.barnabas.common.message.ListOffsetsRequestData;
import io.barnabas.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import io.barnabas.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import io.barnabas.common.message.ListOffsetsResponseData;
import io.barnabas.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import io.barnabas.common.message.ProduceRequestData;
import io.barnabas.common.message.ProduceRequestData.PartitionProduceData;
import io.barnabas.common.message.ProduceRequestData.TopicProduceData;
import io.barnabas.common.message.ProduceResponseData;
import io.barnabas.common.message.ProduceResponseData.PartitionProduceResponse;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.protocol.ThrottledResponse;
import io.barnabas.common.record.MemoryRecords;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The leader of a partition, ready for one request. Each method sends its request once, and waits up to
 * {@code timeoutMs} for the response.
 *
 * <p>An error of the leader or of the connection is thrown as an {@link ApiException}, and makes the client update its
 * metadata. After a lost connection or a {@link TimeoutException}, the leader may have carried out the request.
 */
public final class PartitionLeader {
    private static final int POLL_MS = 100;
    private static final short ALL_REPLICAS = -1;
    private static final int NO_EPOCH = -1;

    /** Also the first version that can have the epoch of the last fetched batch. */
    private static final int LAST_FETCH_VERSION_BY_NAME = 12;

    private static final int CONSUMER = -1;

    /** With this replica id, ListOffsets ignores the high watermark, and followers answer it too. */
    static final int DEBUGGING_CONSUMER = -2;

    private final NetworkClient client;
    private final Metadata metadata;
    private final Node node;
    private final PartitionTarget target;
    private final TopicPartition partition;
    private final int leaderEpoch;
    private int throttleMs;

    PartitionLeader(NetworkClient client, Metadata metadata, Node node, PartitionTarget target) {
        this.client = client;
        this.metadata = metadata;
        this.node = node;
        this.target = target;
        this.partition = target.partition();
        this.leaderEpoch = target.checksLeaderEpoch()
                ? metadata.cluster().partition(partition).leaderEpoch()
                : NO_EPOCH;
    }

    /**
     * Fetches batches. The result has no error, or OFFSET_OUT_OF_RANGE.
     *
     * @param lastEpoch the leader epoch of the batch before the offset, or -1. If the log disagrees, the result has a
     *     diverging epoch
     * @param maxWaitMs how long the leader may wait for the first record
     * @throws ApiException THROTTLING_QUOTA_EXCEEDED if the leader sends nothing because of the client's quota
     */
    public PartitionData fetch(long offset, int lastEpoch, int maxBytes, int maxWaitMs, long timeoutMs)
            throws InterruptedException {
        boolean knowsEpochs = client.version(node, ApiKeys.FETCH) >= LAST_FETCH_VERSION_BY_NAME;
        FetchPartition wanted = new FetchPartition()
                .setPartition(partition.partition())
                .setCurrentLeaderEpoch(leaderEpoch)
                .setFetchOffset(offset)
                .setLastFetchedEpoch(knowsEpochs ? lastEpoch : NO_EPOCH)
                .setPartitionMaxBytes(maxBytes);
        FetchRequestData request = new FetchRequestData()
                .setMaxWaitMs(maxWaitMs)
                .setMinBytes(1)
                .setIsolationLevel(isolationLevel(target.readCommitted()))
                .setTopics(List.of(new FetchTopic()
                        .setTopic(partition.topic())
                        .setTopicId(target.topicId())
                        .setPartitions(List.of(wanted))));
        VersionRange all = VersionRange.of(ApiKeys.FETCH);
        FetchResponseData response =
                send(request, target.hasTopicId() ? all : all.upTo(LAST_FETCH_VERSION_BY_NAME), timeoutMs);
        throwIfError(response.errorCode(), null);
        if (response.responses().isEmpty()) {
            throw Errors.THROTTLING_QUOTA_EXCEEDED.exception();
        }
        PartitionData data = response.responses().get(0).partitions().get(0);
        if (data.errorCode() != Errors.OFFSET_OUT_OF_RANGE.code()) {
            throwIfError(data.errorCode(), null);
        }
        return data;
    }

    /** Returns an offset as a consumer sees it. */
    public long offset(OffsetSpec spec, long timeoutMs) throws InterruptedException {
        return listOffset(spec, CONSUMER, timeoutMs);
    }

    /** Returns the end of the leader's log, which can be above the high watermark. */
    public long logEndOffset(long timeoutMs) throws InterruptedException {
        return listOffset(OffsetSpec.LATEST, DEBUGGING_CONSUMER, timeoutMs);
    }

    private long listOffset(OffsetSpec spec, int replicaId, long timeoutMs) throws InterruptedException {
        ListOffsetsRequestData request = offsetRequest(partition, spec, leaderEpoch)
                .setReplicaId(replicaId)
                .setIsolationLevel(isolationLevel(target.readCommitted()));
        ListOffsetsResponseData response = send(request, VersionRange.of(ApiKeys.LIST_OFFSETS), timeoutMs);
        ListOffsetsPartitionResponse found =
                response.topics().get(0).partitions().get(0);
        throwIfError(found.errorCode(), null);
        return found.offset();
    }

    static ListOffsetsRequestData offsetRequest(TopicPartition partition, OffsetSpec spec, int leaderEpoch) {
        ListOffsetsPartition wanted = new ListOffsetsPartition()
                .setPartitionIndex(partition.partition())
                .setCurrentLeaderEpoch(leaderEpoch)
                .setTimestamp(spec.timestamp());
        return new ListOffsetsRequestData()
                .setTopics(List.of(
                        new ListOffsetsTopic().setName(partition.topic()).setPartitions(List.of(wanted))));
    }

    static byte isolationLevel(boolean readCommitted) {
        return (byte) (readCommitted ? 1 : 0);
    }

    /**
     * Appends a batch with {@code acks=all}, and returns its first offset.
     *
     * @param maxWaitMs how long the leader may wait for its followers
     */
    public long append(MemoryRecords batch, int maxWaitMs, long timeoutMs) throws InterruptedException {
        PartitionProduceData data =
                new PartitionProduceData().setIndex(partition.partition()).setRecords(batch);
        ProduceRequestData request = new ProduceRequestData()
                .setAcks(ALL_REPLICAS)
                .setTimeoutMs(maxWaitMs)
                .setTopicData(List.of(
                        new TopicProduceData().setName(partition.topic()).setPartitionData(List.of(data))));
        ProduceResponseData response = send(request, VersionRange.of(ApiKeys.PRODUCE), timeoutMs);
        PartitionProduceResponse result =
                response.responses().get(0).partitionResponses().get(0);
        throwIfError(result.errorCode(), result.errorMessage());
        return result.baseOffset();
    }

    /** For how many ms after its response the leader reads no request, because of the client's quota (KIP-219). */
    public int throttleMs() {
        return throttleMs;
    }

    private <T extends ThrottledResponse> T send(ApiMessage request, VersionRange versions, long timeoutMs)
            throws InterruptedException {
        ApiKeys api = ApiKeys.forId(request.apiKey());
        CompletableFuture<ClientResponse> result = new CompletableFuture<>();
        client.send(new ClientRequest(
                node.id(),
                api,
                version -> request,
                () -> ApiMessages.newResponse(api),
                versions,
                timeoutMs,
                result::complete));
        while (!result.isDone()) {
            poll(client, POLL_MS);
        }
        ApiException failure = result.join().failure();
        if (failure != null) {
            throw failure.error() == Errors.REQUEST_TIMED_OUT ? timedOut(partition) : failure;
        }
        T response = result.join().as();
        throttleMs = response.throttleTimeMs();
        return response;
    }

    private void throwIfError(short errorCode, @Nullable String message) {
        if (errorCode != Errors.NONE.code()) {
            metadata.requestUpdate();
            throw Errors.forCode(errorCode).exception(message);
        }
    }

    static void poll(NetworkClient client, long maxWaitMs) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        client.poll(Math.min(POLL_MS, maxWaitMs));
    }

    static TimeoutException timedOut(TopicPartition partition) {
        return new TimeoutException("The leader of " + partition + " did not answer in time");
    }
}
