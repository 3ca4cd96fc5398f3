package io.barnabas.server.link;

/** A request between brokers got no response. The message names the broker and its address. */
public final class LinkException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The reason for the missing response. */
    public enum Cause {
        /** The host refused the connection. The request was not sent. */
        REFUSED,
        /** The address could not be reached. The request was not sent. */
        UNREACHABLE,
        /** The connection broke. */
        DISCONNECTED,
        /** No response before the timeout. */
        TIMED_OUT,
        /** The response could not be parsed. */
        MALFORMED,
        /** The link was closed on this side. */
        CLOSED
    }

    private final Cause cause;

    public LinkException(Cause cause, String message) {
        super(message);
        this.cause = cause;
    }

    public Cause why() {
        return cause;
    }
}
