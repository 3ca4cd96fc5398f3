package io.barnabas.server.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.network.listener.SocketServerConfig.RequestLimits;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A handler that allows pipelining tries to pause the connection of each request. The test takes the place of the other thread. */
@Timeout(30)
class PausedConnectionTest {
    private static final int KIB = 1024;

    private record Begun(RequestContext context, boolean isPaused) {}

    private final BlockingQueue<Begun> begun = new LinkedBlockingQueue<>();
    private final List<String> events = new CopyOnWriteArrayList<>();
    private final List<TestClient> clients = new ArrayList<>();
    /** The pool for usual requests has 200 KiB. */
    private final TestSocketServer server = new TestSocketServer.Builder()
            .requestLimits(new RequestLimits(2048 * KIB, 400 * KIB))
            .with(ApiKeys.PRODUCE, true, (context, request) -> {
                events.add("begin " + context.correlationId());
                begun.add(new Begun(context, context.tryPause()));
            })
            .start();

    @AfterEach
    void stop() {
        clients.forEach(TestClient::close);
        server.close();
    }

    /** Sends requests in one write, so that they arrive together. */
    private TestClient send(int recordBytes, int requests) {
        TestClient client = server.connect();
        clients.add(client);
        ByteBuffer all = ByteBuffer.allocate(requests * TestClient.produce(0, recordBytes).length);
        for (int id = 1; id <= requests; id++) {
            all.put(TestClient.produce(id, recordBytes));
        }
        client.send(all.array());
        return client;
    }

    /** Returns when the next request has begun, and its network thread has finished what followed at once. */
    private Begun next() throws InterruptedException {
        Begun next = begun.take();
        CompletableFuture.runAsync(() -> {}, next.context().executor()).join();
        return next;
    }

    @Test
    void shouldBeginTheNextRequestAfterTheRestOfTheHandlerAndBeforeTheResponse() throws InterruptedException {
        // Given
        send(10, 2);

        // When
        next().context().resume(() -> events.add("rest 1"));
        next();

        // Then
        assertEquals(List.of("begin 1", "rest 1", "begin 2"), events);
    }

    @Test
    void shouldFinishTheRequestsOfAClientThatHasClosedItsConnection() throws InterruptedException {
        // Given a client with acks=0
        send(10, 2).close();

        // When
        for (int i = 0; i < 2; i++) {
            RequestContext context = next().context();
            context.resume(() -> {
                events.add("rest " + context.correlationId());
                context.noResponse();
            });
        }

        // Then
        Await.until("the connection has ended", () -> server.connectionCount() == 0 && events.size() == 4);
        assertEquals(List.of("begin 1", "rest 1", "begin 2", "rest 2"), events);
    }

    @Test
    void shouldNotRunTheRestOfAHandlerWhenTheBrokerStops() throws InterruptedException {
        // Given
        TestClient client = send(10, 1);
        RequestContext context = next().context();

        // When
        server.server.stopProcessingRequests();
        context.resume(() -> {
            events.add("rest 1");
            context.noResponse();
        });

        // Then
        assertTrue(client.isClosedByServer());
        assertEquals(List.of("begin 1"), events);
    }

    @Test
    void shouldLetOnlyRequestsWithAReservationWaitWhileMemoryIsScarce() throws InterruptedException {
        // Given
        send(110 * KIB, 1);
        assertTrue(next().isPaused());

        // When, then
        send(10 * KIB, 1);
        assertFalse(next().isPaused());
        send(70 * KIB, 1);
        assertTrue(next().isPaused());
    }
}
