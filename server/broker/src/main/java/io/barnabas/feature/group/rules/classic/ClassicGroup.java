package io.barnabas.feature.group.rules.classic;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.barnabas.common.message.GroupMetadataValue;
import io.barnabas.common.message.SyncGroupResponseData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.ShardMemory;
import io.barnabas.feature.group.rules.common.Group;
import io.barnabas.feature.group.rules.common.GroupHeap;
import io.barnabas.feature.group.rules.offsets.OffsetRetention.Basis;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The state of one group in memory: its members, oldest first, and how far its rebalance is. Other classes decide what
 * follows from a change. A new generation is written only when the leader has sent its assignment.
 */
public final class ClassicGroup implements Group {
    private static final long NO_TIMESTAMP = -1L;

    /** The heap of an empty group, or of a member's id, with their timers and without texts. */
    private static final long PART_BYTES = 600;

    /** The length of the dash and the UUID with which a member id ends. */
    private static final int ID_SUFFIX_LENGTH = 37;

    private final String id;
    private final Map<String, ClassicGroupMember> members = new LinkedHashMap<>();
    /** Member ids by group instance id. */
    private final Map<String, String> staticMembers = new HashMap<>();
    /** Ids that were given out to members that have not joined with them yet. */
    private final Set<String> pendingMembers = new LinkedHashSet<>();
    /** Members that have not sent SyncGroup in this generation. */
    private final Set<String> pendingSyncMembers = new LinkedHashSet<>();

    private final ProtocolVotes votes = new ProtocolVotes();

    private ClassicGroupState state = ClassicGroupState.EMPTY;
    private long stateTimestampMs = NO_TIMESTAMP;
    private int generation;
    private @Nullable String protocolType;
    private @Nullable String protocolName;
    private @Nullable String leaderId;
    private SubscribedTopics subscribedTopics = SubscribedTopics.UNKNOWN;
    private int membersAwaitingJoin;
    private boolean gathering;
    private boolean newMemberAdded;
    private boolean assignmentInFlight;
    private boolean downgraded;

    /** The estimated heap without the subscribed topics. The assignments are counted with the group's record. */
    private final GroupHeap heap = new GroupHeap();

    private @Nullable ShardMemory memory;

    /** A new group without members. */
    public ClassicGroup(String id) {
        this.id = id;
        heap.add(bytesOf(""));
    }

    /** Counts the group's heap from now on in this account, or in none. */
    void countIn(@Nullable ShardMemory account) {
        long all = heap.countedBytes() + subscribedTopics.bytes();
        count(-all);
        memory = account;
        count(all);
    }

    private void grow(long change) {
        count(heap.add(change));
    }

    private void count(long change) {
        if (memory != null) {
            memory.add(change);
        }
    }

    void releaseUnusedHeap(long nowMs) {
        count(heap.releaseUnused(nowMs));
    }

    /** The heap that a JoinGroup adds to the account. It is zero or negative if the group stays within its former size. */
    long growthOf(JoinRequest join) {
        String memberId = join.instanceId() == null ? join.memberId() : staticMemberId(join.instanceId());
        long more = Math.max(ClassicGroupMember.MIN_BYTES, join.bytes());
        if (memberId != null && has(memberId)) {
            more -= member(memberId).joinBytes();
        } else if (!pendingMembers.contains(memberId)) {
            String prefix = requireNonNullElse(join.instanceId(), join.from().clientId());
            more += bytesOf(prefix) + 4L * ID_SUFFIX_LENGTH;
        }
        return memory == null ? heap.countedBytes() + more : heap.uncounted(more);
    }

    /** The estimated heap of a member's id. Both ids are also in the names of timers. */
    private long bytesOf(String memberId) {
        return PART_BYTES + 4L * (id.length() + memberId.length());
    }

    private void readSubscriptions() {
        long before = subscribedTopics.bytes();
        subscribedTopics = SubscribedTopics.of(protocolType, protocolName, members.values());
        count(subscribedTopics.bytes() - before);
    }

    /** Restores a group from its record. It is stable if it has members. */
    public static ClassicGroup loaded(String id, GroupMetadataValue value, short version) {
        ClassicGroup group = new ClassicGroup(id);
        group.generation = value.generation();
        group.protocolType = value.protocolType().isEmpty() ? null : value.protocolType();
        group.protocolName = value.protocol();
        group.leaderId = value.leader();
        group.downgraded = value.leader() == null && !value.members().isEmpty();
        group.stateTimestampMs = value.currentStateTimestamp();
        group.state = value.members().isEmpty() ? ClassicGroupState.EMPTY : ClassicGroupState.STABLE;
        if (group.state == ClassicGroupState.STABLE && group.protocolName == null) {
            group.protocolName = "";
        }
        for (GroupMetadataValue.MemberMetadata kept : value.members()) {
            group.add(GroupMetadata.member(kept, group.protocolName, version));
        }
        group.readSubscriptions();
        return group;
    }

    @Override
    public String id() {
        return id;
    }

    ClassicGroupState state() {
        return state;
    }

    boolean is(ClassicGroupState wanted) {
        return state == wanted;
    }

    /** The time of the last change of state in ms since the epoch, or -1 if that was not kept. */
    public long stateTimestampMs() {
        return stateTimestampMs;
    }

    void transitionTo(ClassicGroupState next, long nowMs) {
        if (!next.canFollow(state)) {
            throw new IllegalStateException("Group " + id + " cannot go from " + state + " to " + next);
        }
        state = next;
        stateTimestampMs = nowMs;
    }

    @Override
    public int generation() {
        return generation;
    }

    @Override
    public @Nullable String protocolType() {
        return protocolType;
    }

    /** The selected protocol; null without members. */
    @Nullable
    String protocolName() {
        return protocolName;
    }

    /** The member id of the leader; null without members. */
    @Nullable
    String leaderId() {
        return leaderId;
    }

    /** Whether its record was written for a consumer group that went back to the classic protocol. It has no leader. */
    boolean isDowngraded() {
        return downgraded;
    }

    boolean isLeader(String memberId) {
        return memberId.equals(leaderId);
    }

    @Override
    public String type() {
        return "classic";
    }

    @Override
    public String stateName() {
        return state.toString();
    }

    @Override
    public boolean isDead() {
        return state == ClassicGroupState.DEAD;
    }

    @Override
    public boolean isEmpty() {
        return state == ClassicGroupState.EMPTY;
    }

    @Override
    public boolean isInUse() {
        return !isEmpty() || !pendingMembers.isEmpty();
    }

    @Override
    public boolean mayBeSubscribedTo(String topic) {
        return !isEmpty() && subscribedTopics.mayContain(topic);
    }

    @Override
    public Basis retentionBasis() {
        if (protocolType == null) {
            return Basis.sinceCommit();
        }
        if (isEmpty()) {
            return Basis.emptySince(stateTimestampMs);
        }
        if (isConsumerGroup() && state == ClassicGroupState.STABLE && subscribedTopics.known()) {
            return Basis.sinceCommitExcept(subscribedTopics.topics()::contains);
        }
        return Basis.everythingInUse();
    }

    @Override
    public boolean isConsumerGroup() {
        return SubscribedTopics.CONSUMER.equals(protocolType);
    }

    // Members

    Collection<ClassicGroupMember> members() {
        return Collections.unmodifiableCollection(members.values());
    }

    int size() {
        return members.size();
    }

    boolean has(String memberId) {
        return members.containsKey(memberId);
    }

    /** The member of this id, which must be in the group. */
    ClassicGroupMember member(String memberId) {
        return requireNonNull(members.get(memberId), memberId);
    }

    /** The id of the member with this group instance id. */
    @Nullable
    String staticMemberId(String instanceId) {
        return staticMembers.get(instanceId);
    }

    int staticSize() {
        return staticMembers.size();
    }

    void add(ClassicGroupMember member) {
        if (members.isEmpty() && member.isNew()) {
            protocolType = requireNonNull(member.awaitedJoin()).data().protocolType();
        }
        if (leaderId == null) {
            leaderId = member.id();
        }
        if (member.isStatic()) {
            staticMembers.put(member.instanceId(), member.id());
        }
        members.put(member.id(), member);
        votes.add(member.protocols());
        membersAwaitingJoin += member.isAwaitingJoin() ? 1 : 0;
        grow(member.joinBytes() + (pendingMembers.remove(member.id()) ? 0 : bytesOf(member.id())));
    }

    /** Removes a member or a pending member id. The caller must have responded to its waiting requests. */
    void remove(String memberId) {
        ClassicGroupMember member = members.remove(memberId);
        if (member != null) {
            grow(-member.joinBytes() - bytesOf(memberId));
            votes.remove(member.protocols());
            membersAwaitingJoin -= member.isAwaitingJoin() ? 1 : 0;
            if (member.isStatic()) {
                staticMembers.remove(member.instanceId());
            }
        }
        if (isLeader(memberId)) {
            leaderId = members.isEmpty() ? null : members.keySet().iterator().next();
        }
        if (pendingMembers.remove(memberId)) {
            grow(-bytesOf(memberId));
        }
        pendingSyncMembers.remove(memberId);
    }

    /** Gives a static member a new id, which replaces the old one. */
    void rename(ClassicGroupMember member, String newId) {
        String oldId = member.id();
        members.remove(oldId);
        member.setId(newId);
        grow(bytesOf(newId) - bytesOf(oldId));
        members.put(newId, member);
        staticMembers.put(member.instanceId(), newId);
        if (isLeader(oldId)) {
            leaderId = newId;
        }
        if (pendingSyncMembers.remove(oldId)) {
            pendingSyncMembers.add(newId);
        }
    }

    /** Changes what a member supports. */
    void updateProtocols(ClassicGroupMember member, Runnable change) {
        votes.remove(member.protocols());
        long before = member.joinBytes();
        change.run();
        grow(member.joinBytes() - before);
        votes.add(member.protocols());
    }

    /** The longest rebalance timeout of any member, in milliseconds. */
    public int rebalanceTimeoutMs() {
        int longest = 0;
        for (ClassicGroupMember member : members.values()) {
            longest = Math.max(longest, member.rebalanceTimeoutMs());
        }
        return longest;
    }

    /** Whether a member with these protocols would have one in common with all others. */
    boolean supports(String type, MemberProtocols protocols) {
        if (state == ClassicGroupState.EMPTY) {
            return !type.isEmpty() && !protocols.all().isEmpty();
        }
        return type.equals(protocolType) && votes.anyCommon(protocols, members.size());
    }

    String selectProtocol() {
        return votes.select(members.values());
    }

    // Ids given out

    Set<String> pendingMembers() {
        return Collections.unmodifiableSet(pendingMembers);
    }

    void addPendingMember(String memberId) {
        if (pendingMembers.add(memberId)) {
            grow(bytesOf(memberId));
        }
    }

    // Waiting for the others to join

    /** Stores the member's waiting JoinGroup. Returns the one that it replaces. */
    @Nullable
    JoinRequest awaitJoin(ClassicGroupMember member, JoinRequest join) {
        JoinRequest before = member.awaitedJoin();
        membersAwaitingJoin += before == null ? 1 : 0;
        member.setAwaitedJoin(join);
        return before;
    }

    /** Removes and returns the member's waiting JoinGroup. */
    @Nullable
    JoinRequest takeAwaitedJoin(ClassicGroupMember member) {
        JoinRequest join = member.awaitedJoin();
        membersAwaitingJoin -= join == null ? 0 : 1;
        member.setAwaitedJoin(null);
        return join;
    }

    int membersAwaitingJoin() {
        return membersAwaitingJoin;
    }

    boolean hasAllMembersJoined() {
        return membersAwaitingJoin == members.size() && pendingMembers.isEmpty();
    }

    /** Whether the group was empty before and waits for more members (group.initial.rebalance.delay.ms). */
    boolean isGathering() {
        return gathering;
    }

    void setGathering(boolean nowGathering) {
        gathering = nowGathering;
    }

    /** Records that a member has joined during a new group's first rebalance, which extends the initial delay. */
    void noteNewMember() {
        if (state == ClassicGroupState.PREPARING_REBALANCE && generation == 0) {
            newMemberAdded = true;
        }
    }

    /** Returns whether {@link #noteNewMember} was called since the last call, and resets that. */
    boolean takeNewMemberAdded() {
        boolean added = newMemberAdded;
        newMemberAdded = false;
        return added;
    }

    /** Makes sure that the leader has joined. Returns false if no member has. */
    boolean electJoinedLeader() {
        ClassicGroupMember leader = leaderId == null ? null : members.get(leaderId);
        if (leader != null && leader.isAwaitingJoin()) {
            return true;
        }
        for (ClassicGroupMember member : members.values()) {
            if (member.isAwaitingJoin()) {
                leaderId = member.id();
                return true;
            }
        }
        return false;
    }

    /** Increments the generation. A group with members then waits for its assignment. Otherwise it becomes empty. */
    void startNextGeneration(long nowMs) {
        generation++;
        protocolName = members.isEmpty() ? null : selectProtocol();
        readSubscriptions();
        pendingSyncMembers.clear();
        assignmentInFlight = false;
        transitionTo(members.isEmpty() ? ClassicGroupState.EMPTY : ClassicGroupState.COMPLETING_REBALANCE, nowMs);
    }

    // Waiting for the assignment

    Set<String> pendingSyncMembers() {
        return Collections.unmodifiableSet(pendingSyncMembers);
    }

    void addPendingSyncMember(String memberId) {
        pendingSyncMembers.add(memberId);
    }

    /** Notes that a member has sent SyncGroup. */
    void removePendingSyncMember(String memberId) {
        pendingSyncMembers.remove(memberId);
    }

    /** Whether the leader's assignment of this generation is being written. */
    boolean isAssignmentInFlight() {
        return assignmentInFlight;
    }

    void setAssignmentInFlight(boolean nowInFlight) {
        assignmentInFlight = nowInFlight;
    }

    /** Marks the group as dead. Returns callbacks that fail the requests that were still waiting. */
    public List<Consumer<Errors>> die() {
        List<Consumer<Errors>> waiting = new ArrayList<>();
        for (ClassicGroupMember member : members.values()) {
            JoinRequest join = takeAwaitedJoin(member);
            if (join != null) {
                waiting.add(error -> join.fail(member.id(), error));
            }
            Consumer<SyncGroupResponseData> sync = member.setAwaitedSync(null);
            if (sync != null) {
                waiting.add(error -> sync.accept(SyncResponses.error(error)));
            }
        }
        state = ClassicGroupState.DEAD;
        return waiting;
    }
}
