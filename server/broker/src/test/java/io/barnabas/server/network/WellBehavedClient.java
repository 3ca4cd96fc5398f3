package io.barnabas.server.network;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.message.ProduceResponseData;
import io.barnabas.common.protocol.ApiKeys;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.locks.LockSupport;

/** Produces 16 KiB at a time next to the hostile clients, and records the slowest response time. */
final class WellBehavedClient implements AutoCloseable, Runnable {
    private static final int RECORD_BYTES = 16 * 1024;
    /** Keeps the rate moderate, so that its allocations do not hide those of the hostile clients. */
    private static final long PAUSE_NS = 1_000_000;

    private final TestClient client;
    private final Thread thread;
    private volatile boolean stopped;
    private volatile int responses;
    private volatile long slowestNs;
    private volatile RuntimeException failure;

    /** @param client is logged in */
    WellBehavedClient(TestClient client) {
        this.client = client;
        this.thread = new Thread(this, "well-behaved-client");
        thread.start();
        SocketServerTest.await(() -> responses > 10);
        slowestNs = 0;
    }

    @Override
    public void run() {
        byte[] request = TestClient.produce(0, RECORD_BYTES);
        while (!stopped) {
            long start = runningNs();
            try {
                client.send(request);
                client.receive(ApiKeys.PRODUCE, TestClient.PRODUCE_VERSION, 0, new ProduceResponseData());
            } catch (RuntimeException e) {
                failure = e;
                return;
            }
            slowestNs = Math.max(slowestNs, runningNs() - start);
            responses++;
            LockSupport.parkNanos(PAUSE_NS);
        }
    }

    /** A clock that stops during garbage collections. The tests cause them, and they are long on a busy machine. */
    private static long runningNs() {
        long pausedMs = ManagementFactory.getGarbageCollectorMXBeans().stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionTime)
                .sum();
        return System.nanoTime() - pausedMs * 1_000_000;
    }

    /** Fails unless it is being answered now, and was all the time. */
    void assertServed(long maxMs) {
        int before = responses;
        SocketServerTest.await(() -> responses > before + 10 || failure != null);
        assertTrue(failure == null, () -> "the well-behaved client failed: " + failure);
        assertTrue(slowestNs / 1_000_000 < maxMs, () -> "slowest answer took " + slowestNs / 1_000_000 + " ms");
    }

    @Override
    public void close() {
        stopped = true;
        try {
            thread.join(10_000);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        client.close();
    }
}
