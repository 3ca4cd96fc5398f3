package io.barnabas.console.groups;

import io.barnabas.common.message.ListGroupsResponseData.ListedGroup;
import io.barnabas.console.access.User;
import io.barnabas.console.page.Address;
import io.barnabas.console.page.Format;
import io.barnabas.console.page.Frame;
import io.barnabas.console.page.Page;
import io.barnabas.console.page.Section;
import io.barnabas.console.page.Slice;
import io.barnabas.console.page.Sorting;
import io.barnabas.console.page.Templates;
import io.barnabas.http.Request;
import io.barnabas.http.Response;
import io.barnabas.server.link.PartitionOffsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** The consumer groups of the cluster. */
public final class GroupsPage implements Page {
    private static final String PATH = Section.GROUPS.path();
    private static final String SEARCH = "search";
    private static final String STATE = "state";

    private final ClusterGroups groups;
    private final GroupTable table;
    private final int brokerId;
    private final Templates templates;

    public GroupsPage(ClusterGroups groups, PartitionOffsets offsets, int brokerId, Templates templates) {
        this.groups = groups;
        this.table = new GroupTable(groups, offsets);
        this.brokerId = brokerId;
        this.templates = templates;
    }

    /** A state with the number of groups in it. */
    public record StateCount(String state, String count, String address, boolean isSelected) {}

    /**
     * The content of the page.
     *
     * @param address the address of this page with its parameters
     * @param refreshS longer if each refresh reads the offsets of many groups
     * @param problems why groups are missing, one sentence each
     */
    public record Groups(
            String address,
            int refreshS,
            String search,
            String state,
            List<StateCount> states,
            Sorting<GroupTable.Row> by,
            Slice<GroupTable.Row> rows,
            List<String> problems) {}

    @Override
    public Response show(Request request, User user) {
        return templates.render(
                "groups", new Frame(Section.GROUPS.title(), Section.GROUPS, user, brokerId), groups(request, user));
    }

    private Groups groups(Request request, User user) {
        String search = request.parameter(SEARCH).strip();
        String state = request.parameter(STATE);
        ClusterGroups.Listing listing = groups.list();
        String wanted = search.toLowerCase(Locale.ROOT);
        List<ListedGroup> found = listing.groups().stream()
                .filter(group -> group.groupId().toLowerCase(Locale.ROOT).contains(wanted))
                .filter(group -> user.maySeeGroup(group.groupId()))
                .toList();
        String from = request.parameter(Slice.FROM);
        String sort = request.parameter(Sorting.SORT);
        UnaryOperator<String> address =
                index -> Address.of(PATH, SEARCH, search, STATE, state, Sorting.SORT, sort, Slice.FROM, index);
        Sorting<GroupTable.Row> by = GroupTable.sorting(
                sort.isEmpty() ? "name" : sort,
                value -> Address.of(PATH, SEARCH, search, STATE, state, Sorting.SORT, value));
        List<ListedGroup> inState = found.stream()
                .filter(group -> state.isEmpty() || group.groupState().equals(state))
                .toList();
        List<String> problems = GroupTable.problems(listing);
        if (GroupTable.needsAll(by) && inState.size() > GroupTable.MAX_SORTED) {
            problems.add("Only the first " + Format.count(GroupTable.MAX_SORTED)
                    + " groups by name are sorted by this column. Search for a part of the name, or choose a state.");
        }
        return new Groups(
                address.apply(from),
                GroupTable.needsAll(by) && inState.size() > Slice.ROWS ? 60 : 5,
                search,
                state,
                states(found, search, state),
                by,
                table.slice(inState, by, from, address, user),
                problems);
    }

    private static List<StateCount> states(List<ListedGroup> found, String search, String selected) {
        Map<String, Long> counts = found.stream()
                .collect(Collectors.groupingBy(ListedGroup::groupState, TreeMap::new, Collectors.counting()));
        List<StateCount> states = new ArrayList<>();
        states.add(new StateCount(
                "All", Format.count(found.size()), Address.of(PATH, SEARCH, search), selected.isEmpty()));
        counts.forEach((state, count) -> states.add(new StateCount(
                state, Format.count(count), Address.of(PATH, SEARCH, search, STATE, state), state.equals(selected))));
        return states;
    }
}
