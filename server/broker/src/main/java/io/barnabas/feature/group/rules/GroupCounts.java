package io.barnabas.feature.group.rules;

import io.barnabas.feature.group.rules.common.Group;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Numbers of groups and offsets.
 *
 * @param groupsByState the numbers of groups. A key is the type, a space, and the name of the state. States that no
 *     group has are left out
 * @param offsets committed offsets of all groups
 */
public record GroupCounts(Map<String, Integer> groupsByState, int offsets) {
    /** The counts of a coordinator without groups. */
    public static final GroupCounts NONE = new GroupCounts(Map.of(), 0);

    static GroupCounts of(List<Group> groups, int offsets) {
        Map<String, Integer> byState = new HashMap<>();
        for (Group group : groups) {
            byState.merge(group.type() + " " + group.stateName(), 1, Integer::sum);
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

    /** The number of groups of a type in all states: {@code classic}, {@code consumer} or {@code share}. */
    public int groups(String type) {
        return groupsByState.entrySet().stream()
                .filter(entry -> entry.getKey().startsWith(type + " "))
                .mapToInt(Map.Entry::getValue)
                .sum();
    }

    /** The number of groups of a type in the state of that name. */
    public int groupsIn(String type, String state) {
        return groupsByState.getOrDefault(type + " " + state, 0);
    }
}
