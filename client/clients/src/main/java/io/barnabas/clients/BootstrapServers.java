package io.barnabas.clients;

import io.barnabas.common.Node;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.config.UrlSecrets;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The addresses a client starts from, as {@code bootstrap.servers} names them. */
public final class BootstrapServers {
    private static final String LOGGER = "org.apache.kafka.clients.ClientUtils";
    private static final int MAX_PORT = 65535;

    private BootstrapServers() {}

    /**
     * Splits a list at commas, and its entries at white space and semicolons. Apache Kafka reads only the last address of such an entry.
     * So the words before it are no error: those with a port are further servers, and the others are ignored.
     */
    public static List<String> split(String list) {
        List<String> servers = new ArrayList<>();
        for (String entry : list.split(",")) {
            String[] words = entry.split("[\\s;]+");
            for (int i = 0; i < words.length; i++) {
                if (i == words.length - 1 ? !words[i].isEmpty() : words[i].matches(".+:\\d+")) {
                    servers.add(words[i]);
                }
            }
        }
        return servers;
    }

    /**
     * Returns the servers as nodes -1, -2 and so on. It skips names that cannot be resolved, with a warning.
     *
     * @param servers {@code host:port} each, or several as for {@link #split}; a scheme before the host is ignored
     * @param canonical see {@link ClientConfigs#usesCanonicalNames}. TLS and Kerberos then use those names
     * @throws ConfigException when one is malformed or none is left
     */
    public static List<Node> resolve(List<String> servers, boolean canonical, ClientLogger log) {
        List<Node> nodes = new ArrayList<>();
        for (String server : split(String.join(",", servers))) {
            Node node = parse(server, -1 - nodes.size());
            try {
                InetAddress[] addresses = InetAddress.getAllByName(node.host());
                Stream<String> hosts = canonical
                        ? Stream.of(addresses)
                                .map(InetAddress::getCanonicalHostName)
                                .distinct()
                        : Stream.of(node.host());
                hosts.forEachOrdered(host -> nodes.add(new Node(-1 - nodes.size(), host, node.port())));
            } catch (UnknownHostException e) {
                log.warn(
                        LOGGER,
                        "Couldn't resolve server " + server + " from bootstrap.servers as DNS resolution failed for "
                                + node.host());
            }
        }
        if (nodes.isEmpty()) {
            throw new ConfigException("No resolvable bootstrap urls given in bootstrap.servers");
        }
        return nodes;
    }

    /** Reads {@code [scheme://]host:port}. An IPv6 address may stand in brackets. */
    public static Node parse(String server, int id) {
        if (server.contains("@")) {
            throw new ConfigException("Invalid url in bootstrap.servers: " + UrlSecrets.hideInAddress(server));
        }
        int scheme = server.indexOf("://");
        String address = scheme < 0 ? server : server.substring(scheme + 3);
        int colon = address.lastIndexOf(':');
        if (colon < 0 || colon < address.indexOf(']') || !isNumber(address, colon + 1)) {
            throw new ConfigException("Invalid url in bootstrap.servers: " + server);
        }
        String host = address.substring(0, colon);
        if (host.startsWith("[") && host.endsWith("]")) {
            host = host.substring(1, host.length() - 1);
        }
        long port = Long.parseLong(address.substring(colon + 1));
        if (port > MAX_PORT) {
            throw new ConfigException("Invalid port in bootstrap.servers: " + server);
        }
        return new Node(id, host, (int) port);
    }

    private static boolean isNumber(String text, int from) {
        for (int i = from; i < text.length(); i++) {
            if (text.charAt(i) < '0' || text.charAt(i) > '9') {
                return false;
            }
        }
        return from < text.length() && text.length() - from <= 10;
    }
}
