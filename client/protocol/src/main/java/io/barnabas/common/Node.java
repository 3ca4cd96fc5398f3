package io.barnabas.common;

/**
 * A broker as a client sees it on one listener.
 *
 * @param id the broker id
 * @param host name or address to connect to
 * @param port TCP port
 * @param rack the broker's rack, or null
 */
public record Node(int id, String host, int port, String rack) {
    /** A node without a rack. */
    public Node(int id, String host, int port) {
        this(id, host, port, null);
    }

    /** The id in decimal. */
    public String idString() {
        return Integer.toString(id);
    }

    /** Formats the node as Apache Kafka does: {@code host:port (id: 0 rack: null)}. */
    @Override
    public String toString() {
        return host + ":" + port + " (id: " + idString() + " rack: " + rack + ")";
    }
}
