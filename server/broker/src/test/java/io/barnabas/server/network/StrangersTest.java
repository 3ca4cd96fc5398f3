package io.barnabas.server.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.barnabas.common.ManualTime;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.server.network.listener.SocketServerConfig.RequestLimits;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Clients without credentials that begin frames and never finish them. The clock stands, so none of them is closed as stalled. */
class StrangersTest {
    private static final int SENT_BYTES = 400_000;

    private final TestSocketServer broker = new TestSocketServer.Builder()
            .security(TestSecurity.listener(SecurityProtocol.SASL_PLAINTEXT))
            .requestLimits(new RequestLimits(100 << 20, 1 << 20))
            .time(new ManualTime())
            .start();
    private final List<TestClient> strangers = new ArrayList<>();

    @AfterEach
    void stop() {
        strangers.forEach(TestClient::close);
        broker.close();
    }

    private void beginFrame(TestClient stranger, int sentBytes) {
        strangers.add(stranger);
        stranger.trySend(Arrays.copyOf(TestSecurity.login("x".repeat(500_000)), sentBytes));
    }

    private void assertThatAUserIsServed() {
        try (TestClient alice = TestSecurity.connect(SecurityProtocol.SASL_PLAINTEXT, broker.connect())) {
            alice.send(TestClient.produce(3, SENT_BYTES));
            assertNotNull(alice.receive());
        }
    }

    @Test
    void shouldServeUsersAndCloseStrangersThatDoNotLogIn() {
        // When: they send more than the largest memory for logins
        for (int i = 0; i < 200; i++) {
            beginFrame(broker.connect(), SENT_BYTES);
        }
        // Then
        assertEquals(0, broker.queuedRequestBytes());
        assertThatAUserIsServed();
        SocketServerTest.await(() -> broker.connectionCount() < 100);
    }

    @Test
    void shouldServeUsersWhileAnOpenListenerIsOutOfMemory() {
        // When
        for (int i = 0; i < 20; i++) {
            beginFrame(broker.connectAsBroker(), 70_000);
        }
        SocketServerTest.await(() -> broker.queuedRequestBytes() > 1 << 19);
        // Then
        assertThatAUserIsServed();
    }
}
