package io.barnabas.feature.group.handler;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.OffsetDeleteRequestData;
import io.barnabas.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import io.barnabas.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import io.barnabas.common.message.OffsetDeleteResponseData;
import io.barnabas.common.message.OffsetDeleteResponseData.OffsetDeleteResponsePartition;
import io.barnabas.common.message.OffsetDeleteResponseData.OffsetDeleteResponseTopic;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.feature.group.coordinator.GroupCoordinator;
import io.barnabas.feature.group.rules.common.GroupRequest;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.metadata.MetadataCache;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Handles OffsetDelete 0. Partitions that the cluster does not have get UNKNOWN_TOPIC_OR_PARTITION. */
public final class OffsetDeleteHandler implements RequestHandler<OffsetDeleteRequestData> {
    private final GroupCoordinator coordinator;
    private final MetadataCache metadataCache;

    /**
     * Creates the handler.
     *
     * @param metadataCache tells which partitions exist
     */
    public OffsetDeleteHandler(GroupCoordinator coordinator, MetadataCache metadataCache) {
        this.coordinator = coordinator;
        this.metadataCache = metadataCache;
    }

    @Override
    public ApiKeys apiKey() {
        return ApiKeys.OFFSET_DELETE;
    }

    @Override
    public short maxVersion() {
        return 0;
    }

    @Override
    public void handle(RequestContext context, OffsetDeleteRequestData request) {
        if (!context.authorize(AclOperation.DELETE, ResourceType.GROUP, request.groupId())) {
            context.respond(errorResponse(request, context.apiVersion(), Errors.GROUP_AUTHORIZATION_FAILED, null));
            return;
        }
        if (request.groupId().isEmpty()) {
            context.respond(errorResponse(request, context.apiVersion(), Errors.INVALID_GROUP_ID, null));
            return;
        }
        GroupRequest from = GroupHandler.requestOf(context, coordinator);
        MetadataImage image = metadataCache.image();
        Predicate<String> readable = Permissions.allowed(
                context, AclOperation.READ, ResourceType.TOPIC, request.topics(), OffsetDeleteRequestTopic::name);
        List<OffsetDeleteRequestTopic> known = new ArrayList<>();
        List<OffsetDeleteResponseTopic> unknown = new ArrayList<>();
        for (OffsetDeleteRequestTopic topic : request.topics()) {
            OffsetDeleteRequestTopic there = new OffsetDeleteRequestTopic().setName(topic.name());
            OffsetDeleteResponseTopic missing = new OffsetDeleteResponseTopic().setName(topic.name());
            Errors refusal = Permissions.whyLeftOut(topic.name(), readable);
            for (OffsetDeleteRequestPartition partition : topic.partitions()) {
                if (readable.test(topic.name()) && image.partition(topic.name(), partition.partitionIndex()) != null) {
                    there.partitions().add(partition);
                } else {
                    missing.partitions()
                            .add(new OffsetDeleteResponsePartition()
                                    .setPartitionIndex(partition.partitionIndex())
                                    .setErrorCode(refusal.code()));
                }
            }
            if (!there.partitions().isEmpty()) {
                known.add(there);
            }
            if (!missing.partitions().isEmpty()) {
                unknown.add(missing);
            }
        }
        request.setTopics(known);
        coordinator.run(
                request.groupId(),
                shard ->
                        shard.deleteOffsets(from, request, response -> context.respond(withUnknown(response, unknown))),
                error -> context.respond(errorResponse(request, context.apiVersion(), error, null)));
    }

    @Override
    public ApiMessage errorResponse(OffsetDeleteRequestData request, short version, Errors error, String message) {
        return new OffsetDeleteResponseData().setErrorCode(error.code());
    }

    private static OffsetDeleteResponseData withUnknown(
            OffsetDeleteResponseData response, List<OffsetDeleteResponseTopic> unknown) {
        if (response.errorCode() != Errors.NONE.code() || unknown.isEmpty()) {
            return response;
        }
        List<OffsetDeleteResponseTopic> topics = new ArrayList<>(response.topics());
        for (OffsetDeleteResponseTopic missing : unknown) {
            OffsetDeleteResponseTopic same = null;
            for (OffsetDeleteResponseTopic topic : topics) {
                same = topic.name().equals(missing.name()) ? topic : same;
            }
            if (same == null) {
                topics.add(missing);
            } else {
                List<OffsetDeleteResponsePartition> both = new ArrayList<>(same.partitions());
                both.addAll(missing.partitions());
                same.setPartitions(both);
            }
        }
        return response.setTopics(topics);
    }
}
