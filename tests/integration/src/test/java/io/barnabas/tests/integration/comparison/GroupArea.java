package io.barnabas.tests.integration.comparison;

import io.barnabas.tests.integration.comparison.World.Topic;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;

/** Steps for consumer groups of the classic protocol: joins, leaves, offset commits and queries. */
final class GroupArea implements Area {
    private static final int GROUPS = 3;
    private static final int FIRST_LEAVE_BY_LIST = 3;
    private static final int FIRST_FETCH_BY_GROUP = 8;

    private final World world;
    private final Choices choices;
    private final List<Group> groups = new ArrayList<>();
    private int restarts;

    GroupArea(World world) {
        this.world = world;
        this.choices = world.choices();
        newGroups();
    }

    private void newGroups() {
        for (int i = 0; i < GROUPS; i++) {
            groups.add(new Group("group-" + groups.size(), choices));
        }
    }

    @Override
    public Step next() {
        if (restarts < world.restarts()) {
            // A restart restores members that had left. The old groups are only queried from now on.
            restarts = world.restarts();
            newGroups();
        }
        Group group = groups.get(groups.size() - choices.between(1, GROUPS));
        return switch (choices.between(0, 11)) {
            case 0, 1, 2 -> group.isFull() ? leave(group) : group.rebalance();
            case 3, 4 -> heartbeat(group);
            case 5, 6, 7 -> commit(group);
            case 8, 9 -> fetchOffsets(choices.oneOf(groups));
            case 10 -> describe(choices.oneOf(groups));
            default -> choices.percent(70) ? list() : delete(group);
        };
    }

    private Step leave(Group group) {
        String member = group.leaver();
        int version = choices.between(0, 5);
        return side -> side.send(
                version < FIRST_LEAVE_BY_LIST
                        ? new LeaveGroupRequestData().setGroupId(group.name()).setMemberId(side.memberId(member))
                        : new LeaveGroupRequestData()
                                .setGroupId(group.name())
                                .setMembers(List.of(new MemberIdentity().setMemberId(side.memberId(member)))),
                version);
    }

    private Step heartbeat(Group group) {
        String member = group.someMember();
        int generation = group.someGeneration();
        int version = choices.between(0, 4);
        return side -> side.send(
                new HeartbeatRequestData()
                        .setGroupId(group.name())
                        .setMemberId(side.memberId(member))
                        .setGenerationId(generation),
                version);
    }

    private Step commit(Group group) {
        boolean simple = choices.percent(40);
        String member = group.someMember();
        int generation = simple ? -1 : group.someGeneration();
        int version = choices.between(1, 9);
        Topic topic = choices.oneOf(world.topics());
        OffsetCommitRequestPartition partition = new OffsetCommitRequestPartition()
                .setPartitionIndex(choices.between(0, topic.partitions() - (choices.percent(90) ? 1 : 0)))
                .setCommittedOffset(choices.between(0, 100))
                .setCommittedMetadata(choices.oneOf("", "m"));
        return side -> side.send(
                new OffsetCommitRequestData()
                        .setGroupId(group.name())
                        .setMemberId(simple ? "" : side.memberId(member))
                        .setGenerationIdOrMemberEpoch(generation)
                        .setTopics(List.of(new OffsetCommitRequestTopic()
                                .setName(topic.name())
                                .setPartitions(List.of(partition)))),
                version);
    }

    private Step fetchOffsets(Group group) {
        Topic topic = choices.oneOf(world.topics());
        OffsetFetchRequestGroup asked = new OffsetFetchRequestGroup()
                .setGroupId(group.name())
                .setTopics(
                        choices.percent(50)
                                ? null
                                : List.of(new OffsetFetchRequestTopics()
                                        .setName(topic.name())
                                        .setPartitionIndexes(List.of(0, 1))));
        int version = choices.between(FIRST_FETCH_BY_GROUP, 9);
        return side -> side.send(
                new OffsetFetchRequestData().setGroups(List.of(asked)).setRequireStable(choices.percent(50)), version);
    }

    private Step describe(Group group) {
        int version = choices.between(0, 5);
        return side -> side.send(new DescribeGroupsRequestData().setGroups(List.of(group.name(), "nobody")), version);
    }

    private Step list() {
        int version = choices.between(0, 5);
        return side -> side.send(new ListGroupsRequestData(), version);
    }

    private Step delete(Group group) {
        int version = choices.between(0, 2);
        return side -> side.send(new DeleteGroupsRequestData().setGroupsNames(List.of(group.name())), version);
    }
}
