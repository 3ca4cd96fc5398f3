package io.barnabas.console.groups;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.console.access.User;
import io.barnabas.console.cluster.TopicSettings.Setting;
import io.barnabas.console.page.Address;
import io.barnabas.console.page.Format;
import io.barnabas.console.page.Frame;
import io.barnabas.console.page.Graph;
import io.barnabas.console.page.Page;
import io.barnabas.console.page.Section;
import io.barnabas.console.page.Slice;
import io.barnabas.console.page.Sorting;
import io.barnabas.console.page.Templates;
import io.barnabas.http.Request;
import io.barnabas.http.Response;
import io.barnabas.server.link.PartitionOffsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The page of one group of any type: its members, and its offset and lag in each partition. */
public final class GroupPage implements Page {
    public static final String PATH = "/group";

    /** The parameter with the group's id. */
    private static final String NAME = "name";

    /** The parameter with the order of the members. */
    private static final String MEMBERS = "members";

    private static final int MAX_MEMBERS = 100;
    private static final List<String> SHARE_SETTINGS = List.of(
            "errors.deadletterqueue.topic.name",
            "share.delivery.count.limit",
            "share.record.lock.duration.ms",
            "share.auto.offset.reset",
            "share.isolation.level");

    private final ClusterGroups groups;
    private final PartitionOffsets offsets;
    private final Function<String, Graph> graphs;
    private final boolean actions;
    private final int brokerId;
    private final Templates templates;

    /**
     * @param graphs returns the past lag of a group
     * @param actions whether the page offers to reset offsets and to delete the group
     */
    public GroupPage(
            ClusterGroups groups,
            PartitionOffsets offsets,
            Function<String, Graph> graphs,
            boolean actions,
            int brokerId,
            Templates templates) {
        this.groups = groups;
        this.offsets = offsets;
        this.graphs = graphs;
        this.actions = actions;
        this.brokerId = brokerId;
        this.templates = templates;
    }

    /** The address of a group's page. */
    public static String address(String id) {
        return Address.of(PATH, NAME, id);
    }

    /**
     * A member of the group.
     *
     * @param id the id that the member keeps after a restart (static membership), otherwise the one from the
     *     coordinator
     * @param target the partitions that it will have after the rebalance
     */
    public record MemberRow(String clientId, String host, String id, String partitions, String target, Lag lag) {}

    /**
     * The group's offset and lag in a partition. Numbers that are not known are null.
     *
     * @param exists whether the topic still has the partition
     * @param reader the client id of the member that consumes the partition; not shown for a share group
     */
    public record PartitionRow(
            String topic,
            int partition,
            boolean exists,
            Long committed,
            Long end,
            Long lag,
            Lag timeLag,
            String reader,
            String problem) {}

    /**
     * The content of the page.
     *
     * @param address the address of this page with its parameters
     * @param explanation the meaning of the state, with advice if nobody reads
     * @param withoutCommit explains which messages the lag leaves out; can be empty
     * @param lags null if the user may not describe all topics that the graph adds up
     * @param memberCount can be larger than the number of rows
     * @param settings the most important ones of a share group, if the user may see them
     * @param resetTopics the topics whose offsets can be reset now
     * @param whyNoReset empty if offsets can be reset, or actions are off
     */
    public record Group(
            String id,
            String address,
            Sorting<MemberRow> membersBy,
            Sorting<PartitionRow> partitionsBy,
            int coordinator,
            String type,
            String state,
            String explanation,
            Lag lag,
            String withoutCommit,
            String timeLag,
            Graph lags,
            String memberCount,
            List<MemberRow> members,
            Slice<PartitionRow> partitions,
            List<Setting> settings,
            List<String> resetTopics,
            String whyNoReset,
            boolean canBeDeleted) {}

    @Override
    public Response show(Request request, User user) {
        String id = request.parameter(NAME);
        if (!user.calling(ApiKeys.DESCRIBE_GROUPS).may(AclOperation.DESCRIBE, ResourceType.GROUP, id)) {
            return Response.text(403, user.refusal(AclOperation.DESCRIBE, ResourceType.GROUP, id));
        }
        GroupDescription group = groups.describe(List.of(id)).get(id);
        List<GroupOffset> committed = group != null && !group.exists()
                ? List.of()
                : groups.committed(List.of(id)).get(id);
        if (group == null || committed == null) {
            int coordinator = groups.coordinator(id);
            return Response.text(
                    503,
                    coordinator == ClusterGroups.NO_BROKER
                            ? "No running broker has this group. Start the brokers that are stopped."
                            : "Broker " + coordinator + ", which coordinates this group, does not answer. Try again.");
        }
        Map<String, Boolean> topics = new HashMap<>();
        Predicate<TopicPartition> visible = tp -> topics.computeIfAbsent(tp.topic(), user::maySeeTopic);
        List<Member> members = members(group, visible);
        Map<TopicPartition, Position> positions = positions(
                members,
                groups.missingCommits()
                        .addTo(
                                committed.stream()
                                        .filter(offset -> visible.test(offset.partition()))
                                        .toList(),
                                group.topics().filter(user::maySeeTopic)));
        return templates.render(
                "group",
                new Frame(id, Section.GROUPS, user, brokerId),
                content(request, user, group, members, positions, GroupOffset.areVisible(committed, user)));
    }

    private static List<Member> members(GroupDescription group, Predicate<TopicPartition> visible) {
        if (!group.showsMembers(visible)) {
            return List.of();
        }
        return group.members().stream()
                .map(member -> new Member(
                        member,
                        member.partitions().get().stream().filter(visible).toList()))
                .toList();
    }

    private List<Setting> settings(GroupDescription group, User user) {
        if (!group.isShareGroup() || !user.maySee(AclOperation.DESCRIBE_CONFIGS, ResourceType.GROUP, group.id())) {
            return List.of();
        }
        return groups.settings(group.id()).stream()
                .filter(setting -> SHARE_SETTINGS.contains(setting.name()))
                .sorted(Comparator.comparing(setting -> SHARE_SETTINGS.indexOf(setting.name())))
                .toList();
    }

    private record Member(GroupDescription.Member data, List<TopicPartition> partitions) {}

    /**
     * The group's offset in a partition, with the bounds of the log.
     *
     * @param offset the committed one can be unknown
     * @param start the oldest message that exists; null if it is unknown
     * @param end null if it is unknown
     */
    private record Position(GroupOffset offset, Long start, Long end, boolean exists, String reader) {
        String problem() {
            if (!exists) {
                return "deleted";
            } else if (start == null || end == null) {
                return "no answer from the leader";
            } else if (offset.uncounted() > 0) {
                return "no commit yet, up to " + Format.count(offset.uncounted(), "message") + " unread";
            } else if (offset.committed() == GroupOffset.UNKNOWN) {
                return "";
            } else if (offset.committed() < start && !offset.isShared()) {
                // A share group may have finished messages after its start offset.
                return Format.count(start - offset.committed(), "message") + " deleted before the group read them";
            }
            return offset.committed() > end ? "the offset is after the end" : "";
        }
    }

    /** The partitions of the offsets, and those that members consume. */
    private Map<TopicPartition, Position> positions(List<Member> members, List<GroupOffset> committed) {
        Map<TopicPartition, GroupOffset> all = new TreeMap<>();
        Map<TopicPartition, String> readers = new HashMap<>();
        members.forEach(member -> member.partitions().forEach(tp -> {
            all.put(tp, new GroupOffset(tp, GroupOffset.UNKNOWN, GroupOffset.UNKNOWN));
            readers.put(tp, member.data().clientId());
        }));
        committed.forEach(offset -> all.put(offset.partition(), offset));
        List<TopicPartition> existing =
                all.keySet().stream().filter(groups::exists).toList();
        Map<TopicPartition, Long> starts = offsets.find(existing, PartitionOffsets.EARLIEST);
        Map<TopicPartition, Long> ends = offsets.find(existing, PartitionOffsets.LATEST);
        Map<TopicPartition, Position> positions = new TreeMap<>();
        all.forEach((tp, offset) -> positions.put(
                tp,
                new Position(
                        offset.withLag(starts.get(tp), ends.get(tp)),
                        starts.get(tp),
                        ends.get(tp),
                        groups.exists(tp),
                        readers.getOrDefault(tp, ""))));
        return positions;
    }

    private Group content(
            Request request,
            User user,
            GroupDescription group,
            List<Member> members,
            Map<TopicPartition, Position> positions,
            boolean showsGraph) {
        String id = group.id();
        String sort = request.parameter(Sorting.SORT);
        String memberSort = request.parameter(MEMBERS);
        String from = request.parameter(Slice.FROM);
        List<GroupOffset> counted = counted(positions.values().stream());
        Map<GroupOffset, Long> lagsMs = groups.timeLagsMs(List.of(counted));
        Sorting<MemberRow> membersBy = membersBy(memberSort, value -> address(id, sort, value, from));
        Sorting<PartitionRow> partitionsBy = partitionsBy(sort, value -> address(id, value, memberSort, ""));
        List<MemberRow> memberRows = membersBy.sort(
                members.stream().map(member -> row(member, positions)).toList());
        List<PartitionRow> partitionRows = partitionsBy.sort(positions.values().stream()
                .map(position -> row(position, lagsMs))
                .toList());
        boolean mayReset = actions && user.maySee(AclOperation.READ, ResourceType.GROUP, id);
        return new Group(
                id,
                address(id, sort, memberSort, from),
                membersBy,
                partitionsBy,
                groups.coordinator(id),
                group.type(),
                group.state(),
                members.size() < group.members().size()
                        ? "The members are hidden, because they read a topic that you may not describe."
                        : explanation(group.state()),
                Lag.of(group.state(), counted),
                withoutCommit(counted),
                Lag.time(counted, lagsMs).text(),
                showsGraph ? graphs.apply(id) : null,
                members.size() < group.members().size() ? "hidden" : Format.count(members.size()),
                memberRows.subList(0, Math.min(memberRows.size(), MAX_MEMBERS)),
                Slice.of(partitionRows, from, index -> address(id, sort, memberSort, index)),
                settings(group, user),
                mayReset && group.members().isEmpty() && !group.isShareGroup() ? topics(positions, user) : List.of(),
                mayReset ? whyNoReset(group) : "",
                actions && group.state().equals("Empty") && user.maySee(AclOperation.DELETE, ResourceType.GROUP, id));
    }

    private static String whyNoReset(GroupDescription group) {
        if (group.isShareGroup()) {
            return "To reset the offsets of a share group, stop its consumers and use kafka-share-groups.sh.";
        }
        return group.members().isEmpty()
                ? ""
                : "Offsets cannot be reset while the group has members, because they would overwrite them."
                        + " To reset them, stop its consumers first.";
    }

    private static String withoutCommit(List<GroupOffset> offsets) {
        LongSummaryStatistics messages = offsets.stream()
                .mapToLong(GroupOffset::uncounted)
                .filter(count -> count != 0)
                .summaryStatistics();
        if (messages.getCount() == 0) {
            return "";
        }
        return "The group has no commit yet in " + Format.count(messages.getCount(), "partition")
                + (messages.getMin() == GroupOffset.UNKNOWN
                        ? ""
                        : " with " + Format.count(messages.getSum(), "message"))
                + ". The lag leaves out these messages, because only the consumers know how many they have read.";
    }

    private static String address(String id, String sort, String memberSort, String from) {
        return Address.of(PATH, NAME, id, Sorting.SORT, sort, MEMBERS, memberSort, Slice.FROM, from);
    }

    private static Sorting<MemberRow> membersBy(String sort, UnaryOperator<String> address) {
        return new Sorting<MemberRow>(sort, address)
                .text("client", MemberRow::clientId)
                .number("lag", row -> row.lag().value())
                .text("partitions", MemberRow::partitions)
                .text("target", MemberRow::target)
                .text("host", MemberRow::host)
                .text("id", MemberRow::id);
    }

    private static Sorting<PartitionRow> partitionsBy(String sort, UnaryOperator<String> address) {
        return new Sorting<PartitionRow>(sort.isEmpty() ? "topic" : sort, address)
                .text("topic", PartitionRow::topic)
                .id("partition", PartitionRow::partition)
                .number("lag", PartitionRow::lag)
                .number("time", row -> row.timeLag().value())
                .number("committed", PartitionRow::committed)
                .number("end", PartitionRow::end)
                .text("client", PartitionRow::reader);
    }

    private static String explanation(String state) {
        return switch (state) {
            case "Empty" -> "No consumer reads for this group now. It continues here when its consumers start.";
            case "PreparingRebalance" ->
                "Consumers have joined or left, and the group waits for the others to join again. If this takes long, a"
                        + " consumer does not call poll() often enough.";
            case "CompletingRebalance" -> "The consumers wait for their partitions.";
            case "Assigning" -> "Members or topics have changed, and the coordinator computes new targets.";
            case "Reconciling" ->
                "Some members do not have their target yet. The others continue to read. If this takes long, a consumer"
                        + " does not call poll() often enough, or a static member is away.";
            case "Dead" -> "There is no such group. It has neither consumers nor offsets.";
            default -> "";
        };
    }

    private static List<String> topics(Map<TopicPartition, Position> positions, User user) {
        return positions.values().stream()
                .filter(Position::exists)
                .map(position -> position.offset().partition().topic())
                .distinct()
                .filter(topic -> user.maySee(AclOperation.READ, ResourceType.TOPIC, topic))
                .toList();
    }

    private static List<GroupOffset> counted(Stream<Position> positions) {
        return positions.filter(Position::exists).map(Position::offset).toList();
    }

    private static MemberRow row(Member member, Map<TopicPartition, Position> positions) {
        GroupDescription.Member data = member.data();
        return new MemberRow(
                data.clientId(),
                data.host().startsWith("/") ? data.host().substring(1) : data.host(),
                data.id(),
                MemberAssignment.describe(member.partitions()),
                MemberAssignment.describe(data.target().get()),
                Lag.of(counted(member.partitions().stream().map(positions::get))));
    }

    private static PartitionRow row(Position position, Map<GroupOffset, Long> lagsMs) {
        GroupOffset offset = position.offset();
        return new PartitionRow(
                offset.partition().topic(),
                offset.partition().partition(),
                position.exists(),
                known(offset.committed()),
                position.end(),
                known(offset.lag()),
                Lag.time(List.of(offset), lagsMs),
                position.reader(),
                position.problem());
    }

    private static Long known(long number) {
        return number == GroupOffset.UNKNOWN ? null : number;
    }
}
