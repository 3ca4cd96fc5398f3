package io.barnabas.feature.transaction.coordinator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.ManualLoop;
import io.barnabas.common.Node;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.ApiVersionsResponseData;
import io.barnabas.common.message.UpdateMetadataRequestData;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataBroker;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataEndpoint;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataPartitionState;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataTopicState;
import io.barnabas.common.message.WriteTxnMarkersRequestData;
import io.barnabas.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import io.barnabas.common.message.WriteTxnMarkersResponseData;
import io.barnabas.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerPartitionResult;
import io.barnabas.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerResult;
import io.barnabas.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerTopicResult;
import io.barnabas.common.metrics.Gauge;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.coordinator.common.TransactionVersion;
import io.barnabas.feature.transaction.rules.ProducerIdAndEpoch;
import io.barnabas.feature.transaction.rules.TransactionMarker;
import io.barnabas.feature.transaction.rules.TransactionMarkers;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.EndPoint;
import io.barnabas.server.controlplane.FakeLinks;
import io.barnabas.server.link.LinkException;
import io.barnabas.server.metadata.MetadataCache;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class TransactionMarkerSenderTest {
    private static final int DELETED = -2;

    private final MetadataCache metadata = new MetadataCache();
    private final FakeLinks links = new FakeLinks();
    private final ManualLoop executor = links.loop;
    private final TransactionMarkerSender sender = new TransactionMarkerSender(
            new TransactionMarkerSender.Settings(1, (short) 1, 30_000), links, this::endPointOf, metadata, executor);
    private final List<String> written = new ArrayList<>();
    private final TransactionMarkers markers = sender.open(
            (marker, partitions) -> written.add(marker.transactionalId() + partitions),
            marker -> written.add("outdated"));

    private EndPoint endPointOf(int broker) {
        BrokerRegistration image = metadata.image().brokers().get(broker);
        Node node = image == null ? null : image.node("PLAINTEXT");
        return node == null ? null : new EndPoint("PLAINTEXT", SecurityProtocol.PLAINTEXT, node.host(), node.port());
    }

    /** The controller says who is alive and who leads t-0, t-1 and so on. */
    private void cluster(List<Integer> alive, int... leaders) {
        UpdateMetadataRequestData request = new UpdateMetadataRequestData().setControllerId(1);
        for (int id : alive) {
            UpdateMetadataBroker broker = new UpdateMetadataBroker().setId(id);
            broker.endpoints()
                    .add(new UpdateMetadataEndpoint()
                            .setHost("h")
                            .setPort(9000 + id)
                            .setListener("PLAINTEXT"));
            request.liveBrokers().add(broker);
        }
        request.topicStates().add(topic("__transaction_state", new int[] {1}));
        request.topicStates().add(topic("t", leaders));
        metadata.update(request);
        executor.run();
    }

    private static UpdateMetadataTopicState topic(String name, int[] leaders) {
        UpdateMetadataTopicState topic =
                new UpdateMetadataTopicState().setTopicName(name).setTopicId(new Uuid(1, name.length()));
        for (int i = 0; i < leaders.length; i++) {
            topic.partitionStates()
                    .add(new UpdateMetadataPartitionState()
                            .setTopicName(name)
                            .setPartitionIndex(i)
                            .setLeader(leaders[i])
                            .setReplicas(List.of(1, 2))
                            .setIsr(List.of(1, 2)));
        }
        return topic;
    }

    private static TransactionMarker marker(long producerId) {
        return new TransactionMarker(
                "id" + producerId, new ProducerIdAndEpoch(producerId, (short) 3), true, 7, TransactionVersion.V1);
    }

    private void send(long producerId, int... partitions) {
        List<TopicPartition> all = new ArrayList<>();
        for (int partition : partitions) {
            all.add(new TopicPartition("t", partition));
        }
        markers.send(marker(producerId), all);
        executor.run();
    }

    private FakeLinks.Link link(int broker) {
        return links.opened.stream()
                .filter(each -> each.brokerId == broker && !each.closed)
                .reduce((first, second) -> second)
                .orElseThrow();
    }

    private String sentTo(int broker) {
        StringBuilder text = new StringBuilder();
        for (FakeLinks.Sent sent : link(broker).sent) {
            for (WritableTxnMarker each : ((WriteTxnMarkersRequestData) sent.request()).markers()) {
                text.append(each.producerId())
                        .append(each.topics().get(0).partitionIndexes())
                        .append(' ');
            }
            text.append('|');
        }
        return text.toString();
    }

    private void respond(int broker, Function<TopicPartition, Errors> errors) {
        FakeLinks.Sent sent = link(broker).sent.remove();
        List<WritableTxnMarkerResult> results = new ArrayList<>();
        for (WritableTxnMarker each : ((WriteTxnMarkersRequestData) sent.request()).markers()) {
            WritableTxnMarkerTopicResult topic = new WritableTxnMarkerTopicResult().setName("t");
            for (int partition : each.topics().get(0).partitionIndexes()) {
                topic.partitions()
                        .add(new WritableTxnMarkerPartitionResult()
                                .setPartitionIndex(partition)
                                .setErrorCode(errors.apply(new TopicPartition("t", partition))
                                        .code()));
            }
            results.add(new WritableTxnMarkerResult()
                    .setProducerId(each.producerId())
                    .setTopics(List.of(topic)));
        }
        sent.respond(new WriteTxnMarkersResponseData().setMarkers(results));
        executor.run();
    }

    @Test
    void shouldSendTheTransactionVersionOnceTheLeaderKnowsIt() {
        // Given
        cluster(List.of(1, 2), 2);
        List<Short> versions = new ArrayList<>();

        // When: one of Apache's brokers is replaced by ours, which is asked only once
        for (int newest : new int[] {1, 2, -1}) {
            markers.send(
                    new TransactionMarker("a", new ProducerIdAndEpoch(1, (short) 3), true, 7, TransactionVersion.V2),
                    List.of(new TopicPartition("t", 0)));
            executor.run();
            if (newest > 0) {
                var api = new ApiVersionsResponseData.ApiVersion()
                        .setApiKey(ApiKeys.WRITE_TXN_MARKERS.id)
                        .setMaxVersion((short) newest);
                link(2).sent.remove().respond(new ApiVersionsResponseData().setApiKeys(List.of(api)));
            }
            FakeLinks.Sent sent = link(2).sent.element();
            assertEquals(
                    2,
                    ((WriteTxnMarkersRequestData) sent.request())
                            .markers()
                            .get(0)
                            .transactionVersion());
            versions.add(sent.version());
            respond(2, partition -> Errors.NONE);
        }

        // Then
        assertEquals("[1, 2, 2]", versions.toString());
    }

    @Test
    void shouldSendToEachLeaderOneRequestAtATimeWithAllThatWaits() {
        // Given
        cluster(List.of(1, 2), 1, 2, 1);
        // When
        send(10, 0, 1, 2);
        send(11, 0);
        send(12, 1, 2);
        // Then
        assertEquals("10[0, 2] |", sentTo(1));
        assertEquals("10[1] |", sentTo(2));
        FakeLinks.Sent first = link(1).sent.peek();
        WritableTxnMarker sent =
                ((WriteTxnMarkersRequestData) first.request()).markers().get(0);
        assertEquals(7, sent.coordinatorEpoch());
        assertEquals(3, sent.producerEpoch());
        assertTrue(sent.transactionResult());
        assertEquals(1, first.version());
        respond(1, partition -> Errors.NONE);
        assertEquals("11[0] 12[2] |", sentTo(1));
        assertEquals(List.of("id10[t-0, t-2]"), written);
    }

    @Test
    void shouldLookForTheLeaderAgainAfterAPause() {
        // Given
        cluster(List.of(1, 2), 1, 1);
        send(10, 0, 1);
        // When
        respond(1, partition -> partition.partition() == 0 ? Errors.NONE : Errors.NOT_LEADER_OR_FOLLOWER);
        assertEquals(List.of("id10[t-0]"), written);
        assertEquals("", sentTo(1));
        cluster(List.of(1, 2), 1, 2);
        // Then
        assertEquals("10[1] |", sentTo(2));
        respond(2, partition -> Errors.NOT_ENOUGH_REPLICAS);
        assertEquals("", sentTo(2));
        executor.advance(100);
        assertEquals("10[1] |", sentTo(2));
        respond(2, partition -> Errors.NONE);
        assertEquals(List.of("id10[t-0]", "id10[t-1]"), written);
    }

    @Test
    void shouldTryAgainWhenThereIsNoAnswer() {
        // Given
        cluster(List.of(1, 2), 2);
        send(10, 0);
        // When
        link(2).sent.remove().fail(LinkException.Cause.TIMED_OUT);
        executor.run();
        executor.advance(100);
        // Then
        assertEquals("10[0] |", sentTo(2));
    }

    @Test
    void shouldNotWaitForABrokerThatIsGone() {
        // Given
        cluster(List.of(1, 2), 2, 2);
        send(10, 0);
        send(11, 1);
        FakeLinks.Link gone = link(2);
        // When
        cluster(List.of(1), 1, 1);
        // Then
        assertTrue(gone.closed);
        assertEquals("11[1] |", sentTo(1));
        gone.sent.remove().fail(LinkException.Cause.CLOSED);
        executor.run();
        respond(1, partition -> Errors.NONE);
        executor.advance(100);
        assertEquals("10[0] |", sentTo(1));
    }

    @Test
    void shouldWaitForALeaderAndForTheFirstWordOfTheController() {
        // When / Then
        send(10, 0);
        executor.advance(1_000);
        assertEquals(List.of(), written);
        cluster(List.of(1), -1);
        executor.advance(1_000);
        assertEquals(List.of(), links.opened);
        cluster(List.of(1), 1);
        assertEquals("10[0] |", sentTo(1));
    }

    @Test
    void shouldDropPartitionsThatWereDeleted() {
        // Given
        cluster(List.of(1), 1, 1);
        send(10, 0, 1);
        // When
        respond(1, partition -> Errors.UNKNOWN_TOPIC_OR_PARTITION);
        cluster(List.of(1), 1, DELETED);
        // Then
        assertEquals(List.of("id10[t-1]"), written);
        assertEquals("10[0] |", sentTo(1));
    }

    @Test
    void shouldGiveUpWhereAnotherCoordinatorHasTheSay() {
        // Given
        cluster(List.of(1), 1, 1, 1);
        send(10, 0, 1, 2);
        // When
        respond(1, partition -> switch (partition.partition()) {
            case 0 -> Errors.TRANSACTION_COORDINATOR_FENCED;
            case 1 -> Errors.NOT_ENOUGH_REPLICAS;
            default -> Errors.UNSUPPORTED_FOR_MESSAGE_FORMAT;
        });
        executor.advance(1_000);
        // Then
        assertEquals("", sentTo(1));
        assertEquals(List.of("id10[t-2]"), written);
    }

    @Test
    void shouldFinishAMarkerOfVersion2ThatIsTooOldForAPartition() {
        // Given
        cluster(List.of(1), 1, 1);
        markers.send(
                new TransactionMarker("a", new ProducerIdAndEpoch(1, (short) 3), false, 7, TransactionVersion.V2),
                List.of(new TopicPartition("t", 0), new TopicPartition("t", 1)));
        executor.run();
        link(1).sent.remove().respond(new ApiVersionsResponseData());
        // When
        respond(
                1,
                partition -> partition.partition() == 0 ? Errors.INVALID_PRODUCER_EPOCH : Errors.NOT_ENOUGH_REPLICAS);
        executor.advance(1_000);
        link(1).sent.remove().respond(new ApiVersionsResponseData());
        respond(1, partition -> Errors.NONE);
        // Then
        assertEquals(List.of("outdated", "a[t-0]", "a[t-1]"), written);
    }

    @Test
    void shouldFinishAMarkerOfVersion1ThatIsTooOldForAPartition() {
        // Given
        cluster(List.of(1), 1);
        send(10, 0);
        // When
        respond(1, partition -> Errors.INVALID_PRODUCER_EPOCH);
        // Then
        assertEquals(List.of("outdated", "id10[t-0]"), written);
    }

    @Test
    void shouldSendNothingOfATermThatIsOver() {
        // Given
        cluster(List.of(1), 1);
        send(10, 0);
        send(11, 0);
        // When
        markers.close();
        respond(1, partition -> Errors.NONE);
        // Then
        assertEquals("", sentTo(1));
        assertEquals(List.of(), written);
        TransactionMarkers next = sender.open((marker, partitions) -> written.add("next"), marker -> {});
        next.send(marker(11), List.of(new TopicPartition("t", 0)));
        executor.run();
        assertEquals("11[0] |", sentTo(1));
    }

    @Test
    void shouldNameAProducerOncePerRequest() {
        // Given
        cluster(List.of(1), 1, 1, 1);
        send(9, 0);
        send(10, 0);
        send(10, 1);
        sender.open((marker, partitions) -> written.add("other " + partitions), marker -> {})
                .send(marker(10), List.of(new TopicPartition("t", 2)));
        executor.run();
        // When
        respond(1, partition -> Errors.NONE);
        assertEquals("10[0, 1] |", sentTo(1));
        respond(1, partition -> Errors.NONE);
        // Then
        assertEquals("10[2] |", sentTo(1));
        respond(1, partition -> Errors.NONE);
        assertEquals(List.of("id9[t-0]", "id10[t-0, t-1]", "other [t-2]"), written);
    }

    @Test
    void shouldTakeNoFurtherMarkerIntoARequestWithFiveThousandPartitions() {
        // Given
        cluster(List.of(1), 1);
        send(9, 0);
        send(10, new int[4_999]);
        send(11, 0);
        send(12, 0);

        // When
        respond(1, partition -> Errors.NONE);
        respond(1, partition -> Errors.NONE);

        // Then
        assertEquals("12[0] |", sentTo(1));
    }

    @Test
    void shouldPublishHowManyMarkersWaitForALeader() {
        // Given
        Metrics metrics = new Metrics();
        sender.register(metrics);
        Gauge waiting = (Gauge) metrics.get(MetricName.of(
                "kafka.coordinator.transaction", "TransactionMarkerChannelManager", "UnknownDestinationQueueSize"));
        cluster(List.of(1), -1);

        // When / Then
        send(10, 0);
        send(11, 0);
        assertEquals(2, waiting.value());
        sender.close();
        executor.run();
        assertEquals(0, waiting.value());
    }

    @Test
    void shouldStop() {
        // Given
        cluster(List.of(1), 1);
        send(10, 0);
        FakeLinks.Link link = link(1);
        // When
        sender.close();
        executor.run();
        link.sent.remove().fail(LinkException.Cause.CLOSED);
        send(11, 0);
        executor.advance(1_000);
        // Then
        assertTrue(link.closed);
        assertEquals(1, links.opened.size());
        assertEquals(List.of(), written);
    }
}
