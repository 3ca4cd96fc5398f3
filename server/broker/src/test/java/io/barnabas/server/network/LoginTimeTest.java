package io.barnabas.server.network;

import static io.barnabas.server.network.SocketServerTest.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.ManualTime;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.server.handler.Auditor;
import io.barnabas.server.network.listener.SocketServerConfig.ConnectionLimits;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Connections that do not log in. */
class LoginTimeTest implements Auditor {
    private final ManualTime time = new ManualTime();
    private final AtomicInteger failedLogins = new AtomicInteger();
    private final List<TestClient> clients = new ArrayList<>();
    private SecurityProtocol protocol;
    private TestSocketServer broker;

    @Override
    public void onFailedLogin(InetAddress address, String listener, String method, String user) {
        failedLogins.incrementAndGet();
    }

    @AfterEach
    void stop() {
        clients.forEach(TestClient::close);
        broker.close();
    }

    private TestSocketServer.Builder builder(SecurityProtocol ofListener, int maxConnections) {
        protocol = ofListener;
        return new TestSocketServer.Builder()
                .security(TestSecurity.listener(protocol))
                .connectionLimits(new ConnectionLimits(maxConnections, 100, Map.of(), -1))
                .auditor(this)
                .manualSweeps(time);
    }

    private TestClient silent() {
        clients.add(broker.connect());
        return clients.get(clients.size() - 1);
    }

    private TestClient unfinished() throws IOException {
        TestClient client = silent();
        client.send(protocol.usesTls() ? TestSecurity.clientHello() : TestSecurity.handshake());
        assertTrue(client.socket.getInputStream().read() >= 0);
        return client;
    }

    /** When it is served, the broker knows all earlier connections too. */
    private TestClient user() {
        TestClient client = TestSecurity.connect(protocol, silent());
        client.requestMetadata(1);
        return client;
    }

    @ParameterizedTest
    @EnumSource(names = {"SSL", "SASL_SSL", "SASL_PLAINTEXT"})
    void shouldGiveALoginThirtySecondsFromTheAccept(SecurityProtocol ofListener) throws IOException {
        // Given
        broker = builder(ofListener, 100).start();
        TestClient silent = silent();
        TestClient unfinished = unfinished();
        clients.add(broker.connectAsBroker());
        TestClient user = user();
        await(() -> broker.connectionCount() == 4);
        broker.sweep(time, 30);
        assertEquals(4, broker.connectionCount());

        // When
        broker.sweep(time, 1);

        // Then the user and the client of a plaintext listener stay. Only the unfinished login has failed.
        assertTrue(silent.isClosedByServer());
        assertTrue(unfinished.isClosedByServer());
        user.requestMetadata(2);
        await(() -> broker.connectionCount() == 2);
        assertEquals(1, failedLogins.get());
    }

    @Test
    void shouldNotCountTheTimeInWhichALoginWaitsForTheBroker() throws InterruptedException {
        // Given
        CountDownLatch begun = new CountDownLatch(1);
        broker = builder(SecurityProtocol.SASL_PLAINTEXT, 1)
                .with(ApiKeys.SASL_HANDSHAKE, false, (context, request) -> begun.countDown())
                .start();
        silent().send(TestSecurity.handshake());
        begun.await();

        // When
        broker.sweep(time, 60);

        // Then
        assertEquals(1, broker.connectionCount());
    }

    @Test
    void shouldCloseSilentConnectionsBeforeOlderLoginsWhenTheListenerIsFull() throws IOException {
        // Given. The two network threads take turns, so the first and the third connection share one.
        broker = builder(SecurityProtocol.SASL_PLAINTEXT, 5).start();
        TestClient unfinished = unfinished();
        user();
        TestClient silent = silent();
        user();
        broker.sweep(time, 11);
        assertEquals(4, broker.connectionCount());

        // When, then
        user();
        broker.sweep(time, 1);
        assertTrue(silent.isClosedByServer());
        assertEquals(0, failedLogins.get());
        user();
        broker.sweep(time, 1);
        assertTrue(unfinished.isClosedByServer());
        user();
    }

    @Test
    void shouldLetALoginTakeTenSecondsOnAFullListener() throws IOException {
        // Given
        broker = builder(SecurityProtocol.SASL_PLAINTEXT, 1).start();
        TestClient unfinished = unfinished();
        broker.sweep(time, 10);
        assertEquals(1, broker.connectionCount());

        // When
        broker.sweep(time, 1);

        // Then
        assertTrue(unfinished.isClosedByServer());
    }
}
