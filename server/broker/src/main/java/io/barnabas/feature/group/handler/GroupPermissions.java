package io.barnabas.feature.group.handler;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.RequestContext;
import java.util.List;
import java.util.function.Function;

/** The permissions that the APIs of Kafka 4's groups have in common. */
public final class GroupPermissions {
    private GroupPermissions() {}

    /**
     * Checks that the client may read the group and describe the subscribed topics. A member's assignment shows the ids and partitions of
     * its topics.
     *
     * @param topics null if the subscription has not changed
     * @throws ApiException GROUP_AUTHORIZATION_FAILED or TOPIC_AUTHORIZATION_FAILED
     */
    public static void requireForHeartbeat(RequestContext context, String groupId, List<String> topics) {
        require(context, AclOperation.READ, groupId);
        if (topics != null && !mayDescribe(context, topics)) {
            throw new ApiException(Errors.TOPIC_AUTHORIZATION_FAILED);
        }
    }

    /**
     * Checks that the client is allowed an operation on a group.
     *
     * @throws ApiException GROUP_AUTHORIZATION_FAILED
     */
    public static void require(RequestContext context, AclOperation operation, String groupId) {
        if (!context.authorize(operation, ResourceType.GROUP, groupId)) {
            throw new ApiException(Errors.GROUP_AUTHORIZATION_FAILED);
        }
    }

    static boolean mayDescribe(RequestContext context, List<String> topics) {
        return topics.stream()
                .allMatch(Permissions.allowed(
                        context, AclOperation.DESCRIBE, ResourceType.TOPIC, topics, Function.identity()));
    }
}
