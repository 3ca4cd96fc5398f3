package io.barnabas.feature.group.rules.share;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.coordinator.common.CoordinatorRecord;
import io.barnabas.feature.group.rules.common.Group;
import io.barnabas.feature.group.rules.modern.GroupType;
import io.barnabas.feature.group.rules.modern.Members;
import io.barnabas.feature.group.rules.modern.ModernGroup;
import io.barnabas.feature.group.rules.modern.ModernGroups;
import io.barnabas.feature.group.rules.modern.ModernRecords;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Finds share groups. They never take over the id of another group, even of an empty one, because its offsets mean nothing to them. */
final class ShareGroups {
    private final Function<String, @Nullable Group> anyGroup;
    private final ModernGroups groups;

    ShareGroups(Function<String, @Nullable Group> anyGroup, ModernGroups groups) {
        this.anyGroup = anyGroup;
        this.groups = groups;
    }

    /**
     * Finds a share group.
     *
     * @throws ApiException GROUP_ID_NOT_FOUND unless there is such a share group
     */
    ModernGroup find(String groupId) {
        Group found = anyGroup.apply(groupId);
        if (found instanceof ModernGroup group && group.groupType() == GroupType.SHARE) {
            return group;
        }
        throw Members.notFound(groupId, found, GroupType.SHARE);
    }

    /**
     * Finds a share group, or creates it if no group has the id.
     *
     * @param records gets the records of the creation
     */
    ModernGroup findOrCreate(String groupId, List<CoordinatorRecord> records) {
        if (anyGroup.apply(groupId) != null) {
            return find(groupId);
        }
        ModernGroup group = new ModernGroup(groupId, GroupType.SHARE);
        // Apache Kafka 4 makes a classic group of any offset that it replays, and keeps it after the offset's
        // tombstone.
        records.addAll(groups.beforeCreation(groupId, true));
        records.addAll(ModernRecords.creation(group, ModernGroup.FIRST_EPOCH));
        return group;
    }
}
