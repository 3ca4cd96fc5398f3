package io.barnabas.clients.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.clients.BootstrapServers;
import io.barnabas.clients.FakeBroker;
import io.barnabas.clients.serialization.Deserializers;
import io.barnabas.clients.serialization.SerializationException;
import io.barnabas.common.Node;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.message.FindCoordinatorResponseData;
import io.barnabas.common.message.ShareAcknowledgeRequestData;
import io.barnabas.common.message.ShareAcknowledgeResponseData;
import io.barnabas.common.message.ShareAcknowledgeResponseData.ShareAcknowledgeTopicResponse;
import io.barnabas.common.message.ShareFetchRequestData;
import io.barnabas.common.message.ShareFetchResponseData;
import io.barnabas.common.message.ShareFetchResponseData.AcquiredRecords;
import io.barnabas.common.message.ShareFetchResponseData.ShareFetchableTopicResponse;
import io.barnabas.common.message.ShareGroupHeartbeatRequestData;
import io.barnabas.common.message.ShareGroupHeartbeatResponseData;
import io.barnabas.common.message.ShareGroupHeartbeatResponseData.TopicPartitions;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.RecordBatchBuilder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ShareConsumerTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final Queue<ShareFetchResponseData> fetches = new ConcurrentLinkedQueue<>();
    private final Queue<Errors> heartbeatErrors = new ConcurrentLinkedQueue<>();
    private final BlockingQueue<Integer> memberEpochs = new LinkedBlockingQueue<>();
    private final List<Integer> sessionEpochs = new CopyOnWriteArrayList<>();
    private final List<String> acknowledged = new CopyOnWriteArrayList<>();
    private volatile Errors acknowledgeError = Errors.NONE;
    private FakeBroker broker;

    @BeforeEach
    void start() throws IOException {
        broker = new FakeBroker().topic("jobs", 1);
        Node node = BootstrapServers.parse(broker.address(), 0);
        broker.serve(ApiKeys.FIND_COORDINATOR, request -> new FindCoordinatorResponseData()
                        .setCoordinators(List.of(new FindCoordinatorResponseData.Coordinator()
                                .setHost(node.host())
                                .setPort(node.port()))))
                .serve(ApiKeys.SHARE_FETCH, request -> {
                    sessionEpochs.add(((ShareFetchRequestData) request).shareSessionEpoch());
                    return Objects.requireNonNullElseGet(fetches.poll(), ShareFetchResponseData::new);
                })
                .serve(ApiKeys.SHARE_ACKNOWLEDGE, this::onAcknowledge);
    }

    @AfterEach
    void stop() throws IOException {
        broker.close();
    }

    private ApiMessage onHeartbeat(ApiMessage request) {
        memberEpochs.add(((ShareGroupHeartbeatRequestData) request).memberEpoch());
        return new ShareGroupHeartbeatResponseData()
                .setErrorCode(Objects.requireNonNullElse(heartbeatErrors.poll(), Errors.NONE)
                        .code())
                .setMemberEpoch(7)
                .setHeartbeatIntervalMs(20)
                .setAssignment(new ShareGroupHeartbeatResponseData.Assignment()
                        .setTopicPartitions(List.of(new TopicPartitions().setPartitions(List.of(0)))));
    }

    private ApiMessage onAcknowledge(ApiMessage message) {
        ShareAcknowledgeRequestData request = (ShareAcknowledgeRequestData) message;
        sessionEpochs.add(request.shareSessionEpoch());
        request.topics()
                .get(0)
                .partitions()
                .get(0)
                .acknowledgementBatches()
                .forEach(batch ->
                        acknowledged.add(batch.firstOffset() + "-" + batch.lastOffset() + batch.acknowledgeTypes()));
        return new ShareAcknowledgeResponseData()
                .setResponses(List.of(new ShareAcknowledgeTopicResponse()
                        .setPartitions(List.of(new ShareAcknowledgeResponseData.PartitionData()
                                .setErrorCode(acknowledgeError.code())))));
    }

    /** The next fetch returns one batch, and acquires a range of offsets for the second time. */
    private void deliver(long first, long last, long baseOffset, String... values) {
        RecordBatchBuilder batch = new RecordBatchBuilder(Compression.NONE).baseOffset(baseOffset);
        for (String value : values) {
            batch.append(1000, null, value.getBytes(StandardCharsets.UTF_8));
        }
        AcquiredRecords range =
                new AcquiredRecords().setFirstOffset(first).setLastOffset(last).setDeliveryCount((short) 2);
        fetches.add(new ShareFetchResponseData()
                .setResponses(List.of(new ShareFetchableTopicResponse()
                        .setPartitions(List.of(new ShareFetchResponseData.PartitionData()
                                .setRecords(batch.build())
                                .setAcquiredRecords(List.of(range)))))));
    }

    private ShareConsumer<byte[], Integer> subscribed() {
        broker.serve(ApiKeys.SHARE_GROUP_HEARTBEAT, this::onHeartbeat);
        return connect(Map.of());
    }

    private ShareConsumer<byte[], Integer> connect(Map<String, String> further) {
        Map<String, String> settings = new HashMap<>(further);
        settings.putAll(Map.of("bootstrap.servers", broker.address(), "group.id", "g", "retry.backoff.ms", "5"));
        ShareConsumer<byte[], Integer> consumer = new ShareConsumer<>(
                settings,
                Deserializers.byteArray(),
                (topic, data) -> Integer.valueOf(new String(data, StandardCharsets.UTF_8)));
        consumer.subscribe(List.of("jobs"));
        return consumer;
    }

    private static List<ConsumerRecord<byte[], Integer>> poll(ShareConsumer<byte[], Integer> consumer) {
        List<ConsumerRecord<byte[], Integer>> records = new ArrayList<>();
        consumer.poll(LIMIT, 10).forEach(records::add);
        return records;
    }

    @Test
    void shouldReturnOnlyAcquiredRecordsAndReleaseTheRestAtTheEnd() {
        deliver(1, 4, 0, "0", "1", "2", "3", "4", "5");
        try (ShareConsumer<byte[], Integer> consumer = subscribed()) {
            List<ConsumerRecord<byte[], Integer>> records = poll(consumer);
            assertEquals(
                    List.of(1, 2, 3, 4),
                    records.stream().map(ConsumerRecord::value).toList());
            assertEquals(2, records.get(0).deliveryCount());
            consumer.acknowledge(records.get(0), AcknowledgeType.ACCEPT);
            consumer.acknowledge(records.get(1), AcknowledgeType.ACCEPT);
            consumer.acknowledge(records.get(2), AcknowledgeType.REJECT);
            assertThrows(
                    IllegalStateException.class, () -> consumer.acknowledge(records.get(2), AcknowledgeType.ACCEPT));
            assertThrows(IllegalStateException.class, () -> poll(consumer));
        }
        assertEquals(List.of("1-2[1]", "3-3[3]", "4-4[2]"), acknowledged);
        assertEquals(List.of(0, 1, 2), sessionEpochs);
        assertTrue(memberEpochs.contains(-1), "the member has left");
    }

    @Test
    void shouldAcknowledgeCompactedOffsetsAsGaps() {
        deliver(0, 9, 20, "20");
        deliver(10, 29, 20, "20");
        try (ShareConsumer<byte[], Integer> consumer = subscribed()) {
            consumer.acknowledge(poll(consumer).get(0), AcknowledgeType.ACCEPT);
        }
        assertEquals(List.of("0-9[0]", "10-19[0]", "20-20[1]", "21-29[0]"), acknowledged);
    }

    @Test
    void shouldReleaseAndReportARecordThatCannotBeRead() {
        deliver(0, 1, 0, "no number", "1");
        try (ShareConsumer<byte[], Integer> consumer = subscribed()) {
            consumer.acknowledge(poll(consumer).get(0), AcknowledgeType.ACCEPT);
            assertThrows(SerializationException.class, () -> poll(consumer));
        }
        assertEquals(List.of("0-0[2]", "1-1[1]"), acknowledged);
    }

    @Test
    void shouldReportAFailedAcknowledgementAndReplaceALostSession() {
        deliver(0, 0, 0, "0");
        fetches.add(new ShareFetchResponseData().setErrorCode(Errors.SHARE_SESSION_NOT_FOUND.code()));
        deliver(0, 0, 0, "0");
        acknowledgeError = Errors.INVALID_RECORD_STATE;
        ShareConsumer<byte[], Integer> consumer = subscribed();
        consumer.acknowledge(poll(consumer).get(0), AcknowledgeType.ACCEPT);

        String message = assertThrows(AcknowledgementFailedException.class, () -> poll(consumer))
                .getMessage();

        assertTrue(message.contains("jobs-0=INVALID_RECORD_STATE"), message);
        assertEquals(1, poll(consumer).size());
        assertEquals(List.of(0, 1, 2, 0), sessionEpochs);
        assertThrows(AcknowledgementFailedException.class, consumer::close);
    }

    @Test
    void shouldFindTheCoordinatorAndJoinAgainWhileTheApplicationWorks() throws InterruptedException {
        deliver(0, 0, 0, "0");
        try (ShareConsumer<byte[], Integer> consumer = subscribed()) {
            poll(consumer);
            memberEpochs.clear();

            heartbeatErrors.addAll(List.of(Errors.NOT_COORDINATOR, Errors.FENCED_MEMBER_EPOCH));

            int epoch;
            do {
                epoch = memberEpochs.take();
            } while (epoch != 0);
            assertEquals(7, memberEpochs.take());
            assertEquals(2, Collections.frequency(broker.requested(), ApiKeys.FIND_COORDINATOR));
        }
    }

    @Test
    void shouldExplainABrokerWithoutShareGroups() {
        try (ShareConsumer<byte[], Integer> consumer = connect(Map.of())) {
            String message =
                    assertThrows(ApiException.class, () -> poll(consumer)).getMessage();
            assertTrue(message.contains("does not support share groups"), message);
        }
    }

    @Test
    void shouldRefuseASettingThatBelongsToTheGroup() {
        ConfigException refusal =
                assertThrows(ConfigException.class, () -> connect(Map.of("isolation.level", "read_committed")));
        assertTrue(refusal.getMessage().contains("share.isolation.level"), refusal.getMessage());
    }
}
