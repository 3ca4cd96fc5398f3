package io.barnabas.feature.group.handler;

import static io.barnabas.server.handler.ErrorResponses.forEach;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.DescribeGroupsRequestData;
import io.barnabas.common.message.DescribeGroupsResponseData;
import io.barnabas.common.message.DescribeGroupsResponseData.DescribedGroup;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.feature.group.coordinator.GroupCoordinator;
import io.barnabas.feature.group.rules.common.GroupRequest;
import io.barnabas.server.coordinator.runtime.ShardResponses;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import java.util.List;

/** Handles DescribeGroups 0 to 5, each group by its own shard. */
public final class DescribeGroupsHandler implements RequestHandler<DescribeGroupsRequestData> {
    /** The operations on settings, which the response omits. This API responds as in Kafka 3.9, whose groups have no settings. */
    private static final int SETTINGS = AclOperation.DESCRIBE_CONFIGS.bit() | AclOperation.ALTER_CONFIGS.bit();

    private final GroupCoordinator coordinator;

    public DescribeGroupsHandler(GroupCoordinator coordinator) {
        this.coordinator = coordinator;
    }

    @Override
    public ApiKeys apiKey() {
        return ApiKeys.DESCRIBE_GROUPS;
    }

    @Override
    public short maxVersion() {
        return 5;
    }

    @Override
    public void handle(RequestContext context, DescribeGroupsRequestData request) {
        GroupRequest from = GroupHandler.requestOf(context, coordinator);
        // A group that is named many times is described once.
        List<String> ids = request.groups().stream().distinct().toList();
        ShardResponses<DescribedGroup> responses = new ShardResponses<>(
                ids.size(), answers -> context.respond(new DescribeGroupsResponseData().setGroups(answers)));
        for (int i = 0; i < ids.size(); i++) {
            int index = i;
            String id = ids.get(i);
            if (!context.authorize(AclOperation.DESCRIBE, ResourceType.GROUP, id)) {
                responses.set(index, failed(id, Errors.GROUP_AUTHORIZATION_FAILED));
                continue;
            }
            boolean withOperations = request.includeAuthorizedOperations();
            int operations = withOperations ? context.authorizedOperations(ResourceType.GROUP, id) & ~SETTINGS : 0;
            coordinator.read(
                    id,
                    shard -> shard.describeGroup(from, id, group -> {
                        if (withOperations && group.errorCode() == Errors.NONE.code()) {
                            group.setAuthorizedOperations(operations);
                        }
                        responses.set(index, group);
                    }),
                    error -> responses.set(index, failed(id, error)));
        }
    }

    @Override
    public ApiMessage errorResponse(DescribeGroupsRequestData request, short version, Errors error, String message) {
        return new DescribeGroupsResponseData().setGroups(forEach(request.groups(), id -> failed(id, error)));
    }

    /** A group that cannot be described. */
    private static DescribeGroupsResponseData.DescribedGroup failed(String groupId, Errors error) {
        return new DescribeGroupsResponseData.DescribedGroup()
                .setGroupId(groupId)
                .setErrorCode(error.code());
    }
}
