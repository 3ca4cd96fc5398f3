package io.barnabas.feature.share.handler;

import io.barnabas.common.Uuid;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.AlterShareGroupOffsetsRequestData;
import io.barnabas.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestPartition;
import io.barnabas.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestTopic;
import io.barnabas.common.message.AlterShareGroupOffsetsResponseData;
import io.barnabas.common.message.AlterShareGroupOffsetsResponseData.AlterShareGroupOffsetsResponsePartition;
import io.barnabas.common.message.AlterShareGroupOffsetsResponseData.AlterShareGroupOffsetsResponseTopic;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.PartitionId;
import io.barnabas.feature.group.coordinator.GroupCoordinator;
import io.barnabas.feature.group.handler.GroupPermissions;
import io.barnabas.feature.share.rules.state.ShareState;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.levels.ClusterFeature;
import io.barnabas.server.levels.ClusterFeatures;
import io.barnabas.server.metadata.MetadataCache;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Handles AlterShareGroupOffsets 0 (KIP-932): sets the start offsets of a share group without members, and forgets its deliveries. */
record AlterShareGroupOffsetsHandler(GroupCoordinator coordinator, ClusterFeatures features, MetadataCache metadata)
        implements RequestHandler<AlterShareGroupOffsetsRequestData> {
    @Override
    public ApiKeys apiKey() {
        return ApiKeys.ALTER_SHARE_GROUP_OFFSETS;
    }

    @Override
    public short maxVersion() {
        return 0;
    }

    @Override
    public void handle(RequestContext context, AlterShareGroupOffsetsRequestData request) {
        features.throwIfOff(ClusterFeature.SHARE_GROUPS, context.clientId());
        GroupPermissions.require(context, AclOperation.READ, request.groupId());
        if (request.groupId().isBlank()) {
            throw new ApiException(Errors.INVALID_GROUP_ID);
        }
        Predicate<String> readable = Permissions.allowed(
                context,
                AclOperation.READ,
                ResourceType.TOPIC,
                request.topics(),
                AlterShareGroupOffsetsRequestTopic::topicName);
        MetadataImage image = metadata.image();
        Map<PartitionId, Long> offsets = new TreeMap<>();
        AlterShareGroupOffsetsResponseData response = new AlterShareGroupOffsetsResponseData();
        for (AlterShareGroupOffsetsRequestTopic topic : request.topics()) {
            String name = topic.topicName();
            Uuid topicId = readable.test(name) ? image.topicId(name) : Uuid.ZERO_UUID;
            AlterShareGroupOffsetsResponseTopic answer =
                    new AlterShareGroupOffsetsResponseTopic().setTopicName(name).setTopicId(topicId);
            for (AlterShareGroupOffsetsRequestPartition partition : topic.partitions()) {
                int index = partition.partitionIndex();
                Errors error = Errors.NONE;
                if (topicId.equals(Uuid.ZERO_UUID) || image.partition(name, index) == null) {
                    error = Permissions.whyLeftOut(name, readable);
                } else if (partition.startOffset() < ShareState.NOT_STARTED) {
                    error = Errors.OFFSET_OUT_OF_RANGE;
                } else {
                    offsets.put(new PartitionId(topicId, index), partition.startOffset());
                }
                answer.partitions()
                        .add(with(error, new AlterShareGroupOffsetsResponsePartition().setPartitionIndex(index)));
            }
            response.responses().add(answer);
        }
        // As in Apache Kafka, one known topic creates the group, even without a known partition.
        boolean creates =
                response.responses().stream().anyMatch(topic -> !topic.topicId().equals(Uuid.ZERO_UUID));
        coordinator.decide(
                request.groupId(),
                (shard, decision) -> shard.shares()
                        .offsets()
                        .reset(
                                decision,
                                request.groupId(),
                                offsets,
                                creates,
                                failures -> context.respond(with(failures.partitions(), response)),
                                context::fail),
                error -> context.fail(error.exception()));
    }

    private static AlterShareGroupOffsetsResponseData with(
            Map<PartitionId, Errors> failures, AlterShareGroupOffsetsResponseData response) {
        for (AlterShareGroupOffsetsResponseTopic topic : response.responses()) {
            for (AlterShareGroupOffsetsResponsePartition partition : topic.partitions()) {
                with(
                        failures.getOrDefault(
                                new PartitionId(topic.topicId(), partition.partitionIndex()), Errors.NONE),
                        partition);
            }
        }
        return response;
    }

    private static AlterShareGroupOffsetsResponsePartition with(
            Errors error, AlterShareGroupOffsetsResponsePartition partition) {
        return error == Errors.NONE
                ? partition
                : partition.setErrorCode(error.code()).setErrorMessage(error.message());
    }

    @Override
    public ApiMessage errorResponse(
            AlterShareGroupOffsetsRequestData request, short version, Errors error, String message) {
        return new AlterShareGroupOffsetsResponseData()
                .setErrorCode(error.code())
                .setErrorMessage(message);
    }
}
