package io.barnabas.clients.consumer;

/**
 * The offsets were not committed because the group has assigned their partitions to another member. A retry cannot
 * help.
 */
public final class CommitFailedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    CommitFailedException(String message) {
        super(message, null, false, false);
    }

    /** The group has rebalanced without this member, because it did not poll in time. */
    static CommitFailedException tooSlow(int maxPollIntervalMs) {
        return new CommitFailedException("Offset commit cannot be completed since the group has already rebalanced. "
                + "Another member owns the partitions now: two calls of poll() were further apart than "
                + "max.poll.interval.ms (" + maxPollIntervalMs + " ms), or heartbeats did not arrive for "
                + "session.timeout.ms. Raise max.poll.interval.ms, or handle fewer records per poll() by lowering "
                + "max.poll.records.");
    }

    /** This consumer is no member of the group any more, or not yet. */
    static CommitFailedException noMember(int maxPollIntervalMs) {
        return new CommitFailedException(
                "Offset commit cannot be completed since the consumer is not part of an active group. A consumer loses"
                        + " its membership if it does not call poll() for max.poll.interval.ms (" + maxPollIntervalMs
                        + " ms). Raise max.poll.interval.ms, or handle fewer records per poll() by lowering"
                        + " max.poll.records.");
    }

    /** The consumer's group metadata is out of date, so its offsets cannot be part of the transaction (KIP-447). */
    public static CommitFailedException ofTransaction(String why) {
        return new CommitFailedException(
                "Transaction offset Commit failed due to consumer group metadata mismatch: " + why);
    }
}
