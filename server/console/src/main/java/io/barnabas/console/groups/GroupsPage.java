package io.barnabas.console.groups;

import io.barnabas.common.message.ListGroupsResponseData.ListedGroup;
import io.barnabas.console.access.User;
import io.barnabas.console.page.Address;
import io.barnabas.console.page.Format;
import io.barnabas.console.page.Frame;
import io.barnabas.console.page.Page;
import io.barnabas.console.page.Section;
import io.barnabas.console.page.Slice;
import io.barnabas.console.page.Templates;
import io.barnabas.http.Request;
import io.barnabas.http.Response;
import io.barnabas.server.link.PartitionOffsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The consumer groups of the cluster. Members and lag are read only for those that the page shows. */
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
     * @param address of this page with its parameters
     * @param problems why groups are missing, one sentence each
     */
    public record Groups(
            String address,
            String search,
            String state,
            List<StateCount> states,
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
                .toList();
        String from = request.parameter(Slice.FROM);
        Slice<ListedGroup> slice = Slice.of(
                found.stream()
                        .filter(group -> state.isEmpty() || group.groupState().equals(state))
                        .toList(),
                from,
                index -> Address.of(PATH, SEARCH, search, STATE, state, Slice.FROM, index));
        return new Groups(
                Address.of(PATH, SEARCH, search, STATE, state, Slice.FROM, from),
                search,
                state,
                states(found, search, state),
                new Slice<>(table.rows(slice.rows(), user), slice.range(), slice.previous(), slice.next()),
                GroupTable.problems(listing));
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
