package io.barnabas.feature.share.rules.state;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.feature.group.rules.modern.ShareKey;
import io.barnabas.feature.group.rules.modern.ShareStateAdmin;
import java.util.concurrent.CompletableFuture;

/**
 * The share coordinators, as group coordinators and partition leaders see them. Any thread may call it, and no call blocks.
 *
 * <p>A call finds the coordinator, and tries again for some seconds while that changes or loads. A future completes on any thread,
 * when the result is committed. It fails with an {@link ApiException}: a retriable one if the outcome is unknown,
 * GROUP_ID_NOT_FOUND if the key has no state, FENCED_STATE_EPOCH or FENCED_LEADER_EPOCH. A request that was given up can still
 * arrive much later. It then undoes nothing that came after it.
 *
 * <p>Other errors need an operator or a fix: UNSUPPORTED_VERSION if the coordinator is Apache's broker,
 * CLUSTER_AUTHORIZATION_FAILED, INVALID_REQUEST for batches that overlap or are acquired, and MESSAGE_TOO_LARGE for more than
 * {@link ShareOperation#MAX_BATCHES}.
 */
public interface ShareStateStore extends ShareStateAdmin {

    /** Reads the state for a leader, and fences all leaders with lower epochs. */
    CompletableFuture<ShareState> read(ShareKey key, int leaderEpoch);

    /** Reads the state without its batches, and changes nothing. */
    CompletableFuture<ShareState> summary(ShareKey key);

    /**
     * Merges a change. The start offset never goes back, a final state stays, and a delivery count never falls. The coordinator
     * counts the final offsets itself.
     */
    CompletableFuture<Void> write(ShareKey key, ShareState change);
}
