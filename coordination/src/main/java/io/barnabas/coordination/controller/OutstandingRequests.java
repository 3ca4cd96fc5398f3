package io.barnabas.coordination.controller;

import io.barnabas.controller.ControllerEffect.SendRequest;
import io.barnabas.metadata.EncodedUpdateMetadata;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The controller's requests that wait in the queues of the brokers, and the heap that their metadata takes. */
final class OutstandingRequests {
    private final Map<Integer, Deque<SendRequest>> byBroker = new TreeMap<>();
    /** The number of requests that refer to each encoded metadata. Brokers share it, so it counts once. */
    private final IdentityHashMap<byte[], Integer> references = new IdentityHashMap<>();

    private long bytes;

    void onSent(SendRequest request) {
        byBroker.computeIfAbsent(request.brokerId(), id -> new ArrayDeque<>()).add(request);
        if (request.request() instanceof EncodedUpdateMetadata metadata
                && references.merge(metadata.shared(), 1, Integer::sum) == 1) {
            bytes += metadata.shared().length;
        }
    }

    /** Releases a request that has its response, and the earlier ones to that broker, which responds in order. */
    void onResponse(SendRequest request) {
        Deque<SendRequest> queue = byBroker.get(request.brokerId());
        if (queue == null || !queue.stream().anyMatch(sent -> sent == request)) {
            // The broker was removed meanwhile.
            return;
        }
        SendRequest oldest;
        do {
            oldest = queue.remove();
            release(oldest);
        } while (oldest != request);
        if (queue.isEmpty()) {
            byBroker.remove(request.brokerId());
        }
    }

    void onBrokerRemoved(int brokerId) {
        Deque<SendRequest> queue = byBroker.remove(brokerId);
        if (queue != null) {
            queue.forEach(this::release);
        }
    }

    private void release(SendRequest request) {
        if (request.request() instanceof EncodedUpdateMetadata metadata
                && references.compute(metadata.shared(), (shared, count) -> count == 1 ? null : count - 1) == null) {
            bytes -= metadata.shared().length;
        }
    }

    boolean isEmpty() {
        return byBroker.isEmpty();
    }

    long bytes() {
        return bytes;
    }

    /** The request that each broker should answer next. */
    List<SendRequest> oldest() {
        return byBroker.values().stream().map(Deque::element).toList();
    }
}
