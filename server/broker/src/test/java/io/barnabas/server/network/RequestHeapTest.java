package io.barnabas.server.network;

import static io.barnabas.server.network.SocketServerTest.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.ManualTime;
import io.barnabas.common.message.ApiMessages;
import io.barnabas.common.message.DescribeConfigsRequestData;
import io.barnabas.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import io.barnabas.common.message.DescribeGroupsRequestData;
import io.barnabas.common.message.DescribeProducersRequestData;
import io.barnabas.common.message.DescribeProducersRequestData.TopicRequest;
import io.barnabas.common.message.DescribeProducersResponseData;
import io.barnabas.common.message.FetchRequestData;
import io.barnabas.common.message.FetchRequestData.FetchPartition;
import io.barnabas.common.message.FetchRequestData.FetchTopic;
import io.barnabas.common.message.FetchResponseData;
import io.barnabas.common.message.LeaderAndIsrRequestData;
import io.barnabas.common.message.LeaderAndIsrRequestData.LeaderAndIsrPartitionState;
import io.barnabas.common.message.LeaderAndIsrRequestData.LeaderAndIsrTopicState;
import io.barnabas.common.message.ListPartitionReassignmentsRequestData;
import io.barnabas.common.message.ListPartitionReassignmentsRequestData.ListPartitionReassignmentsTopics;
import io.barnabas.common.message.MetadataResponseData;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseTopic;
import io.barnabas.common.message.OffsetFetchRequestData;
import io.barnabas.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import io.barnabas.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import io.barnabas.common.message.OffsetFetchResponseData;
import io.barnabas.common.message.ProduceRequestData;
import io.barnabas.common.message.ProduceRequestData.PartitionProduceData;
import io.barnabas.common.message.ProduceRequestData.TopicProduceData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.server.config.HeapBudget;
import io.barnabas.server.handler.ObservedRequest;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.TestBroker;
import io.barnabas.server.network.listener.SocketServerConfig.ConnectionLimits;
import io.barnabas.server.network.listener.SocketServerConfig.RequestLimits;
import io.barnabas.server.security.listener.ListenerSecurity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The heap of requests and the memory of unread responses are limited for each user. */
@Tag("slow")
class RequestHeapTest {
    /** A user has 2 MiB of it for requests. */
    private static final long SMALL_HEAP = 16 << 20;

    private static final long DEFAULT_HEAP = 1 << 30;

    /** So many partition numbers take nearly all of a user's part of {@link #SMALL_HEAP}. */
    private static final int MANY = 8_000;

    private final BlockingQueue<RequestContext> begun = new LinkedBlockingQueue<>();
    private final BlockingQueue<ObservedRequest> ended = new LinkedBlockingQueue<>();
    private final List<TestClient> clients = new ArrayList<>();
    private final ManualTime time = new ManualTime();
    private TestSocketServer server;

    private TestSocketServer.Builder builder(long heapBytes) {
        TestSocketServer.Builder builder = new TestSocketServer.Builder()
                .security(TestSecurity.listener(SecurityProtocol.SASL_PLAINTEXT))
                .maxMemory(heapBytes, 64 << 20);
        for (ApiKeys api : List.of(
                ApiKeys.DESCRIBE_PRODUCERS,
                ApiKeys.PRODUCE,
                ApiKeys.LEADER_AND_ISR,
                ApiKeys.LIST_PARTITION_REASSIGNMENTS)) {
            builder.with(api, false, (context, request) -> begun.add(context));
        }
        return builder;
    }

    @AfterEach
    void stop() {
        clients.forEach(TestClient::close);
        if (server != null) {
            server.close();
        }
    }

    private TestClient alice() {
        clients.add(TestSecurity.connect(SecurityProtocol.SASL_PLAINTEXT, new TestClient(server.port(), 4096)));
        return clients.get(clients.size() - 1);
    }

    private TestClient anonymous() {
        clients.add(server.connectAsBroker());
        return clients.get(clients.size() - 1);
    }

    private static TestClient send(TestClient client, int version, ApiMessage request) {
        client.trySend(TestClient.frame(ApiKeys.forId(request.apiKey()), (short) version, 1, request));
        return client;
    }

    private static TestClient describe(TestClient client, int partitions) {
        TopicRequest topic = new TopicRequest().setName("t").setPartitionIndexes(Collections.nCopies(partitions, 0));
        return send(client, 0, new DescribeProducersRequestData().setTopics(List.of(topic)));
    }

    private RequestContext next() throws InterruptedException {
        RequestContext context = begun.poll(30, TimeUnit.SECONDS);
        assertNotNull(context, "a request has begun");
        return context;
    }

    private static LeaderAndIsrRequestData leaderAndIsr(int partitions) {
        var state =
                new LeaderAndIsrPartitionState().setReplicas(List.of(1, 2, 3)).setIsr(List.of(1, 2, 3));
        var topic = new LeaderAndIsrTopicState().setPartitionStates(Collections.nCopies(partitions, state));
        return new LeaderAndIsrRequestData().setTopicStates(List.of(topic));
    }

    @Test
    void shouldRefuseTwoMillionPartitionNumbers() {
        server = builder(DEFAULT_HEAP).start();

        assertTrue(describe(anonymous(), 2_000_000).isClosedByServer());
        assertNull(begun.poll());
    }

    @Test
    void shouldLetOnlyTheLargeRequestsOfTheSameUserWait() throws InterruptedException {
        // Given
        server = builder(SMALL_HEAP).start();
        describe(alice(), MANY);
        RequestContext first = next();

        // When
        TestClient second = describe(alice(), MANY);
        await(() -> server.waitingRequests() == 1);

        // Then a small request, another user and a broker do not wait.
        describe(alice(), 10);
        assertTrue(next().requestBytes() < 100);
        describe(anonymous(), MANY / 2);
        RequestContext other = next();
        assertEquals("ANONYMOUS", other.principal().name());
        send(alice(), 7, leaderAndIsr(1_000));
        assertEquals(ApiKeys.LEADER_AND_ISR, next().apiKey());

        first.respond(new DescribeProducersResponseData());
        next().respond(new DescribeProducersResponseData());
        second.receive();
    }

    @Test
    void shouldLetSmallRequestsWaitWhenThereAreTooMany() throws InterruptedException {
        // Given 26 KB for each request: 10 fit into the heap for small requests, and 80 into the user's part
        server = builder(SMALL_HEAP).start();

        // When
        for (int i = 0; i < 100; i++) {
            describe(anonymous(), 98);
        }

        // Then
        await(() -> server.waitingRequests() + begun.size() == 100);
        assertEquals(90, begun.size());
        for (int i = 0; i < 100; i++) {
            next().respond(new DescribeProducersResponseData());
        }
    }

    @Test
    void shouldGiveBackTheHeapOfSmallRequests() throws InterruptedException {
        // Given a user whose part is used up
        server = builder(SMALL_HEAP).start();
        describe(anonymous(), 8_185);
        next();
        TestClient client = anonymous();

        // When, then
        for (int i = 0; i < 30; i++) {
            describe(client, 98);
            next().respond(new DescribeProducersResponseData());
            client.receive();
        }
    }

    @Test
    void shouldLetConnectionsWaitWhenTheirHeapIsUsed() {
        // Given room for 21 connections
        server = new TestSocketServer.Builder().maxMemory(192 << 10, 64 << 20).start();
        for (int i = 0; i < 21; i++) {
            clients.add(server.connect());
            clients.get(i).requestMetadata(1);
        }

        // When
        TestClient waiting = server.connect();
        clients.add(waiting);
        waiting.send(TestClient.metadata(7));
        clients.get(0).requestMetadata(2);

        // Then
        assertEquals(21, server.connectionCount());
        clients.get(0).close();
        waiting.receive();
    }

    @Test
    void shouldLetConnectionsWaitUntilStateHasReturnedTheHeapThatTheyShare() {
        // Given room for 9 connections beside the state
        server = builder(192 << 10)
                .security(ListenerSecurity.PLAINTEXT)
                .manualSweeps(time)
                .start();
        server.heap.state().measureWith(() -> 90 << 10);
        for (int i = 0; i < 9; i++) {
            clients.add(server.connect());
            clients.get(i).requestMetadata(1);
        }
        TestClient waiting = server.connect();
        clients.add(waiting);
        waiting.send(TestClient.metadata(7));
        server.sweep(time, 1);
        clients.get(0).requestMetadata(2);
        assertEquals(9, server.connectionCount());

        // When
        server.heap.state().measureWith(() -> 0);
        server.sweep(time, 1);

        // Then
        waiting.receive();
    }

    @Test
    void shouldLetARequestWaitUntilStateHasReturnedTheHeapThatTheyShare() throws InterruptedException {
        // Given a request that waits, although it would fit beside another one with less state
        server = builder(SMALL_HEAP).manualSweeps(time).start();
        server.heap.state().measureWith(() -> HeapBudget.STATE.of(SMALL_HEAP));
        describe(anonymous(), MANY / 2);
        next();
        describe(anonymous(), MANY / 2);
        await(() -> server.waitingRequests() == 1);
        server.sweep(time, 5);
        assertEquals(1, server.waitingRequests());

        // When
        server.heap.state().measureWith(() -> 0);
        server.sweep(time, 1);

        // Then
        next();
    }

    @Test
    void shouldCloseARequestThatCannotFitBesideTheStateButServeBrokers() throws InterruptedException {
        // Given
        server = builder(8 * SMALL_HEAP)
                .with(ApiKeys.FETCH, false, (context, request) -> begun.add(context))
                .manualSweeps(time)
                .start();
        server.heap.state().measureWith(() -> 8 * SMALL_HEAP);
        var partitions = Collections.nCopies(40_000, new PartitionProduceData());
        var fetched = new FetchTopic().setPartitions(Collections.nCopies(40_000, new FetchPartition()));

        // When, then a large request is not even read, and one that is small on the wire does not wait for ever.
        var produce =
                new ProduceRequestData().setTopicData(List.of(new TopicProduceData().setPartitionData(partitions)));
        assertTrue(send(anonymous(), 9, produce).isClosedByServer());
        var groups = new DescribeGroupsRequestData().setGroups(Collections.nCopies(40_000, ""));
        TestClient waiting = send(anonymous(), 5, groups);
        await(() -> server.waitingRequests() == 1);
        server.sweep(time, 1);
        assertTrue(waiting.isClosedByServer());

        send(anonymous(), 12, new FetchRequestData().setReplicaId(1).setTopics(List.of(fetched)));
        assertEquals(ApiKeys.FETCH, next().apiKey());
        send(anonymous(), 7, leaderAndIsr(10_000));
        assertEquals(ApiKeys.LEADER_AND_ISR, next().apiKey());
    }

    @Test
    void shouldBeginAWaitingProduceWhoseProducerHasLeft() throws InterruptedException {
        // Given
        server = builder(SMALL_HEAP).start();
        describe(anonymous(), MANY);
        RequestContext first = next();
        var topic = new TopicProduceData().setPartitionData(Collections.nCopies(3_000, new PartitionProduceData()));

        // When
        send(anonymous(), 9, new ProduceRequestData().setTopicData(List.of(topic)))
                .close();
        await(() -> server.waitingRequests() == 1);
        first.respond(new DescribeProducersResponseData());

        // Then
        assertEquals(ApiKeys.PRODUCE, next().apiKey());
    }

    @Test
    void shouldFreeAllMemoryOfAWaitingRequestThatIsClosed() throws InterruptedException {
        // Given a frame that is large enough to be counted
        server = builder(8 * SMALL_HEAP).time(time).start();
        describe(anonymous(), 8 * MANY);
        next();
        TestClient waiting = describe(anonymous(), 8 * MANY);
        await(() -> server.waitingRequests() == 1 && server.queuedRequestBytes() > 0);

        // When
        server.server.stopProcessingRequests();

        // Then
        assertTrue(waiting.isClosedByServer());
        await(() -> server.waitingRequests() == 0 && server.queuedRequestBytes() == 0);
    }

    @Test
    void shouldKeepARequestThatWaitsForHeapWhileItsUserWaitsForItsMemory() throws InterruptedException {
        // Given
        server = builder(8 * SMALL_HEAP)
                .requestLimits(new RequestLimits(100 << 20, 200_000))
                .manualSweeps(time)
                .start();
        describe(anonymous(), 8 * MANY);
        RequestContext first = next();
        describe(anonymous(), 8 * MANY);
        await(() -> server.waitingRequests() == 1);
        anonymous().send(TestClient.produce(1, 100_000), 0, 20_000);
        await(() -> server.waitingRequests() == 2);

        // When
        server.sweep(time, 25);

        // Then
        assertEquals(3, server.connectionCount());
        first.respond(new DescribeProducersResponseData());
        assertEquals(ApiKeys.DESCRIBE_PRODUCERS, next().apiKey());
    }

    @Test
    void shouldReadTheLargeRequestsOfALargeCluster() throws InterruptedException {
        server = builder(DEFAULT_HEAP).start();
        // As kafka-topics.sh --describe does.
        var topic =
                new ListPartitionReassignmentsTopics().setName("t".repeat(30)).setPartitionIndexes(List.of(0, 1));
        for (ApiMessage request : List.of(
                leaderAndIsr(200_000),
                new ListPartitionReassignmentsRequestData().setTopics(Collections.nCopies(100_000, topic)))) {
            ApiKeys api = ApiKeys.forId(request.apiKey());

            send(anonymous(), api.latestVersion(), request);

            next().respond(ApiMessages.newResponse(api));
        }
    }

    /** The heaps are those that requests share with -Xmx512m and -Xmx1g. */
    @ParameterizedTest
    @CsvSource({"447, 1, true", "447, 1000, true", "447, 3000, false", "942, 3000, true"})
    void shouldLetTheHeapDecideAboutTheOffsetsOfAHundredGroups(long heapMib, int topics, boolean isRead) {
        // Given 3,000 partitions for each group
        var topic = new OffsetFetchRequestTopics()
                .setName("t".repeat(25))
                .setPartitionIndexes(Collections.nCopies(3_000 / topics, 0));
        var group = new OffsetFetchRequestGroup().setGroupId("g").setTopics(Collections.nCopies(topics, topic));
        server = builder(heapMib << 20)
                .with(ApiKeys.OFFSET_FETCH, false, (context, request) -> context.respond(new OffsetFetchResponseData()))
                .start();

        // When
        TestClient client =
                send(anonymous(), 8, new OffsetFetchRequestData().setGroups(Collections.nCopies(100, group)));

        // Then
        if (isRead) {
            client.receive();
        } else {
            assertTrue(client.isClosedByServer());
        }
    }

    @Test
    void shouldReadTwelveSettingsOfTenThousandTopicsWithASmallHeap() throws InterruptedException {
        server = builder(447 << 20)
                .with(ApiKeys.DESCRIBE_CONFIGS, false, (context, request) -> begun.add(context))
                .start();
        var topic = new DescribeConfigsResource()
                .setResourceName("t".repeat(25))
                .setConfigurationKeys(Collections.nCopies(12, "k".repeat(25)));

        send(anonymous(), 4, new DescribeConfigsRequestData().setResources(Collections.nCopies(10_000, topic)));

        assertEquals(ApiKeys.DESCRIBE_CONFIGS, next().apiKey());
    }

    @Test
    void shouldAnswerAFetchOfTwoHundredThousandPartitions(@TempDir Path logDir) throws IOException {
        // Given
        var partitions = IntStream.range(0, 200_000)
                .mapToObj(i -> new FetchPartition().setPartition(i))
                .toList();
        var request = new FetchRequestData()
                .setTopics(List.of(new FetchTopic().setTopic("t").setPartitions(partitions)));
        try (TestBroker broker = new TestBroker(logDir, Map.of());
                TestClient client = new TestClient(broker.port())) {
            // When
            var response = send(client, 12, request).receive(ApiKeys.FETCH, (short) 12, 1, new FetchResponseData());

            // Then
            assertEquals(200_000, response.responses().get(0).partitions().size());
        }
    }

    /** A user may have one of these responses unread, but not two. Their objects are too many to be kept. */
    private void startWithLargeResponses(long announcedBytes) {
        var topic = new MetadataResponseTopic().setName("t".repeat(200));
        var large = new MetadataResponseData().setTopics(Collections.nCopies(30_000, topic));
        server = builder(SMALL_HEAP)
                .time(time)
                .connectionLimits(new ConnectionLimits(100, 100, Map.of(), -1))
                .observer(request -> {
                    if (request.context().apiKey() == ApiKeys.METADATA) {
                        ended.add(request);
                    }
                })
                .withMetadata(announcedBytes, large)
                .start();
    }

    private TestClient withUnreadResponse() throws InterruptedException {
        TestClient client = alice();
        client.send(TestClient.metadata(1));
        assertNotNull(ended.poll(30, TimeUnit.SECONDS), "the objects of the response are dropped");
        return client;
    }

    @Test
    void shouldCloseTheConnectionWhoseUnreadResponseIsTooMuchForItsUser() throws InterruptedException {
        // Given
        startWithLargeResponses(0);
        TestClient first = withUnreadResponse();

        // When
        TestClient second = withUnreadResponse();

        // Then
        assertTrue(second.isClosedByServer());
        anonymous().requestMetadata(1);
        first.receive();
        first.requestMetadata(2);
    }

    @Test
    void shouldLetRequestsWaitForTheRoomOfTheirAnnouncedResponses() throws InterruptedException {
        // Given
        startWithLargeResponses(7 << 20);
        TestClient first = withUnreadResponse();
        List<TestClient> waiting = List.of(alice(), alice());

        // When
        for (int i = 0; i < waiting.size(); i++) {
            int count = i + 1;
            waiting.get(i).send(TestClient.metadata(1));
            await(() -> server.waitingRequests() == count);
        }

        // Then the user's other requests and other users do not wait.
        describe(alice(), 10);
        next();
        anonymous().requestMetadata(1);
        first.receive();
        waiting.forEach(TestClient::receive);
    }

    @Test
    void shouldCloseAConnectionThatHoldsMuchAndStopsReading() throws InterruptedException {
        // Given
        startWithLargeResponses(0);
        withUnreadResponse();

        // When, then
        await(() -> {
            time.pass(1, TimeUnit.SECONDS);
            return server.connectionCount() == 0;
        });
        alice().requestMetadata(1);
    }
}
