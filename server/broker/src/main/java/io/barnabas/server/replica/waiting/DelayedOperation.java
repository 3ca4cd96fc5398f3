package io.barnabas.server.replica.waiting;

import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A request that waits for changes of partitions, at most for a given time. It ends exactly once, when its condition is
 * true or the time is up. It ends on its connection's event loop, so that the thread that changed the partition can
 * continue.
 */
public abstract class DelayedOperation implements WaitList.Waiter {
    /** The interval at which the connection is checked. A client may request a wait of weeks and then disconnect. */
    private static final long LOOK_AFTER_MS = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger(DelayedOperation.class);

    private final Executor loop;
    private final WaitCounter counter;
    private final RequestTimer timer;
    private final AtomicBoolean ended = new AtomicBoolean();
    private WaitList.Ticket[] tickets = {};

    private long remainingMs;
    private volatile @Nullable Future<?> expiry;

    /**
     * @param loop the event loop of the connection that asked
     * @param counter counts the operations of this kind
     */
    public DelayedOperation(Executor loop, WaitCounter counter, RequestTimer timer) {
        this.counter = counter;
        this.loop = loop;
        this.timer = timer;
    }

    /**
     * Adds the operation to the waiting lists, starts the timer, and checks once more. Called once, on the event loop.
     */
    public final void await(List<WaitList> lists, long timeoutMs) {
        counter.onBegin();
        remainingMs = timeoutMs;
        tickets = new WaitList.Ticket[lists.size()];
        for (int i = 0; i < tickets.length; i++) {
            // Null represents a partition that this broker does not host, so no event can come from it.
            tickets[i] = lists.get(i) == null ? null : lists.get(i).join(this, i);
        }
        arm();
        for (int i = 0; i < tickets.length && !ended.get(); i++) {
            if (tickets[i] != null) {
                onChange(i);
            }
        }
    }

    /** Ends the wait with success, from any thread; only the first call counts. */
    public final void end() {
        if (ended.compareAndSet(false, true)) {
            try {
                loop.execute(() -> {
                    leaveLists();
                    onComplete();
                });
            } catch (RejectedExecutionException e) {
                LOG.debug("Dropping a delayed response because the socket server is shut down");
            }
        }
    }

    public final boolean hasEnded() {
        return ended.get();
    }

    /** Whether the client has disconnected. */
    protected abstract boolean isAbandoned();

    /** Sends the response with the available result, even if it is incomplete. Runs on the event loop. */
    protected abstract void onComplete();

    private void arm() {
        long delayMs = Math.min(remainingMs, LOOK_AFTER_MS);
        remainingMs -= delayMs;
        expiry = timer.schedule(loop, this::onTimer, delayMs);
    }

    private void onTimer() {
        if (remainingMs > 0 && !isAbandoned()) {
            if (!ended.get()) {
                arm();
            }
        } else if (ended.compareAndSet(false, true)) {
            if (remainingMs <= 0) {
                counter.onExpired();
            }
            leaveLists();
            onComplete();
        }
    }

    private void leaveLists() {
        counter.onEnd();
        Future<?> armed = expiry;
        // A short timer can fire on the loop before the thread that has armed it stores it.
        if (armed != null) {
            armed.cancel(false);
        }
        for (WaitList.Ticket ticket : tickets) {
            if (ticket != null) {
                ticket.leave();
            }
        }
    }
}
