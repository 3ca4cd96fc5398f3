package io.barnabas.partition;

/**
 * No role: the controller has not assigned one, the replica was stopped, or its log directory failed.
 *
 * @param leaderEpoch the last known leader epoch
 * @param partitionEpoch the last known partition epoch
 * @param logFailed whether the log directory failed; then this broker should have the partition but cannot serve it
 */
public record Offline(int leaderEpoch, int partitionEpoch, boolean logFailed) implements PartitionState {
    /** A partition without a message from a controller. */
    public static final Offline UNKNOWN = new Offline(NO_EPOCH, NO_EPOCH, false);

    @Override
    public int leaderId() {
        return -1;
    }
}
