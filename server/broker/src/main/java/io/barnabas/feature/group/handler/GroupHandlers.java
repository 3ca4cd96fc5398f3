package io.barnabas.feature.group.handler;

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
import io.barnabas.feature.FeatureContext;
import io.barnabas.feature.group.coordinator.GroupCoordinator;
import io.barnabas.feature.group.rules.GroupCoordinatorShard;
import io.barnabas.server.config.keys.OffsetsConfigs;
import io.barnabas.server.handler.ApiServices;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.levels.ClusterFeatures;
import io.barnabas.server.metadata.MetadataCache;
import java.util.List;

/** The handlers of the APIs of groups, FindCoordinator aside. */
public final class GroupHandlers {
    private static final short FIRST_JOIN_GROUP_WITH_NULLABLE_PROTOCOL = 7;
    private static final int NO_GENERATION = -1;

    private GroupHandlers() {}

    public static List<RequestHandler<?>> of(
            ApiServices services, FeatureContext context, GroupCoordinator coordinator, ClusterFeatures levels) {
        MetadataCache metadataCache = services.metadataCache();
        ConsumerOffsetsInStore inStore = new ConsumerOffsetsInStore(
                context.coordination().consumerOffsets(),
                metadataCache,
                services.config().get(OffsetsConfigs.OFFSET_METADATA_MAX_BYTES));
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
                new OffsetDeleteHandler(coordinator, metadataCache),
                new ConsumerGroupHeartbeatHandler(
                        coordinator, levels, metadataCache, context.executors().assignors(), context.time()),
                new ConsumerGroupDescribeHandler(coordinator, levels));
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
