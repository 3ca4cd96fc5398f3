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

/** Resets the offsets of a group without members. */
final class OffsetReset implements Action {
    static final int MAX_PARTITIONS = 10_000;

    private static final int MAX_IN_REQUEST = 1_000;
    private static final int MAX_VERSION = 8;

    private final ClusterGroups groups;
    private final PartitionOffsets offsets;
    private final BrokerClient brokers;

    OffsetReset(ClusterGroups groups, PartitionOffsets offsets, BrokerClient brokers) {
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
        requireNoMembers(group, user);
        Map<TopicPartition, Long> committed = committed(group, request, user);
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
                        Format.count(now),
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
        if (targets.size() < committed.size()) {
            notes.add("Not all leaders answer. So this leaves out "
                    + Format.count(committed.size() - targets.size(), "partition") + ".");
        }
        int withoutCommit = committed.keySet().stream()
                        .map(TopicPartition::topic)
                        .distinct()
                        .mapToInt(groups::partitionCount)
                        .sum()
                - committed.size();
        if (withoutCommit > 0 && request.parameter("partition").isEmpty()) {
            notes.add("This leaves out " + Format.count(withoutCommit, "partition")
                    + " with no commit yet. There, the consumers start as auto.offset.reset says.");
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
                    return commit(group, changes);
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
            throw new ActionException("The coordinator of the group does not answer. Try again in a few seconds.");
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

    /** The offsets that the request is about, of partitions that exist and that the user may describe. */
    private Map<TopicPartition, Long> committed(String group, Request request, User user) {
        Map<String, Boolean> visible = new HashMap<>();
        String topic = request.parameter("topic");
        String partition = request.parameter("partition");
        Map<TopicPartition, Long> committed = new TreeMap<>();
        for (GroupOffset offset : groups.committed(List.of(group)).getOrDefault(group, List.of())) {
            TopicPartition tp = offset.partition();
            if ((topic.isEmpty() || tp.topic().equals(topic))
                    && (partition.isEmpty() || Integer.toString(tp.partition()).equals(partition))
                    && groups.exists(tp)
                    && visible.computeIfAbsent(tp.topic(), user::maySeeTopic)) {
                committed.put(tp, offset.committed());
            }
        }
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
                switch (request.parameter("to")) {
                    case "earliest" -> starts;
                    case "latest" -> ends;
                    case "time" -> offsets.find(ends.keySet(), time(request.parameter("time")));
                    case "offset" -> same(committed, offset(request.parameter("offset")));
                    default -> throw new ActionException("Choose where the group continues.");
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

    private static long time(String text) {
        try {
            return Math.max(
                    0, LocalDateTime.parse(text).toInstant(ZoneOffset.UTC).toEpochMilli());
        } catch (DateTimeParseException e) {
            throw new ActionException("Enter a date and a time. In an address, write it in UTC: 2026-01-31T08:15.");
        }
    }

    private static long offset(String text) {
        try {
            return Math.max(0, Long.parseLong(text));
        } catch (NumberFormatException e) {
            throw new ActionException("Enter an offset, which is a number.");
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
