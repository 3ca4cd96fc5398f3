package io.barnabas.server.network.outgoing;

import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelOption;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.socket.nio.NioChannelOption;
import java.net.SocketOption;
import jdk.net.ExtendedSocketOptions;

/**
 * Makes the kernel end a connection whose other end has been silent for 8 s. The kernel of a paused or busy process still answers. A channel
 * ignores the options that its transport or system lacks.
 */
final class DeadConnections {
    private static final int IDLE_S = 2;
    private static final int INTERVAL_S = 1;
    private static final int PROBES = 6;
    private static final int SILENCE_MS = (IDLE_S + PROBES * INTERVAL_S) * 1_000;

    private DeadConnections() {}

    /** Switches TCP keepalives on. They are sent only while all data is acknowledged. */
    static void detectWhileIdle(ChannelConfig config) {
        config.setOption(ChannelOption.SO_KEEPALIVE, true);
        set(config, EpollChannelOption.TCP_KEEPIDLE, ExtendedSocketOptions.TCP_KEEPIDLE, IDLE_S);
        set(config, EpollChannelOption.TCP_KEEPINTVL, ExtendedSocketOptions.TCP_KEEPINTERVAL, INTERVAL_S);
        set(config, EpollChannelOption.TCP_KEEPCNT, ExtendedSocketOptions.TCP_KEEPCOUNT, PROBES);
    }

    /** Limits the wait for an acknowledgement, with epoll only. Linux applies the same limit to a peer whose receive buffer stays full. */
    static void detectWhileSending(ChannelConfig config) {
        config.setOption(EpollChannelOption.TCP_USER_TIMEOUT, SILENCE_MS);
    }

    private static void set(ChannelConfig config, ChannelOption<Integer> epoll, SocketOption<Integer> jdk, int value) {
        if (!config.setOption(epoll, value)) {
            config.setOption(NioChannelOption.of(jdk), value);
        }
    }
}
