package io.barnabas.server.network;

/**
 * The states of a client's connection. The methods named {@code on...} are the transitions. No transition leads back.
 *
 * <pre>
 *   OPEN --> ENDED_BY_CLIENT --> DRAINING --> LINGERING --> CLOSED      (any state can be skipped)
 * </pre>
 */
enum ConnectionState {
    /** Requests begin as they arrive. */
    OPEN,
    /** The client has ended its TLS session, or closed its socket. Requests that arrived before still begin. */
    ENDED_BY_CLIENT,
    /** No request begins. The connection is closed when the outstanding responses are sent. */
    DRAINING,
    /**
     * Like {@link #DRAINING}, but the socket stays open for a moment after the last response. Some clients ignore a
     * refused login if it arrives with the end of the connection.
     */
    LINGERING,
    /** The connection's memory is released. The socket may still be sending. */
    CLOSED;

    ConnectionState onEndedByClient() {
        return advanceTo(ENDED_BY_CLIENT);
    }

    ConnectionState onDrain() {
        return advanceTo(DRAINING);
    }

    ConnectionState onRefusedLogin() {
        return advanceTo(LINGERING);
    }

    ConnectionState onClose() {
        return advanceTo(CLOSED);
    }

    boolean beginsRequests() {
        return this == OPEN || this == ENDED_BY_CLIENT;
    }

    boolean isDraining() {
        return this == DRAINING || this == LINGERING;
    }

    boolean isClosed() {
        return this == CLOSED;
    }

    private ConnectionState advanceTo(ConnectionState next) {
        return compareTo(next) < 0 ? next : this;
    }
}
