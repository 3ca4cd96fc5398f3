package io.barnabas.feature.share.handler;

import io.barnabas.common.message.ShareGroupHeartbeatRequestData;
import io.barnabas.common.message.ShareGroupHeartbeatResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.feature.group.coordinator.GroupCoordinator;
import io.barnabas.feature.group.handler.GroupHandler;
import io.barnabas.feature.group.handler.GroupPermissions;
import io.barnabas.feature.group.handler.LateHeartbeats;
import io.barnabas.feature.group.rules.common.GroupRequest;
import io.barnabas.feature.group.rules.share.ShareProtocol;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.levels.ClusterFeature;
import io.barnabas.server.levels.ClusterFeatures;

/** Handles ShareGroupHeartbeat 1 (KIP-932). Version 0 was a draft. */
record ShareGroupHeartbeatHandler(GroupCoordinator coordinator, ClusterFeatures features)
        implements RequestHandler<ShareGroupHeartbeatRequestData> {
    @Override
    public ApiKeys apiKey() {
        return ApiKeys.SHARE_GROUP_HEARTBEAT;
    }

    @Override
    public short minVersion() {
        return 1;
    }

    @Override
    public short maxVersion() {
        return 1;
    }

    @Override
    public void handle(RequestContext context, ShareGroupHeartbeatRequestData request) {
        features.throwIfOff(ClusterFeature.SHARE_GROUPS, context.clientId());
        GroupPermissions.requireForHeartbeat(context, request.groupId(), request.subscribedTopicNames());
        GroupRequest from = GroupHandler.requestOf(context, coordinator);
        coordinator.decide(
                request.groupId(),
                (shard, decision) -> LateHeartbeats.<ShareGroupHeartbeatResponseData>unlessLate(
                        shard,
                        context,
                        request.groupId(),
                        request.memberId(),
                        context::respond,
                        answer -> shard.shares().heartbeat(decision, from, request, answer)),
                error -> context.respond(ShareProtocol.failed(error, null)));
    }

    @Override
    public ApiMessage errorResponse(
            ShareGroupHeartbeatRequestData request, short version, Errors error, String message) {
        return ShareProtocol.failed(error, message);
    }
}
