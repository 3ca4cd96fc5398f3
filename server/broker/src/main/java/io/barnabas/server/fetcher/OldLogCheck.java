package io.barnabas.server.fetcher;

import io.barnabas.server.replica.hosted.OwnedPartition;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the leader whether its log has gaps, before the target of a reassignment copies a compacted log anew. If the leader has gaps, the
 * target keeps its log, which may be the last one with those records. It is used only on the fetcher's loop.
 */
final class OldLogCheck {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.server.ReplicaFetcherThread");

    /** The responses that are dropped while the leader does not say whether its log is whole. They take 24 s by default. */
    static final int MAX_WAITS = ReplicaFetcher.FAILURES_UNTIL_STUCK - 1;

    /** The next step of the target, which has received a Fetch response. */
    enum Verdict {
        /** Apply the response to the present log. */
        CONTINUE,
        /** Drop the response, because the leader has not answered yet. */
        WAIT,
        /** Copy the log anew. The leader has all its records. */
        LEADER_IS_WHOLE,
        /** Copy the log anew only if that deletes no records, because the leader has not answered in time. */
        LEADER_IS_SILENT
    }

    private final OwnedPartition owned;
    private @Nullable CompletableFuture<Boolean> isWhole;
    private int waits;

    OldLogCheck(OwnedPartition owned) {
        this.owned = owned;
    }

    /** Returns the verdict so far. It sends a query unless one is running or has been answered. */
    Verdict askLeader() {
        if (isWhole == null || isWhole.isCompletedExceptionally()) {
            isWhole = owned.isWholeOn(owned.partition().state().leaderId());
        }
        if (!isWhole.isDone() || isWhole.isCompletedExceptionally()) {
            return waits++ < MAX_WAITS ? Verdict.WAIT : Verdict.LEADER_IS_SILENT;
        }
        if (isWhole.join()) {
            return Verdict.LEADER_IS_WHOLE;
        }
        LOG.warn(
                "The reassignment continues the old log of {}, because the leader's is damaged. Deleted keys may come"
                        + " back: run kafka-replica-verification.sh --compacted afterwards",
                owned.partition().topicPartition());
        return Verdict.CONTINUE;
    }
}
