package io.barnabas.server.handler;

/**
 * Sees every request when it is over. Metrics and request logs attach here. It is called on network threads, so it must not
 * block.
 */
@FunctionalInterface
public interface RequestObserver {
    /** Observes nothing. */
    RequestObserver NONE = request -> {};

    /** Called when the response was handed to the socket, or there was none, or the connection is closed. */
    void onEnd(ObservedRequest request);

    /** Returns an observer that calls this one and then the other. */
    default RequestObserver and(RequestObserver other) {
        return request -> {
            onEnd(request);
            other.onEnd(request);
        };
    }
}
