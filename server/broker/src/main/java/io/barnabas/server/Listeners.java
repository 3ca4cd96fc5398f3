package io.barnabas.server;

import io.barnabas.metadata.EndPoint;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.Listener;
import io.barnabas.server.config.keys.BarnabasConfigs;
import io.barnabas.server.config.keys.NetworkConfigs;
import io.barnabas.server.network.listener.ListenerEndpoint;
import io.barnabas.server.network.listener.SocketServerConfig;
import io.barnabas.server.security.listener.BrokerSecurity;
import io.barnabas.server.security.listener.ListenerSecurity;
import io.barnabas.server.threads.ThreadCounts;
import io.barnabas.startup.Loopback;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;

/** Derives the socket server's settings and the advertised endpoints from the listener configuration. */
final class Listeners {
    private Listeners() {}

    static SocketServerConfig socketServerConfig(int brokerId, KafkaConfig config, BrokerSecurity security) {
        return new SocketServerConfig(
                brokerId,
                endpoints(config, security.listeners(config)),
                ThreadCounts.of(config).network(),
                new SocketServerConfig.SocketOptions(
                        config.get(NetworkConfigs.SOCKET_SEND_BUFFER_BYTES),
                        config.get(NetworkConfigs.SOCKET_RECEIVE_BUFFER_BYTES),
                        config.get(NetworkConfigs.SOCKET_LISTEN_BACKLOG_SIZE)),
                connectionLimits(config),
                new SocketServerConfig.RequestLimits(
                        config.get(NetworkConfigs.SOCKET_REQUEST_MAX_BYTES),
                        config.get(NetworkConfigs.QUEUED_MAX_REQUEST_BYTES)));
    }

    /**
     * Returns the endpoints that the socket server binds.
     *
     * @param protections the security of each listener, by its name
     */
    static List<ListenerEndpoint> endpoints(KafkaConfig config, Map<String, ListenerSecurity> protections) {
        return config.listeners().listeners().stream()
                .flatMap(listener -> hosts(config, listener).stream()
                        .map(host -> new ListenerEndpoint(
                                listener.name(), protections.get(listener.name()), host, listener.port())))
                .toList();
    }

    /** With port 0, each address would get another port. */
    private static List<String> hosts(KafkaConfig config, Listener listener) {
        boolean both = config.get(BarnabasConfigs.LOCALHOST_IPV6_ENABLE)
                && listener.host().equals("localhost")
                && listener.port() != 0;
        return both ? Loopback.addresses() : List.of(listener.host());
    }

    static SocketServerConfig.ConnectionLimits connectionLimits(KafkaConfig config) {
        return new SocketServerConfig.ConnectionLimits(
                config.get(NetworkConfigs.MAX_CONNECTIONS),
                config.get(NetworkConfigs.MAX_CONNECTIONS_PER_IP),
                config.maxConnectionsPerIpOverrides(),
                config.get(NetworkConfigs.CONNECTIONS_MAX_IDLE_MS),
                config.get(NetworkConfigs.MAX_CONNECTION_CREATION_RATE),
                listenerLimits(config),
                config.listeners().listeners().size() > 1 ? config.listeners().interBrokerListenerName() : null);
    }

    private static Map<String, SocketServerConfig.ListenerLimits> listenerLimits(KafkaConfig config) {
        Map<String, SocketServerConfig.ListenerLimits> limits = new HashMap<>();
        for (Listener listener : config.listeners().listeners()) {
            limits.put(
                    listener.name(),
                    new SocketServerConfig.ListenerLimits(
                            config.listenerLimit(listener.name(), "max.connections"),
                            config.listenerLimit(listener.name(), "max.connection.creation.rate")));
        }
        return limits;
    }

    /**
     * The advertised listeners. A port of 0 is replaced by the bound port, an empty host by this machine's name.
     *
     * @param boundPort the port a listener of that name got
     */
    static List<EndPoint> advertised(KafkaConfig config, ToIntFunction<String> boundPort) {
        return config.listeners().advertisedListeners().stream()
                .map(listener -> new EndPoint(
                        listener.name(),
                        listener.securityProtocol(),
                        listener.host().isEmpty() ? canonicalHostName() : listener.host(),
                        listener.port() == 0 ? boundPort.applyAsInt(listener.name()) : listener.port()))
                .toList();
    }

    private static String canonicalHostName() {
        try {
            return InetAddress.getLocalHost().getCanonicalHostName();
        } catch (UnknownHostException e) {
            throw new StartupException(
                    "This machine's own name cannot be resolved (" + e.getMessage()
                            + "), so clients cannot be told where the "
                            + "broker is. Set advertised.listeners, for example PLAINTEXT://localhost:9092, or add the name to "
                            + "/etc/hosts.",
                    e);
        }
    }
}
