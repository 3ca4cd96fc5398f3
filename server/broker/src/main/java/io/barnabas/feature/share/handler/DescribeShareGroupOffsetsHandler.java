package io.barnabas.feature.share.handler;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.message.DescribeShareGroupOffsetsRequestData;
import io.barnabas.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import io.barnabas.common.message.DescribeShareGroupOffsetsResponseData;
import io.barnabas.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseGroup;
import io.barnabas.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponsePartition;
import io.barnabas.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseTopic;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.feature.share.coordinator.ShareProgress;
import io.barnabas.feature.share.coordinator.ShareProgress.Position;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.metadata.MetadataCache;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Handles DescribeShareGroupOffsets 0 to 1 (KIP-932; the lag is from KIP-1226). It works also while the feature is off, so that an operator
 * can still save the progress.
 */
record DescribeShareGroupOffsetsHandler(ShareProgress progress, MetadataCache metadata)
        implements RequestHandler<DescribeShareGroupOffsetsRequestData> {
    @Override
    public ApiKeys apiKey() {
        return ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS;
    }

    @Override
    public short maxVersion() {
        return 1;
    }

    @Override
    public void handle(RequestContext context, DescribeShareGroupOffsetsRequestData request) {
        // A group that is named again is answered only once, because its answer can be large.
        Map<String, DescribeShareGroupOffsetsRequestGroup> asked = new LinkedHashMap<>();
        request.groups().forEach(group -> asked.putIfAbsent(group.groupId(), group));
        Predicate<String> allowed = describable(context, ResourceType.GROUP, asked.keySet());
        Map<String, CompletableFuture<Map<TopicPartition, Position>>> reads = new LinkedHashMap<>();
        for (String groupId : asked.keySet()) {
            reads.put(
                    groupId,
                    allowed.test(groupId)
                            ? progress.of(groupId)
                            : CompletableFuture.failedFuture(Errors.GROUP_AUTHORIZATION_FAILED.exception()));
        }
        Futures.allSettled(reads.values())
                .thenRun(() -> context.authorizing(() -> {
                    DescribeShareGroupOffsetsResponseData response = new DescribeShareGroupOffsetsResponseData();
                    reads.forEach((groupId, read) -> {
                        Errors error = read.handle((positions, thrown) ->
                                        thrown == null ? Errors.NONE : Errors.forException(thrown))
                                .join();
                        response.groups()
                                .add(
                                        error == Errors.NONE
                                                ? describe(context, asked.get(groupId), read.join())
                                                : failed(groupId, error, error.message()));
                    });
                    context.respond(response);
                }));
    }

    private DescribeShareGroupOffsetsResponseGroup describe(
            RequestContext context,
            DescribeShareGroupOffsetsRequestGroup asked,
            Map<TopicPartition, Position> positions) {
        Map<String, Set<Integer>> topics = new LinkedHashMap<>();
        Function<String, Set<Integer>> indexes = name -> topics.computeIfAbsent(name, any -> new LinkedHashSet<>());
        if (asked.topics() == null) {
            positions.keySet().forEach(partition -> indexes.apply(partition.topic())
                    .add(partition.partition()));
        } else {
            asked.topics().forEach(topic -> indexes.apply(topic.topicName()).addAll(topic.partitions()));
        }
        Predicate<String> visible = describable(context, ResourceType.TOPIC, topics.keySet());
        DescribeShareGroupOffsetsResponseGroup group =
                new DescribeShareGroupOffsetsResponseGroup().setGroupId(asked.groupId());
        topics.forEach((name, partitions) -> {
            DescribeShareGroupOffsetsResponseTopic topic =
                    new DescribeShareGroupOffsetsResponseTopic().setTopicName(name);
            if (visible.test(name)) {
                partitions.forEach(index -> topic.partitions()
                        .add(describe(index, positions.getOrDefault(new TopicPartition(name, index), Position.NONE))));
                group.topics().add(topic.setTopicId(metadata.image().topicId(name)));
            } else if (asked.topics() != null) {
                partitions.forEach(index ->
                        topic.partitions().add(describe(index, Position.failed(Errors.TOPIC_AUTHORIZATION_FAILED))));
                group.topics().add(topic);
            }
        });
        return group;
    }

    /** A broker asks for a group's topics when a client sets the group's dead-letter topic. */
    private static Predicate<String> describable(RequestContext context, ResourceType type, Set<String> names) {
        return Permissions.isBroker(context, Permissions.BROKER_PRODUCE_ID)
                ? name -> true
                : Permissions.allowed(context, AclOperation.DESCRIBE, type, List.copyOf(names), Function.identity());
    }

    private static DescribeShareGroupOffsetsResponsePartition describe(int index, Position position) {
        return new DescribeShareGroupOffsetsResponsePartition()
                .setPartitionIndex(index)
                .setStartOffset(position.startOffset())
                .setLeaderEpoch(position.leaderEpoch())
                .setLag(position.lag())
                .setErrorCode(position.error().code())
                .setErrorMessage(
                        position.error() == Errors.NONE
                                ? null
                                : position.error().message());
    }

    private static DescribeShareGroupOffsetsResponseGroup failed(String groupId, Errors error, String message) {
        return new DescribeShareGroupOffsetsResponseGroup()
                .setGroupId(groupId)
                .setErrorCode(error.code())
                .setErrorMessage(message);
    }

    @Override
    public ApiMessage errorResponse(
            DescribeShareGroupOffsetsRequestData request, short version, Errors error, String message) {
        return new DescribeShareGroupOffsetsResponseData()
                .setGroups(request.groups().stream()
                        .map(group -> failed(group.groupId(), error, message))
                        .toList());
    }
}
