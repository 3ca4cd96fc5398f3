package io.barnabas.feature.group.rules;

import io.barnabas.common.message.ListGroupsRequestData;
import io.barnabas.common.message.ListGroupsResponseData.ListedGroup;
import io.barnabas.feature.group.rules.common.Group;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Selects and shows groups for ListGroups. */
final class GroupListing {
    private GroupListing() {}

    /**
     * The groups that pass the filters for states and types, neither of which minds case; an empty filter passes all.
     */
    static List<ListedGroup> list(List<? extends Group> groups, ListGroupsRequestData request) {
        Set<String> states = lowerCase(request.statesFilter());
        Set<String> types = lowerCase(request.typesFilter());
        List<ListedGroup> listed = new ArrayList<>();
        for (Group group : groups) {
            String state = group.stateName();
            if (passes(states, state) && passes(types, group.type())) {
                listed.add(new ListedGroup()
                        .setGroupId(group.id())
                        .setProtocolType(group.protocolType() == null ? "" : group.protocolType())
                        .setGroupState(state)
                        .setGroupType(group.type()));
            }
        }
        return listed;
    }

    private static Set<String> lowerCase(List<String> filter) {
        Set<String> lower = new HashSet<>();
        for (String word : filter) {
            lower.add(word.toLowerCase(Locale.ROOT));
        }
        return lower;
    }

    private static boolean passes(Set<String> filter, String value) {
        return filter.isEmpty() || filter.contains(value.toLowerCase(Locale.ROOT));
    }
}
