package io.barnabas.server.network;

import org.jspecify.annotations.Nullable;

/**
 * The requests of one connection that are not answered yet, in the order they came; gives them out in that order as
 * they are completed. Used on the connection's thread alone.
 */
final class ResponseOrderer {
    private @Nullable InFlightRequest first;
    private @Nullable InFlightRequest last;
    private int size;

    /** Appends a request that begins. */
    void add(InFlightRequest request) {
        if (last == null) {
            first = request;
        } else {
            last.next = request;
        }
        last = request;
        size++;
    }

    /** The next request whose response may leave now, or null while the oldest is not completed. Releases its heap. */
    @Nullable
    InFlightRequest poll() {
        InFlightRequest request = first;
        if (request == null || !request.isCompleted()) {
            return null;
        }
        first = request.next;
        request.next = null;
        if (first == null) {
            last = null;
        }
        size--;
        request.releaseHeap();
        return request;
    }

    /** Drops the responses that may leave now, because the connection is closed. */
    void dropCompleted() {
        while (first != null && first.isCompleted()) {
            poll();
        }
    }

    /** The number of requests that have begun and have no response yet. */
    int size() {
        return size;
    }
}
