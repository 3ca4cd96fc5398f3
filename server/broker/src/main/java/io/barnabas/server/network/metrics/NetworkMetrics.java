package io.barnabas.server.network.metrics;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.metrics.Gauge;
import io.barnabas.common.metrics.Meter;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.metrics.Readings;
import io.barnabas.server.network.listener.ListenerMetrics;
import io.barnabas.server.network.memory.MemoryPools;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.SingleThreadEventExecutor;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * The values of the listeners and network threads, under Apache Kafka's names. Apache's processors read requests for other
 * threads. Here the network threads also handle them, so that some values have an equivalent meaning:
 * <ul>
 *   <li>The request queue: requests that wait for memory, or for a thread that validates their batches.
 *   <li>The response queue: tasks of the network threads. They are mostly responses from other threads.
 *   <li>Idle handler threads: see {@link IdleTime}.
 * </ul>
 */
public final class NetworkMetrics {
    private static final String NETWORK = "kafka.network";
    private static final String PROCESSOR = "networkProcessor";

    /** One network thread. */
    private static final class Processor {
        private final SingleThreadEventExecutor loop;
        private final Map<String, ProcessorMetrics> ofListeners = new ConcurrentHashMap<>();

        Processor(EventExecutor loop) {
            this.loop = (SingleThreadEventExecutor) loop;
        }

        ProcessorMetrics of(String listener) {
            return requireNonNull(ofListeners.get(listener));
        }
    }

    private final MemoryPools memory;
    private final IdleTime idleTime;
    private final Map<String, ListenerMetrics> listeners = new ConcurrentHashMap<>();
    private final List<Processor> processors = new ArrayList<>();
    private final IdentityHashMap<EventExecutor, Processor> byLoop = new IdentityHashMap<>();
    /** The registry of the metrics; null until {@link #register}. */
    @GuardedBy("this")
    private @Nullable Metrics registry;

    public NetworkMetrics(EventLoopGroup threads, IdleTime idleTime, MemoryPools memory) {
        this.memory = memory;
        this.idleTime = idleTime;
        for (EventExecutor loop : threads) {
            Processor processor = new Processor(loop);
            processors.add(processor);
            byLoop.put(loop, processor);
        }
    }

    /** Returns the metrics of the connections that a listener accepts. A listener that is removed and added again continues its values. */
    public synchronized ListenerMetrics ofListener(String listener) {
        ListenerMetrics present = listeners.get(listener);
        if (present != null) {
            return present;
        }
        ListenerMetrics added = new ListenerMetrics();
        processors.forEach(processor -> processor.ofListeners.put(listener, new ProcessorMetrics()));
        listeners.put(listener, added);
        if (registry != null) {
            registerListener(registry, listener, added);
        }
        return added;
    }

    /** Returns the metrics for a new connection of a listener that has called {@link #ofListener}. Spare threads count as the first. */
    public ConnectionMetrics ofConnection(EventLoop loop, String listener) {
        return new ConnectionMetrics(
                byLoop.getOrDefault(loop, processors.get(0)).of(listener));
    }

    /**
     * Registers the metrics. Call it once, and only if the metrics have a reader.
     *
     * @param handlersBusyNs {@link io.barnabas.common.concurrent.MeasuredPool#busyNs} of each pool that works for requests beside the network threads
     * @param waitingRequests the number of requests that wait to be validated
     */
    public synchronized void register(Metrics metrics, List<LongSupplier> handlersBusyNs, IntSupplier waitingRequests) {
        registry = metrics;
        idleTime.start(metrics, handlersBusyNs);
        gauge(metrics, "RequestChannel", "RequestQueueSize", () -> memory.waiting() + waitingRequests.getAsInt());
        registerQueues(metrics);
        registerIdleTime(metrics);
        registerConnections(metrics);
    }

    private void registerQueues(Metrics registry) {
        gauge(registry, "RequestChannel", "ResponseQueueSize", () -> processors.stream()
                .mapToInt(processor -> processor.loop.pendingTasks())
                .sum());
        memory.counted().forEach(pool -> registry.attribute(pool.depletedNs()));
        gauge(registry, "SocketServer", "MemoryPoolUsed", memory::usedBytes);
        gauge(
                registry,
                "SocketServer",
                "MemoryPoolAvailable",
                () -> Math.max(memory.capacity() - memory.usedBytes(), 0));
        for (int i = 0; i < processors.size(); i++) {
            Processor processor = processors.get(i);
            registry.gauge(
                    MetricName.of(NETWORK, "RequestChannel", "ResponseQueueSize")
                            .with("processor", Integer.toString(i)),
                    processor.loop::pendingTasks);
        }
    }

    private void registerIdleTime(Metrics registry) {
        registry.register(
                MetricName.of("kafka.server", "KafkaRequestHandlerPool", "RequestHandlerAvgIdlePercent"),
                idleTime.ofHandlers());
        gauge(registry, "SocketServer", "NetworkProcessorAvgIdlePercent", idleTime::ofNetwork);
        // There is no control plane, as in a broker of Apache without control.plane.listener.name.
        gauge(registry, "SocketServer", "ControlPlaneNetworkProcessorAvgIdlePercent", () -> Double.NaN);
        gauge(registry, "SocketServer", "ControlPlaneExpiredConnectionsKilledCount", () -> 0.0);
        for (int i = 0; i < processors.size(); i++) {
            int index = i;
            registry.gauge(
                    MetricName.of(NETWORK, "Processor", "IdlePercent").with(PROCESSOR, Integer.toString(i)),
                    () -> idleTime.ofThread(index));
        }
    }

    private void registerConnections(Metrics registry) {
        gauge(registry, "SocketServer", "ExpiredConnectionsKilledCount", () -> sum(each -> each.expired.count()));
        registry.readings(
                socketMetrics(),
                new Readings(Map.of(
                        "broker-connection-accept-rate",
                                () -> listeners.values().stream()
                                        .mapToDouble(
                                                listener -> listener.accepted().rate(1))
                                        .sum(),
                        "MemoryPoolAvgDepletedPercent", memory::depletedRatio,
                        "MemoryPoolDepletedTimeTotal", memory::depletedMs)));
        listeners.forEach((listener, metrics) -> registerListener(registry, listener, metrics));
    }

    private void registerListener(Metrics registry, String listener, ListenerMetrics metrics) {
        metrics.register(registry, socketMetrics().with("listener", listener));
        // Always 0: the acceptor never waits for network threads.
        registry.register(
                MetricName.of(NETWORK, "Acceptor", "AcceptorBlockedPercent").with("listener", listener),
                new Meter("blocked time", TimeUnit.NANOSECONDS));
        for (int i = 0; i < processors.size(); i++) {
            processors.get(i).of(listener).register(registry, processorName(listener, i), idleTime, i);
        }
    }

    /**
     * Updates the idle time and the kinds of connections. The thread that has called {@link #register} calls it before each
     * {@link Metrics#tick}.
     */
    @SuppressWarnings("GuardedBy") // this thread has set the registry
    public void update() {
        idleTime.update();
        for (int i = 0; i < processors.size(); i++) {
            int thread = i;
            processors
                    .get(i)
                    .ofListeners
                    .forEach((listener, metrics) ->
                            metrics.showKinds(requireNonNull(registry), processorName(listener, thread)));
        }
    }

    private static MetricName processorName(String listener, int thread) {
        return socketMetrics().with("listener", listener).with(PROCESSOR, Integer.toString(thread));
    }

    private double sum(ToDoubleFunction<ProcessorMetrics> value) {
        return processors.stream()
                .flatMap(processor -> processor.ofListeners.values().stream())
                .mapToDouble(value)
                .sum();
    }

    private static MetricName socketMetrics() {
        return MetricName.of("kafka.server", "socket-server-metrics", "");
    }

    private static void gauge(Metrics registry, String type, String name, Gauge gauge) {
        registry.gauge(MetricName.of(NETWORK, type, name), gauge);
    }
}
