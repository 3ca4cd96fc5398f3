package io.barnabas.server.network;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.Time;
import io.barnabas.server.handler.RequestHandlers;
import io.barnabas.server.network.listener.SocketServerConfig;
import io.barnabas.server.network.memory.MemoryPools;
import io.barnabas.server.network.metrics.NetworkMetrics;
import io.barnabas.server.network.response.ResponseEncoder;
import io.netty.channel.EventLoop;
import java.util.Map;

/** The objects that all connections of a socket server share. */
record ConnectionServices(
        SocketServerConfig config,
        RequestHandlers handlers,
        RequestDispatcher dispatcher,
        ResponseEncoder encoder,
        MemoryPools memory,
        NetworkMetrics metrics,
        PeerLogger peerLogger,
        Time time,
        LoginThreads loginThreads,
        Map<EventLoop, ConnectionSweeper> sweepers) {

    private static final long NS_PER_MS = 1_000_000;

    int brokerId() {
        return config.brokerId();
    }

    int maxRequestBytes() {
        return config.requestLimits().maxRequestBytes();
    }

    long maxIdleNs() {
        long maxIdleMs = config.connectionLimits().maxIdleMs();
        return maxIdleMs > Long.MAX_VALUE / NS_PER_MS ? -1 : maxIdleMs * NS_PER_MS;
    }

    ConnectionSweeper sweeperOf(EventLoop loop) {
        return requireNonNull(sweepers.get(loop));
    }
}
