package io.barnabas.coordination.controller;

import io.barnabas.common.Failures;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.concurrent.ThreadRules;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The controller's single thread. All controller code runs here, one event at a time, and never blocks.
 *
 * <p>There are two kinds of events. Notifications of the store, the session and brokers' responses are limited by their
 * number of sources. Requests of clients are refused when too many wait.
 */
final class ControllerEventManager {
    private static final Logger LOG =
            LoggerFactory.getLogger("kafka.controller.ControllerEventManager$ControllerEventThread");
    private static final int MAX_REQUESTS = 1_000;
    private static final long JOIN_MS = 5_000;

    private final ScheduledExecutorService loop;
    private final AtomicInteger requests = new AtomicInteger();
    /** The thread that runs an event now, null between events. */
    private volatile @Nullable Thread running;

    private volatile boolean closed;

    ControllerEventManager(ScheduledExecutorService loop) {
        this.loop = loop;
    }

    /** Whether the caller runs in an event. */
    boolean inLoop() {
        return Thread.currentThread() == running;
    }

    /** Queues a notification. It is never refused because of the queue's length. */
    void put(Runnable event) {
        if (!closed) {
            Loop.tryExecute(loop, () -> run(event));
        }
    }

    /** Queues an event after a delay. */
    void putLater(Runnable event, long delayMs) {
        if (!closed) {
            Loop.trySchedule(loop, () -> run(event), delayMs);
        }
    }

    /** Queues a request. Returns false if too many wait or the manager is closed. */
    boolean offer(Runnable request) {
        if (closed) {
            return false;
        }
        if (requests.incrementAndGet() > MAX_REQUESTS) {
            requests.decrementAndGet();
            return false;
        }
        return Loop.tryExecute(loop, () -> {
            requests.decrementAndGet();
            run(request);
        });
    }

    /** Runs what is waiting, then ends. */
    void close() {
        if (closed) {
            return;
        }
        closed = true;
        loop.shutdown();
        try {
            if (!inLoop() && !loop.awaitTermination(JOIN_MS, TimeUnit.MILLISECONDS)) {
                LOG.warn("The controller's thread did not stop within {} ms. Continuing the shutdown", JOIN_MS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run(Runnable event) {
        running = Thread.currentThread();
        try {
            ThreadRules.runAsEventLoop(event);
        } catch (RuntimeException | Error e) {
            LOG.error("Error processing a controller event. Continuing with the next event", Failures.triage(e));
        } finally {
            running = null;
        }
    }
}
