package io.barnabas.feature.group.rules;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.DeleteGroupsResponseData.DeletableGroupResult;
import io.barnabas.common.message.DescribeGroupsResponseData.DescribedGroup;
import io.barnabas.common.message.GroupMetadataKey;
import io.barnabas.common.message.HeartbeatRequestData;
import io.barnabas.common.message.HeartbeatResponseData;
import io.barnabas.common.message.JoinGroupRequestData;
import io.barnabas.common.message.JoinGroupResponseData;
import io.barnabas.common.message.LeaveGroupRequestData;
import io.barnabas.common.message.LeaveGroupResponseData;
import io.barnabas.common.message.ListGroupsRequestData;
import io.barnabas.common.message.ListGroupsResponseData.ListedGroup;
import io.barnabas.common.message.OffsetCommitKey;
import io.barnabas.common.message.OffsetCommitRequestData;
import io.barnabas.common.message.OffsetCommitResponseData;
import io.barnabas.common.message.OffsetDeleteRequestData;
import io.barnabas.common.message.OffsetDeleteResponseData;
import io.barnabas.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import io.barnabas.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import io.barnabas.common.message.SyncGroupRequestData;
import io.barnabas.common.message.SyncGroupResponseData;
import io.barnabas.common.message.TxnOffsetCommitRequestData;
import io.barnabas.common.message.TxnOffsetCommitResponseData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.CoordinatorRecord;
import io.barnabas.coordinator.common.CoordinatorResult;
import io.barnabas.coordinator.common.CoordinatorShard;
import io.barnabas.coordinator.common.CoordinatorTimer;
import io.barnabas.coordinator.common.ShardMemory;
import io.barnabas.coordinator.common.TransactionalProducer;
import io.barnabas.feature.group.rules.classic.ClassicGroups;
import io.barnabas.feature.group.rules.classic.ClassicProtocol;
import io.barnabas.feature.group.rules.common.AppendErrors;
import io.barnabas.feature.group.rules.common.GroupConfig;
import io.barnabas.feature.group.rules.common.GroupDecision;
import io.barnabas.feature.group.rules.common.GroupLogger;
import io.barnabas.feature.group.rules.common.GroupRequest;
import io.barnabas.feature.group.rules.common.GroupTimers;
import io.barnabas.feature.group.rules.common.StoredGroups;
import io.barnabas.feature.group.rules.consumer.ConsumerProtocol;
import io.barnabas.feature.group.rules.consumer.MemberCommits;
import io.barnabas.feature.group.rules.modern.Member;
import io.barnabas.feature.group.rules.modern.ModernGroup;
import io.barnabas.feature.group.rules.modern.ModernParts;
import io.barnabas.feature.group.rules.modern.ModernPorts;
import io.barnabas.feature.group.rules.share.ShareProtocol;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The groups of one partition of {@code __consumer_offsets}. Every event has a reply callback, which is called exactly once. The
 * call comes before the event returns, when its records are committed or have failed, or in a later event: a JoinGroup waits for
 * its rebalance. The caller must validate group ids.
 */
public final class GroupCoordinatorShard implements CoordinatorShard {
    private final StoredGroups stored;
    private final ClassicGroups classicGroups;
    private final GroupLogger log;
    private final GroupTimers timers;
    private final ClassicProtocol protocol;
    private final ModernParts modern;
    private final ConsumerProtocol consumers;
    private final Groups groups;
    private final ShareProtocol shares;
    private final OffsetCommits offsetCommits;
    private final TransactionalOffsetCommits transactionalCommits;
    private final GroupDeletion deletion;
    private final OffsetCleanup cleanup;
    /** Whether the shard takes events, and so may set timers. */
    private boolean active;

    /**
     * A shard without groups; replay what was written, then {@link #onLoaded}.
     *
     * @param partition the shard's partition of {@code __consumer_offsets}, for log lines
     * @param memberIds random ids
     * @param topicExists whether the cluster has a topic of this name now; offsets of others are not committed or deleted
     */
    public GroupCoordinatorShard(
            GroupConfig config,
            TopicPartition partition,
            CoordinatorTimer timer,
            Supplier<Uuid> memberIds,
            Predicate<String> topicExists,
            ModernPorts ports) {
        this.log = new GroupLogger(config.brokerId(), partition);
        this.stored = new StoredGroups(new ShardMemory(ports.memory(), text -> log.warn("{}", text)));
        this.classicGroups = new ClassicGroups(stored);
        this.timers = new GroupTimers(timer);
        this.modern = ModernParts.create(ports, stored, timers, log);
        this.protocol = new ClassicProtocol(config, classicGroups, modern.groups()::deletion, timers, memberIds, log);
        this.consumers = new ConsumerProtocol(config, modern, classicGroups, memberIds);
        this.groups = new Groups(classicGroups, protocol, modern);
        this.shares = new ShareProtocol(modern, groups::find);
        this.offsetCommits = new OffsetCommits(config, stored, groups, topicExists);
        this.transactionalCommits = new TransactionalOffsetCommits(config, stored, groups, topicExists);
        this.deletion = new GroupDeletion(stored, groups, protocol, topicExists);
        this.cleanup = new OffsetCleanup(config, stored, groups, timers, deletion, log);
    }

    @Override
    public void replay(long offset, long timestampMs, CoordinatorRecord record) {
        if (record.key() instanceof OffsetCommitKey) {
            stored.replay(offset, record);
        } else if (record.key() instanceof GroupMetadataKey key) {
            stored.replay(offset, record);
            onClassicRecord(key.group(), record.isTombstone(), timestampMs);
        } else {
            onModernRecord(record, timestampMs);
        }
    }

    /** Applies a record of an open transaction. Only offsets are transactional. The records of groups take effect at once. */
    @Override
    public void replayTransactional(long producerId, long offset, long timestampMs, CoordinatorRecord record) {
        if (record.key() instanceof OffsetCommitKey) {
            stored.replayTransactional(producerId, offset, record);
        } else {
            replay(offset, timestampMs, record);
        }
    }

    private void onClassicRecord(String groupId, boolean isTombstone, long nowMs) {
        modern.groups().end(groupId);
        if (isTombstone) {
            protocol.onDeleted(groupId);
        } else if (active && !classicGroups.isLive(groupId)) {
            protocol.onCreated(groupId, nowMs);
        }
    }

    private void onModernRecord(CoordinatorRecord record, long nowMs) {
        ModernGroup group = modern.groups().replay(record);
        if (group != null && active) {
            modern.members().onReplayed(group, record);
            onChanged(group, nowMs);
        }
    }

    private void onChanged(ModernGroup group, long nowMs) {
        modern.targets().update(group, nowMs);
        consumers.onChanged(group);
    }

    @Override
    public void replayMarker(long producerId, long offset, boolean committed) {
        stored.offsets().replayMarker(producerId, offset, committed);
    }

    @Override
    public void onHighWatermark(long highWatermark) {
        stored.offsets().onHighWatermark(highWatermark);
    }

    @Override
    public void onReplayed() {
        classicGroups.load();
    }

    @Override
    public void onLoaded(long nowMs) {
        active = true;
        stored.memory().setActive(true);
        protocol.onLoaded(nowMs);
        modern.groups().deleteLeftovers();
        for (ModernGroup group : modern.groups().all()) {
            log.info(
                    "Loaded {} group {} with {} members",
                    group.type(),
                    group.id(),
                    group.members().size());
            group.members()
                    .forEach(member -> modern.members().restartSession(group, member.id(), member.subscription()));
            consumers.onLoaded(group);
            onChanged(group, nowMs);
        }
    }

    @Override
    public void onUnloaded(Errors error) {
        stored.memory().setActive(false);
        cleanup.cancel();
        protocol.onUnloaded(error);
    }

    /** Handles JoinGroup, versions 0 to 9. The reply waits until the group's rebalance has gathered its members. */
    public CoordinatorResult joinGroup(
            GroupRequest from, JoinGroupRequestData request, Consumer<JoinGroupResponseData> reply) {
        GroupDecision decision = new GroupDecision(from.nowMs());
        ModernGroup group = groups.modern(request.groupId());
        if (group == null || (group.isConsumerGroup() && group.isEmpty())) {
            protocol.join(decision, from, request, reply);
        } else {
            consumers.classicMembers().join(decision, group, from, request, reply);
        }
        return decision.result();
    }

    /** Handles SyncGroup, versions 0 to 5. The reply waits for the leader's assignment and until that is committed. */
    public CoordinatorResult syncGroup(
            GroupRequest from, SyncGroupRequestData request, Consumer<SyncGroupResponseData> reply) {
        GroupDecision decision = new GroupDecision(from.nowMs());
        ModernGroup group = groups.modern(request.groupId());
        if (group == null) {
            protocol.sync(decision, from, request, reply);
        } else {
            consumers.classicMembers().sync(decision, group, request, reply);
        }
        return decision.result();
    }

    /** Handles Heartbeat, versions 0 to 4. */
    public CoordinatorResult heartbeat(
            GroupRequest from, HeartbeatRequestData request, Consumer<HeartbeatResponseData> reply) {
        ModernGroup group = groups.modern(request.groupId());
        if (group == null) {
            reply.accept(protocol.heartbeat(request));
            return CoordinatorResult.nothing();
        }
        GroupDecision decision = new GroupDecision(from.nowMs());
        consumers.classicMembers().heartbeat(decision, group, request, reply);
        return decision.result();
    }

    /** Handles LeaveGroup, versions 0 to 5. */
    public CoordinatorResult leaveGroup(
            GroupRequest from, LeaveGroupRequestData request, Consumer<LeaveGroupResponseData> reply) {
        GroupDecision decision = new GroupDecision(from.nowMs());
        ModernGroup group = groups.modern(request.groupId());
        if (group == null) {
            reply.accept(protocol.leave(decision, from.apiVersion(), request));
        } else {
            consumers.classicMembers().leave(decision, group, from.apiVersion(), request, reply);
        }
        return decision.result();
    }

    /** The consumer groups of KIP-848. Use it only within an event. */
    public ConsumerProtocol consumers() {
        return consumers;
    }

    /** The share groups. Use it only within an event. */
    public ShareProtocol shares() {
        return shares;
    }

    /**
     * Checks whether a commit is late; call it before {@link #commitOffsets}. TCP can deliver a commit on a connection that the member has
     * abandoned, after its later commits. Some clients use several connections at once, so a commit that lowers no offset always passes.
     *
     * @param connection higher for a connection that was accepted later
     * @return false if the commit must be dropped
     */
    public boolean admitCommit(OffsetCommitRequestData request, long connection) {
        return groups.admitCommit(
                request,
                connection,
                () -> OffsetCommits.rewinds(request, stored.offsets().of(request.groupId())));
    }

    /**
     * Notes the connection of a heartbeat of one of Kafka 4's groups.
     *
     * @param connection higher for a connection that was accepted later
     * @return false if the member has sent a heartbeat on a newer one
     */
    public boolean admitHeartbeat(String groupId, String memberId, long connection) {
        ModernGroup group = groups.modern(groupId);
        Member member = group == null ? null : group.member(memberId);
        return member == null || member.admitHeartbeat(connection);
    }

    /** Handles OffsetCommit, versions 1 to 9. */
    public CoordinatorResult commitOffsets(
            GroupRequest from, OffsetCommitRequestData request, Consumer<OffsetCommitResponseData> reply) {
        GroupDecision decision = new GroupDecision(from.nowMs());
        offsetCommits.commit(decision, from, request, reply);
        return decision.result();
    }

    /**
     * Handles TxnOffsetCommit, versions 0 to 4: offsets that become valid when the transaction is committed. The caller must have verified
     * that the transaction is open.
     *
     * @param producer the request's
     */
    public CoordinatorResult commitTransactionalOffsets(
            GroupRequest from,
            TransactionalProducer producer,
            TxnOffsetCommitRequestData request,
            Consumer<TxnOffsetCommitResponseData> reply) {
        return transactionalCommits.commit(from, producer, request, reply);
    }

    /**
     * Handles one group of an OffsetFetch. Versions before 8 have exactly one. Returns the committed offsets and does not wait for pending
     * ones.
     *
     * @param group the group and its topics; null topics mean all
     * @param requireStable whether an offset that an open transaction may still replace is UNSTABLE_OFFSET_COMMIT (KIP-447)
     */
    public CoordinatorResult fetchOffsets(
            GroupRequest from,
            OffsetFetchRequestGroup group,
            boolean requireStable,
            Consumer<OffsetFetchResponseGroup> reply) {
        ModernGroup known = groups.modern(group.groupId());
        Errors refusal = known == null ? Errors.NONE : MemberCommits.check(known, group);
        if (refusal != Errors.NONE) {
            return CoordinatorResult.respond(() -> reply.accept(
                    new OffsetFetchResponseGroup().setGroupId(group.groupId()).setErrorCode(refusal.code())));
        }
        Runnable answer = () -> reply.accept(OffsetFetches.fetch(stored.offsets(), group, requireStable));
        if (stored.offsets().areCommittedKnown()) {
            return CoordinatorResult.respond(answer);
        }
        return CoordinatorResult.read(
                answer,
                error -> reply.accept(new OffsetFetchResponseGroup()
                        .setGroupId(group.groupId())
                        .setErrorCode(AppendErrors.ofRead(error).code())));
    }

    /** Handles ListGroups: lists the groups of this partition that pass both filters. */
    public CoordinatorResult listGroups(
            GroupRequest from, ListGroupsRequestData request, Consumer<List<ListedGroup>> reply) {
        reply.accept(GroupListing.list(groups.all(), request));
        return CoordinatorResult.nothing();
    }

    /** Counts the groups and offsets of this partition. */
    public CoordinatorResult count(Consumer<GroupCounts> reply) {
        reply.accept(GroupCounts.of(groups.all(), stored.offsets().size()));
        return CoordinatorResult.nothing();
    }

    /** Describes one group for DescribeGroups. An unknown group, or one of Kafka 4, is Dead. Authorized operations are not set. */
    public CoordinatorResult describeGroup(GroupRequest from, String groupId, Consumer<DescribedGroup> reply) {
        reply.accept(
                groups.modern(groupId) == null
                        ? protocol.describe(groupId)
                        : new DescribedGroup().setGroupId(groupId).setGroupState("Dead"));
        return CoordinatorResult.nothing();
    }

    /** Handles one group of a DeleteGroups. The reply waits until its end is committed. */
    public CoordinatorResult deleteGroup(GroupRequest from, String groupId, Consumer<DeletableGroupResult> reply) {
        GroupDecision decision = new GroupDecision(from.nowMs());
        ModernGroup group = groups.modern(groupId);
        if (group == null || group.isConsumerGroup()) {
            deletion.delete(decision, groupId, reply);
        } else {
            shares.offsets()
                    .deleteGroup(
                            decision,
                            groupId,
                            error -> reply.accept(new DeletableGroupResult()
                                    .setGroupId(groupId)
                                    .setErrorCode(error.code())));
        }
        return decision.result();
    }

    /** Handles OffsetDelete, version 0. The reply waits until the tombstones are committed. */
    public CoordinatorResult deleteOffsets(
            GroupRequest from, OffsetDeleteRequestData request, Consumer<OffsetDeleteResponseData> reply) {
        GroupDecision decision = new GroupDecision(from.nowMs());
        deletion.deleteOffsets(decision, request, reply);
        return decision.result();
    }

    /** Deletes all committed offsets of a topic that was deleted. */
    public CoordinatorResult onTopicDeleted(String topic, long nowMs) {
        GroupDecision decision = new GroupDecision(nowMs);
        cleanup.dropTopic(decision, topic);
        return decision.result();
    }

    /**
     * Drops offsets that outlived their retention and groups that have nothing left; to be called every
     * offsets.retention.check.interval.ms.
     */
    public CoordinatorResult expireOffsets(long nowMs) {
        GroupDecision decision = new GroupDecision(nowMs);
        classicGroups.releaseUnusedHeap(nowMs);
        modern.groups().releaseUnusedHeap(nowMs);
        cleanup.expire(decision);
        return decision.result();
    }
}
