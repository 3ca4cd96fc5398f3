package io.barnabas.coordinator.share;

/** Where a record is in its delivery to a share group. The ordinals are the numbers in Kafka's messages and records. */
public enum DeliveryState {
    AVAILABLE,
    /** Locked by a member. This is never stored: after a change of the leader, the record is available. */
    ACQUIRED,
    ACKNOWLEDGED,
    /** Given up, and waiting for its dead letter to be written (KIP-1191). */
    ARCHIVING,
    ARCHIVED;

    /** Whether nothing more happens to the record. */
    public boolean isFinal() {
        return this == ACKNOWLEDGED || this == ARCHIVED;
    }
}
