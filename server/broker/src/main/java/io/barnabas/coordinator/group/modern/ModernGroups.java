package io.barnabas.coordinator.group.modern;

import static java.util.Objects.requireNonNull;

import io.barnabas.coordinator.common.CoordinatorRecord;
import io.barnabas.coordinator.group.common.GroupTimers;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The consumer groups and share groups of a shard.
 *
 * <p>A classic group's record, or its tombstone, ends such a group of the same id. That is how a group goes back to the classic
 * protocol, and it is what Apache's brokers with ZooKeeper leave behind, because they skip the other records. Those records
 * are then <em>leftovers</em>. They must get tombstones, or the old members would return when the classic record is gone.
 */
public final class ModernGroups {
    private static final int MAX_TOMBSTONES_PER_TURN = 1_000;
    private static final long RETRY_MS = 5_000;

    private final Map<String, ModernGroup> groups = new HashMap<>();
    private final Set<RecordKey> leftovers = new LinkedHashSet<>();
    private final GroupTimers timers;

    private final GroupMemory memory;
    private boolean active;

    public ModernGroups(GroupTimers timers, GroupMemory memory) {
        this.timers = timers;
        this.memory = memory;
    }

    /** The groups count against the broker's memory from the end of the load to the unload. */
    public void setActive(boolean nowActive) {
        if (active != nowActive) {
            long bytes =
                    groups.values().stream().mapToLong(group -> group.bytes).sum();
            memory.add(nowActive ? bytes : -bytes);
            active = nowActive;
        }
    }

    private void grow(ModernGroup group, long bytes) {
        group.bytes += bytes;
        if (active) {
            memory.add(bytes);
        }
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
            grow(group, -group.bytes);
            return null;
        }
        long before = group.bytesOf(key.name());
        ModernRecords.replay(group, key, record.value());
        grow(group, group.bytesOf(key.name()) - before);
        return group;
    }

    /** A record of another type of group has been replayed. Returns the group that it ends, if there is one. */
    public @Nullable ModernGroup end(String groupId) {
        ModernGroup ended = groups.remove(groupId);
        if (ended != null) {
            grow(ended, -ended.bytes);
            leftovers.addAll(ModernRecords.keys(ended));
        }
        return ended;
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
                    decision -> decision.write(
                            leftovers.stream()
                                    .limit(MAX_TOMBSTONES_PER_TURN)
                                    .map(RecordKey::tombstone)
                                    .toList(),
                            this::deleteLeftovers,
                            error -> deleteLeftovers(RETRY_MS)));
        }
    }
}
