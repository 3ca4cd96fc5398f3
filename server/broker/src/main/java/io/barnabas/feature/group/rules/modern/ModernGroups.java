package io.barnabas.feature.group.rules.modern;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.CoordinatorRecord;
import io.barnabas.coordinator.common.ShardMemory;
import io.barnabas.feature.group.rules.common.GroupRecords;
import io.barnabas.feature.group.rules.common.GroupRequest;
import io.barnabas.feature.group.rules.common.GroupTimers;
import io.barnabas.feature.group.rules.common.StoredGroups;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The consumer groups and share groups of a shard.
 *
 * <p>Apache Kafka 4 cannot load a log in which a group has a record of another type, not even a tombstone. So the batch that changes
 * the type of a group has the tombstones of the old type first.
 *
 * <p>Apache's brokers with ZooKeeper skip the records of these groups, and write a classic group's record or its tombstone after
 * them. That ends such a group too. Its records are then <em>leftovers</em>. They must get tombstones, or the old members would
 * return when the classic record is gone.
 */
public final class ModernGroups {
    private static final int MAX_TOMBSTONES_PER_TURN = 1_000;
    private static final long RETRY_MS = 5_000;

    private final Map<String, ModernGroup> groups = new HashMap<>();
    private final Set<RecordKey> leftovers = new LinkedHashSet<>();
    private final StoredGroups stored;
    private final GroupTimers timers;

    public ModernGroups(StoredGroups stored, GroupTimers timers) {
        this.stored = stored;
        this.timers = timers;
    }

    private void grow(ModernGroup group, long bytes) {
        stored.memory().add(group.heap.add(bytes));
    }

    /** Releases the heap of members that have left long ago. */
    public void releaseUnusedHeap(long nowMs) {
        groups.values().forEach(group -> stored.memory().add(group.heap.releaseUnused(nowMs)));
    }

    /**
     * Checks that the heap allows a group to grow. It always allows the group's former size.
     *
     * @param moreBytes returns the growth; called only if the heap is full
     * @throws ApiException GROUP_MAX_SIZE_REACHED
     */
    void throwIfNoRoom(ModernGroup group, GroupRequest from, LongSupplier moreBytes) {
        if (stored.memory().hasRoom()) {
            return;
        }
        boolean isKnown = groups.containsKey(group.id()) || stored.offsets().has(group.id());
        long more = group.heap.uncounted(moreBytes.getAsLong());
        if (!stored.memory().mayGrow(group.id(), isKnown, from.user(), more, from.nowMs())) {
            throw noRoom();
        }
    }

    /**
     * Checks that the heap is not full.
     *
     * @throws ApiException GROUP_MAX_SIZE_REACHED
     */
    public void throwIfFull(String groupId, long nowMs) {
        if (!stored.memory().hasRoom()) {
            stored.memory().onRefusal(groupId, nowMs);
            throw noRoom();
        }
    }

    private static ApiException noRoom() {
        return new ApiException(
                Errors.GROUP_MAX_SIZE_REACHED, "The coordinator's heap allows no more. " + ShardMemory.CURE + ".");
    }

    public @Nullable ModernGroup find(String groupId) {
        return groups.get(groupId);
    }

    public Collection<ModernGroup> all() {
        return Collections.unmodifiableCollection(groups.values());
    }

    /** Applies a record of one of these groups. Returns the group, or null if it does not exist afterwards. */
    public @Nullable ModernGroup replay(CoordinatorRecord record) {
        RecordKey key = requireNonNull(RecordKey.of(record.key()), "Not a record of a group");
        leftovers.remove(key);
        ModernGroup group = groups.get(key.groupId());
        if (group == null || group.groupType() != key.type()) {
            if (record.isTombstone()) {
                return null;
            }
            end(key.groupId());
            // After compaction, any of a group's records can be its first.
            group = new ModernGroup(key.groupId(), key.type());
            groups.put(key.groupId(), group);
            grow(group, group.emptyBytes());
        }
        if (record.isTombstone() && key.part() == RecordKey.Part.GROUP) {
            groups.remove(key.groupId());
            stored.memory().add(-group.heap.countedBytes());
            return null;
        }
        long before = group.bytesOf(key.name());
        ModernRecords.replay(group, key, record.value());
        grow(group, group.bytesOf(key.name()) - before);
        return group;
    }

    /** Ends a group, because a record of another type of group has been replayed. Its records become leftovers. */
    public void end(String groupId) {
        ModernGroup ended = groups.remove(groupId);
        if (ended != null) {
            stored.memory().add(-ended.heap.countedBytes());
            leftovers.addAll(ModernRecords.keys(ended));
        }
    }

    /** The tombstones of the group with this id; none if there is no such group. */
    public List<CoordinatorRecord> deletion(String groupId) {
        ModernGroup group = groups.get(groupId);
        return group == null ? List.of() : ModernRecords.deletion(group);
    }

    /**
     * The tombstones that must precede the records of a new group.
     *
     * @param endsClassic whether the log may have a classic group of this id
     */
    public List<CoordinatorRecord> beforeCreation(String groupId, boolean endsClassic) {
        List<CoordinatorRecord> records = new ArrayList<>(deletion(groupId));
        List<CoordinatorRecord> old = leftoversOf(groupId).toList();
        if (endsClassic || !old.isEmpty()) {
            records.add(GroupRecords.groupTombstone(groupId));
        }
        records.addAll(old);
        return records;
    }

    private Stream<CoordinatorRecord> leftoversOf(String groupId) {
        return leftovers.stream().filter(key -> key.groupId().equals(groupId)).map(RecordKey::tombstone);
    }

    /** Writes the tombstones of the leftovers in later events. Call only when the shard is loaded. */
    public void deleteLeftovers() {
        deleteLeftovers(0);
    }

    private void deleteLeftovers(long delayMs) {
        if (!leftovers.isEmpty()) {
            timers.schedule(
                    "leftovers",
                    "",
                    "",
                    delayMs,
                    decision ->
                            decision.write(nextCleanup(), this::deleteLeftovers, error -> deleteLeftovers(RETRY_MS)));
        }
    }

    /** Deletes leftovers of one group. Its classic record is deleted before them, and written again after them. */
    private List<CoordinatorRecord> nextCleanup() {
        List<CoordinatorRecord> records = new ArrayList<>();
        if (leftovers.isEmpty()) {
            return records;
        }
        String groupId = leftovers.iterator().next().groupId();
        if (!groups.containsKey(groupId)) {
            records.add(GroupRecords.groupTombstone(groupId));
        }
        leftoversOf(groupId).limit(MAX_TOMBSTONES_PER_TURN).forEach(records::add);
        CoordinatorRecord classic = stored.groups().get(groupId);
        if (classic != null && !groups.containsKey(groupId)) {
            records.add(classic);
        }
        return records;
    }
}
