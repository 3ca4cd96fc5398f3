package io.barnabas.feature.group.rules;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.DeleteGroupsResponseData.DeletableGroupResult;
import io.barnabas.common.message.OffsetDeleteRequestData;
import io.barnabas.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import io.barnabas.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import io.barnabas.common.message.OffsetDeleteResponseData;
import io.barnabas.common.message.OffsetDeleteResponseData.OffsetDeleteResponsePartition;
import io.barnabas.common.message.OffsetDeleteResponseData.OffsetDeleteResponseTopic;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.CoordinatorRecord;
import io.barnabas.feature.group.rules.classic.ClassicGroup;
import io.barnabas.feature.group.rules.classic.ClassicProtocol;
import io.barnabas.feature.group.rules.common.AppendErrors;
import io.barnabas.feature.group.rules.common.Group;
import io.barnabas.feature.group.rules.common.GroupDecision;
import io.barnabas.feature.group.rules.common.GroupRecords;
import io.barnabas.feature.group.rules.common.StoredGroups;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Handles DeleteGroups and OffsetDelete. */
final class GroupDeletion {
    private final StoredGroups stored;
    private final Groups groups;
    private final ClassicProtocol protocol;
    private final Predicate<String> topicExists;

    GroupDeletion(StoredGroups stored, Groups groups, ClassicProtocol protocol, Predicate<String> topicExists) {
        this.stored = stored;
        this.groups = groups;
        this.protocol = protocol;
        this.topicExists = topicExists;
    }

    void delete(GroupDecision decision, String groupId, Consumer<DeletableGroupResult> reply) {
        DeletableGroupResult result = new DeletableGroupResult().setGroupId(groupId);
        Group group = groups.find(groupId);
        if (group == null || group.isDead()) {
            reply.accept(result.setErrorCode(Errors.GROUP_ID_NOT_FOUND.code()));
            return;
        }
        if (!group.isEmpty()) {
            reply.accept(result.setErrorCode(Errors.NON_EMPTY_GROUP.code()));
            return;
        }
        // Clients that have been given an id cannot join with it any more.
        if (group instanceof ClassicGroup classic) {
            protocol.removePendingMembers(classic);
        }
        Set<TopicPartition> all =
                new LinkedHashSet<>(stored.offsets().of(groupId).keySet());
        all.addAll(stored.offsets().pendingOf(groupId));
        List<CoordinatorRecord> tombstones = drop(group, all);
        if (tombstones.isEmpty()) {
            reply.accept(result);
            return;
        }
        decision.write(
                tombstones,
                () -> reply.accept(result),
                error -> reply.accept(
                        result.setErrorCode(AppendErrors.ofGroup(error).code())));
    }

    /**
     * Creates tombstones for these offsets, and for the group if nothing is left: no members, no pending members, no
     * offsets, and none in open transactions. When they are written, replay removes the group. A group that was never
     * written is removed here. An offset that exists only in an open transaction gets a tombstone too, so that the
     * transaction's earlier commit has no effect.
     *
     * @param partitions none twice
     */
    List<CoordinatorRecord> drop(Group group, Collection<TopicPartition> partitions) {
        Map<TopicPartition, ?> offsets = stored.offsets().of(group.id());
        Set<TopicPartition> pending = stored.offsets().pendingOf(group.id());
        List<CoordinatorRecord> tombstones = new ArrayList<>();
        int committedGone = 0;
        int pendingGone = 0;
        for (TopicPartition partition : partitions) {
            boolean isCommitted = offsets.containsKey(partition);
            boolean isPending = pending.contains(partition);
            if (isCommitted || isPending) {
                tombstones.add(GroupRecords.offsetTombstone(group.id(), partition));
                committedGone += isCommitted ? 1 : 0;
                pendingGone += isPending ? 1 : 0;
            }
        }
        boolean nothingLeft = group.hasOffsets()
                && !group.isInUse()
                && committedGone == offsets.size()
                && pendingGone == pending.size();
        if (nothingLeft) {
            tombstones.addAll(groups.deletion(group, stored.groups().containsKey(group.id())));
        }
        return tombstones;
    }

    void deleteOffsets(
            GroupDecision decision, OffsetDeleteRequestData request, Consumer<OffsetDeleteResponseData> reply) {
        OffsetDeleteResponseData response = new OffsetDeleteResponseData();
        Group group = groups.find(request.groupId());
        Errors groupError = check(group);
        if (group == null || groupError != Errors.NONE) {
            reply.accept(response.setErrorCode(groupError.code()));
            return;
        }
        Set<TopicPartition> gone = new LinkedHashSet<>();
        for (OffsetDeleteRequestTopic topic : request.topics()) {
            Errors error = check(group, topic.name());
            OffsetDeleteResponseTopic answer = new OffsetDeleteResponseTopic().setName(topic.name());
            for (OffsetDeleteRequestPartition partition : topic.partitions()) {
                answer.partitions()
                        .add(new OffsetDeleteResponsePartition()
                                .setPartitionIndex(partition.partitionIndex())
                                .setErrorCode(error.code()));
                if (error == Errors.NONE) {
                    gone.add(new TopicPartition(topic.name(), partition.partitionIndex()));
                }
            }
            response.topics().add(answer);
        }
        List<CoordinatorRecord> tombstones = gone.isEmpty() ? List.of() : drop(group, gone);
        if (tombstones.isEmpty()) {
            reply.accept(response);
            return;
        }
        decision.write(
                tombstones,
                () -> reply.accept(response),
                error -> reply.accept(new OffsetDeleteResponseData()
                        .setErrorCode(AppendErrors.ofGroup(error).code())));
    }

    private static Errors check(@Nullable Group group) {
        if (group == null || group.isDead() || !group.hasOffsets()) {
            return Errors.GROUP_ID_NOT_FOUND;
        }
        // The coordinator cannot read what members of other kinds subscribe to.
        return group.isEmpty() || group.isConsumerGroup() ? Errors.NONE : Errors.NON_EMPTY_GROUP;
    }

    private Errors check(Group group, String topic) {
        if (!topicExists.test(topic)) {
            return Errors.UNKNOWN_TOPIC_OR_PARTITION;
        }
        return group.mayBeSubscribedTo(topic) ? Errors.GROUP_SUBSCRIBED_TO_TOPIC : Errors.NONE;
    }
}
