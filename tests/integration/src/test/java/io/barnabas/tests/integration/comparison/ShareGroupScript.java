package io.barnabas.tests.integration.comparison;

import io.barnabas.common.Await;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.AlterShareGroupOffsetsRequestData;
import io.barnabas.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestPartition;
import io.barnabas.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestTopic;
import io.barnabas.common.message.AlterShareGroupOffsetsResponseData;
import io.barnabas.common.message.ConsumerGroupDescribeRequestData;
import io.barnabas.common.message.ConsumerGroupDescribeResponseData;
import io.barnabas.common.message.DeleteShareGroupOffsetsRequestData;
import io.barnabas.common.message.DeleteShareGroupOffsetsRequestData.DeleteShareGroupOffsetsRequestTopic;
import io.barnabas.common.message.DeleteShareGroupOffsetsResponseData;
import io.barnabas.common.message.DescribeConfigsRequestData;
import io.barnabas.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import io.barnabas.common.message.DescribeConfigsResponseData;
import io.barnabas.common.message.DescribeShareGroupOffsetsRequestData;
import io.barnabas.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import io.barnabas.common.message.DescribeShareGroupOffsetsResponseData;
import io.barnabas.common.message.IncrementalAlterConfigsRequestData;
import io.barnabas.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import io.barnabas.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import io.barnabas.common.message.IncrementalAlterConfigsResponseData;
import io.barnabas.common.message.JoinGroupResponseData;
import io.barnabas.common.message.ShareGroupDescribeRequestData;
import io.barnabas.common.message.ShareGroupDescribeResponseData;
import io.barnabas.common.message.ShareGroupDescribeResponseData.DescribedGroup;
import io.barnabas.common.protocol.Errors;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;

/**
 * Steps for share groups of KIP-932. Each group reads a new topic, and ends with administrative requests after its last member has
 * left. It does not read again afterwards, because Apache's leader may still use the old state then.
 */
final class ShareGroupScript extends Script {
    private static final int MOST_MEMBERS = 3;
    private static final byte GROUP_RESOURCE = 32;
    /** A topic that some members subscribe to, but none reads. */
    private static final String IDLE_TOPIC = "topic-idle";
    /** The id of a consumer group. */
    private static final String OTHER_GROUP = "group-other";

    private final List<ShareMember> members = new ArrayList<>();
    private ShareQueue queue;
    private int groups;
    private int memberIds;

    ShareGroupScript(Side side, Choices choices) {
        super(side, choices);
    }

    @Override
    void step() {
        if (group == null) {
            prepare();
        } else if (members.isEmpty()) {
            if (choices.percent(25)) {
                nextGroup();
            } else {
                administer();
            }
        } else if (choices.percent(70)) {
            consume(choices.oneOf(members));
        } else {
            switch (choices.between(0, 9)) {
                case 0, 1, 2, 3 -> change();
                case 4, 5 -> oddHeartbeat();
                case 6 -> queue.misuseSession(choices.oneOf(members));
                case 7 -> wrongType();
                default -> administer();
            }
        }
    }

    private void prepare() {
        group = OTHER_GROUP;
        createTopic(IDLE_TOPIC, MOST_MEMBERS);
        Await.until(
                "share groups are switched on",
                LIMIT,
                () -> describe().errorCode() == Errors.GROUP_ID_NOT_FOUND.code());
        ConsumerMember consumer = new ConsumerMember(this, "consumer");
        consumer.names = List.of(IDLE_TOPIC);
        consumer.join();
        nextGroup();
    }

    private void nextGroup() {
        group = "group-share-" + groups;
        queue = new ShareQueue(this, "topic-share-" + groups++);
        queue.produce();
        if (choices.percent(50)) {
            int start = choices.between(0, queue.end());
            alterOffset(group, queue.topic, 0, start);
            queue.startAt(start);
            noteOffsets();
        } else {
            AlterableConfig earliest =
                    new AlterableConfig().setName("share.auto.offset.reset").setValue("earliest");
            AlterConfigsResource resource = new AlterConfigsResource()
                    .setResourceType(GROUP_RESOURCE)
                    .setResourceName(group)
                    .setConfigs(List.of(earliest));
            check(
                    "start at the earliest offset",
                    new IncrementalAlterConfigsRequestData().setResources(List.of(resource)),
                    1,
                    new IncrementalAlterConfigsResponseData());
            Await.until("the broker knows the setting", LIMIT, this::startsAtEarliest);
        }
        summarize();
        join();
        settle();
    }

    private boolean startsAtEarliest() {
        DescribeConfigsResource resource = new DescribeConfigsResource()
                .setResourceType(GROUP_RESOURCE)
                .setResourceName(group)
                .setConfigurationKeys(List.of("share.auto.offset.reset"));
        return send(
                        new DescribeConfigsRequestData().setResources(List.of(resource)),
                        4,
                        new DescribeConfigsResponseData())
                .results()
                .get(0)
                .configs()
                .get(0)
                .value()
                .equals("earliest");
    }

    private void consume(ShareMember member) {
        if (member.locked.isEmpty() || choices.percent(25)) {
            queue.fetch(member);
        } else if (choices.percent(80)) {
            queue.acknowledge(member);
        } else {
            queue.acknowledgeWrongly(member, choices.oneOf(members));
        }
    }

    private void change() {
        ShareMember member = choices.oneOf(members);
        int kind = choices.between(0, 9);
        if (kind < 4 && members.size() < MOST_MEMBERS) {
            join();
        } else if (kind < 6) {
            member.names = someTopics();
            boolean again = choices.percent(30);
            note(member.id + (again ? " joins again for" : " subscribes to"), member.names);
            member.send(again ? member.joinRequest() : member.heartbeatRequest().setSubscribedTopicNames(member.names));
        } else {
            leave(member);
        }
        settle();
    }

    private List<String> someTopics() {
        return choices.percent(70) ? List.of(queue.topic) : List.of(queue.topic, IDLE_TOPIC);
    }

    private ShareMember newMember() {
        ShareMember member =
                new ShareMember(this, "sharer-" + memberIds++, topicId(queue.topic), choices.percent(80) ? 2 : 1);
        member.names = someTopics();
        return member;
    }

    private void join() {
        ShareMember member = newMember();
        member.send(member.joinRequest());
        note(member.id + " joins for " + member.names + ", has an epoch", member.epoch > 0);
        members.add(member);
    }

    private void leave(ShareMember member) {
        members.remove(member);
        queue.close(member);
        member.probe("leaves", member.heartbeatRequest().setMemberEpoch(-1));
        member.probe("is gone", member.heartbeatRequest());
        if (!members.isEmpty()) {
            // Which records a limited fetch gets is defined only after the release has finished.
            queue.fetchAll(choices.oneOf(members), new TreeMap<>());
        }
    }

    private void oddHeartbeat() {
        ShareMember member = choices.oneOf(members);
        ShareMember stranger = newMember();
        switch (choices.between(0, 7)) {
            case 0 -> member.probe("reports nothing", member.heartbeatRequest());
            case 1 ->
                member.probe("repeats its topics", member.heartbeatRequest().setSubscribedTopicNames(member.names));
            case 2 -> member.probe("later epoch", member.heartbeatRequest().setMemberEpoch(member.epoch + 1));
            case 3 -> member.probe("epoch -2", member.heartbeatRequest().setMemberEpoch(-2));
            case 4 ->
                stranger.probe(
                        "without topics",
                        stranger.joinRequest().setSubscribedTopicNames(choices.percent(50) ? null : List.of()));
            case 5 ->
                stranger.probe(
                        "empty id or rack",
                        switch (choices.between(0, 2)) {
                            case 0 -> stranger.joinRequest().setGroupId("");
                            case 1 -> stranger.joinRequest().setMemberId("");
                            default -> stranger.joinRequest().setRackId("");
                        });
            case 6 -> stranger.probe("never joined", stranger.heartbeatRequest().setMemberEpoch(choices.oneOf(-1, 1)));
            default ->
                stranger.probe(
                        "unknown group",
                        stranger.heartbeatRequest().setGroupId("nobody").setMemberEpoch(choices.oneOf(-1, 1)));
        }
    }

    private void wrongType() {
        TopicPartition partition = new TopicPartition(queue.topic, 0);
        ConsumerMember consumer = new ConsumerMember(this, "consumer");
        consumer.probe("joins a share group", consumer.joinRequest());
        check(
                "ConsumerGroupDescribe",
                new ConsumerGroupDescribeRequestData().setGroupIds(List.of(group)),
                1,
                new ConsumerGroupDescribeResponseData());
        check("JoinGroup", new ClassicMember(this, List.of(queue.topic)).joinRequest(), 9, new JoinGroupResponseData());
        commit("in a share group", "", -1, partition, 9);
        fetchOffsets("in a share group", null, -1);
        deleteOffset(partition);
        ShareMember stranger = newMember();
        stranger.probe("joins a consumer group", stranger.joinRequest().setGroupId(OTHER_GROUP));
        check(
                "ShareGroupDescribe of others",
                new ShareGroupDescribeRequestData().setGroupIds(List.of(choices.oneOf(OTHER_GROUP, "nobody", ""))),
                1,
                new ShareGroupDescribeResponseData());
        alterOffset(choices.oneOf(OTHER_GROUP, ""), queue.topic, 0, 0);
        deleteOffsets(choices.oneOf(OTHER_GROUP, "nobody", ""), queue.topic);
    }

    private void administer() {
        String topic = choices.percent(80) ? queue.topic : "unknown";
        switch (choices.between(0, 5)) {
            case 0 -> listGroups();
            case 1 -> describeAsClassicGroup();
            case 2, 3 -> {
                int partition = choices.percent(80) ? 0 : 1;
                alterOffset(group, topic, partition, choices.between(0, queue.end()));
                noteOffsetsAfter(topic.equals(queue.topic) && partition == 0);
            }
            case 4 -> {
                deleteOffsets(group, topic);
                noteOffsetsAfter(topic.equals(queue.topic));
            }
            default -> {
                deleteGroup();
                noteOffsetsAfter(true);
            }
        }
        summarize();
    }

    /** The stored start offset is defined only after it was set or deleted, which needs an empty group. */
    private void noteOffsetsAfter(boolean validChange) {
        if (validChange && members.isEmpty()) {
            noteOffsets();
        }
    }

    private void noteOffsets() {
        var offsets = queue.offsets();
        note("start offset, lag", List.of(offsets.startOffset(), offsets.lag()));
        var all = new DescribeShareGroupOffsetsRequestData()
                .setGroups(List.of(new DescribeShareGroupOffsetsRequestGroup()
                        .setGroupId(group)
                        .setTopics(null)));
        note(
                "topics with a state",
                send(all, choices.between(0, 1), new DescribeShareGroupOffsetsResponseData())
                        .groups()
                        .get(0)
                        .topics()
                        .stream()
                        .map(topic ->
                                topic.topicName() + " " + topic.partitions().size())
                        .sorted()
                        .toList());
    }

    private void alterOffset(String groupId, String topic, int partition, long offset) {
        AlterShareGroupOffsetsRequestData request = new AlterShareGroupOffsetsRequestData()
                .setGroupId(groupId)
                .setTopics(List.of(new AlterShareGroupOffsetsRequestTopic()
                        .setTopicName(topic)
                        .setPartitions(List.of(new AlterShareGroupOffsetsRequestPartition()
                                .setPartitionIndex(partition)
                                .setStartOffset(offset)))));
        // Apache's coordinator learns of a new topic later than its leader does.
        boolean exists = topic.equals(queue.topic) && partition == 0;
        AtomicReference<AlterShareGroupOffsetsResponseData> response = new AtomicReference<>();
        Await.until("the coordinator knows " + topic, LIMIT, () -> {
            response.set(send(request, 0, new AlterShareGroupOffsetsResponseData()));
            return !exists
                    || response.get().responses().stream()
                            .flatMap(each -> each.partitions().stream())
                            .noneMatch(each -> each.errorCode() == Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
        });
        noteErrors("'" + groupId + "' starts " + topic + "-" + partition + " at " + offset, response.get());
    }

    private void deleteOffsets(String groupId, String topic) {
        DeleteShareGroupOffsetsRequestData request = new DeleteShareGroupOffsetsRequestData()
                .setGroupId(groupId)
                .setTopics(List.of(new DeleteShareGroupOffsetsRequestTopic().setTopicName(topic)));
        check("'" + groupId + "' forgets " + topic, request, 0, new DeleteShareGroupOffsetsResponseData());
    }

    /** Sends heartbeats until each member has the group's epoch and partitions, and each subscribed partition has a member. */
    private void settle() {
        Set<TopicPartition> subscribed = partitionsOf(
                members.stream().flatMap(member -> member.names.stream()).toList());
        Await.until(
                group + " settles",
                LIMIT,
                () -> {
                    members.forEach(member -> member.send(member.heartbeatRequest()));
                    int groupEpoch = describe().groupEpoch();
                    return members.stream().allMatch(member -> member.epoch == groupEpoch && hasOwnTopics(member))
                            && members.stream()
                                    .flatMap(member -> member.assigned.stream())
                                    .collect(Collectors.toSet())
                                    .equals(subscribed);
                },
                () -> describe().toString());
        summarize();
    }

    private boolean hasOwnTopics(ShareMember member) {
        return !member.assigned.isEmpty() && partitionsOf(member.names).containsAll(member.assigned);
    }

    private DescribedGroup describe() {
        ShareGroupDescribeRequestData request =
                new ShareGroupDescribeRequestData().setGroupIds(List.of(group)).setIncludeAuthorizedOperations(true);
        return send(request, 1, new ShareGroupDescribeResponseData()).groups().get(0);
    }

    /** Notes the description of the group, without epochs and partitions. */
    private void summarize() {
        DescribedGroup described = describe();
        if (described.errorCode() != Errors.NONE.code()) {
            note("ShareGroupDescribe", Errors.forCode(described.errorCode()));
            return;
        }
        described.members().forEach(member -> member.setMemberEpoch(0).setAssignment(null));
        noteWhole("ShareGroupDescribe", described.setGroupEpoch(0).setAssignmentEpoch(0));
    }
}
