package io.barnabas.http;

import io.netty.util.NetUtil;
import java.util.Collection;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;

/**
 * Recognises requests that are meant for this server by their {@code Host} header.
 *
 * <p>Any web page can let its own name point to a local address and then read from there (DNS rebinding). The browser sends
 * the name of the page then, which is foreign.
 */
public final class HostNames {
    private final Set<String> own = new HashSet<>();

    /**
     * Creates the check for a server with these names.
     *
     * @param own the names of this server, in addition to localhost. Empty ones, for all interfaces, do not count.
     */
    public HostNames(Collection<String> own) {
        own.forEach(name -> this.own.add(name.toLowerCase(Locale.ROOT)));
        this.own.remove("");
        this.own.add("localhost");
    }

    /**
     * Whether this is an IP address or a name of this server.
     *
     * @param header the value of {@code Host}, with or without a port; null if the request has none. No browser leaves it out.
     */
    public boolean areOwn(String header) {
        if (header == null) {
            return true;
        }
        String host = withoutPort(header.trim()).toLowerCase(Locale.ROOT);
        return own.contains(host.endsWith(".") ? host.substring(0, host.length() - 1) : host)
                || NetUtil.isValidIpV4Address(host)
                || NetUtil.isValidIpV6Address(host);
    }

    private static String withoutPort(String header) {
        if (header.startsWith("[")) {
            int end = header.indexOf(']');
            return end < 0 ? header : header.substring(1, end);
        }
        int colon = header.indexOf(':');
        return colon < 0 ? header : header.substring(0, colon);
    }
}
