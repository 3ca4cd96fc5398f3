package io.barnabas.feature.share.coordinator;

import io.barnabas.common.InternalTopics;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.CompressionType;
import io.barnabas.coordinator.common.GroupPartitioner;
import io.barnabas.feature.group.rules.modern.ShareKey;
import io.barnabas.feature.share.rules.state.ShareConfig;
import io.barnabas.feature.share.rules.state.ShareOperation;
import io.barnabas.feature.share.rules.state.ShareOutcome;
import io.barnabas.feature.share.rules.state.ShareRecords;
import io.barnabas.feature.share.rules.state.ShareShard;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.TopicImage;
import io.barnabas.partition.Partition;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.keys.ShareCoordinatorConfigs;
import io.barnabas.server.coordinator.runtime.CoordinatorShards;
import io.barnabas.server.coordinator.runtime.RecordSerde;
import io.barnabas.server.coordinator.runtime.ShardMeters;
import io.barnabas.server.coordinator.runtime.ShardSettings;
import io.barnabas.server.coordinator.runtime.ShardThreads;
import io.barnabas.server.metadata.MetadataCache;
import io.barnabas.server.replica.ReplicaManager;
import java.util.Map;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores the share partitions whose partition of {@code __share_group_state} this broker leads. It never blocks. */
public final class ShareCoordinator {
    private static final Logger LOG = LoggerFactory.getLogger(ShareCoordinator.class);
    private static final int FOLLOWERS_TIMEOUT_MS = 30_000;

    private final MetadataCache metadataCache;
    private final ReplicaManager replicaManager;
    private final ShardThreads threads;
    private final CoordinatorShards<ShareShard> shards;

    /**
     * Creates the coordinator, which follows the replica manager's partitions at once.
     *
     * @param metrics gets the values of {@code share-coordinator-metrics}
     */
    public ShareCoordinator(
            KafkaConfig config,
            MetadataCache metadataCache,
            ReplicaManager replicaManager,
            ShardThreads threads,
            Metrics metrics) {
        this.metadataCache = metadataCache;
        this.replicaManager = replicaManager;
        this.threads = threads;
        this.shards = new CoordinatorShards<>(
                (partition, epoch, timer) ->
                        new ShareShard(shardConfig(config), timer, this::isUnknown, offset -> prune(partition, offset)),
                new RecordSerde(ShareRecords::newKey, ShareRecords::newValue),
                new ShardSettings<>(
                        new ShareLoadReporter(),
                        Compression.of(CompressionType.NONE),
                        Partition.ACKS_ALL,
                        config.get(ShareCoordinatorConfigs.WRITE_TIMEOUT_MS),
                        config.get(ShareCoordinatorConfigs.LOAD_BUFFER_SIZE),
                        ShardMeters.register(metrics, "share-coordinator-metrics", Map.of(), records -> {})),
                threads);
        replicaManager.addPartitionListener(InternalTopics.SHARE_GROUP_STATE, shards);
    }

    private static ShareConfig shardConfig(KafkaConfig config) {
        return new ShareConfig(
                config.get(ShareCoordinatorConfigs.UPDATE_RECORDS_PER_SNAPSHOT),
                config.get(ShareCoordinatorConfigs.COLD_PARTITION_SNAPSHOT_INTERVAL_MS),
                config.get(ShareCoordinatorConfigs.STATE_TOPIC_PRUNE_INTERVAL_MS));
    }

    /**
     * Whether the metadata has the cluster's topics, and this id is not among them. A broker that starts can lead partitions before it
     * knows the topics.
     */
    private boolean isUnknown(Uuid topicId) {
        MetadataImage image = metadataCache.image();
        return image.topic(InternalTopics.SHARE_GROUP_STATE) != null && image.topicName(topicId) == null;
    }

    /** Deletes the records below an offset. After a failure, the next cleanup tries again. */
    private void prune(TopicPartition partition, long offset) {
        replicaManager.deleteRecords(
                partition, offset, FOLLOWERS_TIMEOUT_MS, threads.timers(), (lowWatermark, error) -> {
                    if (error == Errors.POLICY_VIOLATION) {
                        LOG.error(
                                "Cannot prune {}. Set cleanup.policy=delete: compaction destroys its state", partition);
                    }
                });
    }

    /** The partition of {@code __share_group_state} that has the key, as Kafka chooses it. */
    static int partitionFor(ShareKey key, TopicImage stateTopic) {
        return GroupPartitioner.partitionFor(key.toString(), stateTopic.indexLimit());
    }

    /**
     * Runs an operation in the shard of its key.
     *
     * @param reply called once, on any thread; with NOT_COORDINATOR if the shard is not here
     */
    public void run(ShareOperation operation, Consumer<ShareOutcome> reply) {
        TopicImage topic = metadataCache.image().topic(InternalTopics.SHARE_GROUP_STATE);
        if (topic == null || topic.partitionCount() == 0) {
            reply.accept(new ShareOutcome(Errors.NOT_COORDINATOR));
        } else {
            run(partitionFor(operation.key(), topic), operation, reply);
        }
    }

    void run(int partition, ShareOperation operation, Consumer<ShareOutcome> reply) {
        shards.run(
                partition,
                shard -> shard.apply(operation, threads.time().milliseconds(), reply),
                error -> reply.accept(new ShareOutcome(error)));
    }

    /** Fails all waiting operations and accepts no new ones. Call before the logs are closed. */
    public void shutdown() {
        shards.close();
    }
}
