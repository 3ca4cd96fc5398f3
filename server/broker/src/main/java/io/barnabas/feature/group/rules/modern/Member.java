package io.barnabas.feature.group.rules.modern;

import io.barnabas.coordinator.common.PartitionId;
import java.util.Collections;
import java.util.NavigableSet;

/** A member of a {@link ModernGroup}. It has one record for each of subscription, target and progress. */
public final class Member {
    private final String id;
    Subscription subscription = Subscription.NONE;
    NavigableSet<PartitionId> target = Collections.emptyNavigableSet();
    Progress progress = Progress.NONE;

    /** The estimated heap of the subscription. */
    long subscriptionBytes;

    // These are not persisted.
    private long commitConnection;
    private long heartbeatConnection;
    private boolean rejoinRequested;

    Member(String id) {
        this.id = id;
    }

    public String id() {
        return id;
    }

    public Subscription subscription() {
        return subscription;
    }

    /** Its part of the target assignment. The set does not change. */
    public NavigableSet<PartitionId> target() {
        return target;
    }

    public Progress progress() {
        return progress;
    }

    public int epoch() {
        return progress.epoch();
    }

    public boolean isClassic() {
        return subscription.classic() != null;
    }

    /** The number of the connection on which it has last committed offsets, 0 before its first commit in this term. */
    public long commitConnection() {
        return commitConnection;
    }

    public void setCommitConnection(long number) {
        commitConnection = number;
    }

    /** Notes the number of a heartbeat's connection. Returns false if an earlier heartbeat came on a newer one. */
    public boolean admitHeartbeat(long connection) {
        heartbeatConnection = Math.max(heartbeatConnection, connection);
        return heartbeatConnection == connection;
    }

    /** Sets whether a classic member has been told to send JoinGroup. Returns whether that is a change. */
    public boolean setRejoinRequested(boolean asked) {
        boolean changed = rejoinRequested != asked;
        rejoinRequested = asked;
        return changed;
    }
}
