package io.barnabas.coordination;

import io.barnabas.metadata.BrokenLinks;

/** The broker's side of the detection of broken links. The methods are called on one thread, and must not block. */
public interface LinkListener {
    /** Receives the reports of all brokers when they change. */
    default void onBrokenLinks(BrokenLinks links) {}

    /** Notes that this broker's link to another one is cut, so that the {@link BrokerRelay} is needed. */
    default void onCut(int brokerId) {}

    /** Whether a controller has reached this broker since its start. */
    default boolean hasMetadata() {
        return true;
    }

    /** Whether another broker's fetches still arrive here. Its link is not cut then, even if it gets no new connection. */
    default boolean isFetching(int brokerId) {
        return false;
    }
}
