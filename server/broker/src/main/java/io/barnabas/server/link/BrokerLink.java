package io.barnabas.server.link;

import io.barnabas.common.concurrent.ThreadRules;
import io.barnabas.common.protocol.ApiMessage;
import java.util.concurrent.ScheduledExecutorService;

/**
 * A connection to another broker. It connects when a request is sent. The caller decides about retries and backoff.
 *
 * <p>{@link #send} and {@link #close} may be called from any thread. Requests are sent in the order of the calls. Each handler is called
 * exactly once, in that order, on {@link #loop}.
 */
public interface BrokerLink extends AutoCloseable {
    /**
     * The executor of the handlers. The link's user may also schedule timers here. It runs one task at a time, which
     * must not block.
     */
    ScheduledExecutorService loop();

    /** Whether the caller runs on {@link #loop}. For assertions. */
    default boolean inLoop() {
        return ThreadRules.isOn(loop());
    }

    /**
     * Sets SO_RCVBUF of the link's later connections. A link without a socket ignores it.
     *
     * @param bytes 0 or less for the system's choice
     */
    default void setReceiveBufferBytes(int bytes) {}

    /**
     * Sends a request.
     *
     * @param version version to encode with
     * @param timeoutMs milliseconds until the answer counts as lost; the connection is closed then, and every request on it fails
     * @throws IllegalStateException if too many requests already wait for a response
     */
    void send(ApiMessage request, short version, int timeoutMs, ResponseHandler handler);

    /** Closes the connection. Requests without a response fail with {@link LinkException.Cause#CLOSED}. */
    @Override
    void close();
}
