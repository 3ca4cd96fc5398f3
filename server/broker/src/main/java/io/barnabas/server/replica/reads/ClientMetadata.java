package io.barnabas.server.replica.reads;

/**
 * The location of a consumer according to its request (KIP-392).
 *
 * @param rackId client.rack, empty if not set
 * @param listenerName the listener it came in by: where it can reach other replicas too
 */
public record ClientMetadata(String rackId, String listenerName) {}
