package io.barnabas.partition;

/**
 * The state of a follower's log according to its fetch request. It has every record below the fetch offset.
 *
 * @param brokerId the follower
 * @param brokerEpoch epoch of its registration, -1 before Fetch version 15 (KIP-903)
 * @param leaderEpoch the leadership it fetches under
 * @param lastFetchedEpoch epoch of its last record, -1 before Fetch version 12 (KIP-595)
 * @param logStartOffset its log start offset, -1 if the request does not contain it
 * @param fetchOffset its log end offset
 * @param isFull whether its disk has no room for further records of the partition
 */
public record FollowerFetch(
        int brokerId,
        long brokerEpoch,
        int leaderEpoch,
        int lastFetchedEpoch,
        long logStartOffset,
        long fetchOffset,
        boolean isFull) {
    /** The size limit of a partition by which a follower says that its disk is full. Apache's leader takes it as a limit like any other. */
    public static final int MAX_BYTES_IF_FULL = 1;
}
