package io.barnabas.coordination.failure;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.DaemonThreads;
import io.barnabas.coordination.BrokerProbe;
import io.barnabas.metadata.EndPoint;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousChannelGroup;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.CompletionHandler;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Idle connections to other brokers, kept to notice at once when the other end closes. They share one thread, which
 * runs while there are connections.
 */
final class HeldConnections {
    private static final Logger LOG = LoggerFactory.getLogger(HeldConnections.class);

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
    HeldConnections(Executor resolver) {
        this.resolver = resolver;
    }

    BrokerProbe.Held hold(EndPoint endPoint, Runnable onEnd) {
        Connection connection = new Connection(onEnd);
        resolver.execute(() -> connect(connection, endPoint));
        return connection::close;
    }

    private void connect(Connection connection, EndPoint endPoint) {
        try {
            InetSocketAddress address = new InetSocketAddress(endPoint.host(), endPoint.port());
            if (address.isUnresolved()) {
                connection.end();
                return;
            }
            connection.connect(channel(), address);
        } catch (IOException | IllegalArgumentException e) {
            LOG.debug("{} cannot be connected to", endPoint.address(), e);
            connection.end();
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
        private final Runnable onEnd;
        private final ByteBuffer ignored = ByteBuffer.allocate(64);

        @GuardedBy("this")
        private @Nullable AsynchronousSocketChannel channel;

        @GuardedBy("this")
        private boolean ended;

        Connection(Runnable onEnd) {
            this.onEnd = onEnd;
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
                    read();
                }

                @Override
                public void failed(Throwable thrown, Void attachment) {
                    LOG.debug("{} cannot be connected to", address, thrown);
                    end();
                }
            });
        }

        private void read() {
            AsynchronousSocketChannel made;
            synchronized (this) {
                made = channel;
            }
            try {
                requireNonNull(made).setOption(StandardSocketOptions.SO_KEEPALIVE, true);
                ignored.clear();
                made.read(ignored, null, this);
            } catch (IOException | RuntimeException e) {
                LOG.debug("The connection is of no use", e);
                end();
            }
        }

        @Override
        public void completed(Integer length, Void attachment) {
            if (length < 0) {
                end();
            } else {
                read();
            }
        }

        @Override
        public void failed(Throwable thrown, Void attachment) {
            LOG.debug("The connection broke", thrown);
            end();
        }

        /** Called when the peer has closed the connection or it has failed. */
        void end() {
            if (close()) {
                onEnd.run();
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
