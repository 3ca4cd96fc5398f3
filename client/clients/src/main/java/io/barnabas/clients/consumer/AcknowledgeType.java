package io.barnabas.clients.consumer;

/** The outcome of a record's delivery in a share group (KIP-932). */
public enum AcknowledgeType {
    /** The record was processed. */
    ACCEPT(1),
    /** The record is delivered again, unless it has reached the group's delivery limit. */
    RELEASE(2),
    /** The record cannot be processed. It is not delivered again. */
    REJECT(3);

    final byte id;

    AcknowledgeType(int id) {
        this.id = (byte) id;
    }
}
