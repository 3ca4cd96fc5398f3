package io.barnabas.coordination;

import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.metadata.BrokerRegistration;
import java.util.function.Consumer;

/**
 * Sends the controller's requests to brokers. The server implements it. Requests to this broker itself are direct
 * calls.
 *
 * <p>Requests to one broker are delivered in the order of {@link #send}. They are retried until the broker answers or
 * is removed. After a removal, {@code onResponse} is not called. Implementations must not block the caller.
 */
public interface BrokerChannel {
    /**
     * Starts to send to a live broker at these endpoints, under this epoch. A new epoch replaces the old connection.
     *
     * @param onOverflow called once, on any thread, if the broker does not answer for so many requests that it gets no more: requests build
     *     on each other, so none may be left out. Add it again to start over
     */
    void addBroker(BrokerRegistration broker, Runnable onOverflow);

    /** Drops the queued requests of a broker that has stopped. */
    void removeBroker(int brokerId);

    /**
     * Sends LeaderAndIsr, UpdateMetadata, StopReplica or OffsetForLeaderEpoch.
     *
     * @param version the version to encode with; a direct call may ignore it
     * @param onResponse called once with the broker's answer, on any thread
     */
    void send(int brokerId, ApiMessage request, short version, Consumer<ApiMessage> onResponse);
}
