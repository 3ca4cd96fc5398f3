package io.barnabas.coordination.failure;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.concurrent.DaemonThreads;
import io.barnabas.coordination.BrokerProbe;
import io.barnabas.metadata.EndPoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousChannelGroup;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.CompletionHandler;
import java.util.concurrent.Executor;
import jdk.net.ExtendedSocketOptions;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Idle connections to other brokers, kept to notice at once when the other end closes, and soon when it is cut off. They share one thread, which
 * runs while there are connections.
 */
final class IdleConnections {
    // The logger keeps the name by which operators configure it.
    private static final Logger LOG = LoggerFactory.getLogger("io.barnabas.coordination.failure.HeldConnections");

    private static final int KEEPALIVE_IDLE_S = 2;

    private final Executor resolver;

    @GuardedBy("this")
    private @Nullable AsynchronousChannelGroup group;

    @GuardedBy("this")
    private int open;

    /**
     * Creates an instance without connections or a thread.
     *
     * @param resolver runs what may wait for a name service
     */
    IdleConnections(Executor resolver) {
        this.resolver = resolver;
    }

    BrokerProbe.Held hold(EndPoint endPoint, BrokerProbe.Holder holder) {
        Connection connection = new Connection(holder);
        resolver.execute(() -> connect(connection, endPoint));
        return connection::close;
    }

    private void connect(Connection connection, EndPoint endPoint) {
        try {
            InetAddress[] hosts = InetAddress.getAllByName(endPoint.host());
            var address =
                    new InetSocketAddress(hosts[connection.holder.failedAttempts() % hosts.length], endPoint.port());
            connection.connect(channel(), address);
        } catch (IOException | IllegalArgumentException e) {
            LOG.debug("{} cannot be connected to", endPoint.address(), e);
            connection.end(
                    (e instanceof UnknownHostException ? "its host is not known: " : "") + e.getMessage(), false);
        }
    }

    private static void keepAlive(AsynchronousSocketChannel channel) {
        try {
            channel.setOption(StandardSocketOptions.SO_KEEPALIVE, true)
                    .setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, 1)
                    .setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, BrokerProbe.KEEPALIVES)
                    .setOption(ExtendedSocketOptions.TCP_KEEPIDLE, KEEPALIVE_IDLE_S);
        } catch (IOException | UnsupportedOperationException e) {
            LOG.debug("The connection keeps the system's times for keepalives", e);
        }
    }

    private synchronized AsynchronousSocketChannel channel() throws IOException {
        if (group == null) {
            group = AsynchronousChannelGroup.withFixedThreadPool(1, DaemonThreads.named("broker-watch"));
        }
        AsynchronousSocketChannel channel = AsynchronousSocketChannel.open(group);
        open++;
        return channel;
    }

    private synchronized void onClosed() {
        open--;
        if (open == 0) {
            requireNonNull(group).shutdown();
            group = null;
        }
    }

    /** One connection, from the attempt to connect until it is closed. */
    private final class Connection implements CompletionHandler<Integer, Void> {
        private final BrokerProbe.Holder holder;
        private final ByteBuffer ignored = ByteBuffer.allocate(64);

        @GuardedBy("this")
        private @Nullable AsynchronousSocketChannel channel;

        @GuardedBy("this")
        private boolean ended;

        Connection(BrokerProbe.Holder holder) {
            this.holder = holder;
        }

        void connect(AsynchronousSocketChannel made, InetSocketAddress address) {
            synchronized (this) {
                channel = made;
            }
            if (isEnded()) {
                closeChannel();
                return;
            }
            made.connect(address, null, new CompletionHandler<Void, Void>() {
                @Override
                public void completed(Void nothing, Void attachment) {
                    holder.onConnected();
                    keepAlive(made);
                    read();
                }

                @Override
                public void failed(Throwable thrown, Void attachment) {
                    LOG.debug("{} cannot be connected to", address, thrown);
                    end(String.valueOf(thrown.getMessage()), false);
                }
            });
        }

        private void read() {
            AsynchronousSocketChannel made;
            synchronized (this) {
                made = channel;
            }
            try {
                ignored.clear();
                requireNonNull(made).read(ignored, null, this);
            } catch (RuntimeException e) {
                LOG.debug("The connection is of no use", e);
                end("the connection was closed", false);
            }
        }

        @Override
        public void completed(Integer length, Void attachment) {
            if (length < 0) {
                end("the connection was closed", false);
            } else {
                read();
            }
        }

        @Override
        public void failed(Throwable thrown, Void attachment) {
            LOG.debug("The connection broke", thrown);
            // The JDK has no type for either case. A time-out can also come as the last ICMP error.
            String reason = String.valueOf(thrown.getMessage());
            end(reason, !reason.contains("reset"));
        }

        /** Called when the peer has closed the connection or it has failed. */
        void end(String reason, boolean timedOut) {
            if (close()) {
                holder.onEnd(reason, timedOut);
            }
        }

        /** Closes the connection without calling the listener. Returns false if it has already ended. */
        boolean close() {
            synchronized (this) {
                if (ended) {
                    return false;
                }
                ended = true;
            }
            closeChannel();
            return true;
        }

        private synchronized boolean isEnded() {
            return ended;
        }

        private void closeChannel() {
            AsynchronousSocketChannel made;
            synchronized (this) {
                made = channel;
                channel = null;
            }
            if (made != null) {
                try {
                    made.close();
                } catch (IOException e) {
                    LOG.debug("A connection could not be closed", e);
                }
                onClosed();
            }
        }
    }
}
