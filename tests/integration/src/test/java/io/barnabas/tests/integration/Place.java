package io.barnabas.tests.integration;

import java.util.List;

/**
 * The network location of a server process.
 *
 * @param host the address that it listens on and advertises
 * @param prefix the words before its command that enter the network namespace. Empty for the host's network
 */
public record Place(String host, List<String> prefix) {
    public static final Place LOOPBACK = new Place("127.0.0.1", List.of());

    public Place {
        prefix = List.copyOf(prefix);
    }

    String address(int port) {
        return host + ":" + port;
    }
}
