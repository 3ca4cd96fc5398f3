package io.barnabas.server.network.listener;

import io.barnabas.server.security.listener.ListenerSecurity;
import org.jspecify.annotations.Nullable;

/**
 * One address of an entry of {@code listeners}.
 *
 * @param listenerName a name such as {@code PLAINTEXT} or {@code INTERNAL}
 * @param security protects its connections
 * @param host address to bind, null or empty for all
 * @param port 0 for any free one
 */
public record ListenerEndpoint(String listenerName, ListenerSecurity security, @Nullable String host, int port) {
    /** The host as Apache prints it: {@code 0.0.0.0} for all addresses. */
    public String printableHost() {
        return host == null || host.isEmpty() ? "0.0.0.0" : host;
    }

    @Override
    public String toString() {
        return "EndPoint(" + printableHost() + "," + port + ",ListenerName(" + listenerName + ")," + security.protocol()
                + ")";
    }
}
