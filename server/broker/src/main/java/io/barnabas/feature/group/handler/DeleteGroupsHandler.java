package io.barnabas.feature.group.handler;

import static io.barnabas.server.handler.ErrorResponses.forEach;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.DeleteGroupsRequestData;
import io.barnabas.common.message.DeleteGroupsResponseData;
import io.barnabas.common.message.DeleteGroupsResponseData.DeletableGroupResult;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.feature.group.coordinator.GroupCoordinator;
import io.barnabas.feature.group.rules.common.GroupRequest;
import io.barnabas.server.coordinator.runtime.ShardResponses;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/** Handles DeleteGroups 0 to 2, each group by its own shard. */
public final class DeleteGroupsHandler implements RequestHandler<DeleteGroupsRequestData> {
    private final GroupCoordinator coordinator;

    public DeleteGroupsHandler(GroupCoordinator coordinator) {
        this.coordinator = coordinator;
    }

    @Override
    public ApiKeys apiKey() {
        return ApiKeys.DELETE_GROUPS;
    }

    @Override
    public short maxVersion() {
        return 2;
    }

    @Override
    public void handle(RequestContext context, DeleteGroupsRequestData request) {
        GroupRequest from = GroupHandler.requestOf(context, coordinator);
        // A group that is named twice is deleted once and has one result.
        List<String> ids = new ArrayList<>(new LinkedHashSet<>(request.groupsNames()));
        ShardResponses<DeletableGroupResult> responses = new ShardResponses<>(
                ids.size(), answers -> context.respond(new DeleteGroupsResponseData().setResults(answers)));
        Predicate<String> allowed =
                Permissions.allowed(context, AclOperation.DELETE, ResourceType.GROUP, ids, Function.identity());
        for (int i = 0; i < ids.size(); i++) {
            int index = i;
            String id = ids.get(i);
            if (!allowed.test(id)) {
                responses.set(index, failed(id, Errors.GROUP_AUTHORIZATION_FAILED));
                continue;
            }
            coordinator.run(
                    id,
                    shard -> shard.deleteGroup(from, id, result -> responses.set(index, result)),
                    error -> responses.set(index, failed(id, error)));
        }
    }

    @Override
    public ApiMessage errorResponse(DeleteGroupsRequestData request, short version, Errors error, String message) {
        return new DeleteGroupsResponseData().setResults(forEach(request.groupsNames(), id -> failed(id, error)));
    }

    /** A group that cannot be deleted. */
    private static DeleteGroupsResponseData.DeletableGroupResult failed(String groupId, Errors error) {
        return new DeleteGroupsResponseData.DeletableGroupResult()
                .setGroupId(groupId)
                .setErrorCode(error.code());
    }
}
