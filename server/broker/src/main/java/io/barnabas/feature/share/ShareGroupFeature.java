package io.barnabas.feature.share;

import io.barnabas.common.InternalTopics;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.DescribeShareGroupOffsetsRequestData;
import io.barnabas.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import io.barnabas.common.message.DescribeShareGroupOffsetsResponseData;
import io.barnabas.feature.Feature;
import io.barnabas.feature.FeatureContext;
import io.barnabas.feature.group.coordinator.GroupCoordinator;
import io.barnabas.feature.share.coordinator.ShareProgress;
import io.barnabas.feature.share.deadletter.DeadLetterPermissions;
import io.barnabas.feature.share.handler.ShareGroupHandlers;
import io.barnabas.feature.share.rules.state.ShareStateStore;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.server.handler.ApiServices;
import io.barnabas.server.handler.ConfigCheck;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.levels.ClusterFeatures;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.server.metadata.MetadataCache;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The APIs for the members and the offsets of share groups, which the group coordinator serves. */
public final class ShareGroupFeature implements Feature {
    private final ClusterFeatures levels;
    private final GroupCoordinator groups;
    private final BrokerClient leaders;
    private final ShareProgress progress;
    private final MetadataCache metadata;
    private final BrokerClient coordinators;

    public ShareGroupFeature(
            FeatureContext context, ClusterFeatures levels, GroupCoordinator groups, ShareStateStore states) {
        this.levels = levels;
        this.groups = groups;
        this.leaders = context.brokerClient(Permissions.BROKER_LIST_OFFSETS_ID);
        this.metadata = context.metadataCache();
        this.coordinators = context.brokerClient(Permissions.BROKER_PRODUCE_ID);
        this.progress = new ShareProgress(
                context.brokerId(), groups, states, context.replicaManager(), leaders, context.metadataCache());
    }

    @Override
    public List<RequestHandler<?>> handlers(ApiServices services) {
        return ShareGroupHandlers.of(services.metadataCache(), groups, levels, progress);
    }

    @Override
    public List<ConfigCheck> configChecks() {
        return List.of(new DeadLetterPermissions(this::topicsOf));
    }

    /** Asks a group's coordinator for the topics in which the group has progress. There are none if the coordinator cannot tell. */
    private CompletableFuture<List<String>> topicsOf(String groupId) {
        MetadataImage image = metadata.image();
        PartitionImage partition = image.topic(InternalTopics.GROUP_METADATA) == null
                ? null
                : image.partition(new TopicPartition(InternalTopics.GROUP_METADATA, groups.partitionFor(groupId)));
        if (partition == null) {
            return CompletableFuture.completedFuture(List.of());
        }
        var request = new DescribeShareGroupOffsetsRequestData()
                .setGroups(List.of(new DescribeShareGroupOffsetsRequestGroup()
                        .setGroupId(groupId)
                        .setTopics(null)));
        return coordinators
                .<DescribeShareGroupOffsetsResponseData>sendInVersion(partition.leader(), request, (short) 0)
                .thenApply(response -> response.groups().stream()
                        .flatMap(group -> group.topics().stream())
                        .map(topic -> topic.topicName())
                        .toList())
                .exceptionally(unavailable -> List.of());
    }

    @Override
    public void stop() {
        coordinators.close();
        leaders.close();
    }

    public ShareProgress progress() {
        return progress;
    }
}
