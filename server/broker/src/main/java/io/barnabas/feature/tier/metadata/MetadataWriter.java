package io.barnabas.feature.tier.metadata;

import static io.barnabas.storage.tier.MetadataRecords.TOPIC;

import io.barnabas.common.concurrent.Backoff;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.message.ProduceRequestData;
import io.barnabas.common.message.ProduceRequestData.PartitionProduceData;
import io.barnabas.common.message.ProduceRequestData.TopicProduceData;
import io.barnabas.common.message.ProduceResponseData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.Header;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.feature.FeatureContext;
import io.barnabas.partition.Partition;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.link.BrokerClient;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** Produces records to {@code __remote_log_metadata} with acks=all. A retry can repeat a record, which the replay ignores. */
final class MetadataWriter {
    private static final short PRODUCE_VERSION = 9;
    private static final int REQUEST_TIMEOUT_MS = 10_000;
    /** The time after which no further attempt begins. */
    private static final long RETRY_MS = 20_000;

    private static final Backoff BACKOFF = new Backoff(50, 1_000);

    private final FeatureContext context;
    private final Loop loop;
    private final MetadataTopic topic;
    private final BrokerClient client;

    MetadataWriter(FeatureContext context, Loop loop, MetadataTopic topic) {
        this.context = context;
        this.loop = loop;
        this.topic = topic;
        this.client = new BrokerClient(
                context.links(),
                context.endPoints(),
                Permissions.BROKER_METADATA_ID,
                REQUEST_TIMEOUT_MS + BrokerClient.DEFAULT_TIMEOUT_MS);
    }

    /** Returns a future that completes on the loop when the record is committed, or fails with REPLICA_NOT_AVAILABLE. */
    CompletableFuture<Void> write(int index, byte[] value) {
        assert loop.inLoop();
        CompletableFuture<Void> committed = new CompletableFuture<>();
        attempt(index, value, loop.nowMs() + RETRY_MS, 1, committed);
        return committed;
    }

    private void attempt(int index, byte[] value, long deadlineMs, int number, CompletableFuture<Void> committed) {
        int leader = topic.leaderOf(index);
        CompletableFuture<Errors> result = leader < 0
                ? CompletableFuture.completedFuture(Errors.LEADER_NOT_AVAILABLE)
                : client.send(leader, request(index, value), PRODUCE_VERSION, MetadataWriter::errorOf);
        result.whenCompleteAsync(
                (error, thrown) -> {
                    if (error == Errors.NONE) {
                        committed.complete(null);
                    } else if ((thrown != null || error.retriable()) && loop.nowMs() < deadlineMs) {
                        loop.schedule(
                                () -> attempt(index, value, deadlineMs, number + 1, committed),
                                BACKOFF.afterFailures(number));
                    } else {
                        String reason = thrown != null
                                ? Futures.cause(thrown).getMessage() + "."
                                : MetadataReader.describe(error);
                        committed.completeExceptionally(new ApiException(
                                Errors.REPLICA_NOT_AVAILABLE,
                                Objects.requireNonNullElse(
                                        topic.refusal(), TOPIC + "-" + index + " cannot be written: " + reason)));
                    }
                },
                loop);
    }

    private ProduceRequestData request(int index, byte[] value) {
        RecordBatchBuilder batch = new RecordBatchBuilder(Compression.NONE);
        batch.append(context.time().milliseconds(), null, ByteBuffer.wrap(value), new Header[0]);
        PartitionProduceData data = new PartitionProduceData().setIndex(index).setRecords(batch.build());
        ProduceRequestData request =
                new ProduceRequestData().setAcks(Partition.ACKS_ALL).setTimeoutMs(REQUEST_TIMEOUT_MS);
        request.topicData().add(new TopicProduceData().setName(TOPIC).setPartitionData(List.of(data)));
        return request;
    }

    private static Errors errorOf(ProduceResponseData response) {
        return response.responses().stream()
                .flatMap(topic -> topic.partitionResponses().stream())
                .map(partition -> Errors.forCode(partition.errorCode()))
                .findFirst()
                .orElse(Errors.UNKNOWN_SERVER_ERROR);
    }

    void closeOutdated() {
        client.closeOutdated();
    }

    void close() {
        client.close();
    }
}
