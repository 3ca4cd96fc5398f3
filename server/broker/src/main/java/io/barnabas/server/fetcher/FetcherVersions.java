package io.barnabas.server.fetcher;

import io.barnabas.controller.InterBrokerProtocol;

/** The API versions that a follower uses, by inter.broker.protocol.version. */
public record FetcherVersions(short fetch, short listOffsets, short offsetForLeaderEpoch) {
    private static final short FIRST_FETCH_WITH_DIVERGENCE = 12;
    private static final short FIRST_FETCH_BY_TOPIC_ID = 13;
    private static final short FIRST_FETCH_WITH_REPLICA_STATE = 15;

    static FetcherVersions of(InterBrokerProtocol protocol) {
        return new FetcherVersions(
                protocol.fetchVersion(), protocol.listOffsetsVersion(), protocol.offsetForLeaderEpochVersion());
    }

    /** Whether the fetch response contains the point where the logs diverge (KIP-595), so that no request is needed before. */
    boolean reportsDivergence() {
        return fetch >= FIRST_FETCH_WITH_DIVERGENCE;
    }

    /** Whether a leader may use a message format without leader epochs. Later protocol versions ignore that setting (KIP-724). */
    boolean allowsOldFormats() {
        return fetch < FIRST_FETCH_BY_TOPIC_ID;
    }

    /** The version for partitions some of which have no topic id. */
    short fetchByName() {
        return (short) Math.min(fetch, FIRST_FETCH_BY_TOPIC_ID - 1);
    }

    static boolean isByTopicId(short fetchVersion) {
        return fetchVersion >= FIRST_FETCH_BY_TOPIC_ID;
    }

    static boolean hasReplicaState(short fetchVersion) {
        return fetchVersion >= FIRST_FETCH_WITH_REPLICA_STATE;
    }
}
