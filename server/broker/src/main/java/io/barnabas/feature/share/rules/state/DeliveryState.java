package io.barnabas.feature.share.rules.state;

import java.util.List;

/** The state of a record in its delivery to a share group. The ordinals are the numbers in Kafka's messages and records. */
public enum DeliveryState {
    AVAILABLE,
    /** Locked by a member. This is never stored: after a change of the leader, the record is available. */
    ACQUIRED,
    ACKNOWLEDGED,
    /** Given up, and waiting for its dead letter to be written (KIP-1191). */
    ARCHIVING,
    ARCHIVED;

    private static final List<DeliveryState> BY_ID = List.of(values());

    /** The state with this number. An unknown number gives {@link #ACQUIRED}, which a coordinator refuses to store. */
    public static DeliveryState forId(byte id) {
        return id >= 0 && id < BY_ID.size() ? BY_ID.get(id) : ACQUIRED;
    }

    /** The number in Kafka's messages and records. */
    public byte id() {
        return (byte) BY_ID.indexOf(this);
    }

    /** Whether nothing more happens to the record. */
    public boolean isFinal() {
        return this == ACKNOWLEDGED || this == ARCHIVED;
    }
}
