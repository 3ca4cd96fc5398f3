package io.barnabas.feature.share.deadletter;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordination.ConfigStore;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.TopicNames;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.keys.DeadLetterConfigs;
import io.barnabas.server.handler.ConfigCheck;
import io.barnabas.server.levels.ClusterFeature;
import io.barnabas.server.levels.FeatureLevels;
import io.barnabas.server.metadata.MetadataCache;
import io.barnabas.storage.log.LogConfig;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Decides whether a topic can take the dead letters of a group. The broker writes them with its own permissions. So the topic must
 * consent, or every client that may alter a group could write to every topic.
 */
public final class DeadLetterTopics implements ConfigCheck {
    /** The level of {@code share.version} that has dead letters. */
    private static final int FEATURE_LEVEL = 2;

    /** The largest batch, whatever the topic accepts. It bounds the memory of a write. */
    private static final int MAX_BATCH_BYTES = 8 * 1024 * 1024;

    private final Supplier<KafkaConfig> config;
    private final MetadataCache metadata;
    private final ConfigStore store;

    /**
     * A usable topic.
     *
     * @param copiesRecords whether dead letters have the key and the value of their record
     * @param maxBatchBytes the size limit of a batch, without compression
     */
    record Target(String topic, boolean copiesRecords, boolean isCompacted, boolean isEncrypted, int maxBatchBytes) {}

    public DeadLetterTopics(Supplier<KafkaConfig> config, MetadataCache metadata, ConfigStore store) {
        this.config = config;
        this.metadata = metadata;
        this.store = store;
    }

    /**
     * Whether a request changes the dead-letter settings of a group. Other settings of a group can change while its dead-letter topic is
     * unusable.
     */
    @Override
    public boolean appliesTo(ConfigEntity entity, Set<String> keys) {
        return entity.type().equals(ConfigEntity.GROUPS)
                && (keys.contains(DeadLetterConfigs.TOPIC_NAME) || keys.contains(DeadLetterConfigs.COPY_RECORD));
    }

    /**
     * Checks the dead-letter topic in a group's new settings.
     *
     * @return fails with INVALID_CONFIG if the group's new dead-letter topic is unusable
     */
    @Override
    public CompletableFuture<Void> check(
            ConfigEntity group, Map<String, String> before, Map<String, String> overrides) {
        String topic = nameIn(overrides);
        if (topic.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        boolean copiesRecords = copiesRecords(overrides);
        return store.read(ConfigEntity.features())
                .thenCompose(levels -> resolve(topic, copiesRecords, FeatureLevels.decode(levels)))
                .thenAccept(target -> {});
    }

    /**
     * Reads the settings of a dead-letter topic, and checks that it is usable.
     *
     * @return fails with INVALID_CONFIG if the topic is unusable
     */
    CompletableFuture<Target> resolve(String topic, boolean copiesRecords, FeatureLevels levels) {
        String prefix = config.get().get(DeadLetterConfigs.TOPIC_NAME_PREFIX);
        if (levels.of(ClusterFeature.SHARE_GROUPS) < FEATURE_LEVEL) {
            return CompletableFuture.failedFuture(
                    unusable(topic, "that needs kafka-features.sh upgrade --feature share.version=" + FEATURE_LEVEL));
        }
        if (!TopicNames.isValid(topic) || topic.startsWith("__")) {
            return CompletableFuture.failedFuture(
                    unusable(topic, "its name is invalid or reserved for internal topics"));
        }
        if (!topic.startsWith(prefix)) {
            return CompletableFuture.failedFuture(unusable(
                    topic,
                    "its name must begin with '" + prefix + "', the brokers' "
                            + DeadLetterConfigs.TOPIC_NAME_PREFIX.name()));
        }
        return store.read(ConfigEntity.topic(topic)).thenApply(overrides -> target(topic, copiesRecords, overrides));
    }

    private Target target(String topic, boolean copiesRecords, Map<String, String> overrides) {
        if (!isTrue(overrides.get(DeadLetterConfigs.GROUP_ENABLE))) {
            throw unusable(
                    topic,
                    metadata.image().topic(topic) == null
                            ? "it does not exist"
                            : "it lacks " + DeadLetterConfigs.GROUP_ENABLE + "=true");
        }
        LogConfig log = logConfig(overrides);
        if (log.compact() && !copiesRecords) {
            throw unusable(
                    topic,
                    "it is compacted, and dead letters have keys only with " + DeadLetterConfigs.COPY_RECORD + "=true");
        }
        int maxBytes = Math.min(MAX_BATCH_BYTES, Math.min(log.maxMessageBytes(), log.segmentBytes()));
        // The topic may compress the batch, which makes random data a little larger.
        return new Target(topic, copiesRecords, log.compact(), log.encrypted(), maxBytes - maxBytes / 64);
    }

    /**
     * Checks that the letters of a topic may go to the target.
     *
     * @return whether the source takes dead letters itself; fails with INVALID_CONFIG if its records would leave encryption
     */
    CompletableFuture<Boolean> checkSource(String source, Target target) {
        return store.read(ConfigEntity.topic(source)).thenApply(overrides -> {
            // A letter has the record's headers even without its key and value.
            if (!target.isEncrypted() && logConfig(overrides).encrypted()) {
                throw unusable(
                        target.topic(),
                        "it is not encrypted, but '" + source + "' is. Run kafka-encryption.sh --enable --topic "
                                + target.topic());
            }
            return isTrue(overrides.get(DeadLetterConfigs.GROUP_ENABLE));
        });
    }

    /** The dead-letter topic in a group's settings; empty if it has none. */
    static String nameIn(Map<String, String> ofGroup) {
        return ofGroup.getOrDefault(DeadLetterConfigs.TOPIC_NAME, "").trim();
    }

    static boolean copiesRecords(Map<String, String> ofGroup) {
        return isTrue(ofGroup.get(DeadLetterConfigs.COPY_RECORD));
    }

    private LogConfig logConfig(Map<String, String> overrides) {
        return LogConfig.of(config.get().topicConfigDefaults()).withOverrides(overrides);
    }

    private static boolean isTrue(String value) {
        return value != null && Boolean.parseBoolean(value.trim());
    }

    private static ApiException unusable(String topic, String reason) {
        return new ApiException(
                Errors.INVALID_CONFIG, "Topic '" + topic + "' cannot take dead letters: " + reason + ".");
    }
}
