package io.barnabas.server.network.listener;

import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The keys of {@code server.properties} that shape the sockets.
 *
 * @param brokerId {@code broker.id}, for log lines and thread names
 * @param listeners {@code listeners}
 * @param numNetworkThreads the I/O loops, shared by all listeners, and the most threads for TLS handshakes
 * @param socketOptions buffers and backlog
 * @param connectionLimits how many connections, and for how long idle
 * @param requestLimits how large requests may be, one and all together
 */
public record SocketServerConfig(
        int brokerId,
        List<ListenerEndpoint> listeners,
        int numNetworkThreads,
        SocketOptions socketOptions,
        ConnectionLimits connectionLimits,
        RequestLimits requestLimits) {

    /** The lists are copied. */
    public SocketServerConfig {
        listeners = List.copyOf(listeners);
    }

    /**
     * Options of the sockets themselves.
     *
     * @param sendBufferBytes {@code socket.send.buffer.bytes}, -1 for the system's
     * @param receiveBufferBytes {@code socket.receive.buffer.bytes}, -1 for the system's
     * @param listenBacklog {@code socket.listen.backlog.size}
     */
    public record SocketOptions(int sendBufferBytes, int receiveBufferBytes, int listenBacklog) {
        /** Kafka's defaults. */
        public static final SocketOptions DEFAULT = new SocketOptions(100 * 1024, 100 * 1024, 50);

        /**
         * Returns SO_SNDBUF of a connection, or -1 for the system's choice. Most files repeat Apache's default, which
         * limits a connection to 200 KB per round trip, so it applies only within this machine. There, with BBR, a larger
         * buffer slows Apache's consumer down by a third.
         */
        public int sendBufferBytes(InetAddress local, InetAddress remote) {
            boolean isNear = remote.isLoopbackAddress() || remote.equals(local);
            return isNear || sendBufferBytes != DEFAULT.sendBufferBytes ? sendBufferBytes : -1;
        }
    }

    /**
     * Bounds on connections.
     *
     * @param maxConnections {@code max.connections}: beyond it accepting pauses
     * @param maxConnectionsPerIp {@code max.connections.per.ip}: beyond it a new connection is closed at once
     * @param maxConnectionsPerIpOverrides {@code max.connections.per.ip.overrides}, by host name or address
     * @param maxIdleMs {@code connections.max.idle.ms}, negative for ever
     * @param creationRate {@code max.connection.creation.rate}: connections per second, beyond which accepting pauses
     * @param listeners limits of single listeners, by name
     * @param brokerListener the listener of the other brokers, for which {@code maxConnections} and {@code creationRate} do
     *     not count; null if clients use it, too
     */
    public record ConnectionLimits(
            int maxConnections,
            int maxConnectionsPerIp,
            Map<String, Integer> maxConnectionsPerIpOverrides,
            long maxIdleMs,
            int creationRate,
            Map<String, ListenerLimits> listeners,
            @Nullable String brokerListener) {
        /** Kafka's defaults. */
        public static final ConnectionLimits DEFAULT =
                new ConnectionLimits(Integer.MAX_VALUE, Integer.MAX_VALUE, Map.of(), 600_000);

        /** The maps are copied. */
        public ConnectionLimits {
            maxConnectionsPerIpOverrides = Map.copyOf(maxConnectionsPerIpOverrides);
            listeners = Map.copyOf(listeners);
        }

        /** Creates limits without those of listeners or of the rate. */
        public ConnectionLimits(
                int maxConnections,
                int maxConnectionsPerIp,
                Map<String, Integer> maxConnectionsPerIpOverrides,
                long maxIdleMs) {
            this(
                    maxConnections,
                    maxConnectionsPerIp,
                    maxConnectionsPerIpOverrides,
                    maxIdleMs,
                    Integer.MAX_VALUE,
                    Map.of(),
                    null);
        }

        public ListenerLimits of(String listener) {
            return listeners.getOrDefault(listener, ListenerLimits.NONE);
        }
    }

    /**
     * Bounds on the connections of one listener.
     *
     * @param maxConnections {@code listener.name.NAME.max.connections}
     * @param creationRate {@code listener.name.NAME.max.connection.creation.rate}, per second
     */
    public record ListenerLimits(int maxConnections, int creationRate) {
        static final ListenerLimits NONE = new ListenerLimits(Integer.MAX_VALUE, Integer.MAX_VALUE);
    }

    /**
     * Bounds on requests.
     *
     * @param maxRequestBytes {@code socket.request.max.bytes}
     * @param queuedMaxRequestBytes {@code queued.max.request.bytes}: the limit for all requests that are incomplete or
     *     not answered; {@code RequestMemory#defaultCapacity} if not positive
     */
    public record RequestLimits(int maxRequestBytes, long queuedMaxRequestBytes) {
        /** Kafka's defaults. */
        public static final RequestLimits DEFAULT = new RequestLimits(100 * 1024 * 1024, -1);
    }
}
