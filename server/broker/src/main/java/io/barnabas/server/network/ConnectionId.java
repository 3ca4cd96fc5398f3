package io.barnabas.server.network;

import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/** Kafka's name of a connection: {@code localHost:localPort-remoteHost:remotePort-index}. */
final class ConnectionId {
    private ConnectionId() {}

    static String of(@Nullable InetSocketAddress local, @Nullable InetSocketAddress remote, int index) {
        return text(local) + "-" + text(remote) + "-" + index;
    }

    private static String text(@Nullable InetSocketAddress address) {
        return address == null ? "?" : address.getAddress().getHostAddress() + ":" + address.getPort();
    }
}
