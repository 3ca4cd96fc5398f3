package io.barnabas.coordinator.group;

import io.barnabas.coordinator.group.common.Group;
import io.barnabas.coordinator.group.modern.ModernGroup;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Numbers of groups and offsets.
 *
 * @param groupsByState by the name of the state, without states that no group has. For the groups of Kafka 4, their type
 *     and a space come first
 * @param offsets committed offsets of all groups
 */
public record GroupCounts(Map<String, Integer> groupsByState, int offsets) {
    /** Of a coordinator without groups. */
    public static final GroupCounts NONE = new GroupCounts(Map.of(), 0);

    static GroupCounts of(List<Group> groups, int offsets) {
        Map<String, Integer> byState = new HashMap<>();
        for (Group group : groups) {
            String prefix = group instanceof ModernGroup ? group.type() + " " : "";
            byState.merge(prefix + group.stateName(), 1, Integer::sum);
        }
        return new GroupCounts(byState, offsets);
    }

    /** The sum of all counts. */
    public static GroupCounts sum(List<@Nullable GroupCounts> parts) {
        Map<String, Integer> groups = new HashMap<>();
        int offsets = 0;
        for (GroupCounts part : parts) {
            if (part != null) {
                part.groupsByState.forEach((state, count) -> groups.merge(state, count, Integer::sum));
                offsets += part.offsets;
            }
        }
        return new GroupCounts(groups, offsets);
    }

    /** The number of groups in all states. */
    public int groups() {
        return groupsByState.values().stream().mapToInt(Integer::intValue).sum();
    }

    /** The number of groups in the state of that name. */
    public int groupsIn(String state) {
        return groupsByState.getOrDefault(state, 0);
    }
}
