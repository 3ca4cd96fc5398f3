package io.barnabas.server.network;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.metrics.Readings;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.network.listener.SocketServerConfig.RequestLimits;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.DoubleAdder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Producers with acks=0 send a large request and close their connections, faster than the broker handles the requests. */
@Timeout(30)
class ClosedBacklogTest {
    private static final int KIB = 1024;
    private static final int REQUEST_BYTES = 70 * KIB;
    private static final int WAITING = 10;

    private final Metrics metrics = new Metrics();
    private final BlockingQueue<RequestContext> begun = new LinkedBlockingQueue<>();

    /** With TLS, the broker reads two records of 16 KiB before it asks for memory. */
    @ParameterizedTest
    @CsvSource({"PLAINTEXT, 5", "SSL, 33"})
    void shouldLeaveTheRequestsInTheSocketsUntilThereIsMemory(SecurityProtocol protocol, int maxKibPerConnection)
            throws InterruptedException {
        // Given a pool that two requests fill, the second one as an overdraft, and a third request that waits
        try (TestSocketServer broker = new TestSocketServer.Builder()
                .security(TestSecurity.listener(protocol))
                .requestLimits(new RequestLimits(2048 * KIB, 200 * KIB))
                .with(ApiKeys.PRODUCE, false, (context, request) -> begun.add(context))
                .start()) {
            broker.server.metrics().register(metrics, List.of(), () -> 0);
            sendAndClose(broker, protocol);
            Await.until("the first request", () -> begun.size() == 1);
            sendAndClose(broker, protocol);
            Await.until("the second request", () -> begun.size() == 2);
            sendAndClose(broker, protocol);
            Await.until("the third request", () -> broker.waitingRequests() == 1);
            // The third request began to wait in the middle of a large read. A response of each network thread shows
            // that it has ended.
            try (TestClient first = TestSecurity.connect(protocol, broker.connect());
                    TestClient second = TestSecurity.connect(protocol, broker.connect())) {
                assertNotNull(first.requestMetadata(1));
                assertNotNull(second.requestMetadata(1));
            }
            double before = sum("incoming-byte-total");

            // When
            for (int i = 0; i < WAITING; i++) {
                sendAndClose(broker, protocol);
            }
            Await.until("all requests", () -> broker.waitingRequests() == 1 + WAITING);

            // Then the broker has read little, does not poll the sockets, serves another client, and later handles all
            // requests
            double turns = sum("select-total");
            Thread.sleep(100);
            assertTrue(sum("select-total") - turns < 100, "the network threads wait");
            try (TestClient other = TestSecurity.connect(protocol, broker.connect())) {
                assertNotNull(other.requestMetadata(1));
            }
            double perConnection = (sum("incoming-byte-total") - before) / WAITING;
            assertTrue(perConnection <= maxKibPerConnection * KIB, "bytes read of each: " + perConnection);
            for (int i = 0; i < 3 + WAITING; i++) {
                RequestContext next = begun.poll(10, TimeUnit.SECONDS);
                assertNotNull(next, "request " + i);
                next.noResponse();
            }
            Await.until("the end of all connections", () -> broker.connectionCount() == 0);
            Await.until("the release of all memory", () -> broker.queuedRequestBytes() == 0);
        }
    }

    private double sum(String attribute) {
        DoubleAdder sum = new DoubleAdder();
        metrics.forEach((name, metric) -> {
            if (metric instanceof Readings readings && readings.attributes().containsKey(attribute)) {
                sum.add(((Number) readings.attributes().get(attribute).value()).doubleValue());
            }
        });
        return sum.sum();
    }

    private static void sendAndClose(TestSocketServer broker, SecurityProtocol protocol) {
        try (TestClient client = TestSecurity.connect(protocol, broker.connect())) {
            client.requestMetadata(0);
            client.send(TestClient.produce(1, REQUEST_BYTES));
        }
    }
}
