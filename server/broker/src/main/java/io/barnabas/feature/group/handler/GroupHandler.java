package io.barnabas.feature.group.handler;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.CoordinatorResult;
import io.barnabas.feature.group.coordinator.GroupCoordinator;
import io.barnabas.feature.group.rules.GroupCoordinatorShard;
import io.barnabas.feature.group.rules.common.GroupRequest;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Serves the APIs whose requests belong to one group: passes the request to the group's shard and sends its response.
 * JoinGroup 0 to 9, SyncGroup 0 to 5, Heartbeat 0 to 4, LeaveGroup 0 to 5.
 */
public final class GroupHandler<Q extends ApiMessage, R extends ApiMessage> implements RequestHandler<Q> {
    /** Calls the group's shard. */
    @FunctionalInterface
    public interface Event<Q, R> {
        CoordinatorResult decide(GroupCoordinatorShard shard, GroupRequest from, Q request, Consumer<R> reply);
    }

    /** Returns the group id of a request. */
    @FunctionalInterface
    public interface GroupIdOf<Q> {
        String groupId(Q request);
    }

    private static final Set<ApiKeys> JOINING =
            EnumSet.of(ApiKeys.JOIN_GROUP, ApiKeys.CONSUMER_GROUP_HEARTBEAT, ApiKeys.SHARE_GROUP_HEARTBEAT);

    private final ApiKeys apiKey;
    private final short maxVersion;
    private final GroupCoordinator coordinator;
    private final GroupIdOf<Q> groupIdOf;
    private final Event<Q, R> event;
    private final ErrorResponse<Q> errorResponse;

    public GroupHandler(
            ApiKeys apiKey,
            int maxVersion,
            GroupCoordinator coordinator,
            GroupIdOf<Q> groupIdOf,
            Event<Q, R> event,
            ErrorResponse<Q> errorResponse) {
        this.apiKey = apiKey;
        this.maxVersion = (short) maxVersion;
        this.coordinator = coordinator;
        this.groupIdOf = groupIdOf;
        this.event = event;
        this.errorResponse = errorResponse;
    }

    @Override
    public ApiKeys apiKey() {
        return apiKey;
    }

    @Override
    public short maxVersion() {
        return maxVersion;
    }

    /**
     * Sets no limit for JoinGroup and SyncGroup. The broker treats subscriptions and assignments as bytes. They can be large in Kafka
     * Streams applications.
     */
    @Override
    public int maxRequestBytes() {
        return switch (apiKey) {
            case JOIN_GROUP, SYNC_GROUP -> Integer.MAX_VALUE;
            default -> RequestHandler.super.maxRequestBytes();
        };
    }

    @Override
    public void handle(RequestContext context, Q request) {
        String groupId = groupIdOf.groupId(request);
        Consumer<Errors> refuse =
                error -> context.respond(errorResponse(request, context.apiVersion(), error, error.message()));
        if (!context.authorize(AclOperation.READ, ResourceType.GROUP, groupId)) {
            refuse.accept(Errors.GROUP_AUTHORIZATION_FAILED);
            return;
        }
        if (groupId.isEmpty()) {
            refuse.accept(Errors.INVALID_GROUP_ID);
            return;
        }
        GroupRequest from = requestOf(context, coordinator);
        coordinator.run(
                groupId,
                shard -> event.decide(shard, from, request, context::respond),
                error -> refuse.accept(errorFor(apiKey, error)));
    }

    @Override
    public ApiMessage errorResponse(Q request, short version, Errors error, String message) {
        return errorResponse.of(request, version, error, message);
    }

    /**
     * Maps the coordinator's refusal to the error of the response. While a group is loading, Heartbeat gets NONE and SyncGroup gets
     * REBALANCE_IN_PROGRESS, as in Apache Kafka. Some clients (aiokafka) give up on any other error.
     */
    public static Errors errorFor(ApiKeys api, Errors refusal) {
        if (refusal != Errors.COORDINATOR_LOAD_IN_PROGRESS) {
            return refusal;
        }
        return switch (api) {
            case HEARTBEAT -> Errors.NONE;
            case SYNC_GROUP -> Errors.REBALANCE_IN_PROGRESS;
            default -> refusal;
        };
    }

    /** The time and client of the request. The address is included only where it is stored. */
    public static GroupRequest requestOf(RequestContext context, GroupCoordinator coordinator) {
        String host = JOINING.contains(context.apiKey())
                ? "/" + context.clientAddress().getHostAddress()
                : "";
        return new GroupRequest(
                coordinator.nowMs(), context.apiVersion(), context.clientId(), host, RequestContext.userOf(context));
    }
}
