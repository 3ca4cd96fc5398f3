package io.barnabas.feature.share.handler;

import io.barnabas.common.Uuid;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.DeleteShareGroupOffsetsRequestData;
import io.barnabas.common.message.DeleteShareGroupOffsetsResponseData;
import io.barnabas.common.message.DeleteShareGroupOffsetsResponseData.DeleteShareGroupOffsetsResponseTopic;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.feature.group.coordinator.GroupCoordinator;
import io.barnabas.feature.group.handler.GroupPermissions;
import io.barnabas.feature.group.rules.share.ShareOffsets;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.levels.ClusterFeature;
import io.barnabas.server.levels.ClusterFeatures;
import io.barnabas.server.metadata.MetadataCache;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Handles DeleteShareGroupOffsets 0 (KIP-932): a share group without members forgets topics. */
record DeleteShareGroupOffsetsHandler(GroupCoordinator coordinator, ClusterFeatures features, MetadataCache metadata)
        implements RequestHandler<DeleteShareGroupOffsetsRequestData> {
    @Override
    public ApiKeys apiKey() {
        return ApiKeys.DELETE_SHARE_GROUP_OFFSETS;
    }

    @Override
    public short maxVersion() {
        return 0;
    }

    @Override
    public void handle(RequestContext context, DeleteShareGroupOffsetsRequestData request) {
        features.throwIfOff(ClusterFeature.SHARE_GROUPS, context.clientId());
        GroupPermissions.require(context, AclOperation.DELETE, request.groupId());
        if (request.groupId().isBlank()) {
            throw new ApiException(Errors.INVALID_GROUP_ID);
        }
        List<String> names = request.topics().stream()
                .map(topic -> topic.topicName())
                .distinct()
                .toList();
        Predicate<String> readable =
                Permissions.allowed(context, AclOperation.READ, ResourceType.TOPIC, names, Function.identity());
        MetadataImage image = metadata.image();
        Set<Uuid> topicIds = names.stream().filter(readable).map(image::topicId).collect(Collectors.toSet());
        Consumer<ShareOffsets.Failures> done = failures -> {
            DeleteShareGroupOffsetsResponseData response = new DeleteShareGroupOffsetsResponseData();
            for (String name : names) {
                Errors error = readable.test(name)
                        ? failures.topics().get(image.topicId(name))
                        : Errors.TOPIC_AUTHORIZATION_FAILED;
                DeleteShareGroupOffsetsResponseTopic answer =
                        new DeleteShareGroupOffsetsResponseTopic().setTopicName(name);
                response.responses()
                        .add(
                                error == null
                                        ? answer.setTopicId(image.topicId(name))
                                        : answer.setErrorCode(error.code()).setErrorMessage(error.message()));
            }
            context.respond(response);
        };
        coordinator.decide(
                request.groupId(),
                (shard, decision) ->
                        shard.shares().offsets().delete(decision, request.groupId(), topicIds, done, context::fail),
                error -> context.fail(error.exception()));
    }

    @Override
    public ApiMessage errorResponse(
            DeleteShareGroupOffsetsRequestData request, short version, Errors error, String message) {
        return new DeleteShareGroupOffsetsResponseData()
                .setErrorCode(error.code())
                .setErrorMessage(message);
    }
}
