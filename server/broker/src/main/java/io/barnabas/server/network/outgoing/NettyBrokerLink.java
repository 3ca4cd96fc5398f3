package io.barnabas.server.network.outgoing;

import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.metadata.EndPoint;
import io.barnabas.server.link.BrokerLink;
import io.barnabas.server.link.LinkException;
import io.barnabas.server.link.LinkException.Cause;
import io.barnabas.server.link.ResponseHandler;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A link over TCP. Requests go through a queue, so that calls from several threads keep their order. Everything else
 * happens on the event loop.
 *
 * <pre>
 *   idle -- send --> connecting -- connected --> connected -- broken, time-out --> idle
 *                        |                                                          ^
 *                        +------------- refused, not reached -----------------------+      closed from anywhere
 * </pre>
 *
 * <p>The failure detector is notified at once when the other side refuses or closes a connection.
 */
final class NettyBrokerLink implements BrokerLink {
    static final Logger LOG = LoggerFactory.getLogger(NettyBrokerLink.class);

    /** The maximum number of requests without a response on one link. Its users have a few at most. */
    static final int MAX_OUTSTANDING = 1_000;

    private final NettyBrokerLinks links;
    private final EventLoop loop;
    private final int brokerId;
    private volatile EndPoint endPoint;
    private final String clientId;
    private volatile int receiveBufferBytes;
    /** Whether the present connection has had a response. With TLS 1.3, a refusal of the certificate follows the handshake. */
    private volatile boolean accepted;

    private final Queue<PendingRequest> outbox = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean drainScheduled = new AtomicBoolean();
    private final AtomicInteger outstanding = new AtomicInteger();

    private final Deque<PendingRequest> unsent = new ArrayDeque<>();
    private @Nullable LinkConnection connection;
    private @Nullable ConnectAttempt attempt;
    private @Nullable ScheduledFuture<?> alarm;
    private long alarmNs;
    private boolean draining;
    private boolean notReached;
    private boolean closed;

    NettyBrokerLink(NettyBrokerLinks links, EventLoop loop, int brokerId, EndPoint endPoint, String clientId) {
        this.links = links;
        this.loop = loop;
        this.brokerId = brokerId;
        this.endPoint = endPoint;
        this.clientId = clientId;
    }

    @Override
    public EventLoop loop() {
        return loop;
    }

    @Override
    public boolean inLoop() {
        return loop.inEventLoop();
    }

    @Override
    public void setReceiveBufferBytes(int bytes) {
        receiveBufferBytes = bytes;
    }

    @Override
    public void send(ApiMessage request, short version, int timeoutMs, ResponseHandler handler) {
        if (outstanding.incrementAndGet() > MAX_OUTSTANDING) {
            outstanding.decrementAndGet();
            throw new IllegalStateException(MAX_OUTSTANDING + " requests to " + this + " wait for an answer already");
        }
        long deadlineNs = links.time().nanoseconds() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        outbox.add(new PendingRequest(request, version, deadlineNs, handler));
        if (loop.inEventLoop()) {
            drain();
        } else if (drainScheduled.compareAndSet(false, true)) {
            execute(this::drain);
        }
    }

    private void execute(Runnable work) {
        try {
            loop.execute(work);
        } catch (RejectedExecutionException e) {
            // The event loop has stopped with the broker, so these requests would never be answered.
            LOG.debug("{} is used after its event loop ended", this, e);
            for (PendingRequest late = outbox.poll(); late != null; late = outbox.poll()) {
                late.fail(failure(Cause.CLOSED, "the broker is shutting down"));
            }
        }
    }

    private void drain() {
        assert inLoop();
        drainScheduled.set(false);
        if (draining) {
            return;
        }
        draining = true;
        for (PendingRequest next = outbox.poll(); next != null; next = outbox.poll()) {
            if (closed) {
                onResponded();
                next.fail(failure(Cause.CLOSED, "the link is closed"));
                continue;
            }
            watch(next.deadlineNs());
            if (connection != null) {
                connection.send(next);
            } else {
                unsent.add(next);
            }
        }
        draining = false;
        if (connection != null) {
            connection.maybeFlush();
        } else if (attempt == null && !unsent.isEmpty()) {
            connect();
        }
    }

    private void connect() {
        if (notReached) {
            endPoint = links.address(brokerId, endPoint);
        }
        attempt = new ConnectAttempt(links, this, endPoint);
        attempt.start();
    }

    /** Returns the bootstrap for a new connection of this link. */
    Bootstrap bootstrap() {
        Bootstrap bootstrap = links.bootstrap(loop);
        // The size must be set before connecting, because the handshake fixes the scale of the TCP window.
        return receiveBufferBytes > 0 ? bootstrap.option(ChannelOption.SO_RCVBUF, receiveBufferBytes) : bootstrap;
    }

    /** Takes over a new connection and sends the waiting requests. */
    void onConnected(ConnectAttempt ended, LinkConnection made) {
        assert inLoop();
        if (ended != attempt) {
            // The attempt is no longer needed.
            made.end();
            return;
        }
        attempt = null;
        connection = made;
        for (PendingRequest next = unsent.poll(); next != null; next = unsent.poll()) {
            made.send(next);
        }
        made.maybeFlush();
    }

    void onResponseFrom(LinkConnection source) {
        if (!accepted && source == connection) {
            accepted = true;
            links.onConnected(brokerId, endPoint);
        }
    }

    /** Fails the waiting requests after a failed attempt to connect. */
    void onNotConnected(ConnectAttempt ended, boolean refused, String reason) {
        assert inLoop();
        if (ended == attempt) {
            attempt = null;
            notReached = true;
            links.onNotConnected(brokerId, endPoint, ended.hasTimedOut(), reason);
            if (refused) {
                links.onSuspect(brokerId);
            }
            failAll(refused ? Cause.REFUSED : Cause.UNREACHABLE, reason);
        }
    }

    /** Closes a broken connection and fails its requests. */
    void onBroken(LinkConnection broken, Cause why, String reason) {
        assert inLoop();
        if (broken != connection) {
            // This is not the active connection, so only a login can be waiting on it.
            broken.end().forEach(request -> {
                onResponded();
                request.fail(failure(why, reason));
            });
            return;
        }
        if (!accepted) {
            links.onNotConnected(brokerId, endPoint, false, reason);
        }
        failAll(why, reason);
        if (why == Cause.DISCONNECTED && !closed) {
            // The failure detector checks the broker now, because the next request may come much later.
            links.onSuspect(brokerId);
        }
    }

    /** Closes a connection that the other broker no longer accepts. */
    void onRefused(LinkConnection refused, String reason) {
        LOG.error("Closing the connection to {}: {}", this, reason);
        onBroken(refused, Cause.MALFORMED, reason);
    }

    /** Counts a request that was sent without {@link #send}. */
    void onSent() {
        outstanding.incrementAndGet();
    }

    /** Counts a request as no longer outstanding, after its response or its failure. */
    void onResponded() {
        outstanding.decrementAndGet();
    }

    /** Makes sure that the timer fires by this deadline. One timer serves all requests. */
    private void watch(long deadlineNs) {
        if (alarm != null) {
            if (alarmNs - deadlineNs <= 0) {
                return;
            }
            alarm.cancel(false);
        }
        alarmNs = deadlineNs;
        long delayNs = Math.max(0, deadlineNs - links.time().nanoseconds());
        alarm = loop.schedule(this::onAlarm, delayNs, TimeUnit.NANOSECONDS);
    }

    private void onAlarm() {
        alarm = null;
        List<PendingRequest> waiting = new ArrayList<>(unsent);
        if (connection != null) {
            waiting.addAll(connection.outstanding());
        }
        if (waiting.isEmpty()) {
            return;
        }
        long earliestNs = waiting.get(0).deadlineNs();
        for (PendingRequest request : waiting) {
            earliestNs = request.deadlineNs() - earliestNs < 0 ? request.deadlineNs() : earliestNs;
        }
        if (earliestNs - links.time().nanoseconds() > 0) {
            watch(earliestNs);
        } else if (connection != null) {
            failAll(Cause.TIMED_OUT, "no answer in time");
        } else {
            endAttempt();
            String reason = "no connection in time";
            links.onNotConnected(brokerId, endPoint, true, reason);
            failAll(Cause.UNREACHABLE, reason);
        }
    }

    private void endAttempt() {
        if (attempt != null) {
            attempt.end();
            attempt = null;
        }
    }

    private void failAll(Cause why, String reason) {
        List<PendingRequest> failed = new ArrayList<>();
        if (connection != null) {
            failed.addAll(connection.end());
            connection = null;
            accepted = false;
        }
        failed.addAll(unsent);
        unsent.clear();
        if (!failed.isEmpty()) {
            LOG.debug("{} requests to {} get no answer: {}", failed.size(), this, reason);
        }
        LinkException failure = failure(why, reason);
        for (PendingRequest request : failed) {
            onResponded();
            request.fail(failure);
        }
    }

    private LinkException failure(Cause why, String reason) {
        return new LinkException(why, this + ": " + reason);
    }

    @Override
    public void close() {
        links.onClosed(this);
        execute(() -> {
            if (!closed) {
                closed = true;
                endAttempt();
                if (alarm != null) {
                    alarm.cancel(false);
                }
                failAll(Cause.CLOSED, "the link is closed");
            }
        });
    }

    boolean isConnectedTo(EndPoint other) {
        return accepted && endPoint.equals(other);
    }

    boolean isClosed() {
        assert inLoop();
        return closed;
    }

    String clientId() {
        return clientId;
    }

    @Override
    public String toString() {
        return "broker " + brokerId + " at " + endPoint.address();
    }
}
