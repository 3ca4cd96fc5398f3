package io.barnabas.feature.group.handler;

import static io.barnabas.server.handler.ErrorResponses.forEach;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.OffsetCommitRequestData;
import io.barnabas.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import io.barnabas.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import io.barnabas.common.message.OffsetCommitResponseData;
import io.barnabas.common.message.OffsetCommitResponseData.OffsetCommitResponsePartition;
import io.barnabas.common.message.OffsetCommitResponseData.OffsetCommitResponseTopic;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.CoordinatorResult;
import io.barnabas.feature.group.coordinator.GroupCoordinator;
import io.barnabas.feature.group.rules.common.GroupRequest;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.metadata.MetadataCache;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Handles OffsetCommit 0 to 9. Partitions that the cluster does not have get UNKNOWN_TOPIC_OR_PARTITION and are not committed. Version 0
 * goes to ZooKeeper.
 */
public final class OffsetCommitHandler implements RequestHandler<OffsetCommitRequestData> {
    private final GroupCoordinator coordinator;
    private final MetadataCache metadataCache;
    private final ConsumerOffsetsInStore inStore;

    /**
     * Creates the handler.
     *
     * @param metadataCache tells which partitions exist
     */
    OffsetCommitHandler(GroupCoordinator coordinator, MetadataCache metadataCache, ConsumerOffsetsInStore inStore) {
        this.coordinator = coordinator;
        this.metadataCache = metadataCache;
        this.inStore = inStore;
    }

    @Override
    public ApiKeys apiKey() {
        return ApiKeys.OFFSET_COMMIT;
    }

    @Override
    public short maxVersion() {
        return 9;
    }

    @Override
    public void handle(RequestContext context, OffsetCommitRequestData request) {
        if (!context.authorize(AclOperation.READ, ResourceType.GROUP, request.groupId())) {
            context.respond(failed(request, Errors.GROUP_AUTHORIZATION_FAILED));
            return;
        }
        Predicate<String> readable = Permissions.allowed(
                context, AclOperation.READ, ResourceType.TOPIC, request.topics(), OffsetCommitRequestTopic::name);
        if (context.apiVersion() == 0) {
            inStore.commit(context, request, readable);
            return;
        }
        GroupRequest from = GroupHandler.requestOf(context, coordinator);
        List<OffsetCommitRequestTopic> asked = request.topics();
        boolean complete = isComplete(asked, readable);
        if (!complete) {
            request.setTopics(possible(asked, readable));
        }
        Consumer<OffsetCommitResponseData> reply =
                response -> context.respond(complete ? response : withRefused(response, asked, readable));
        if (request.topics().isEmpty()) {
            reply.accept(new OffsetCommitResponseData());
            return;
        }
        coordinator.run(
                request.groupId(),
                shard -> shard.admitCommit(request, context.connectionNumber())
                        ? shard.commitOffsets(from, request, reply)
                        // After an error, a client that still uses the connection could retry on it for ever.
                        : CoordinatorResult.respond(() ->
                                context.closeConnection("its member has committed higher offsets on a newer one")),
                error -> reply.accept(failed(request, error)));
    }

    @Override
    public ApiMessage errorResponse(OffsetCommitRequestData request, short version, Errors error, String message) {
        return failed(request, error);
    }

    private static OffsetCommitResponseData failed(OffsetCommitRequestData request, Errors error) {
        return new OffsetCommitResponseData()
                .setTopics(forEach(request.topics(), topic -> new OffsetCommitResponseData.OffsetCommitResponseTopic()
                        .setName(topic.name())
                        .setPartitions(forEach(
                                topic.partitions(),
                                partition -> new OffsetCommitResponseData.OffsetCommitResponsePartition()
                                        .setPartitionIndex(partition.partitionIndex())
                                        .setErrorCode(error.code())))));
    }

    /** Whether all partitions exist and the client may read them. */
    private boolean isComplete(List<OffsetCommitRequestTopic> topics, Predicate<String> readable) {
        MetadataImage image = metadataCache.image();
        for (int i = 0; i < topics.size(); i++) {
            OffsetCommitRequestTopic topic = topics.get(i);
            if (!readable.test(topic.name())) {
                return false;
            }
            for (int j = 0; j < topic.partitions().size(); j++) {
                if (image.partition(topic.name(), topic.partitions().get(j).partitionIndex()) == null) {
                    return false;
                }
            }
        }
        return true;
    }

    /** The partitions that exist and that the client may read. The request's own lists stay as they are. */
    private List<OffsetCommitRequestTopic> possible(List<OffsetCommitRequestTopic> topics, Predicate<String> readable) {
        MetadataImage image = metadataCache.image();
        List<OffsetCommitRequestTopic> possible = new ArrayList<>();
        for (OffsetCommitRequestTopic topic : topics) {
            List<OffsetCommitRequestPartition> partitions = new ArrayList<>();
            for (OffsetCommitRequestPartition partition : topic.partitions()) {
                if (readable.test(topic.name()) && image.partition(topic.name(), partition.partitionIndex()) != null) {
                    partitions.add(partition);
                }
            }
            if (!partitions.isEmpty()) {
                possible.add(
                        new OffsetCommitRequestTopic().setName(topic.name()).setPartitions(partitions));
            }
        }
        return possible;
    }

    /** The response in the order of the request, with what was left out of it. */
    private static OffsetCommitResponseData withRefused(
            OffsetCommitResponseData response, List<OffsetCommitRequestTopic> asked, Predicate<String> readable) {
        // A request may name a partition twice, with different results.
        Map<TopicPartition, Queue<OffsetCommitResponsePartition>> responses = new HashMap<>();
        for (OffsetCommitResponseTopic topic : response.topics()) {
            for (OffsetCommitResponsePartition partition : topic.partitions()) {
                responses
                        .computeIfAbsent(
                                new TopicPartition(topic.name(), partition.partitionIndex()),
                                key -> new ArrayDeque<>(1))
                        .add(partition);
            }
        }
        List<OffsetCommitResponseTopic> topics = new ArrayList<>(asked.size());
        for (OffsetCommitRequestTopic topic : asked) {
            Errors refusal = Permissions.whyLeftOut(topic.name(), readable);
            List<OffsetCommitResponsePartition> partitions =
                    new ArrayList<>(topic.partitions().size());
            for (OffsetCommitRequestPartition partition : topic.partitions()) {
                int index = partition.partitionIndex();
                var results = responses.get(new TopicPartition(topic.name(), index));
                partitions.add(results == null || results.isEmpty() ? refused(index, refusal) : results.remove());
            }
            topics.add(new OffsetCommitResponseTopic().setName(topic.name()).setPartitions(partitions));
        }
        return new OffsetCommitResponseData()
                .setThrottleTimeMs(response.throttleTimeMs())
                .setTopics(topics);
    }

    private static OffsetCommitResponsePartition refused(int partition, Errors error) {
        return new OffsetCommitResponsePartition().setPartitionIndex(partition).setErrorCode(error.code());
    }
}
