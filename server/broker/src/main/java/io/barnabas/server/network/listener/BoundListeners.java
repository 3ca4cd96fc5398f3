package io.barnabas.server.network.listener;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.concurrent.Futures;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The listeners whose ports are open. They accept no connections until {@link #accept}. Thread-safe. */
public final class BoundListeners {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.network.SocketServer");
    private static final Logger ACCEPTOR_LOG = LoggerFactory.getLogger("kafka.network.DataPlaneAcceptor");

    private final String logPrefix;
    private final Function<ListenerEndpoint, ServerBootstrap> bootstraps;

    @GuardedBy("this")
    private final List<BoundListener> listeners = new ArrayList<>();

    @GuardedBy("this")
    private boolean accepting;

    @GuardedBy("this")
    private boolean closed;

    private record BoundListener(ListenerEndpoint endpoint, Channel channel) {
        int port() {
            return ((InetSocketAddress) channel.localAddress()).getPort();
        }

        void close() {
            channel.close().awaitUninterruptibly();
        }
    }

    /** @param bootstraps prepares the socket of a listener */
    public BoundListeners(String logPrefix, Function<ListenerEndpoint, ServerBootstrap> bootstraps) {
        this.logPrefix = logPrefix;
        this.bootstraps = bootstraps;
    }

    /**
     * Opens ports.
     *
     * @throws SocketServerBindException if one cannot be opened. The ones before it stay open
     */
    public synchronized void bind(List<ListenerEndpoint> endpoints) {
        for (ListenerEndpoint endpoint : endpoints) {
            listeners.add(new BoundListener(endpoint, open(endpoint, endpoint.port())));
            LOG.info(
                    "{} Created data-plane acceptor and processors for endpoint : ListenerName({})",
                    logPrefix,
                    endpoint.listenerName());
        }
    }

    /**
     * Checks that the ports could be opened now. It binds each for a moment, but does not listen, so no connection is accepted.
     *
     * @throws SocketServerBindException if one cannot be bound
     */
    public static void throwIfNotBindable(List<ListenerEndpoint> endpoints) {
        for (ListenerEndpoint endpoint : endpoints) {
            try (SocketChannel socket = SocketChannel.open()) {
                socket.setOption(StandardSocketOptions.SO_REUSEADDR, true).bind(address(endpoint, endpoint.port()));
            } catch (IOException | UnsupportedAddressTypeException e) {
                throw new SocketServerBindException(endpoint, e);
            }
        }
    }

    /** The port of a listener. */
    public synchronized int port(String listenerName) {
        for (BoundListener listener : listeners) {
            if (listener.endpoint().listenerName().equals(listenerName)) {
                return listener.port();
            }
        }
        throw new IllegalArgumentException("No bound listener " + listenerName);
    }

    /** Begins to accept connections, also on listeners that are opened later. */
    public synchronized void accept(Map<String, CompletableFuture<?>> ready) {
        accepting = true;
        CompletableFuture<?> all = Futures.all(ready.values());
        for (BoundListener listener : listeners) {
            ready.getOrDefault(listener.endpoint().listenerName(), all).thenRun(() -> startAccepting(listener));
        }
    }

    private static void startAccepting(BoundListener listener) {
        listener.channel().config().setAutoRead(true);
        ACCEPTOR_LOG.info(
                "Awaiting socket connections on {}:{}.", listener.endpoint().printableHost(), listener.port());
    }

    /**
     * Opens and closes ports until there are exactly these listeners. The others are not interrupted.
     *
     * @return the listeners that were closed; their connections are still open
     * @throws SocketServerBindException if a port cannot be opened. The listeners are the same as before then
     */
    public synchronized Set<ListenerEndpoint> replace(List<ListenerEndpoint> wanted) {
        List<BoundListener> before = List.copyOf(listeners);
        List<BoundListener> removed = before.stream()
                .filter(each -> !wanted.contains(each.endpoint()))
                .toList();
        List<ListenerEndpoint> added = wanted.stream()
                .filter(each ->
                        before.stream().noneMatch(present -> present.endpoint().equals(each)))
                .toList();
        if (closed || removed.isEmpty() && added.isEmpty()) {
            return Set.of();
        }
        // A new listener may take over the port of an old one.
        List<BoundListener> inTheWay = removed.stream()
                .filter(each -> added.stream().anyMatch(one -> one.port() == each.port()))
                .toList();
        inTheWay.forEach(BoundListener::close);
        listeners.removeAll(inTheWay);
        try {
            bind(added);
        } catch (SocketServerBindException e) {
            listeners.stream().filter(each -> !before.contains(each)).forEach(BoundListener::close);
            listeners.removeIf(each -> !before.contains(each));
            inTheWay.forEach(this::reopen);
            throw e;
        }
        removed.forEach(BoundListener::close);
        listeners.removeAll(removed);
        if (accepting) {
            listeners.stream().filter(each -> !before.contains(each)).forEach(BoundListeners::startAccepting);
        }
        return removed.stream().map(BoundListener::endpoint).collect(Collectors.toSet());
    }

    @GuardedBy("this")
    private void reopen(BoundListener listener) {
        try {
            BoundListener again = new BoundListener(listener.endpoint(), open(listener.endpoint(), listener.port()));
            listeners.add(again);
            if (accepting) {
                startAccepting(again);
            }
        } catch (SocketServerBindException e) {
            LOG.error("{} Could not reopen a listener after a failed change: {}", logPrefix, e.getMessage());
        }
    }

    /** Closes all ports permanently. */
    public synchronized void close() {
        closed = true;
        listeners.forEach(BoundListener::close);
    }

    private static InetSocketAddress address(ListenerEndpoint endpoint, int port) {
        InetSocketAddress address = endpoint.host() == null || endpoint.host().isEmpty()
                ? new InetSocketAddress(port)
                : new InetSocketAddress(endpoint.host(), port);
        if (address.isUnresolved()) {
            throw new SocketServerBindException(
                    endpoint, new UnknownHostException(endpoint.host() + " is not a known host"));
        }
        return address;
    }

    private Channel open(ListenerEndpoint endpoint, int port) {
        InetSocketAddress address = address(endpoint, port);
        ChannelFuture bound = bootstraps.apply(endpoint).bind(address).awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new SocketServerBindException(endpoint, bound.cause());
        }
        return bound.channel();
    }
}
