package io.barnabas.coordinator.group.share;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.coordinator.common.CoordinatorRecord;
import io.barnabas.coordinator.group.common.Group;
import io.barnabas.coordinator.group.modern.GroupType;
import io.barnabas.coordinator.group.modern.Members;
import io.barnabas.coordinator.group.modern.ModernGroup;
import io.barnabas.coordinator.group.modern.ModernRecords;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Finds share groups. They never take over the id of another group, even of an empty one, because its offsets mean nothing to them. */
final class ShareGroups {
    private final Function<String, @Nullable Group> anyGroup;

    ShareGroups(Function<String, @Nullable Group> anyGroup) {
        this.anyGroup = anyGroup;
    }

    /** @throws ApiException GROUP_ID_NOT_FOUND unless there is such a share group */
    ModernGroup find(String groupId) {
        Group found = anyGroup.apply(groupId);
        if (found instanceof ModernGroup group && group.groupType() == GroupType.SHARE) {
            return group;
        }
        throw Members.notFound(groupId, found, GroupType.SHARE);
    }

    /** @param records gets the records of the creation */
    ModernGroup findOrCreate(String groupId, List<CoordinatorRecord> records) {
        if (anyGroup.apply(groupId) != null) {
            return find(groupId);
        }
        ModernGroup group = new ModernGroup(groupId, GroupType.SHARE);
        records.addAll(ModernRecords.creation(group, ModernGroup.FIRST_EPOCH));
        return group;
    }
}
