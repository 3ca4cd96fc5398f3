package io.barnabas.feature.transaction.rules;

import org.jspecify.annotations.Nullable;

/**
 * The state of a transactional id.
 *
 * <pre>
 *   EMPTY ---------&gt; ONGOING ------&gt; PREPARE_COMMIT --&gt; COMPLETE_COMMIT
 *     ^                |  ^------------------------------------'  |
 *     |                '-----------&gt; PREPARE_ABORT ---&gt; COMPLETE_ABORT
 *     '------------------- InitProducerId ------------------------'
 * </pre>
 *
 * The number of a state is written to {@code __transaction_state}, and tools show its name. Both are Kafka's.
 */
public enum TransactionState {
    /** A producer has its id and no transaction. */
    EMPTY(0, "Empty"),
    /** Partitions were added, or will be written to. */
    ONGOING(1, "Ongoing"),
    /** The transaction is committed, and markers are being written. */
    PREPARE_COMMIT(2, "PrepareCommit"),
    /** The transaction is aborted, and markers are being written. */
    PREPARE_ABORT(3, "PrepareAbort"),
    /** Committed, and all markers are written. */
    COMPLETE_COMMIT(4, "CompleteCommit"),
    /** Aborted, and all markers are written. */
    COMPLETE_ABORT(5, "CompleteAbort"),
    /** Apache's coordinators call it so while they forget an expired id; never written. */
    DEAD(6, "Dead"),
    /** Apache's coordinators call it so while they fence a producer; never written. */
    PREPARE_EPOCH_FENCE(7, "PrepareEpochFence");

    private final byte id;
    private final String displayName;

    TransactionState(int id, String displayName) {
        this.id = (byte) id;
        this.displayName = displayName;
    }

    /** The number in the log. */
    public byte id() {
        return id;
    }

    /** The name that tools show. */
    public String displayName() {
        return displayName;
    }

    /** Whether the end is decided and markers are being written. */
    public boolean isPrepare() {
        return this == PREPARE_COMMIT || this == PREPARE_ABORT;
    }

    /** Whether no transaction is open, so that a new one may begin or the id may expire. */
    public boolean isIdle() {
        return this == EMPTY || this == COMPLETE_COMMIT || this == COMPLETE_ABORT;
    }

    /** The state with this number. */
    public static @Nullable TransactionState forId(byte id) {
        return id >= 0 && id < values().length ? values()[id] : null;
    }

    /** The state that tools show under this name. */
    public static @Nullable TransactionState forName(String displayName) {
        for (TransactionState state : values()) {
            if (state.displayName.equals(displayName)) {
                return state;
            }
        }
        return null;
    }
}
