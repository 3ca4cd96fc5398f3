package io.barnabas.clients.consumer.group;

import io.barnabas.clients.ClientLogger;
import io.barnabas.clients.NetworkClient;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Sends heartbeats while the application processes its records. It uses the network only if it gets the consumer's lock without
 * waiting. Otherwise a call of the application holds the lock, and that call sends the heartbeats.
 */
public final class HeartbeatThread implements Runnable {
    private static final String LOGGER = "org.apache.kafka.clients.consumer.internals.AbstractCoordinator";
    private static final long BUSY_MS = 50;
    private static final long SHORTEST_WAIT_MS = 5;
    private static final long LONGEST_WAIT_MS = 1000;

    private final ReentrantLock lock;
    private final Membership membership;
    private final NetworkClient client;
    private final ClientLogger log;
    private final CountDownLatch closed = new CountDownLatch(1);

    /**
     * @param lock guards membership and client
     */
    public HeartbeatThread(ReentrantLock lock, Membership membership, NetworkClient client, ClientLogger log) {
        this.lock = lock;
        this.membership = membership;
        this.client = client;
        this.log = log;
    }

    /** Starts it for a group. */
    public void start(String groupId) {
        Thread thread = new Thread(this, "kafka-coordinator-heartbeat-thread | " + groupId);
        thread.setDaemon(true);
        thread.start();
    }

    /** Stops the thread. The caller must hold the lock. After that the thread uses neither membership nor client. */
    public void close() {
        closed.countDown();
    }

    @Override
    public void run() {
        try {
            long waitMs = SHORTEST_WAIT_MS;
            while (!closed.await(waitMs, TimeUnit.MILLISECONDS)) {
                waitMs = Math.min(LONGEST_WAIT_MS, Math.max(SHORTEST_WAIT_MS, beat()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            log.error(LOGGER, "The heartbeat thread stopped because of an unexpected error", e);
        }
    }

    private long beat() {
        if (!lock.tryLock()) {
            return BUSY_MS;
        }
        try {
            if (closed.getCount() == 0) {
                return BUSY_MS;
            }
            membership.maybeLeaveForSlowness();
            membership.tick();
            client.poll(0);
            return membership.waitMs();
        } finally {
            lock.unlock();
        }
    }
}
