package io.barnabas.feature.share.rules.delivery;

import io.barnabas.feature.share.rules.state.DeliveryState;
import org.jspecify.annotations.Nullable;

/**
 * The progress of one offset.
 *
 * @param deliveryCount includes the delivery in progress
 * @param owner holds the lock; null unless the state is ACQUIRED
 * @param deadlineMs the end of the lock; {@link Long#MAX_VALUE} without one
 * @param isRejected why it is ARCHIVING. This is not stored
 */
record RecordStatus(
        DeliveryState state, int deliveryCount, @Nullable Object owner, long deadlineMs, boolean isRejected) {
    static final RecordStatus NEW = unlocked(DeliveryState.AVAILABLE, 0);

    /** An offset that had nothing to deliver. */
    static final RecordStatus SKIPPED = unlocked(DeliveryState.ARCHIVED, 0);

    static RecordStatus unlocked(DeliveryState state, int deliveryCount) {
        return new RecordStatus(state, deliveryCount, null, Long.MAX_VALUE, false);
    }

    boolean isAvailable() {
        return state == DeliveryState.AVAILABLE;
    }

    RecordStatus to(DeliveryState next) {
        return unlocked(next, deliveryCount);
    }

    RecordStatus toArchiving(boolean rejected) {
        return new RecordStatus(DeliveryState.ARCHIVING, deliveryCount, null, Long.MAX_VALUE, rejected);
    }

    /** The status before the delivery in progress, if there is one. */
    RecordStatus withoutLock() {
        return owner == null ? this : unlocked(DeliveryState.AVAILABLE, deliveryCount - 1);
    }
}
