package io.barnabas.feature.group.handler;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.ListGroupsRequestData;
import io.barnabas.common.message.ListGroupsResponseData;
import io.barnabas.common.message.ListGroupsResponseData.ListedGroup;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.feature.group.coordinator.GroupCoordinator;
import io.barnabas.feature.group.rules.common.GroupRequest;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import java.util.ArrayList;
import java.util.List;

/** Handles ListGroups 0 to 5: the groups of all shards of this broker. */
public final class ListGroupsHandler implements RequestHandler<ListGroupsRequestData> {
    private final GroupCoordinator coordinator;

    public ListGroupsHandler(GroupCoordinator coordinator) {
        this.coordinator = coordinator;
    }

    @Override
    public ApiKeys apiKey() {
        return ApiKeys.LIST_GROUPS;
    }

    @Override
    public short maxVersion() {
        return 5;
    }

    @Override
    public void handle(RequestContext context, ListGroupsRequestData request) {
        GroupRequest from = GroupHandler.requestOf(context, coordinator);
        coordinator.<List<ListedGroup>>runAll(
                (shard, reply) -> shard.listGroups(from, request, reply),
                (error, answers) -> context.authorizing(() -> {
                    List<ListedGroup> groups = new ArrayList<>();
                    for (List<ListedGroup> answer : answers) {
                        if (answer != null) {
                            groups.addAll(answer);
                        }
                    }
                    if (!Permissions.isClusterAllowed(context, AclOperation.DESCRIBE)) {
                        groups.removeIf(group ->
                                !context.isAllowed(AclOperation.DESCRIBE, ResourceType.GROUP, group.groupId()));
                    }
                    context.respond(new ListGroupsResponseData()
                            .setErrorCode(error.code())
                            .setGroups(groups));
                }));
    }

    @Override
    public ApiMessage errorResponse(ListGroupsRequestData request, short version, Errors error, String message) {
        return new ListGroupsResponseData().setErrorCode(error.code());
    }
}
