package io.barnabas.server.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.ManualTime;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.FetchRequestData;
import io.barnabas.common.message.FetchResponseData;
import io.barnabas.common.message.ProduceResponseData;
import io.barnabas.common.message.StopReplicaRequestData;
import io.barnabas.common.message.StopReplicaResponseData;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.handler.Auditor;
import io.barnabas.server.handler.ObservedRequest;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.plugin.PluginHost;
import io.barnabas.server.security.AuthorizableRequest;
import io.barnabas.server.security.Authorizer;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests with an authorizer that may block. Its behaviour depends on the correlation id. */
class PluginRequestsTest {
    private static final int TIMEOUT_MS = 30_000;
    private static final short FETCH_VERSION = 12;

    private final ManualTime time = new ManualTime();
    private final PluginHost host = new PluginHost(
            0,
            "cluster",
            KafkaConfig.of(Map.of(
                    "zookeeper.connect", "localhost:2181",
                    "listeners", "PLAINTEXT://:1,INTERNAL://:2",
                    "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,INTERNAL:PLAINTEXT",
                    "inter.broker.listener.name", "INTERNAL",
                    "num.io.threads", "2")),
            new Metrics(),
            time);
    private final Map<Integer, Callable<Boolean>> decisions = new ConcurrentHashMap<>();
    private final List<Integer> executed = new CopyOnWriteArrayList<>();
    private final Set<Integer> audited = ConcurrentHashMap.newKeySet();
    private final BlockingQueue<ObservedRequest> observed = new LinkedBlockingQueue<>();
    private final Semaphore waiting = new Semaphore(0);
    private final CompletableFuture<Boolean> response = new CompletableFuture<>();
    private volatile int requests = 1;
    private BiConsumer<RequestContext, ApiMessage> produce = TestSocketServer::acknowledge;

    private final TestSocketServer server = new TestSocketServer.Builder()
            .plugins(host)
            .time(time)
            .observer(observed::add)
            .auditor(new Auditor() {
                @Override
                public void onRequest(RequestContext context, ApiMessage request) {
                    audited.add(context.correlationId());
                }
            })
            .authorizer(new Authorizer() {
                @Override
                public boolean authorize(
                        AuthorizableRequest request,
                        AclOperation operation,
                        ResourceType type,
                        String name,
                        Audit audit) {
                    int id = ((RequestContext) request).correlationId();
                    return host.plugin("com.example.Slow").call(decisions.getOrDefault(id, () -> true));
                }

                @Override
                public boolean authorizeByResourceType(
                        AuthorizableRequest request, AclOperation operation, ResourceType type) {
                    throw new UnsupportedOperationException();
                }

                @Override
                public boolean mayBlock() {
                    return true;
                }
            })
            .with(ApiKeys.PRODUCE, true, (context, request) -> {
                execute(context);
                produce.accept(context, request);
            })
            .with(ApiKeys.FETCH, false, (context, request) -> {
                execute(context);
                context.respond(new FetchResponseData());
            })
            .with(ApiKeys.STOP_REPLICA, false, (context, request) -> {
                executed.add(((StopReplicaRequestData) request).topics().size());
                context.respond(new StopReplicaResponseData());
            })
            .start();

    private void execute(RequestContext context) {
        for (int i = 0; i < requests; i++) {
            context.authorize(AclOperation.WRITE, ResourceType.TOPIC, "orders");
        }
        executed.add(context.correlationId());
    }

    @AfterEach
    void stop() {
        response.complete(true);
        server.close();
        host.close();
    }

    /** The plugin ignores its interrupt. */
    private void hang(TestClient client, int correlationId) throws InterruptedException {
        decisions.put(correlationId, () -> {
            waiting.release();
            return response.join();
        });
        client.send(TestClient.produce(correlationId, 10));
        assertTrue(waiting.tryAcquire(20, TimeUnit.SECONDS));
    }

    private static byte[] fetch(int correlationId, int replicaId) {
        return TestClient.frame(
                ApiKeys.FETCH, FETCH_VERSION, correlationId, new FetchRequestData().setReplicaId(replicaId));
    }

    private static void receive(TestClient client, int correlationId) {
        client.receive(ApiKeys.PRODUCE, TestClient.PRODUCE_VERSION, correlationId, new ProduceResponseData());
    }

    @Test
    void shouldKeepTheOrderOfOneConnectionAndServeOthers() throws Exception {
        try (TestClient slow = server.connect();
                TestClient other = server.connect()) {
            // Given
            hang(slow, 1);
            slow.send(TestClient.produce(2, 10));

            // When
            other.send(TestClient.produce(3, 10));
            receive(other, 3);
            // The observer is called after the response is sent, so another connection could overtake it.
            observed.take();
            time.pass(1_500, TimeUnit.MILLISECONDS);
            response.complete(true);

            // Then
            receive(slow, 1);
            receive(slow, 2);
            assertEquals(List.of(3, 1, 2), executed);
            ObservedRequest first = observed.take();
            assertEquals("com.example.Slow", first.plugin());
            assertEquals(1_500, TimeUnit.NANOSECONDS.toMillis(first.pluginNs()));
        }
    }

    @Test
    void shouldBeginTheNextProduceBeforeTheFirstIsAnswered() throws Exception {
        // Given
        BlockingQueue<Runnable> acknowledgements = new LinkedBlockingQueue<>();
        produce = (context, request) -> acknowledgements.add(() -> context.respond(new ProduceResponseData()));
        try (TestClient client = server.connect()) {
            // When
            client.send(TestClient.produce(1, 10));
            client.send(TestClient.produce(2, 10));
            SocketServerTest.await(() -> acknowledgements.size() == 2);
            Runnable first = acknowledgements.take();
            acknowledgements.take().run();
            first.run();

            // Then
            receive(client, 1);
            receive(client, 2);
        }
    }

    @Test
    void shouldServeBrokersWhileAllThreadsOfClientsHang() throws Exception {
        try (TestClient first = server.connect();
                TestClient second = server.connectAsBroker();
                TestClient follower = server.connectAsBroker()) {
            // Given
            hang(first, 1);
            hang(second, 2);

            // When
            follower.send(fetch(3, 1));

            // Then
            follower.receive(ApiKeys.FETCH, FETCH_VERSION, 3, new FetchResponseData());
        }
    }

    @Test
    void shouldKeepAClientThatClaimsToBeABrokerOffTheirThreads() throws Exception {
        // Given
        List<String> threads = new CopyOnWriteArrayList<>();
        for (int id : List.of(1, 2)) {
            decisions.put(id, () -> threads.add(Thread.currentThread().getName()) && id == 2);
        }
        try (TestClient client = server.connectAsBroker()) {
            // When
            for (int id : List.of(1, 2, 2)) {
                client.send(fetch(id, 1));
                client.receive();
            }
        }

        // Then
        assertEquals(
                List.of(
                        "plugin-broker-checks",
                        "plugin-client-requests",
                        "plugin-broker-checks",
                        "plugin-broker-requests",
                        "plugin-broker-requests"),
                threads);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldStopAskingForAClientThatHasLeftUnlessItProduces(boolean produces) throws Exception {
        // Given
        decisions.put(1, () -> {
            SocketServerTest.await(() -> server.connectionCount() == 0);
            time.pass(2, TimeUnit.SECONDS);
            return true;
        });
        requests = 2;

        // When
        try (TestClient client = server.connect()) {
            client.send(produces ? TestClient.produce(1, 10) : fetch(1, -1));
        }

        // Then
        SocketServerTest.await(() -> observed.size() == 1);
        assertEquals(produces ? List.of(1) : List.of(), executed);
    }

    @Test
    void shouldCheckOneClaimOfASenderAtATime() throws Exception {
        // Given
        List<String> threads = new CopyOnWriteArrayList<>();
        decisions.put(1, () -> threads.add("first") && response.join());
        decisions.put(2, () -> threads.add(Thread.currentThread().getName()));
        try (TestClient first = server.connectAsBroker();
                TestClient second = server.connectAsBroker()) {
            first.send(fetch(1, 7));
            SocketServerTest.await(() -> threads.size() == 1);

            // When
            second.send(fetch(2, 7));
            second.receive();

            // Then
            assertEquals(List.of("first", "plugin-client-requests"), threads);
        }
    }

    @Test
    void shouldExecuteNothingOfConnectionsThatHaveWaitedTooLong() throws Exception {
        try (TestClient first = server.connect();
                TestClient second = server.connect();
                TestClient queued = server.connect()) {
            // Given
            hang(first, 1);
            first.send(TestClient.produce(2, 10));
            hang(second, 3);
            long heldBytes = server.queuedRequestBytes();
            queued.send(TestClient.produce(4, 10));
            SocketServerTest.await(() -> server.queuedRequestBytes() > heldBytes);

            // When
            SocketServerTest.await(() -> {
                time.pass(TIMEOUT_MS / 100, TimeUnit.MILLISECONDS);
                return server.connectionCount() == 0;
            });
            response.complete(true);

            // Then
            SocketServerTest.await(() -> observed.size() == 3);
            assertEquals(List.of(), executed);
            assertEquals(Set.of(1, 3), audited, "A request that never got a thread cannot have changed anything");
            SocketServerTest.await(() -> server.queuedRequestBytes() == 0);
        }
    }

    @Test
    void shouldNotLetTheNextRequestOvertakeOneWhoseAuthorizerThrows() {
        // Given: an earlier request is still waiting for its acknowledgement
        produce = (context, request) -> {};
        decisions.put(2, () -> {
            throw new AssertionError("of the plugin");
        });
        try (TestClient client = server.connect()) {
            // When
            List.of(1, 2, 3).forEach(id -> client.trySend(TestClient.produce(id, 10)));

            // Then
            assertTrue(client.isClosedByServer());
            assertEquals(List.of(1), executed);
        }
    }

    @Test
    void shouldNotLeaveTheInterruptOfAPluginToTheHandler() throws Exception {
        // Given
        CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
        produce = (context, request) ->
                interrupted.complete(Thread.currentThread().isInterrupted());
        decisions.put(1, () -> {
            Thread.currentThread().interrupt();
            return true;
        });
        try (TestClient client = server.connect()) {
            // When
            client.send(TestClient.produce(1, 10));

            // Then
            assertFalse(interrupted.get(20, TimeUnit.SECONDS), "it would close the file of a log");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldReadLargeRequestsOnlyWithClusterAction(boolean isAllowed) {
        // Given
        decisions.put(1, () -> isAllowed);
        var topic = new StopReplicaRequestData.StopReplicaTopicV1().setName("t");
        StopReplicaRequestData request = new StopReplicaRequestData().setTopics(Collections.nCopies(100_001, topic));
        try (TestClient client = server.connectAsBroker()) {
            // When
            client.trySend(TestClient.frame(ApiKeys.STOP_REPLICA, (short) 1, 1, request));

            // Then
            if (isAllowed) {
                client.receive();
            } else {
                assertTrue(client.isClosedByServer());
            }
            assertEquals(isAllowed ? List.of(100_001) : List.of(), executed);
        }
    }
}
