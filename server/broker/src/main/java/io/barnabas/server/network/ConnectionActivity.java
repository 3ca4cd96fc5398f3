package io.barnabas.server.network;

/** The work that an event loop is doing for a connection. The methods named {@code on...} are the transitions. */
enum ConnectionActivity {
    IDLE,
    /** It reads from the socket. The end of the read flushes all responses that were written meanwhile. */
    READING,
    /** It begins requests during a read. */
    DISPATCHING_IN_READ,
    /** It begins requests that were held back. */
    DISPATCHING;

    ConnectionActivity onRead() {
        return isDispatching() ? DISPATCHING_IN_READ : READING;
    }

    ConnectionActivity onReadComplete() {
        return isDispatching() ? DISPATCHING : IDLE;
    }

    ConnectionActivity onDispatch() {
        return isReading() ? DISPATCHING_IN_READ : DISPATCHING;
    }

    ConnectionActivity onDispatchComplete() {
        return isReading() ? READING : IDLE;
    }

    boolean isReading() {
        return this == READING || this == DISPATCHING_IN_READ;
    }

    /**
     * Whether requests are being begun. If so, a handler that responds at once must not begin the next request: the stack would grow with
     * each one.
     */
    boolean isDispatching() {
        return this == DISPATCHING || this == DISPATCHING_IN_READ;
    }
}
