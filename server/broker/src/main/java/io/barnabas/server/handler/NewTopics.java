package io.barnabas.server.handler;

import io.barnabas.common.InternalTopics;
import io.barnabas.coordination.TopicAdmin.NewTopic;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.keys.OffsetsConfigs;
import io.barnabas.server.config.keys.TransactionConfigs;
import java.util.Map;

/** The configuration of topics that the broker creates itself. */
final class NewTopics {
    private static final int BROKER_DEFAULT = -1;

    private NewTopics() {}

    /** The configuration of a topic that is created automatically (auto.create.topics.enable). */
    static NewTopic creation(String topic, KafkaConfig config) {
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
            default -> new NewTopic(topic, BROKER_DEFAULT, (short) BROKER_DEFAULT, Map.of(), Map.of());
        };
    }
}
