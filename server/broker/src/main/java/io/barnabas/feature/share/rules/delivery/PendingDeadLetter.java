package io.barnabas.feature.share.rules.delivery;

/**
 * A record that waits for its dead letter (KIP-1191).
 *
 * @param isRejected whether a member has rejected it; otherwise its last delivery has failed
 */
public record PendingDeadLetter(long offset, int deliveryCount, boolean isRejected) {}
