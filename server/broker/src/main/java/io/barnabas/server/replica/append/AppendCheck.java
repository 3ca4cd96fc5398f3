package io.barnabas.server.replica.append;

import io.barnabas.common.protocol.ApiException;

/**
 * A check that an append must pass before it reaches the log, and that may have to ask another service. {@link
 * AppendQueue#checks} has their order.
 *
 * <p>Other batches may be written between the check and the append. So the log must check again whatever depends on its
 * state.
 */
interface AppendCheck {
    /** Checks an append. It must not allocate or lock for one that it does not apply to. A failure rejects the append. */
    Result check(PartitionAppend append);

    /** The result of a check. */
    sealed interface Result {}

    /** The results without an error. */
    enum Step implements Result {
        /** The append goes on to the next check, or to the log. */
        CONTINUE,
        /** The check keeps the append, and calls {@link PartitionAppend#resume} in a later event. */
        WAIT
    }

    /** The append is answered with this error. */
    record Reject(ApiException reason) implements Result {}
}
