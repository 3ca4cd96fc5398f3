package io.barnabas.server.config.keys;

import static io.barnabas.common.config.ConfigKey.int32;
import static io.barnabas.common.config.ConfigKey.int64;
import static io.barnabas.common.config.ConfigKey.string;
import static io.barnabas.common.config.Importance.HIGH;
import static io.barnabas.common.config.Importance.LOW;
import static io.barnabas.common.config.Importance.MEDIUM;

import io.barnabas.common.config.ConfigKey;
import java.util.List;

/** The settings of listeners, sockets and connections. */
public final class NetworkConfigs {
    public static final ConfigKey<String> ADVERTISED_LISTENERS = string(
                    "advertised.listeners",
                    null,
                    HIGH,
                    "What others are told to connect to, NAME://host:port,...; unset is the listeners themselves.")
            .perBroker();
    public static final ConfigKey<Long> CONNECTIONS_MAX_IDLE_MS = int64(
            "connections.max.idle.ms",
            600_000L,
            MEDIUM,
            "A connection without traffic for this long is closed, milliseconds; negative keeps it.");
    public static final ConfigKey<String> CONTROL_PLANE_LISTENER_NAME =
            string("control.plane.listener.name", null, HIGH, "Listener kept for requests of the controller.");
    public static final ConfigKey<String> INTER_BROKER_LISTENER_NAME =
            string("inter.broker.listener.name", null, MEDIUM, "Listener that brokers use among themselves.");
    public static final ConfigKey<String> LISTENER_SECURITY_PROTOCOL_MAP = string(
                    "listener.security.protocol.map",
                    "SASL_SSL:SASL_SSL,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT",
                    LOW,
                    "Security protocol of each listener name, NAME:PROTOCOL,...")
            .perBroker();
    public static final ConfigKey<String> LISTENERS = string(
                    "listeners",
                    "PLAINTEXT://:9092",
                    HIGH,
                    "Addresses to listen on, NAME://host:port,...; an empty host is every interface.")
            .perBroker();
    public static final ConfigKey<Integer> MAX_CONNECTION_CREATION_RATE = int32(
                    "max.connection.creation.rate", Integer.MAX_VALUE, MEDIUM, "New connections accepted per second.")
            .atLeast(0)
            .clusterWide();
    public static final ConfigKey<Integer> MAX_CONNECTIONS = int32(
                    "max.connections", Integer.MAX_VALUE, MEDIUM, "Most connections of this broker.")
            .atLeast(0)
            .clusterWide();
    public static final ConfigKey<Integer> MAX_CONNECTIONS_PER_IP = int32(
                    "max.connections.per.ip", Integer.MAX_VALUE, MEDIUM, "Most connections from one address.")
            .atLeast(0)
            .clusterWide();
    public static final ConfigKey<String> MAX_CONNECTIONS_PER_IP_OVERRIDES = string(
                    "max.connections.per.ip.overrides", "", MEDIUM, "Limits for single addresses, host:count,...")
            .clusterWide();
    public static final ConfigKey<Integer> NUM_NETWORK_THREADS = int32(
                    "num.network.threads", 3, HIGH, "Threads that read and write sockets, per listener.")
            .atLeast(1)
            .clusterWide();
    public static final ConfigKey<Long> QUEUED_MAX_REQUEST_BYTES = int64(
            "queued.max.request.bytes",
            -1L,
            MEDIUM,
            "Bytes of requests waiting before sockets are no longer read; -1 for no limit.");
    public static final ConfigKey<Integer> SOCKET_LISTEN_BACKLOG_SIZE = int32(
                    "socket.listen.backlog.size", 50, MEDIUM, "Connections the system queues before they are accepted.")
            .atLeast(1);
    public static final ConfigKey<Integer> SOCKET_RECEIVE_BUFFER_BYTES = int32(
            "socket.receive.buffer.bytes", 102_400, HIGH, "SO_RCVBUF of listeners, bytes; -1 leaves it to the system.");
    public static final ConfigKey<Integer> SOCKET_REQUEST_MAX_BYTES = int32(
                    "socket.request.max.bytes", 104_857_600, HIGH, "Largest request, bytes.")
            .atLeast(1);
    public static final ConfigKey<Integer> SOCKET_SEND_BUFFER_BYTES = int32(
            "socket.send.buffer.bytes", 102_400, HIGH, "SO_SNDBUF of listeners, bytes; -1 leaves it to the system.");

    static final List<ConfigKey<?>> KEYS = List.of(
            ADVERTISED_LISTENERS,
            CONNECTIONS_MAX_IDLE_MS,
            CONTROL_PLANE_LISTENER_NAME,
            string("early.start.listeners", null, HIGH, "Listeners opened before the authorizer is ready."),
            INTER_BROKER_LISTENER_NAME,
            LISTENER_SECURITY_PROTOCOL_MAP,
            LISTENERS,
            MAX_CONNECTION_CREATION_RATE,
            MAX_CONNECTIONS,
            MAX_CONNECTIONS_PER_IP,
            MAX_CONNECTIONS_PER_IP_OVERRIDES,
            NUM_NETWORK_THREADS,
            QUEUED_MAX_REQUEST_BYTES,
            int32("queued.max.requests", 500, HIGH, "Requests waiting before sockets are no longer read.")
                    .atLeast(1),
            int64(
                    "socket.connection.setup.timeout.max.ms",
                    30_000L,
                    MEDIUM,
                    "Longest wait for a connection to be made, milliseconds."),
            int64(
                    "socket.connection.setup.timeout.ms",
                    10_000L,
                    MEDIUM,
                    "First wait for a connection to be made, milliseconds; doubles with failures."),
            SOCKET_LISTEN_BACKLOG_SIZE,
            SOCKET_RECEIVE_BUFFER_BYTES,
            SOCKET_REQUEST_MAX_BYTES,
            SOCKET_SEND_BUFFER_BYTES);

    private NetworkConfigs() {}
}
