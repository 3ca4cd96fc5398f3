package io.barnabas.coordination;

/** Receives events of this broker's session, in order and on the store's thread. Implementations must only enqueue. */
public interface SessionListener {
    /** The connection is lost, but the session may still be alive. Stop making decisions that the store must confirm. */
    default void onSuspended() {}

    /** Called when the broker has reconnected in the same session. Nothing was lost. */
    default void onReconnected() {}

    /** The session has ended: this broker is neither registered nor the controller any more. */
    default void onSessionLost() {}

    /**
     * ZooKeeper has shown that the registration is over: it has removed it, or has opened a new session. Other leaders
     * may have been elected. Called before the broker registers again, and never while it cannot use ZooKeeper, because
     * all brokers may be in that state.
     *
     * @param brokerEpoch the epoch of that registration
     */
    default void onRegistrationEnded(long brokerEpoch) {}

    /** Called when the broker has registered again, under a new broker epoch. */
    default void onReregistered(long brokerEpoch) {}
}
