package io.barnabas.server.controlplane;

import io.barnabas.common.Time;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.coordination.BrokerChannel;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.EndPoint;
import io.barnabas.server.link.BrokerLinks;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the controller's requests to the brokers: to this broker by a direct call, to each other broker through its own
 * link and queue. So a broker that does not answer does not delay the others.
 */
public final class ControllerChannelManager implements BrokerChannel {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.controller.ControllerChannelManager");

    private static final String QUEUE_SIZE = "QueueSize";
    private static final String QUEUE_TIMES = "RequestRateAndQueueTimeMs";

    private final int brokerId;
    private final String listenerName;
    private final int socketTimeoutMs;
    private final LocalBroker localBroker;
    private final BrokerLinks links;
    private final Time time;
    private final Metrics metrics;
    private final Map<Integer, ControllerBrokerQueue> queues = new ConcurrentHashMap<>();

    /**
     * @param brokerId this broker
     * @param listenerName the listener for connections between brokers
     * @param socketTimeoutMs controller.socket.timeout.ms: how long to wait for a response before retrying
     * @param metrics gets the values of {@code ControllerChannelManager}, for each broker while it is connected
     */
    public ControllerChannelManager(
            int brokerId,
            String listenerName,
            int socketTimeoutMs,
            LocalBroker localBroker,
            BrokerLinks links,
            Time time,
            Metrics metrics) {
        this.time = time;
        this.metrics = metrics;
        metrics.gauge(
                MetricName.of("kafka.controller", "ControllerChannelManager", "TotalQueueSize"),
                () -> queues.values().stream()
                        .mapToInt(ControllerBrokerQueue::size)
                        .sum());
        this.brokerId = brokerId;
        this.listenerName = listenerName;
        this.socketTimeoutMs = socketTimeoutMs;
        this.localBroker = localBroker;
        this.links = links;
    }

    @Override
    public void addBroker(BrokerRegistration broker, Runnable onOverflow) {
        if (broker.id() == brokerId) {
            return;
        }
        removeBroker(broker.id());
        Optional<EndPoint> endPoint = broker.endPoint(listenerName);
        if (endPoint.isEmpty()) {
            LOG.error(
                    "[Channel manager on controller {}]: Broker {} has no listener {}, which "
                            + "inter.broker.listener.name requires. It gets no requests from the controller",
                    brokerId,
                    broker.id(),
                    listenerName);
            return;
        }
        ControllerBrokerQueue queue = new ControllerBrokerQueue(
                brokerId,
                broker,
                endPoint.get(),
                links.open(broker.id(), endPoint.get(), Integer.toString(brokerId)),
                socketTimeoutMs,
                onOverflow,
                time,
                metrics.timer(name(QUEUE_TIMES, broker.id())));
        queues.put(broker.id(), queue);
        metrics.gauge(name(QUEUE_SIZE, broker.id()), queue::size);
    }

    private static MetricName name(String name, int id) {
        return MetricName.of("kafka.controller", "ControllerChannelManager", name)
                .with("broker-id", Integer.toString(id));
    }

    @Override
    public void removeBroker(int id) {
        ControllerBrokerQueue queue = queues.remove(id);
        if (queue != null) {
            queue.close();
            metrics.remove(name(QUEUE_TIMES, id));
            metrics.remove(name(QUEUE_SIZE, id));
        }
    }

    @Override
    public void send(int id, ApiMessage request, short version, Consumer<ApiMessage> onResponse) {
        if (id == brokerId) {
            // Uses the newest version, because the message is not sent.
            localBroker.execute(request, request.highestSupportedVersion(), onResponse, failure -> {});
            return;
        }
        ControllerBrokerQueue queue = queues.get(id);
        if (queue == null) {
            LOG.warn(
                    "[Channel manager on controller {}]: Not sending request {} to broker {}, since it is offline.",
                    brokerId,
                    request.getClass().getSimpleName(),
                    id);
        } else {
            queue.send(request, version, onResponse);
        }
    }
}
