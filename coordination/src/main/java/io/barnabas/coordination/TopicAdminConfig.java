package io.barnabas.coordination;

import java.util.Objects;

/**
 * The broker configuration that topic administration needs.
 *
 * @param defaultNumPartitions num.partitions
 * @param defaultReplicationFactor default.replication.factor
 * @param topicIds whether new topics get ids (inter.broker.protocol.version 2.8 and newer)
 * @param validator checks overrides of topic configuration
 */
public record TopicAdminConfig(
        int defaultNumPartitions,
        short defaultReplicationFactor,
        boolean topicIds,
        TopicAdmin.TopicConfigValidator validator) {

    public TopicAdminConfig {
        Objects.requireNonNull(validator, "validator");
    }
}
