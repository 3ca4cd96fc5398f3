package io.barnabas.server.network;

import static io.barnabas.server.network.SocketServerTest.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.ManualTime;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.metrics.Readings;
import io.barnabas.server.network.listener.SocketServerConfig.RequestLimits;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two producers whose requests do not fit into the memory together. One is being read, and the other holds a part and waits. */
class SlowSendersTest {
    private static final byte[] REQUEST = TestClient.produce(1, 1_000_000);
    private static final int STEP = 70_000;

    private final Metrics metrics = new Metrics();
    private final ManualTime time = new ManualTime();
    private final TestSocketServer broker = new TestSocketServer.Builder()
            .requestLimits(new RequestLimits(100 << 20, 1 << 20))
            .manualSweeps(time)
            .start();
    private final TestClient admitted = broker.connect();
    private final TestClient waiting = broker.connect();

    @BeforeEach
    void fillTheMemory() {
        broker.server.metrics().register(metrics, List.of(), () -> 0);
        deliver(waiting, 0, 20_000);
        await(() -> broker.queuedRequestBytes() == 64 * 1024);
        deliver(admitted, 0, STEP);
        await(() -> broker.queuedRequestBytes() == 64 * 1024 + REQUEST.length);
        waiting.send(REQUEST, 20_000, STEP - 20_000);
        await(() -> broker.waitingRequests() == 1);
        broker.sweep(time, 1);
    }

    @AfterEach
    void stop() {
        admitted.close();
        waiting.close();
        broker.close();
    }

    /** Waits until the broker has read the bytes. Otherwise the test's seconds could pass while they are still in the socket. */
    private void deliver(TestClient client, int offset, int length) {
        long expected = receivedBytes() + length;
        client.send(REQUEST, offset, length);
        await(() -> receivedBytes() >= expected);
    }

    private long receivedBytes() {
        String total = "incoming-byte-total";
        long[] sum = {0};
        metrics.forEach((name, metric) -> {
            if (metric instanceof Readings readings && readings.attributes().containsKey(total)) {
                sum[0] += ((Number) readings.attributes().get(total).value()).longValue();
            }
        });
        return sum[0];
    }

    private static void finish(TestClient client, int sentBytes) {
        client.send(REQUEST, sentBytes, REQUEST.length - sentBytes);
        client.receive();
    }

    @Test
    void shouldServeASlowSenderAndOneThatWaitsForIt() {
        // When
        for (int second = 1; second < 10; second++) {
            deliver(admitted, second * STEP, STEP);
            broker.sweep(time, 1);
        }

        // Then
        finish(admitted, 10 * STEP);
        finish(waiting, STEP);
    }

    @Test
    void shouldCloseASilentSenderButNotTheOneThatWaitsForIt() {
        // Given
        broker.sweep(time, 3);
        assertEquals(2, broker.connectionCount());

        // When
        broker.sweep(time, 1);

        // Then
        assertTrue(admitted.isClosedByServer());
        finish(waiting, STEP);
    }

    @Test
    void shouldNotTakeAPauseOfTheBrokerForAStall() {
        // When
        time.pass(25, TimeUnit.SECONDS);
        broker.sweep(time, 1);

        // Then
        finish(admitted, STEP);
        finish(waiting, STEP);
    }
}
