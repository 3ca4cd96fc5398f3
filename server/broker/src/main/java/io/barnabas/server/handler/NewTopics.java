package io.barnabas.server.handler;

import io.barnabas.common.InternalTopics;
import io.barnabas.common.config.ConfigKey;
import io.barnabas.coordination.TopicAdmin.NewTopic;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.RemoteLogMetadataConfig;
import io.barnabas.server.config.keys.OffsetsConfigs;
import io.barnabas.server.config.keys.ShareCoordinatorConfigs;
import io.barnabas.server.config.keys.TransactionConfigs;
import io.barnabas.storage.tier.MetadataRecords;
import java.util.Map;

/** The configuration of topics that the broker creates itself. */
public final class NewTopics {
    private static final int BROKER_DEFAULT = -1;

    private NewTopics() {}

    /** The configuration of a topic that is created automatically (auto.create.topics.enable). */
    public static NewTopic creation(String topic, KafkaConfig config) {
        return switch (topic) {
            case InternalTopics.GROUP_METADATA ->
                new NewTopic(
                        topic,
                        config.get(OffsetsConfigs.OFFSETS_TOPIC_NUM_PARTITIONS),
                        config.get(OffsetsConfigs.OFFSETS_TOPIC_REPLICATION_FACTOR),
                        Map.of(),
                        Map.of(
                                "cleanup.policy", "compact",
                                "compression.type", "producer",
                                "segment.bytes",
                                        config.get(OffsetsConfigs.OFFSETS_TOPIC_SEGMENT_BYTES)
                                                .toString()));
            case InternalTopics.TRANSACTION_STATE ->
                new NewTopic(
                        topic,
                        config.get(TransactionConfigs.TRANSACTION_STATE_LOG_NUM_PARTITIONS),
                        config.get(TransactionConfigs.TRANSACTION_STATE_LOG_REPLICATION_FACTOR),
                        Map.of(),
                        Map.of(
                                "cleanup.policy", "compact",
                                "compression.type", "uncompressed",
                                "min.insync.replicas",
                                        config.get(TransactionConfigs.TRANSACTION_STATE_LOG_MIN_ISR)
                                                .toString(),
                                "segment.bytes",
                                        config.get(TransactionConfigs.TRANSACTION_STATE_LOG_SEGMENT_BYTES)
                                                .toString(),
                                "unclean.leader.election.enable", "false"));
            case InternalTopics.SHARE_GROUP_STATE -> shareGroupState(config);
            case MetadataRecords.TOPIC -> remoteLogMetadata(config);
            default -> new NewTopic(topic, BROKER_DEFAULT, (short) BROKER_DEFAULT, Map.of(), Map.of());
        };
    }

    /**
     * Returns the configuration of {@code __remote_log_metadata}. A record of it is the only way to a remote segment, so no default of the
     * broker may let it be lost.
     */
    private static NewTopic remoteLogMetadata(KafkaConfig config) {
        RemoteLogMetadataConfig topic = RemoteLogMetadataConfig.of(config);
        int minIsr = topic.replicas() >= 3 ? 2 : Math.min(topic.replicas(), config.minInsyncReplicas());
        return new NewTopic(
                MetadataRecords.TOPIC,
                topic.partitions(),
                topic.replicas(),
                Map.of(),
                Map.of(
                        "cleanup.policy", "delete",
                        "flush.messages", "1",
                        "min.insync.replicas", Integer.toString(minIsr),
                        "remote.storage.enable", "false",
                        "retention.bytes", "-1",
                        "retention.ms", Long.toString(topic.retentionMs()),
                        "unclean.leader.election.enable", "false"));
    }

    /**
     * Returns the setting that decides the replication factor of {@code __share_group_state}. With that of the offsets as the default, a
     * single broker needs no further setting.
     */
    public static ConfigKey<Short> shareReplicationFactorKey(KafkaConfig config) {
        return config.isSet(ShareCoordinatorConfigs.STATE_TOPIC_REPLICATION_FACTOR)
                ? ShareCoordinatorConfigs.STATE_TOPIC_REPLICATION_FACTOR
                : OffsetsConfigs.OFFSETS_TOPIC_REPLICATION_FACTOR;
    }

    /**
     * Returns the configuration of {@code __share_group_state}. It is not compacted, because its updates are differences. The coordinator
     * deletes the old records.
     */
    private static NewTopic shareGroupState(KafkaConfig config) {
        short replicas = config.get(shareReplicationFactorKey(config));
        int minIsr = Math.min(replicas, config.get(ShareCoordinatorConfigs.STATE_TOPIC_MIN_ISR));
        return new NewTopic(
                InternalTopics.SHARE_GROUP_STATE,
                config.get(ShareCoordinatorConfigs.STATE_TOPIC_NUM_PARTITIONS),
                replicas,
                Map.of(),
                Map.of(
                        "cleanup.policy", "delete",
                        "compression.type", "producer",
                        "min.insync.replicas", Integer.toString(minIsr),
                        "retention.ms", "-1",
                        "segment.bytes",
                                config.get(ShareCoordinatorConfigs.STATE_TOPIC_SEGMENT_BYTES)
                                        .toString()));
    }
}
