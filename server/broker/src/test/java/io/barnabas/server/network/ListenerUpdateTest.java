package io.barnabas.server.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.message.ProduceResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.network.listener.ListenerEndpoint;
import io.barnabas.server.network.listener.SocketServerBindException;
import io.barnabas.server.security.listener.ListenerSecurity;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Listeners that come and go while clients use the others. */
class ListenerUpdateTest {
    private static final ListenerEndpoint PLAINTEXT = endpoint("PLAINTEXT", 0);
    private static final ListenerEndpoint INTERNAL = endpoint("INTERNAL", 0);

    private final BlockingQueue<RequestContext> produced = new LinkedBlockingQueue<>();
    private final TestSocketServer broker = new TestSocketServer.Builder()
            .with(ApiKeys.PRODUCE, true, (context, request) -> produced.add(context))
            .start();

    private static ListenerEndpoint endpoint(String name, int port) {
        return new ListenerEndpoint(name, ListenerSecurity.PLAINTEXT, "127.0.0.1", port);
    }

    private TestClient connect(String listener) {
        return new TestClient(broker.server.boundPort(listener));
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    @Test
    void shouldServeANewListener() {
        try (TestClient present = broker.connect()) {
            present.requestMetadata(1);

            broker.server.updateListeners(List.of(PLAINTEXT, INTERNAL, endpoint("EXTRA", 0)));

            try (TestClient client = connect("EXTRA")) {
                client.requestMetadata(1);
            }
            present.requestMetadata(2);
        }
    }

    @Test
    void shouldEndConnectionsOfARemovedListenerWhenTheirRequestsAreAnswered() throws InterruptedException {
        try (TestClient idle = connect("INTERNAL");
                TestClient busy = connect("INTERNAL");
                TestClient other = broker.connect()) {
            // Given
            idle.requestMetadata(1);
            busy.send(TestClient.produce(1, 100));
            RequestContext request = produced.poll(10, TimeUnit.SECONDS);

            // When
            broker.server.updateListeners(List.of(PLAINTEXT));

            // Then
            assertTrue(idle.isClosedByServer());
            request.respond(new ProduceResponseData());
            busy.receive(ApiKeys.PRODUCE, TestClient.PRODUCE_VERSION, 1, new ProduceResponseData());
            assertTrue(busy.isClosedByServer());
            other.requestMetadata(1);
            assertThrows(IllegalArgumentException.class, () -> broker.server.boundPort("INTERNAL"));
        }
    }

    @Test
    void shouldLetANewListenerTakeOverThePortOfAnOldOne() {
        int port = broker.server.boundPort("INTERNAL");

        broker.server.updateListeners(List.of(PLAINTEXT, endpoint("EXTRA", port)));

        assertEquals(port, broker.server.boundPort("EXTRA"));
        try (TestClient client = connect("EXTRA")) {
            client.requestMetadata(1);
        }
    }

    @Test
    void shouldKeepTheListenersIfAPortIsInUse() throws IOException {
        int port = broker.server.boundPort("INTERNAL");
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                TestClient present = connect("INTERNAL")) {
            present.requestMetadata(1);
            List<ListenerEndpoint> wanted =
                    List.of(PLAINTEXT, endpoint("FIRST", port), endpoint("SECOND", taken.getLocalPort()));

            SocketServerBindException refused =
                    assertThrows(SocketServerBindException.class, () -> broker.server.updateListeners(wanted));

            String reason = SocketServerTest.whyNotBindable(taken.getLocalPort());
            assertTrue(refused.getMessage().contains(":" + taken.getLocalPort() + ": " + reason));
            assertEquals(port, broker.server.boundPort("INTERNAL"));
            assertThrows(IllegalArgumentException.class, () -> broker.server.boundPort("FIRST"));
            present.requestMetadata(2);
            try (TestClient client = connect("INTERNAL")) {
                client.requestMetadata(1);
            }
        }
    }
}
