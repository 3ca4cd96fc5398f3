package io.barnabas.clients.consumer.group;

import io.barnabas.clients.ClientLogger;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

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
    private final LongSupplier work;
    private final ClientLogger log;
    private final CountDownLatch closed = new CountDownLatch(1);

    /**
     * @param lock guards membership and client
     * @param work sends what is due without blocking, and returns the ms until it should run again
     */
    public HeartbeatThread(ReentrantLock lock, LongSupplier work, ClientLogger log) {
        this.lock = lock;
        this.work = work;
        this.log = log;
    }

    /** Starts it for a group. */
    public void start(String groupId) {
        Thread thread = new Thread(this, "kafka-coordinator-heartbeat-thread | " + groupId);
        thread.setDaemon(true);
        thread.start();
    }

    /** Stops the thread. After that the thread uses neither membership nor client. */
    public void close() {
        assert lock.isHeldByCurrentThread();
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
            return work.getAsLong();
        } finally {
            lock.unlock();
        }
    }
}
