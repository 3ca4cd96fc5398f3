package io.barnabas.feature.group.rules.classic;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.message.GroupMetadataValue;
import io.barnabas.coordinator.common.CoordinatorRecord;
import io.barnabas.feature.group.rules.common.Group;
import io.barnabas.feature.group.rules.common.GroupRequest;
import io.barnabas.feature.group.rules.common.StoredGroups;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The groups in memory. They start from the persisted state and may be ahead of it. */
public final class ClassicGroups {
    private final StoredGroups stored;
    private final Map<String, ClassicGroup> groups = new HashMap<>();

    public ClassicGroups(StoredGroups stored) {
        this.stored = stored;
    }

    /** Creates the groups from their records. */
    public void load() {
        stored.groups().keySet().forEach(this::load);
    }

    /** Creates a group from its record. */
    ClassicGroup load(String groupId) {
        CoordinatorRecord record = requireNonNull(stored.groups().get(groupId));
        ClassicGroup group = ClassicGroup.loaded(
                groupId, (GroupMetadataValue) requireNonNull(record.value()), record.valueVersion());
        return add(group);
    }

    private ClassicGroup add(ClassicGroup group) {
        groups.put(group.id(), group);
        group.countIn(stored.memory());
        return group;
    }

    /** Whether the group is in memory. One that has only committed offsets is not. */
    public boolean isLive(String groupId) {
        return groups.containsKey(groupId);
    }

    /** Returns a snapshot of a group, or null if it is not in memory. */
    public @Nullable ClassicSnapshot snapshot(String groupId) {
        ClassicGroup group = groups.get(groupId);
        return group == null ? null : ClassicSnapshot.of(group);
    }

    /** Returns a copy of the groups in memory. */
    Collection<ClassicGroup> live() {
        return new ArrayList<>(groups.values());
    }

    /** Returns the group in memory, and creates it if necessary. */
    ClassicGroup getOrCreate(String groupId) {
        ClassicGroup group = groups.get(groupId);
        return group == null ? add(new ClassicGroup(groupId)) : group;
    }

    /** Whether the heap allows a JoinGroup. It always allows one with which the group stays within its former size. */
    boolean hasRoomFor(JoinRequest join) {
        String groupId = join.data().groupId();
        ClassicGroup known = find(groupId);
        long more = (known == null ? new ClassicGroup(groupId) : known).growthOf(join);
        GroupRequest from = join.from();
        return stored.memory().mayGrow(groupId, known != null, from.user(), more, from.nowMs());
    }

    /** Whether the heap allows an assignment. It always allows a small one, and one that is no larger than the last. */
    boolean hasRoomFor(ClassicGroup group, Collection<byte[]> assignment, GroupRequest from) {
        long bytes = assignment.stream().mapToLong(part -> part.length).sum();
        long more = bytes - stored.assignmentBytes(group.id());
        return bytes <= group.size() * ClassicGroupMember.MIN_BYTES
                || stored.memory().mayGrow(group.id(), true, from.user(), more, from.nowMs());
    }

    /** Releases the heap of members that have left long ago. */
    public void releaseUnusedHeap(long nowMs) {
        groups.values().forEach(group -> group.releaseUnusedHeap(nowMs));
    }

    /**
     * Returns the group in memory. If there is none but it has committed offsets, returns an empty group. Otherwise
     * returns null.
     */
    public @Nullable ClassicGroup find(String groupId) {
        ClassicGroup group = groups.get(groupId);
        return group == null && stored.offsets().has(groupId) ? new ClassicGroup(groupId) : group;
    }

    /** Returns all groups, including empty ones that have only committed offsets. */
    public List<ClassicGroup> all() {
        List<ClassicGroup> all = new ArrayList<>(groups.values());
        for (String groupId : stored.offsets().groupIds()) {
            if (!groups.containsKey(groupId)) {
                all.add(new ClassicGroup(groupId));
            }
        }
        return all;
    }

    /** Removes an empty group that was never written, or whose deletion was written. */
    public void forget(Group group) {
        ClassicGroup known = groups.get(group.id());
        if (known == group) {
            groups.remove(group.id());
            known.countIn(null);
            known.die();
        }
    }

    /** Removes a group that never had a generation and has no pending members. */
    void forgetIfUnused(ClassicGroup group) {
        if (!group.isInUse() && group.generation() == 0 && !stored.groups().containsKey(group.id())) {
            forget(group);
        }
    }
}
