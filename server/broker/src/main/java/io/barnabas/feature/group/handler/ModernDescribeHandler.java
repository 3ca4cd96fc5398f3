package io.barnabas.feature.group.handler;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.CoordinatorResult;
import io.barnabas.feature.group.coordinator.GroupCoordinator;
import io.barnabas.feature.group.rules.GroupCoordinatorShard;
import io.barnabas.server.coordinator.runtime.ShardResponses;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.levels.ClusterFeature;
import io.barnabas.server.levels.ClusterFeatures;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The base of the handlers of ConsumerGroupDescribe and ShareGroupDescribe. Each group is described by its own shard, and only to a client
 * that may describe all assigned topics.
 *
 * @param <G> the description of one group
 */
public abstract class ModernDescribeHandler<Q extends ApiMessage, G> implements RequestHandler<Q> {
    private final GroupCoordinator coordinator;
    private final ClusterFeatures features;
    private final ClusterFeature feature;

    protected ModernDescribeHandler(GroupCoordinator coordinator, ClusterFeatures features, ClusterFeature feature) {
        this.coordinator = coordinator;
        this.features = features;
        this.feature = feature;
    }

    protected abstract List<String> groupIds(Q request);

    protected abstract G describe(GroupCoordinatorShard shard, String groupId);

    protected abstract G failed(String groupId, Errors error, String message);

    protected abstract Stream<String> topics(G group);

    /** Adds the authorized operations if the request asks for them and the group has no error. */
    protected abstract G withOperations(Q request, G group, IntSupplier operations);

    protected abstract ApiMessage response(List<G> groups);

    @Override
    public final void handle(RequestContext context, Q request) {
        // Admin clients try this API for all groups, so a refusal is no news for the log.
        if (!features.isOn(feature)) {
            throw features.refusal(feature);
        }
        List<String> ids = groupIds(request);
        Predicate<String> allowed =
                Permissions.allowed(context, AclOperation.DESCRIBE, ResourceType.GROUP, ids, Function.identity());
        // A group that is named many times is described once.
        List<String> distinct = ids.stream().distinct().toList();
        ShardResponses<G> responses = new ShardResponses<>(
                distinct.size(), groups -> context.authorizing(() -> respond(context, request, distinct, groups)));
        for (int i = 0; i < distinct.size(); i++) {
            int index = i;
            String id = distinct.get(i);
            // Old consumers commit under the empty id. Clients ask for that classic group only after
            // GROUP_ID_NOT_FOUND.
            if (!allowed.test(id) || (id.isEmpty() && feature != ClusterFeature.CONSUMER_GROUPS)) {
                responses.set(
                        index,
                        failed(
                                id,
                                allowed.test(id) ? Errors.INVALID_GROUP_ID : Errors.GROUP_AUTHORIZATION_FAILED,
                                null));
            } else {
                coordinator.read(
                        id,
                        shard -> {
                            G group = describe(shard, id);
                            return CoordinatorResult.respond(() -> responses.set(index, group));
                        },
                        error -> responses.set(index, failed(id, error, null)));
            }
        }
    }

    private void respond(RequestContext context, Q request, List<String> ids, List<G> groups) {
        List<G> visible = new ArrayList<>();
        for (int i = 0; i < ids.size(); i++) {
            String id = ids.get(i);
            G group = groups.get(i);
            visible.add(
                    GroupPermissions.mayDescribe(
                                    context, topics(group).distinct().toList())
                            ? withOperations(request, group, () -> context.authorizedOperations(ResourceType.GROUP, id))
                            : failed(
                                    id,
                                    Errors.TOPIC_AUTHORIZATION_FAILED,
                                    "The group has topics that you may not describe."));
        }
        context.respond(response(visible));
    }

    @Override
    public final ApiMessage errorResponse(Q request, short version, Errors error, String message) {
        return response(
                groupIds(request).stream().map(id -> failed(id, error, message)).toList());
    }
}
