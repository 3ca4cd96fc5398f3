package io.barnabas.server.network.listener;

import static java.util.Objects.requireNonNullElse;

import io.barnabas.server.link.ConnectionNumbers;
import io.barnabas.server.quota.ConnectionRateQuota;
import io.barnabas.storage.space.FileDescriptors;
import io.barnabas.storage.space.FileDescriptors.Use;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.AttributeKey;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the connections of one listener. It refuses connections beyond {@code max.connections.per.ip} and beyond the
 * quota of their address (KIP-612). It stops
 * accepting while {@code max.connections} is reached, their part of the heap is used or connections come too fast, and new ones then wait in the
 * kernel's backlog. Other brokers are always accepted if they have a listener of their own: a client's connection is
 * closed for them. Any connection is refused if it would use the reserve of {@link FileDescriptors}.
 */
public final class AcceptGate extends ChannelInboundHandlerAdapter {
    /**
     * The sequence number of a connection, across all listeners. It is set here, because a busy network thread would set up its connections
     * out of order.
     */
    public static final AttributeKey<Long> NUMBER = AttributeKey.valueOf(AcceptGate.class, "number");
    /** Set on a connection whose requests may outlive its socket. It counts against the limits until this future is done. */
    public static final AttributeKey<ChannelFuture> RELEASED = AttributeKey.valueOf(AcceptGate.class, "released");

    private static final Logger LOG = LoggerFactory.getLogger("kafka.network.DataPlaneAcceptor");

    /**
     * The maximum number of refused connections that are kept waiting before they are closed. Beyond this number they are closed at once.
     */
    private static final int MAX_REFUSED = 1_000;

    // Measured with the TLS of the JDK.
    private static final int HEAP_BYTES = 2 * 1024;
    private static final int HEAP_BYTES_WITH_TLS = 8 * 1024;
    private static final long WARNING_INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);

    private final String listener;
    private final int heapBytes;
    private final ConnectionQuotas quotas;
    private final ConnectionRateQuota rates;
    private final LongSupplier clockNs;
    private final ListenerMetrics metrics;
    private final Runnable closeIdleClient;
    /** Connections that came too fast and are closed later. */
    private final Set<Channel> refused = new HashSet<>();

    private Runnable resume = () -> {};
    private long nextWarningNs;

    /**
     * @param rates limits of single addresses
     * @param clockNs monotonic
     * @param metrics counts the connections
     * @param closeIdleClient closes the connection of some client that is idle
     */
    public AcceptGate(
            ListenerEndpoint endpoint,
            ConnectionQuotas quotas,
            ConnectionRateQuota rates,
            LongSupplier clockNs,
            ListenerMetrics metrics,
            Runnable closeIdleClient) {
        this.listener = endpoint.listenerName();
        this.heapBytes = endpoint.security().protocol().usesTls() ? HEAP_BYTES_WITH_TLS : HEAP_BYTES;
        this.nextWarningNs = clockNs.getAsLong();
        this.quotas = quotas;
        this.rates = rates;
        this.clockNs = clockNs;
        this.metrics = metrics;
        this.closeIdleClient = closeIdleClient;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        Channel server = ctx.channel();
        resume = () -> {
            // Another listener may have taken the room.
            if (!quotas.isFull(listener, resume)) {
                server.config().setAutoRead(true);
            }
        };
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        Channel connection = (Channel) message;
        InetSocketAddress remote = (InetSocketAddress) connection.remoteAddress();
        if (remote == null) {
            // Closed before it was accepted.
            connection.unsafe().closeForcibly();
            return;
        }
        InetAddress address = remote.getAddress();
        boolean fromBroker = quotas.isForBrokers(listener);
        if (!FileDescriptors.PROCESS.tryTake(fromBroker ? Use.BROKER_CONNECTION : Use.CLIENT_CONNECTION)) {
            connection.unsafe().closeForcibly();
            return;
        }
        int refusalMs = fromBroker ? 0 : rates.admit(address);
        if (refusalMs > 0) {
            metrics.refusalsMs.update(refusalMs);
            LOG.debug("Connections from {} exceed their quota. Closing one in {} ms", address, refusalMs);
            closeLater(ctx.channel(), connection, refusalMs);
            return;
        }
        if (!quotas.tryAdd(listener, address, heapBytes)) {
            LOG.info(
                    "Rejected connection from {}, address already has the configured maximum of {} connections.",
                    address,
                    quotas.maxConnectionsPerIp(address));
            close(connection);
            return;
        }
        metrics.accepted().mark();
        connection.attr(NUMBER).set(ConnectionNumbers.next());
        connection.closeFuture().addListener(future -> {
            FileDescriptors.PROCESS.release();
            requireNonNullElse(connection.attr(RELEASED).get(), connection.closeFuture())
                    .addListener(released -> quotas.remove(listener, address, heapBytes));
        });
        if (fromBroker && quotas.isExceeded()) {
            closeIdleClient.run();
        }
        maybePause(ctx.channel());
        ctx.fireChannelRead(connection);
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        refused.forEach(AcceptGate::close);
        refused.clear();
        ctx.fireChannelInactive();
    }

    private static void close(Channel connection) {
        connection.unsafe().closeForcibly();
        FileDescriptors.PROCESS.release();
    }

    private void closeLater(Channel server, Channel connection, int delayMs) {
        if (refused.size() >= MAX_REFUSED) {
            close(connection);
            return;
        }
        refused.add(connection);
        Runnable close = () -> {
            if (refused.remove(connection)) {
                close(connection);
            }
        };
        server.eventLoop().schedule(close, delayMs, TimeUnit.MILLISECONDS);
    }

    private void maybePause(Channel server) {
        long delayNs = quotas.delayNs(listener, clockNs.getAsLong());
        if (quotas.isFull(listener, resume)) {
            server.config().setAutoRead(false);
            logFull();
            // A connection may have closed on another thread between the check and the pause.
            resume.run();
        } else if (delayNs > 0) {
            metrics.delaysMs.update(TimeUnit.NANOSECONDS.toMillis(delayNs));
            server.config().setAutoRead(false);
            server.eventLoop().schedule(resume, delayNs, TimeUnit.NANOSECONDS);
        }
    }

    private void logFull() {
        if (!quotas.isHeapFull(listener)) {
            LOG.info(
                    "Reached max.connections on listener {} with {} connections. New connections wait until "
                            + "one is closed",
                    listener,
                    quotas.total());
        } else if (clockNs.getAsLong() - nextWarningNs >= 0) {
            nextWarningNs = clockNs.getAsLong() + WARNING_INTERVAL_NS;
            LOG.warn(
                    "The heap allows no more than {} connections. New connections on listener {} wait until one is"
                            + " closed. Set max.connections.per.ip, or give the broker more heap",
                    quotas.total(),
                    listener);
        }
    }
}
