package io.barnabas.coordination;

/** Receives events of this broker's session, in order and on the store's thread. Implementations must only enqueue. */
public interface SessionListener {
    /** The connection is lost, but the session may still be alive. Stop making decisions that the store must confirm. */
    default void onSuspended() {}

    /** Connected again in the same session: nothing was lost. */
    default void onReconnected() {}

    /** The session has ended: this broker is neither registered nor the controller any more. */
    default void onSessionLost() {}

    /**
     * The registration has disappeared although the session is alive. Other brokers considered this one dead, or an
     * operator deleted it. This broker must stop acknowledging records, because other leaders are being elected.
     *
     * @param brokerEpoch the epoch of that registration
     */
    default void onRegistrationRemoved(long brokerEpoch) {}

    /** Registered again, under a new broker epoch. */
    default void onReregistered(long brokerEpoch) {}
}
