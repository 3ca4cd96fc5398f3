package io.barnabas.feature.group.handler;

import io.barnabas.common.Time;
import io.barnabas.common.message.HeartbeatRequestData;
import io.barnabas.common.message.HeartbeatResponseData;
import io.barnabas.common.message.JoinGroupRequestData;
import io.barnabas.common.message.JoinGroupResponseData;
import io.barnabas.common.message.LeaveGroupRequestData;
import io.barnabas.common.message.LeaveGroupResponseData;
import io.barnabas.common.message.SyncGroupRequestData;
import io.barnabas.common.message.SyncGroupResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordination.ConsumerOffsets;
import io.barnabas.feature.group.coordinator.GroupCoordinator;
import io.barnabas.feature.group.rules.GroupCoordinatorShard;
import io.barnabas.server.config.keys.OffsetsConfigs;
import io.barnabas.server.handler.ApiServices;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.levels.ClusterFeatures;
import io.barnabas.server.metadata.MetadataCache;
import java.util.List;
import java.util.concurrent.Executor;

/** The handlers of the APIs of groups, FindCoordinator aside. */
public final class GroupHandlers {
    private static final short FIRST_JOIN_GROUP_WITH_NULLABLE_PROTOCOL = 7;
    private static final int NO_GENERATION = -1;

    private GroupHandlers() {}

    /** @param offsets the offsets in ZooKeeper, for clients from before __consumer_offsets */
    public static List<RequestHandler<?>> of(
            ApiServices services, GroupCoordinator coordinator, ConsumerOffsets offsets) {
        MetadataCache metadataCache = services.metadataCache();
        ConsumerOffsetsInStore inStore = new ConsumerOffsetsInStore(
                offsets, metadataCache, services.config().get(OffsetsConfigs.OFFSET_METADATA_MAX_BYTES));
        return List.of(
                new OffsetCommitHandler(coordinator, metadataCache, inStore),
                new TxnOffsetCommitHandler(
                        coordinator, metadataCache, services.transactionVerifier(), services::verifiesTransactions),
                new OffsetFetchHandler(coordinator, inStore),
                new GroupHandler<JoinGroupRequestData, JoinGroupResponseData>(
                        ApiKeys.JOIN_GROUP,
                        9,
                        coordinator,
                        JoinGroupRequestData::groupId,
                        GroupCoordinatorShard::joinGroup,
                        GroupHandlers::failedJoin),
                new GroupHandler<HeartbeatRequestData, HeartbeatResponseData>(
                        ApiKeys.HEARTBEAT,
                        4,
                        coordinator,
                        HeartbeatRequestData::groupId,
                        GroupCoordinatorShard::heartbeat,
                        (request, version, error, message) -> new HeartbeatResponseData().setErrorCode(error.code())),
                new GroupHandler<LeaveGroupRequestData, LeaveGroupResponseData>(
                        ApiKeys.LEAVE_GROUP,
                        5,
                        coordinator,
                        LeaveGroupRequestData::groupId,
                        GroupCoordinatorShard::leaveGroup,
                        (request, version, error, message) -> new LeaveGroupResponseData().setErrorCode(error.code())),
                new GroupHandler<SyncGroupRequestData, SyncGroupResponseData>(
                        ApiKeys.SYNC_GROUP,
                        5,
                        coordinator,
                        SyncGroupRequestData::groupId,
                        GroupCoordinatorShard::syncGroup,
                        (request, version, error, message) -> new SyncGroupResponseData().setErrorCode(error.code())),
                new DescribeGroupsHandler(coordinator),
                new ListGroupsHandler(coordinator),
                new DeleteGroupsHandler(coordinator),
                new OffsetDeleteHandler(coordinator, metadataCache));
    }

    /**
     * The APIs of KIP-848.
     *
     * @param background for regular expressions
     */
    public static List<RequestHandler<?>> ofConsumerGroups(
            ApiServices services,
            GroupCoordinator coordinator,
            ClusterFeatures features,
            Executor background,
            Time time) {
        return List.of(
                new ConsumerGroupHeartbeatHandler(coordinator, features, services.metadataCache(), background, time),
                new ConsumerGroupDescribeHandler(coordinator, features));
    }

    private static JoinGroupResponseData failedJoin(
            JoinGroupRequestData request, short version, Errors error, String message) {
        return new JoinGroupResponseData()
                .setErrorCode(error.code())
                .setGenerationId(NO_GENERATION)
                .setProtocolName(version < FIRST_JOIN_GROUP_WITH_NULLABLE_PROTOCOL ? "" : null)
                .setMemberId(request.memberId());
    }
}
