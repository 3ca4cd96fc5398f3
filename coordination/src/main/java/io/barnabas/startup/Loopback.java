package io.barnabas.startup;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;

/**
 * The addresses of {@code localhost}. Java binds that name only as 127.0.0.1, but clients such as kcat and ZooKeeper's shell may try ::1,
 * and give up if it refuses them.
 */
public final class Loopback {
    /** The setting with which a broker or a ZooKeeper server listens on all {@link #addresses}. */
    public static final String SETTING = "barnabas.localhost.ipv6.enable";

    private static final String IPV4 = "127.0.0.1";
    private static final String IPV6 = "[::1]";

    private Loopback() {}

    /** Returns 127.0.0.1, and ::1 if this machine and this JVM can listen there. */
    public static List<String> addresses() {
        try (ServerSocket probe = new ServerSocket()) {
            probe.bind(new InetSocketAddress(IPV6, 0));
            return List.of(IPV4, IPV6);
        } catch (IOException e) {
            return List.of(IPV4);
        }
    }

    /** Whether a host name or address always stands for the machine on which it is used. It does not ask DNS, so it never blocks. */
    public static boolean isNamedBy(String host) {
        return host.matches("(?i)localhost|127(\\.\\d+){3}|\\[?[0:]+:1]?");
    }
}
