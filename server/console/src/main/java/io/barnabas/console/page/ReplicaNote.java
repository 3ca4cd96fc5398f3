package io.barnabas.console.page;

/**
 * A replica that is not as it should be.
 *
 * @param partition the partition's name with its topic: {@code orders-0}
 * @param reason a sentence
 */
public record ReplicaNote(String partition, int brokerId, String reason) {}
