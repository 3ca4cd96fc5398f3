package io.barnabas.server.controlplane;

import io.barnabas.common.Time;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.metrics.Timer;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.EndPoint;
import io.barnabas.server.link.BrokerLink;
import io.barnabas.server.link.LinkException;
import io.barnabas.server.link.ResponseHandler;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the controller's requests to one registration of one broker, one at a time, and retries each until the broker
 * answers. Its state belongs to the link's loop.
 *
 * <p>Usually a broker that does not answer loses its session, which ends the queue. A broker that keeps its session but
 * leaves {@link #MAX_QUEUED} requests unanswered gets no more. Requests build on each other, so none may be skipped.
 * The controller is notified and starts a new queue when the broker answers again.
 */
final class ControllerBrokerQueue {
    static final int MAX_QUEUED = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger("kafka.controller.RequestSendThread");
    private static final long RETRY_BACKOFF_MS = 100;

    private final int controllerId;
    private final EndPoint endPoint;
    private final BrokerRegistration broker;
    private final BrokerLink link;
    private final int timeoutMs;
    private final Runnable onOverflow;
    private final Time time;
    private final Timer queueTimes;
    private final AtomicInteger size = new AtomicInteger();
    private volatile boolean closed;

    private final Deque<Order> orders = new ArrayDeque<>();
    private boolean busy;
    private boolean connected;
    private boolean failing;

    private record Order(ApiMessage request, short version, Consumer<ApiMessage> onResponse, long queuedNs) {}

    /** @param queueTimes gets how long requests waited before they were sent first */
    ControllerBrokerQueue(
            int controllerId,
            BrokerRegistration broker,
            EndPoint endPoint,
            BrokerLink link,
            int timeoutMs,
            Runnable onOverflow,
            Time time,
            Timer queueTimes) {
        this.time = time;
        this.queueTimes = queueTimes;
        this.controllerId = controllerId;
        this.broker = broker;
        this.endPoint = endPoint;
        this.link = link;
        this.timeoutMs = timeoutMs;
        this.onOverflow = onOverflow;
    }

    /** Queues a request. Called on the controller's thread. */
    void send(ApiMessage request, short version, Consumer<ApiMessage> onResponse) {
        if (closed) {
            return;
        }
        if (size.incrementAndGet() > MAX_QUEUED) {
            LOG.error(
                    "[RequestSendThread controllerId={}] Broker {} has not answered for {} requests. It is "
                            + "treated as offline until it answers. Check that it is reachable from this broker",
                    controllerId,
                    describe(),
                    MAX_QUEUED);
            close();
            onOverflow.run();
            return;
        }
        long queuedNs = time.nanoseconds();
        Loop.tryExecute(link.loop(), () -> {
            orders.add(new Order(request, version, onResponse, queuedNs));
            next();
        });
    }

    private void next() {
        if (busy || closed || orders.isEmpty()) {
            return;
        }
        busy = true;
        Order order = orders.peek();
        if (!failing) {
            queueTimes.record(time.nanoseconds() - order.queuedNs());
        }
        link.send(order.request(), order.version(), timeoutMs, new ResponseHandler() {
            @Override
            public void onResponse(ApiMessage response, Runnable release) {
                release.run();
                handleResponse(order, response);
            }

            @Override
            public void onFailure(LinkException failure) {
                onNoResponse(order, failure);
            }
        });
    }

    private void handleResponse(Order order, ApiMessage response) {
        if (closed) {
            return;
        }
        if (!connected) {
            connected = true;
            failing = false;
            LOG.info(
                    "[RequestSendThread controllerId={}] Controller {} connected to {} for sending state change requests",
                    controllerId,
                    controllerId,
                    describe());
        }
        orders.poll();
        size.decrementAndGet();
        busy = false;
        order.onResponse().accept(response);
        next();
    }

    private void onNoResponse(Order order, LinkException failure) {
        if (closed || failure.why() == LinkException.Cause.CLOSED) {
            return;
        }
        connected = false;
        if (failing) {
            LOG.debug("[RequestSendThread controllerId={}] {}", controllerId, failure.getMessage());
        } else {
            // Once, not with every attempt.
            failing = true;
            LOG.warn(
                    "[RequestSendThread controllerId={}] Controller {} fails to send request {} to broker "
                            + "{}: {}. Retrying until the broker answers or goes offline.",
                    controllerId,
                    controllerId,
                    ApiKeys.forId(order.request().apiKey()).name,
                    describe(),
                    failure.getMessage());
        }
        link.loop()
                .schedule(
                        () -> {
                            busy = false;
                            next();
                        },
                        RETRY_BACKOFF_MS,
                        TimeUnit.MILLISECONDS);
    }

    /** The number of requests without a response. Thread-safe. */
    int size() {
        return size.get();
    }

    /** Drops the queued requests and closes the link. No response is passed on any more. */
    void close() {
        closed = true;
        Loop.tryExecute(link.loop(), orders::clear);
        link.close();
    }

    private String describe() {
        return endPoint.address() + " (id: " + broker.id() + " rack: "
                + broker.rack().orElse("null") + ")";
    }
}
