package io.barnabas.server.network;

import io.barnabas.common.Time;
import io.barnabas.common.network.NetworkTransport;
import io.barnabas.server.config.CommonHeap;
import io.barnabas.server.handler.RequestHandlers;
import io.barnabas.server.network.listener.AcceptGate;
import io.barnabas.server.network.listener.BoundListeners;
import io.barnabas.server.network.listener.ConnectionQuotas;
import io.barnabas.server.network.listener.ListenerEndpoint;
import io.barnabas.server.network.listener.SocketServerConfig;
import io.barnabas.server.network.memory.MemoryPools;
import io.barnabas.server.network.metrics.IdleTime;
import io.barnabas.server.network.metrics.NetworkMetrics;
import io.barnabas.server.network.response.OutboundSize;
import io.barnabas.server.network.response.ResponseEncoder;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.WriteBufferWaterMark;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The broker's listeners. {@link #bind} opens the ports before the broker is registered, so that their numbers are
 * known. {@link #enableRequestProcessing} starts to accept connections. {@link
 * #stopProcessingRequests} finishes the requests in flight. {@link #close} closes everything. One thread calls these
 * methods. Listeners can change in between.
 */
public final class SocketServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.network.SocketServer");
    /**
     * Unsent bytes of responses per connection. Below the first limit it continues, and above the second its next
     * request waits.
     */
    private static final WriteBufferWaterMark WATER_MARK = new WriteBufferWaterMark(32 * 1024, 128 * 1024);

    private static final long SHUTDOWN_TIMEOUT_MS = 5_000;

    private final SocketServerConfig config;
    private final String logPrefix;
    private final NetworkTransport transport;
    private final ByteBufAllocator allocator;
    private final EventLoopGroup acceptors;
    private final DiskLoops networkThreads;
    private final ConnectionQuotas quotas;
    private final LoginThreads loginThreads;
    private final ConnectionServices services;
    private final BoundListeners listeners;

    /** A server on the best transport of this machine. Nothing is opened yet. */
    public SocketServer(SocketServerConfig config, RequestHandlers handlers, CommonHeap heap, Time time) {
        this(
                config,
                handlers,
                time,
                NetworkTransport.best(),
                ConnectionSweeper.INTERVAL_MS,
                new ConnectionQuotas(config.connectionLimits(), heap.connections()),
                MemoryPools.of(config.requestLimits(), heap.requests(), time));
    }

    SocketServer(
            SocketServerConfig config,
            RequestHandlers handlers,
            Time time,
            NetworkTransport transport,
            long sweepIntervalMs,
            ConnectionQuotas quotas,
            MemoryPools memory) {
        this.config = config;
        this.logPrefix = "[SocketServer listenerType=ZK_BROKER, nodeId=" + config.brokerId() + "]";
        this.transport = transport;
        this.allocator = NetworkTransport.newAllocator(config.numNetworkThreads());
        this.quotas = quotas;
        this.acceptors = transport.newGroup(1, "data-plane-kafka-socket-acceptor-" + config.brokerId());
        this.loginThreads = new LoginThreads(config.numNetworkThreads());
        IoHandlerFactory io = ResumableIoHandler.around(transport.io());
        IdleTime idleTime = new IdleTime(io, loginThreads.handshakes()::busyNs, time);
        Map<EventLoop, ConnectionSweeper> sweepers = new ConcurrentHashMap<>();
        Consumer<EventLoop> addSweeper =
                loop -> sweepers.put(loop, new ConnectionSweeper(time, sweepIntervalMs, quotas));
        this.networkThreads = new DiskLoops(
                config.numNetworkThreads(),
                "data-plane-kafka-network-thread-" + config.brokerId(),
                idleTime,
                io,
                addSweeper);
        networkThreads.running().forEach(addSweeper);
        this.services = new ConnectionServices(
                config,
                handlers,
                new RequestDispatcher(handlers, memory, time),
                new ResponseEncoder(memory.responseBuffers().share()),
                memory,
                new NetworkMetrics(networkThreads, idleTime, memory),
                new PeerLogger(config.brokerId(), time),
                time,
                loginThreads,
                sweepers);
        this.listeners = new BoundListeners(logPrefix, this::bootstrap);
    }

    /** See {@link BoundListeners#throwIfNotBindable}. */
    public void throwIfNotBindable() {
        BoundListeners.throwIfNotBindable(config.listeners());
    }

    /**
     * Opens the ports of all listeners, without accepting yet.
     *
     * @throws SocketServerBindException when one cannot be opened; those opened before are closed by {@link #close}
     */
    public void bind() {
        listeners.bind(config.listeners());
    }

    /**
     * Returns the port of a listener. If the configured port is 0, the operating system has chosen one.
     *
     * @throws IllegalArgumentException when there is no such listener, or it is not bound
     */
    public int boundPort(String listenerName) {
        return listeners.port(listenerName);
    }

    /**
     * Opens and closes listeners until there are exactly these. Connections of closed listeners end when their requests are
     * answered. Thread-safe.
     *
     * @throws SocketServerBindException if a port cannot be opened. The listeners are the same as before then
     */
    public void updateListeners(List<ListenerEndpoint> wanted) {
        Set<ListenerEndpoint> removed = listeners.replace(wanted);
        if (!removed.isEmpty()) {
            LOG.info("{} Removing data-plane listeners for endpoints {}", logPrefix, removed);
            services.sweepers().forEach((loop, sweeper) -> loop.execute(() -> sweeper.drainListeners(removed)));
        }
    }

    /**
     * Changes the limits on connections, except {@code connections.max.idle.ms}.
     *
     * @throws IllegalArgumentException if a host of the overrides is unknown; nothing changes then
     */
    public void updateConnectionLimits(SocketServerConfig.ConnectionLimits limits) {
        quotas.update(limits);
    }

    /** Begins to accept connections. */
    public void enableRequestProcessing() {
        enableRequestProcessing(Map.of());
    }

    /**
     * Begins to accept connections on each listener as soon as it is ready.
     *
     * @param ready a future for some listeners, by name. Each accepts connections only when its future has succeeded.
     *     The other listeners wait for all
     */
    public void enableRequestProcessing(Map<String, CompletableFuture<?>> ready) {
        LOG.info("{} Enabling request processing.", logPrefix);
        listeners.accept(ready);
    }

    /**
     * Runs the task on a network thread after the connections that are ready there: on this one if it is a network thread.
     *
     * @throws RejectedExecutionException when the server is being closed
     */
    public void execute(Runnable task) {
        networkThreads.executeAfterIo(task);
    }

    /**
     * Stops accepting and reading: when this returns no handler is called any more. Connections are closed as soon as their requests in
     * flight have responses.
     */
    public void stopProcessingRequests() {
        LOG.info("{} Stopping socket server request processors", logPrefix);
        listeners.close();
        awaitSweepers(ConnectionSweeper::drain);
        LOG.info("{} Stopped socket server request processors", logPrefix);
    }

    /** Closes listeners, connections and threads. Responses that are not sent by now are lost. */
    @Override
    public void close() {
        LOG.info("{} Shutting down socket server", logPrefix);
        listeners.close();
        // Close the connections first, because an event loop that shuts down drops the remaining steps of a close.
        awaitSweepers(ConnectionSweeper::closeAll);
        acceptors.shutdownGracefully(0, SHUTDOWN_TIMEOUT_MS, TimeUnit.MILLISECONDS);
        networkThreads.close(SHUTDOWN_TIMEOUT_MS);
        acceptors.terminationFuture().awaitUninterruptibly(SHUTDOWN_TIMEOUT_MS);
        loginThreads.close();
        LOG.info("{} Shutdown completed", logPrefix);
    }

    /** Runs the task for the sweeper of each network thread, and waits for it. */
    void awaitSweepers(Consumer<ConnectionSweeper> task) {
        for (EventLoop loop : networkThreads.running()) {
            loop.submit(() -> task.accept(services.sweeperOf(loop))).awaitUninterruptibly(SHUTDOWN_TIMEOUT_MS);
        }
    }

    /** Replaces network threads that wait for a disk. See {@link DiskLoops#check}. Thread-safe. */
    public boolean replaceBlockedThreads(boolean mayDiskBlock, boolean isDiskHanging) {
        return networkThreads.check(mayDiskBlock, isDiskHanging);
    }

    /** See {@link DiskLoops#hasWaitingConnections}. Thread-safe. */
    public boolean hasWaitingConnections() {
        return networkThreads.hasWaitingConnections();
    }

    /** The metrics of the listeners and network threads. */
    public NetworkMetrics metrics() {
        return services.metrics();
    }

    /** {@link io.barnabas.common.concurrent.MeasuredPool#busyNs} of each pool that handles requests because they need a plugin. */
    public List<LongSupplier> pluginsBusyNs() {
        return services.dispatcher().pluginsBusyNs();
    }

    private ServerBootstrap bootstrap(ListenerEndpoint endpoint) {
        ServerBootstrap bootstrap = new ServerBootstrap()
                .group(acceptors, networkThreads)
                .channel(transport.serverChannel())
                .option(ChannelOption.AUTO_READ, false)
                .option(ChannelOption.SO_REUSEADDR, true)
                .option(ChannelOption.SO_BACKLOG, config.socketOptions().listenBacklog())
                .handler(new AcceptGate(
                        endpoint,
                        quotas,
                        services.handlers().quotas().connections(),
                        services.time()::nanoseconds,
                        services.metrics().ofListener(endpoint.listenerName()),
                        () -> closeIdleClient(0)))
                .childOption(ChannelOption.ALLOCATOR, allocator)
                .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, WATER_MARK)
                .childOption(ChannelOption.MESSAGE_SIZE_ESTIMATOR, OutboundSize.INSTANCE)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
                .childHandler(new ConnectionInitializer(endpoint, services));
        int receiveBytes = config.socketOptions().receiveBufferBytes();
        if (receiveBytes > 0) {
            // On the listening socket: a connection's window is agreed on before it is accepted.
            bootstrap.option(ChannelOption.SO_RCVBUF, receiveBytes);
        }
        return bootstrap;
    }

    /** Tries one network thread after the other until one closes a client's connection. */
    private void closeIdleClient(int asked) {
        if (asked < config.numNetworkThreads()) {
            EventLoop thread = networkThreads.next();
            thread.execute(() -> {
                if (!services.sweeperOf(thread).closeIdlest(listener -> !quotas.isForBrokers(listener))) {
                    closeIdleClient(asked + 1);
                }
            });
        }
    }
}
