package io.barnabas.server.network;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.Time;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.server.network.listener.SocketServerConfig.ConnectionLimits;
import io.barnabas.server.network.listener.SocketServerConfig.RequestLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A socket server with hostile clients, and a normal producer that must be served all the time. */
final class AttackedBroker implements AutoCloseable {
    static final int MAX_REQUEST_BYTES = 100 * 1024 * 1024;
    /** Generous: an answer takes milliseconds. */
    private static final long MAX_RESPONSE_MS = 2_500;

    final MemoryWatch memory;
    private final SecurityProtocol protocol;
    private final TestSocketServer broker;
    private final WellBehavedClient producer;
    private final List<TestClient> rude = new ArrayList<>();

    AttackedBroker(SecurityProtocol protocol, Time time) {
        this.protocol = protocol;
        broker = new TestSocketServer.Builder()
                .security(TestSecurity.listener(protocol))
                .time(time)
                .connectionLimits(new ConnectionLimits(5000, 5000, Map.of(), 60_000))
                .requestLimits(new RequestLimits(MAX_REQUEST_BYTES, 8L * 1024 * 1024))
                .start();
        producer = new WellBehavedClient(TestSecurity.connect(protocol, new TestClient(broker.port())));
        memory = new MemoryWatch();
    }

    /** A client that has sent nothing. */
    TestClient connect() {
        TestClient client = broker.connect();
        rude.add(client);
        return client;
    }

    /** A client that is logged in and takes few responses at a time. */
    TestClient connectSlowReader() {
        TestClient client = TestSecurity.connect(protocol, new TestClient(broker.port(), 4096));
        rude.add(client);
        return client;
    }

    int connectionCount() {
        return broker.connectionCount();
    }

    long queuedRequestBytes() {
        return broker.queuedRequestBytes();
    }

    void assertOpen(int rudeConnections) {
        SocketServerTest.await(() -> connectionCount() == rudeConnections + 1);
        assertEquals(rudeConnections + 1, connectionCount());
    }

    /** Fails if the producer had to wait, or if the hostile clients hold much memory. */
    void assertHarmless(String attack) {
        producer.assertServed(MAX_RESPONSE_MS);
        memory.assertBounded(attack + " over " + protocol, connectionCount());
        producer.assertServed(MAX_RESPONSE_MS);
    }

    @Override
    public void close() {
        rude.forEach(TestClient::close);
        producer.close();
        broker.close();
    }
}
