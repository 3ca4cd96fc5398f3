package io.barnabas.server.handler.group;

import io.barnabas.common.message.ShareGroupHeartbeatRequestData;
import io.barnabas.common.message.ShareGroupHeartbeatResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.group.common.GroupRequest;
import io.barnabas.coordinator.group.share.ShareProtocol;
import io.barnabas.server.coordinator.group.GroupCoordinator;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.levels.ClusterFeature;
import io.barnabas.server.levels.ClusterFeatures;

/** ShareGroupHeartbeat 1 (KIP-932). Version 0 was a draft. */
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
