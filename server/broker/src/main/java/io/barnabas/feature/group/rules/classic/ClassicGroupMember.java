package io.barnabas.feature.group.rules.classic;

import io.barnabas.common.message.SyncGroupResponseData;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A member of a classic group. Only the group changes whether the member waits for a join, because it counts those members. */
final class ClassicGroupMember {
    /** The least size that a member's metadata or assignment counts as, so that smaller ones may vary while the heap is full. */
    static final long MIN_BYTES = 2_048;

    private static final byte[] NO_ASSIGNMENT = new byte[0];

    private final @Nullable String instanceId;
    private String id;
    private @Nullable String clientId;
    private @Nullable String clientHost;
    private int rebalanceTimeoutMs;
    private int sessionTimeoutMs;
    private MemberProtocols protocols;
    private byte[] assignment = NO_ASSIGNMENT;
    private long joinBytes;
    private boolean isNew;
    private long commitConnection;
    private @Nullable JoinRequest awaitedJoin;
    private @Nullable Consumer<SyncGroupResponseData> awaitedSync;

    /** Restores a member from a record. */
    ClassicGroupMember(String id, @Nullable String instanceId, MemberProtocols protocols) {
        this.id = id;
        this.instanceId = instanceId;
        this.protocols = protocols;
        this.joinBytes = protocols.bytes();
    }

    /** A member that joins for the first time, and waits for its generation. */
    static ClassicGroupMember joining(String id, JoinRequest join) {
        ClassicGroupMember member = new ClassicGroupMember(id, join.instanceId(), join.protocols());
        member.become(join);
        member.isNew = true;
        member.awaitedJoin = join;
        return member;
    }

    /** Updates the member from a new request of its client. */
    void become(JoinRequest join) {
        setClient(join.from().clientId(), join.from().clientHost());
        setTimeouts(join.rebalanceTimeoutMs(), join.data().sessionTimeoutMs());
        protocols = join.protocols();
        joinBytes = join.bytes();
    }

    /** The estimated heap of what it has sent with its JoinGroup. */
    long joinBytes() {
        return Math.max(MIN_BYTES, joinBytes);
    }

    void setClient(@Nullable String newClientId, @Nullable String newClientHost) {
        clientId = newClientId;
        clientHost = newClientHost;
    }

    void setTimeouts(int newRebalanceTimeoutMs, int newSessionTimeoutMs) {
        rebalanceTimeoutMs = newRebalanceTimeoutMs;
        sessionTimeoutMs = newSessionTimeoutMs;
    }

    String id() {
        return id;
    }

    void setId(String newId) {
        id = Objects.requireNonNull(newId);
    }

    /** The group instance id; null for a dynamic member. */
    @Nullable
    String instanceId() {
        return instanceId;
    }

    boolean isStatic() {
        return instanceId != null;
    }

    @Nullable
    String clientId() {
        return clientId;
    }

    @Nullable
    String clientHost() {
        return clientHost;
    }

    int rebalanceTimeoutMs() {
        return rebalanceTimeoutMs;
    }

    int sessionTimeoutMs() {
        return sessionTimeoutMs;
    }

    MemberProtocols protocols() {
        return protocols;
    }

    void setProtocols(MemberProtocols newProtocols) {
        protocols = newProtocols;
        joinBytes = newProtocols.bytes();
    }

    byte[] assignment() {
        return assignment;
    }

    void setAssignment(byte[] newAssignment) {
        assignment = newAssignment;
    }

    void clearAssignment() {
        assignment = NO_ASSIGNMENT;
    }

    /** Whether it has not been part of any generation yet. */
    boolean isNew() {
        return isNew;
    }

    void setNew(boolean nowNew) {
        isNew = nowNew;
    }

    /** The number of the connection on which it has last committed offsets, 0 before its first commit in this term. */
    long commitConnection() {
        return commitConnection;
    }

    void setCommitConnection(long number) {
        commitConnection = number;
    }

    @Nullable
    JoinRequest awaitedJoin() {
        return awaitedJoin;
    }

    boolean isAwaitingJoin() {
        return awaitedJoin != null;
    }

    void setAwaitedJoin(@Nullable JoinRequest join) {
        awaitedJoin = join;
    }

    boolean isAwaitingSync() {
        return awaitedSync != null;
    }

    /** Sets the callback of the waiting SyncGroup and returns the previous one. */
    @Nullable
    Consumer<SyncGroupResponseData> setAwaitedSync(@Nullable Consumer<SyncGroupResponseData> sync) {
        Consumer<SyncGroupResponseData> before = awaitedSync;
        awaitedSync = sync;
        return before;
    }

    @Override
    public String toString() {
        return id + (isStatic() ? " (static, " + instanceId + ")" : "");
    }
}
