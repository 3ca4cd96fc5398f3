package io.barnabas.partition;

import io.barnabas.storage.log.FetchIsolation;

/** A read position with the defaults of a plain consumer. */
final class Position implements ReadPosition {
    private final long fetchOffset;
    private int currentLeaderEpoch = -1;
    private int lastFetchedEpoch = -1;
    private FetchIsolation isolation = FetchIsolation.HIGH_WATERMARK;
    private boolean leaderOnly = true;
    private int replicaId = ReadPosition.super.replicaId();
    private long replicaEpoch = ReadPosition.super.replicaEpoch();

    Position(long fetchOffset) {
        this.fetchOffset = fetchOffset;
    }

    Position epoch(int epoch) {
        currentLeaderEpoch = epoch;
        return this;
    }

    Position lastFetched(int epoch) {
        lastFetchedEpoch = epoch;
        return this;
    }

    Position isolation(FetchIsolation newIsolation) {
        isolation = newIsolation;
        return this;
    }

    Position anyReplica() {
        leaderOnly = false;
        return this;
    }

    Position follower(int brokerId) {
        replicaId = brokerId;
        return isolation(FetchIsolation.LOG_END);
    }

    Position follower(int brokerId, long brokerEpoch) {
        replicaEpoch = brokerEpoch;
        return follower(brokerId);
    }

    @Override
    public int replicaId() {
        return replicaId;
    }

    @Override
    public long replicaEpoch() {
        return replicaEpoch;
    }

    @Override
    public long fetchOffset() {
        return fetchOffset;
    }

    @Override
    public int currentLeaderEpoch() {
        return currentLeaderEpoch;
    }

    @Override
    public int lastFetchedEpoch() {
        return lastFetchedEpoch;
    }

    @Override
    public FetchIsolation isolation() {
        return isolation;
    }

    @Override
    public boolean leaderOnly() {
        return leaderOnly;
    }
}
