package io.barnabas.coordinator.common;

/** The protocol of a transaction (KIP-890). The versions of a producer's requests choose it. */
public enum TransactionVersion {
    /** The producer adds partitions with requests of their own, and keeps its epoch from one transaction to the next. */
    V1(0),
    /** A partition joins with its first write, and each commit or abort raises the epoch. So a delayed request is fenced. */
    V2(2);

    private final byte id;

    TransactionVersion(int id) {
        this.id = (byte) id;
    }

    /** The number in WriteTxnMarkers and in {@code __transaction_state}. */
    public byte id() {
        return id;
    }

    /** The version with this number. Apache Kafka's 0 and 1 differ only in the format of its records. */
    public static TransactionVersion forId(int id) {
        return id >= V2.id ? V2 : V1;
    }
}
