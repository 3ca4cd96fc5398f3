package io.barnabas.server.handler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.Uuid;
import io.barnabas.common.message.ShareAcknowledgeRequestData;
import io.barnabas.common.message.ShareAcknowledgeRequestData.AcknowledgePartition;
import io.barnabas.common.message.ShareAcknowledgeRequestData.AcknowledgeTopic;
import io.barnabas.common.message.ShareAcknowledgeRequestData.AcknowledgementBatch;
import io.barnabas.common.message.ShareAcknowledgeResponseData;
import io.barnabas.common.message.ShareFetchRequestData;
import io.barnabas.common.message.ShareFetchRequestData.FetchPartition;
import io.barnabas.common.message.ShareFetchRequestData.FetchTopic;
import io.barnabas.common.message.ShareFetchResponseData;
import io.barnabas.common.message.ShareFetchResponseData.PartitionData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.IntStream;

/** A member of the share group g with a connection of its own. It calls the handlers on an event loop. */
final class ShareClient {
    private static final AtomicLong CONNECTIONS = new AtomicLong();

    String permissions = "group_Read topic_Read";
    RequestQuota quota = RequestQuota.UNLIMITED;
    int epoch;

    private final Function<ApiKeys, RequestHandler<?>> handlers;
    private final Executor loop;
    private final String memberId;
    private final Uuid topicId;
    private final long connection = CONNECTIONS.incrementAndGet();
    private final CompletableFuture<Void> closed = new CompletableFuture<>();

    ShareClient(Function<ApiKeys, RequestHandler<?>> handlers, Executor loop, String memberId, Uuid topicId) {
        this.handlers = handlers;
        this.loop = loop;
        this.memberId = memberId;
        this.topicId = topicId;
    }

    /** Returns when the handler has returned. */
    FakeContext send(ApiMessage request) {
        ApiKeys api = ApiKeys.forId(request.apiKey());
        FakeContext context = new FakeContext(api, 2) {
            @Override
            public Executor executor() {
                return loop;
            }

            @Override
            public boolean isConnected() {
                return !closed.isDone();
            }

            @Override
            public void addCloseListener(Runnable listener) {
                closed.thenRun(listener);
            }

            @Override
            public RequestQuota quota() {
                return quota;
            }
        };
        context.connectionNumber = connection;
        context.authorizedBy(new NamedClient(permissions));
        return CompletableFuture.supplyAsync(() -> context.handledBy(handlers.apply(api), request), loop)
                .join();
    }

    void disconnect() {
        closed.complete(null);
    }

    ShareFetchRequestData fetchRequest(int maxRecords, int... partitions) {
        FetchTopic topic = new FetchTopic().setTopicId(topicId);
        IntStream.of(partitions)
                .forEach(index -> topic.partitions().add(new FetchPartition().setPartitionIndex(index)));
        return new ShareFetchRequestData()
                .setGroupId("g")
                .setMemberId(memberId)
                .setShareSessionEpoch(epoch++)
                .setMinBytes(1)
                .setMaxRecords(maxRecords)
                .setBatchSize(500)
                .setTopics(List.of(topic));
    }

    /** Fetches from partition 0 without a wait. */
    String fetch(int maxRecords) {
        return describe(send(fetchRequest(maxRecords, 0)));
    }

    /** Returns a fetch that has reached its wait, or has been answered. */
    FakeContext await(int maxRecords) {
        assertEquals("", describe(send(fetchRequest(0, 0))));
        return send(fetchRequest(maxRecords).setMaxWaitMs(600_000));
    }

    FakeContext startAcknowledge(long first, long last, int... types) {
        AcknowledgementBatch batch = new AcknowledgementBatch()
                .setFirstOffset(first)
                .setLastOffset(last)
                .setAcknowledgeTypes(
                        IntStream.of(types).mapToObj(type -> (byte) type).toList());
        AcknowledgePartition partition = new AcknowledgePartition().setAcknowledgementBatches(List.of(batch));
        return send(new ShareAcknowledgeRequestData()
                .setGroupId("g")
                .setMemberId(memberId)
                .setShareSessionEpoch(epoch++)
                .setTopics(List.of(new AcknowledgeTopic().setTopicId(topicId).setPartitions(List.of(partition)))));
    }

    Errors acknowledge(long first, long last, int... types) {
        return errorOf(startAcknowledge(first, last, types));
    }

    static Errors errorOf(FakeContext acknowledge) {
        if (acknowledge.awaited().failure != null) {
            return acknowledge.failure();
        }
        ShareAcknowledgeResponseData response = acknowledge.response();
        return Errors.forCode(response.responses().get(0).partitions().get(0).errorCode());
    }

    static List<PartitionData> partitionsOf(FakeContext fetch) {
        ShareFetchResponseData response = fetch.awaited().response();
        return response.responses().stream()
                .flatMap(topic -> topic.partitions().stream())
                .toList();
    }

    /** The errors and the acquired records, such as "0-9x1 12-12x2". */
    static String describe(FakeContext fetch) {
        if (fetch.awaited().failure != null) {
            return fetch.failure().name();
        }
        List<String> words = new ArrayList<>();
        for (PartitionData partition : partitionsOf(fetch)) {
            if (partition.errorCode() != 0) {
                words.add("partition " + Errors.forCode(partition.errorCode()).name());
            }
            partition
                    .acquiredRecords()
                    .forEach(range ->
                            words.add(range.firstOffset() + "-" + range.lastOffset() + "x" + range.deliveryCount()));
        }
        return String.join(" ", words);
    }
}
