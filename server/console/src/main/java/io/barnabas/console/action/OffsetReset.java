package io.barnabas.console.action;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.OffsetCommitRequestData;
import io.barnabas.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import io.barnabas.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import io.barnabas.common.message.OffsetCommitResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.console.access.User;
import io.barnabas.console.groups.ClusterGroups;
import io.barnabas.console.groups.GroupDescription;
import io.barnabas.console.groups.GroupOffset;
import io.barnabas.console.groups.GroupPage;
import io.barnabas.console.page.Format;
import io.barnabas.http.Request;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.server.handler.Auditor.Subject;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.server.link.PartitionOffsets;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Resets the offsets of a group without members. */
final class OffsetReset implements Action {
    static final int MAX_PARTITIONS = 10_000;

    private static final int MAX_IN_REQUEST = 1_000;
    private static final int MAX_VERSION = 8;
    private static final String NO_COORDINATOR =
            "The coordinator of the group does not answer. Try again in a few seconds.";

    private final Supplier<MetadataImage> metadata;
    private final ClusterGroups groups;
    private final PartitionOffsets offsets;
    private final BrokerClient brokers;

    OffsetReset(
            Supplier<MetadataImage> metadata, ClusterGroups groups, PartitionOffsets offsets, BrokerClient brokers) {
        this.metadata = metadata;
        this.groups = groups;
        this.offsets = offsets;
        this.brokers = brokers;
    }

    /** The wanted offset in a log that has the offsets from start to end. */
    private record Target(long wanted, long start, long end) {
        long offset() {
            return within(wanted);
        }

        /** Describes how many messages the group skips or reads again. Offsets outside the log do not count. */
        String effect(long committed) {
            long distance = offset() - within(committed);
            String effect = distance < 0
                    ? "reads " + Format.count(-distance, "message") + " again"
                    : "skips " + Format.count(distance, "message");
            if (committed == GroupOffset.UNKNOWN) {
                effect = "has " + Format.count(end - offset(), "message") + " to read";
            }
            return offset() == wanted
                    ? effect
                    : effect + ". The partition " + (wanted < start ? "begins after" : "ends before") + " offset "
                            + Format.count(wanted);
        }

        private long within(long offset) {
            return Math.max(start, Math.min(end, offset));
        }
    }

    @Override
    public ActionPlan plan(Request request, User user) {
        String group = request.parameter("group");
        require(user, ResourceType.GROUP, group);
        Checks.describe(user, ApiKeys.DESCRIBE_GROUPS, ResourceType.GROUP, group);
        requireNoMembers(group, user);
        MetadataImage image = metadata.get();
        Map<TopicPartition, Long> committed = chosen(image, committed(group), request, user);
        requireTopics(user, committed);
        Map<TopicPartition, Target> targets = targets(committed, request);
        Map<TopicPartition, Long> changes = new TreeMap<>();
        List<List<String>> rows = new ArrayList<>();
        targets.forEach((tp, target) -> {
            long now = committed.get(tp);
            if (target.offset() != now) {
                changes.put(tp, target.offset());
                rows.add(List.of(
                        tp.topic() + " " + tp.partition(),
                        now == GroupOffset.UNKNOWN ? "no commit yet" : Format.count(now),
                        Format.count(target.offset()),
                        target.effect(now)));
            }
        });
        if (changes.isEmpty()) {
            throw new ActionException(
                    targets.isEmpty()
                            ? "The leaders of these partitions do not answer. Try again in a few seconds."
                            : "The offsets are like this already.");
        }
        List<String> notes = new ArrayList<>();
        if (kind(request).equals("time")) {
            notes.add("The group continues with the messages since " + Format.time(time(request.parameter("time")))
                    + " UTC.");
        }
        if (targets.size() < committed.size()) {
            notes.add("Not all leaders answer. So this leaves out "
                    + Format.count(committed.size() - targets.size(), "partition") + ".");
        }
        return new ActionPlan(
                Subject.of(ApiKeys.OFFSET_COMMIT, ResourceType.GROUP, group),
                "Reset " + Format.count(changes.size(), "offset") + " of group " + group,
                notes,
                List.of("Partition", "Offset now", "New offset", "The group"),
                rows,
                GroupPage.address(group),
                confirming -> {
                    require(confirming, ResourceType.GROUP, group);
                    requireTopics(confirming, changes);
                    requireUnchanged(group, image, committed);
                    return commit(group, changes);
                });
    }

    /**
     * Checks at the confirmation that the preview is still true. A topic of an old cluster has no id, but its deletion
     * also shows in the offsets, which are deleted with it.
     */
    private void requireUnchanged(String group, MetadataImage planned, Map<TopicPartition, Long> seen) {
        MetadataImage image = metadata.get();
        Map<TopicPartition, Long> committed = committed(group);
        seen.forEach((tp, offset) -> {
            if (!image.topicId(tp.topic()).equals(planned.topicId(tp.topic()))) {
                throw new ActionException(
                        "The topic " + tp.topic() + " was deleted since the preview. Nothing has changed.");
            } else if (!offset.equals(committed.getOrDefault(tp, GroupOffset.UNKNOWN))) {
                throw new ActionException(
                        "The group has other offsets than in the preview. Nothing has changed. Start again.");
            }
        });
    }

    private static void require(User user, ResourceType type, String name) {
        Checks.permission(user, ApiKeys.OFFSET_COMMIT, AclOperation.READ, type, name);
    }

    private static void requireTopics(User user, Map<TopicPartition, Long> partitions) {
        partitions.keySet().stream()
                .map(TopicPartition::topic)
                .distinct()
                .forEach(topic -> require(user, ResourceType.TOPIC, topic));
    }

    private void requireNoMembers(String group, User user) {
        GroupDescription described = groups.describe(List.of(group)).get(group);
        if (described == null) {
            throw new ActionException(NO_COORDINATOR);
        }
        if (described.isShareGroup()) {
            throw new ActionException(
                    "The console cannot reset the offsets of a share group. Use kafka-share-groups.sh.");
        }
        if (!described.members().isEmpty()) {
            GroupDescription.Member first = described.members().get(0);
            throw new ActionException("The group has "
                    + Format.count(described.members().size(), "member")
                    + ", and would overwrite the new offsets. Stop its members first."
                    + (described.showsMembers(tp -> user.maySeeTopic(tp.topic()))
                            ? " One of them is " + first.clientId() + " on " + first.host() + "."
                            : ""));
        }
    }

    private Map<TopicPartition, Long> committed(String group) {
        List<GroupOffset> all = groups.committed(List.of(group)).get(group);
        if (all == null) {
            throw new ActionException(NO_COORDINATOR);
        }
        return all.stream().collect(Collectors.toMap(GroupOffset::partition, GroupOffset::committed));
    }

    /**
     * The partitions that the request is about, with their offsets, in the group's topics that the user may describe.
     * Those without a commit count too, because consumers would otherwise start there as auto.offset.reset says.
     */
    private static Map<TopicPartition, Long> chosen(
            MetadataImage image, Map<TopicPartition, Long> all, Request request, User user) {
        String topic = request.parameter("topic").strip();
        String partition = request.parameter("partition");
        long only = partition.isEmpty() ? -1 : Checks.number(partition, "partition", Integer.MAX_VALUE);
        Map<TopicPartition, Long> committed = new TreeMap<>();
        all.keySet().stream()
                .map(TopicPartition::topic)
                .distinct()
                .filter(name ->
                        (topic.isEmpty() || name.equals(topic)) && image.topic(name) != null && user.maySeeTopic(name))
                .flatMap(name -> image.topic(name).partitions().stream()
                        .map(each -> new TopicPartition(name, each.partitionIndex())))
                .filter(tp -> only < 0 || tp.partition() == only)
                .forEach(tp -> committed.put(tp, all.getOrDefault(tp, GroupOffset.UNKNOWN)));
        if (committed.isEmpty()) {
            throw new ActionException("The group has no offsets there.");
        }
        if (committed.size() > MAX_PARTITIONS) {
            throw new ActionException(
                    "These are " + Format.count(committed.size()) + " partitions. Choose one topic after the other.");
        }
        return committed;
    }

    /** The wanted offsets. Partitions whose leaders do not answer are left out. */
    private Map<TopicPartition, Target> targets(Map<TopicPartition, Long> committed, Request request) {
        Map<TopicPartition, Long> starts = offsets.find(committed.keySet(), PartitionOffsets.EARLIEST);
        Map<TopicPartition, Long> ends = offsets.find(starts.keySet(), PartitionOffsets.LATEST);
        Map<TopicPartition, Long> wanted =
                switch (kind(request)) {
                    case "earliest" -> starts;
                    case "latest" -> ends;
                    case "time" -> offsets.find(ends.keySet(), time(request.parameter("time")));
                    case "offset" ->
                        same(committed, Checks.number(request.parameter("offset"), "offset", Long.MAX_VALUE));
                    default ->
                        throw new ActionException("Choose where the group continues, or enter a time or an offset.");
                };
        Map<TopicPartition, Target> targets = new TreeMap<>();
        wanted.forEach((tp, offset) -> {
            Long start = starts.get(tp);
            Long end = ends.get(tp);
            if (start != null && end != null) {
                targets.put(tp, new Target(offset == PartitionOffsets.NONE ? end : offset, start, end));
            }
        });
        return targets;
    }

    /** Where the group continues. A time or an offset needs no further choice, and is never overruled by one. */
    private static String kind(Request request) {
        List<String> kinds = Stream.concat(
                        Stream.of(request.parameter("to")),
                        Stream.of("time", "offset")
                                .filter(field -> !request.parameter(field).isEmpty()))
                .filter(kind -> !kind.isEmpty())
                .distinct()
                .toList();
        if (kinds.size() > 1) {
            throw new ActionException(
                    "Choose only one of these: the oldest messages, new messages, a time, or an offset.");
        }
        return kinds.isEmpty() ? "" : kinds.get(0);
    }

    private static long time(String text) {
        try {
            return Math.max(
                    0, LocalDateTime.parse(text).toInstant(ZoneOffset.UTC).toEpochMilli());
        } catch (DateTimeParseException | ArithmeticException e) {
            throw new ActionException("Enter a date and a time. In an address, write it in UTC: 2026-01-31T08:15.");
        }
    }

    private static Map<TopicPartition, Long> same(Map<TopicPartition, Long> committed, long offset) {
        if (committed.size() > 1) {
            throw new ActionException("An offset is for one partition. Choose a topic and a partition.");
        }
        Map<TopicPartition, Long> wanted = new HashMap<>(committed);
        wanted.replaceAll((tp, now) -> offset);
        return wanted;
    }

    private List<String> commit(String group, Map<TopicPartition, Long> changes) {
        List<String> problems = new ArrayList<>();
        List<TopicPartition> partitions = List.copyOf(changes.keySet());
        for (int from = 0; from < partitions.size(); from += MAX_IN_REQUEST) {
            List<TopicPartition> some = partitions.subList(from, Math.min(partitions.size(), from + MAX_IN_REQUEST));
            OffsetCommitResponseData response = BrokerClient.await(brokers.send(
                    groups.coordinator(group),
                    request(group, some, changes),
                    MAX_VERSION,
                    (OffsetCommitResponseData read) -> read));
            if (response == null) {
                problems.add("The coordinator of the group does not answer. Look at the group to see whether the last "
                        + Format.count(partitions.size() - from, "offset") + " changed.");
                return problems;
            }
            response.topics().forEach(topic -> topic.partitions().stream()
                    .filter(partition -> partition.errorCode() != Errors.NONE.code())
                    .forEach(partition -> problems.add(topic.name() + " " + partition.partitionIndex()
                            + " keeps its offset. " + reason(Errors.forCode(partition.errorCode())))));
        }
        return problems;
    }

    /** Explains a failed commit. The coordinator accepts a commit from outside a group only while the group is empty. */
    private static String reason(Errors error) {
        return error == Errors.UNKNOWN_MEMBER_ID ? "The group has members again. Stop them first." : error.message();
    }

    private static OffsetCommitRequestData request(
            String group, List<TopicPartition> partitions, Map<TopicPartition, Long> changes) {
        Map<String, OffsetCommitRequestTopic> topics = new LinkedHashMap<>();
        for (TopicPartition tp : partitions) {
            topics.computeIfAbsent(tp.topic(), name -> new OffsetCommitRequestTopic().setName(name))
                    .partitions()
                    .add(new OffsetCommitRequestPartition()
                            .setPartitionIndex(tp.partition())
                            .setCommittedOffset(changes.get(tp)));
        }
        return new OffsetCommitRequestData().setGroupId(group).setTopics(new ArrayList<>(topics.values()));
    }
}
