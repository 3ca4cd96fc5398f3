package io.barnabas.clients.producer;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tracks brokers that have not accepted a batch for a long time. Records without a fixed partition avoid them
 * (KIP-794).
 */
final class NodeAvailability {
    private final long timeoutMs;
    /** By broker id: the time in ms since which the broker has not accepted a batch that is due. */
    private final Map<Integer, Long> stalledSince = new ConcurrentHashMap<>();

    /** @param timeoutMs {@code partitioner.availability.timeout.ms}; 0 disables the tracking */
    NodeAvailability(long timeoutMs) {
        this.timeoutMs = timeoutMs;
    }

    /** Records that a batch is due, but the broker cannot accept it now. */
    void onStalled(int nodeId, long nowMs) {
        if (timeoutMs > 0) {
            stalledSince.putIfAbsent(nodeId, nowMs);
        }
    }

    /** Records that a batch was sent to the broker. */
    void onDrained(int nodeId) {
        if (timeoutMs > 0) {
            stalledSince.remove(nodeId);
        }
    }

    boolean isAvailable(int nodeId, long nowMs) {
        Long since = timeoutMs > 0 ? stalledSince.get(nodeId) : null;
        return since == null || nowMs - since < timeoutMs;
    }
}
