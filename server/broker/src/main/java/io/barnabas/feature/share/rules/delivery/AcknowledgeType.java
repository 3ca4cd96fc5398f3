package io.barnabas.feature.share.rules.delivery;

/** A member's verdict on an offset. The ordinals are the numbers in Kafka's requests. */
public enum AcknowledgeType {
    /** The offset has no record. */
    GAP,
    ACCEPT,
    RELEASE,
    REJECT,
    /** The member needs more time (KIP-1222). */
    RENEW
}
