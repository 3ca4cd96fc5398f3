package io.barnabas.console.groups;

import io.barnabas.common.message.ListGroupsResponseData.ListedGroup;
import io.barnabas.console.access.User;
import io.barnabas.console.page.Format;
import io.barnabas.console.page.Slice;
import io.barnabas.console.page.Sorting;
import io.barnabas.server.link.PartitionOffsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Makes the rows of a table of consumer groups, with their members and lag. */
public final class GroupTable {
    /** The most groups that are examined for a topic's consumers. No request finds the groups of a topic, so each group is asked. */
    static final int MAX_REQUESTED = 500;

    /** The most groups whose members and offsets one page reads, in order to sort them. */
    static final int MAX_SORTED = 5_000;

    /** The most groups that are described at once. Clients choose their members' metadata, which can have a megabyte for each group. */
    private static final int MAX_DESCRIBED = 25;

    private final ClusterGroups groups;
    private final PartitionOffsets offsets;

    /** A group. Members are null and lags are empty if they are unknown, or the user may not see them. */
    public record Row(String id, String address, String type, String state, Integer members, Lag lag, Lag timeLag) {}

    /**
     * The groups that read a topic.
     *
     * @param rows the groups with their lag in this topic
     * @param problems why groups can be missing, one sentence each
     */
    public record Readers(List<Row> rows, List<String> problems) {}

    /** The part of a description that a row needs. */
    private record Summary(boolean exists, String state, Integer members) {}

    /** @param committed has only groups that are described */
    private record Details(Map<String, Summary> described, Map<String, List<GroupOffset>> committed) {
        Lag lag(String id) {
            return Lag.of(described.get(id).state(), committed.get(id));
        }
    }

    public GroupTable(ClusterGroups groups, PartitionOffsets offsets) {
        this.groups = groups;
        this.offsets = offsets;
    }

    /** The columns of the template {@code grouptable}. The parameters are those of {@link Sorting}. */
    public static Sorting<Row> sorting(String value, UnaryOperator<String> address) {
        return new Sorting<Row>(value, address)
                .text("name", Row::id)
                .number("lag", row -> row.lag().value())
                .number("time", row -> row.timeLag().value())
                .number("members", Row::members)
                .text("state", Row::state)
                .text("type", Row::type);
    }

    /** A part of the sorted groups. Members and lags are read for all of them only if the order depends on them. */
    Slice<Row> slice(List<ListedGroup> listed, Sorting<Row> by, String from, UnaryOperator<String> address, User user) {
        if (needsAll(by)) {
            return Slice.of(by.sort(rows(listed, user)), from, address);
        }
        Map<String, ListedGroup> byId = new HashMap<>();
        listed.forEach(group -> byId.put(group.groupId(), group));
        Slice<ListedGroup> part = Slice.of(by.sort(rows(listed, new Details(Map.of(), Map.of()))), from, address)
                .map(row -> byId.get(row.id()));
        return new Slice<>(rows(part.rows(), user), part.range(), part.previous(), part.next());
    }

    static boolean needsAll(Sorting<Row> by) {
        return by.isBy("lag", "time", "members");
    }

    /** One row for each group, with its lag in the topics that the user may describe. */
    private List<Row> rows(List<ListedGroup> listed, User user) {
        List<ListedGroup> first = listed.subList(0, Math.min(listed.size(), MAX_SORTED));
        return rows(listed, read(ids(first), user::maySeeTopic, user::maySeeTopic));
    }

    /** The lag of groups in all their topics. Groups whose coordinator does not answer are left out. */
    public Map<String, Lag> lags(Collection<String> ids) {
        Details details = read(List.copyOf(ids), topic -> true, topic -> true);
        return details.committed().keySet().stream().collect(Collectors.toMap(id -> id, details::lag));
    }

    /** The groups that the user may describe, and that have offsets in the topic or a member that consumes it. */
    public Readers readers(String topic, User user) {
        ClusterGroups.Listing listing = groups.list();
        List<ListedGroup> visible = listing.groups().stream()
                .filter(group -> user.maySeeGroup(group.groupId()))
                .toList();
        List<ListedGroup> asked = visible.subList(0, Math.min(visible.size(), MAX_REQUESTED));
        Details details = read(ids(asked), topic::equals, user::maySeeTopic);
        Map<String, List<GroupOffset>> committed = details.committed();
        List<ListedGroup> readers = asked.stream()
                .filter(group ->
                        !committed.getOrDefault(group.groupId(), List.of()).isEmpty())
                .toList();
        List<String> problems = problems(listing);
        if (committed.size() < visible.size()) {
            problems.add("Some groups can be missing, because only " + Format.count(committed.size()) + " of "
                    + Format.count(visible.size()) + " were searched.");
        }
        return new Readers(rows(readers, details), problems);
    }

    /** The groups whose lag in all their topics the user may see. */
    public Set<String> withVisibleLag(List<String> ids, User user) {
        Map<String, List<GroupOffset>> committed = groups.committed(ids);
        committed.values().removeIf(all -> !GroupOffset.areVisible(all, user));
        return committed.keySet();
    }

    private static List<String> ids(List<ListedGroup> listed) {
        return listed.stream().map(ListedGroup::groupId).toList();
    }

    /** The offsets of groups with their lag, in the topics that exist and count. */
    private Details read(List<String> ids, Predicate<String> counts, Predicate<String> isVisible) {
        Map<String, Boolean> topics = new HashMap<>();
        Map<String, Boolean> visible = new HashMap<>();
        // An assignment can have any names, so only those of existing topics are kept.
        Predicate<String> isCounted =
                topic -> groups.partitionCount(topic) > 0 && topics.computeIfAbsent(topic, counts::test);
        MissingCommits missing = groups.missingCommits();
        Map<String, List<GroupOffset>> committed = groups.committed(ids);
        committed.replaceAll((id, all) -> all.stream()
                .filter(offset -> groups.exists(offset.partition())
                        && isCounted.test(offset.partition().topic()))
                .toList());
        Map<String, Summary> described = new HashMap<>();
        for (int from = 0; from < ids.size(); from += MAX_DESCRIBED) {
            groups.describe(ids.subList(from, Math.min(ids.size(), from + MAX_DESCRIBED)))
                    .forEach((id, group) -> {
                        described.put(
                                id,
                                new Summary(
                                        group.exists(),
                                        group.state(),
                                        group.showsMembers(tp -> visible.computeIfAbsent(tp.topic(), isVisible::test))
                                                ? group.members().size()
                                                : null));
                        committed.computeIfPresent(
                                id,
                                (same, all) -> missing.addTo(all, group.topics().filter(isCounted)));
                    });
        }
        committed.keySet().retainAll(described.keySet());
        UnaryOperator<List<GroupOffset>> withLag = GroupOffset.measure(committed.values(), offsets::find);
        committed.replaceAll((id, all) -> withLag.apply(all));
        return new Details(described, committed);
    }

    private List<Row> rows(List<ListedGroup> listed, Details details) {
        Map<GroupOffset, Long> lagsMs = groups.timeLagsMs(details.committed().values());
        List<Row> rows = new ArrayList<>();
        for (ListedGroup group : listed) {
            Summary now = details.described().get(group.groupId());
            List<GroupOffset> read = details.committed().get(group.groupId());
            rows.add(new Row(
                    group.groupId(),
                    GroupPage.address(group.groupId()),
                    // Older brokers have only one type, and do not name it.
                    group.groupType().isEmpty() ? GroupDescription.CLASSIC : group.groupType(),
                    now == null || !now.exists() ? group.groupState() : now.state(),
                    now == null || !now.exists() ? null : now.members(),
                    read == null ? Lag.UNKNOWN : details.lag(group.groupId()),
                    read == null ? Lag.UNKNOWN : Lag.time(read, lagsMs)));
        }
        return rows;
    }

    /** Why groups are missing in a list, one sentence each. */
    public static List<String> problems(ClusterGroups.Listing listing) {
        List<String> problems = new ArrayList<>();
        if (!listing.silentBrokers().isEmpty()) {
            problems.add("Some groups are missing, because these brokers do not answer or still load their groups: "
                    + numbers(listing.silentBrokers()) + ".");
        }
        if (!listing.stoppedBrokers().isEmpty()) {
            problems.add("Some groups are missing, because only stopped brokers have them. Start one or more of these"
                    + " brokers: " + numbers(listing.stoppedBrokers()) + ".");
        }
        return problems;
    }

    private static String numbers(Collection<Integer> brokers) {
        return brokers.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}
