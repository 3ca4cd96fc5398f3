package io.barnabas.partition;

import io.barnabas.storage.log.FetchIsolation;

/**
 * The position from which a fetcher reads a partition, and its isolation. It is an interface, so that an entry of a
 * fetch session can implement it.
 */
public interface ReadPosition {
    /** The first offset to read. */
    long fetchOffset();

    /** The leader epoch in the request, -1 for none. */
    int currentLeaderEpoch();

    /** Epoch of the last record that the fetcher has (KIP-595), -1 if the request does not contain it. */
    int lastFetchedEpoch();

    /** The isolation, which limits how far the fetcher may read. */
    FetchIsolation isolation();

    /** The follower's broker id; below 0 for a consumer. */
    default int replicaId() {
        return -1;
    }

    /** Epoch of the follower's registration, -1 if the request does not contain it (KIP-903). */
    default long replicaEpoch() {
        return -1;
    }

    /** The byte limit for records that need a preparation; 0 to start none. See {@code PartitionLog.tryRead}. */
    default int prepareBytes() {
        return Integer.MAX_VALUE;
    }

    /** Whether only the leader may answer; else any in-sync replica may (KIP-392). */
    boolean leaderOnly();
}
