package io.barnabas.tools.topicbackup;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.barnabas.storage.log.LogConfigKeys;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * The state of a topic in one run.
 *
 * @param id its topic id, which is that of {@link Uuid#ZERO_UUID} in clusters before Kafka 2.8
 * @param settings the effective value of each setting
 * @param chosen the names of the settings that the topic or the brokers have set
 * @param partitions in the order of their numbers
 */
record SavedTopic(
        @JsonProperty("name") String name,
        @JsonProperty("id") String id,
        @JsonProperty("replicationFactor") int replicationFactor,
        @JsonProperty("settings") Map<String, String> settings,
        @JsonProperty("chosen") Set<String> chosen,
        @JsonProperty("partitions") List<SavedPartition> partitions) {
    /** The settings that decide what is deleted or which timestamps records get. They must not depend on another cluster's defaults. */
    private static final Set<String> ALWAYS_RESTORED = Set.of(
            LogConfigKeys.CLEANUP_POLICY,
            LogConfigKeys.RETENTION_MS,
            LogConfigKeys.RETENTION_BYTES,
            LogConfigKeys.DELETE_RETENTION_MS,
            LogConfigKeys.MIN_COMPACTION_LAG_MS,
            LogConfigKeys.MAX_COMPACTION_LAG_MS,
            LogConfigKeys.MESSAGE_TIMESTAMP_TYPE);

    /** The throttles name brokers and moves of the past, and restored batches always have the newest format. */
    private static final Set<String> NEVER_RESTORED = Set.of(
            "leader.replication.throttled.replicas",
            "follower.replication.throttled.replicas",
            "message.format.version");

    /**
     * A topic whose restore is unfinished has a delete.retention.ms from this value on, which nobody else would set. Topics have no place
     * for a label, all releases know this setting, and it has no effect during the retention freeze.
     */
    private static final long FIRST_MARK = 8_000_000_000_000_000_000L;

    /** Returns the delete.retention.ms that marks an unfinished restore of this topic. */
    String restoreMark() {
        return Long.toString(FIRST_MARK + Integer.toUnsignedLong(id.hashCode()));
    }

    /** Whether the settings have the mark of any unfinished restore. */
    boolean hasRestoreMark() {
        long value = number(LogConfigKeys.DELETE_RETENTION_MS, 0);
        return value >= FIRST_MARK && value < FIRST_MARK + (1L << Integer.SIZE);
    }

    SavedTopic with(List<SavedPartition> otherPartitions) {
        return new SavedTopic(name, id, replicationFactor, settings, chosen, otherPartitions);
    }

    SavedTopic with(String setting, String value) {
        Map<String, String> changed = new TreeMap<>(settings);
        changed.put(setting, value);
        Set<String> alsoChosen = new TreeSet<>(chosen);
        alsoChosen.add(setting);
        return new SavedTopic(name, id, replicationFactor, changed, alsoChosen, partitions);
    }

    /** Returns the topic with other chunks, or with none, in the place of each chunk. */
    SavedTopic replacing(Function<Chunk, List<Chunk>> replacements) {
        return with(partitions.stream()
                .map(each -> each.withChunks(each.chunks().stream()
                        .flatMap(chunk -> replacements.apply(chunk).stream())
                        .toList()))
                .toList());
    }

    SavedTopic withoutCut() {
        return with(partitions.stream().map(each -> each.withCut(null)).toList());
    }

    /** Whether Kafka Streams passes records through a topic of this name, and deletes them when it has processed them. */
    static boolean isRepartition(String topic) {
        return topic.endsWith("-repartition")
                || topic.endsWith("-subscription-registration-topic")
                || topic.endsWith("-subscription-response-topic")
                || topic.matches(".*-SUBSCRIPTION-(REGISTRATION|RESPONSE)-\\d+-topic");
    }

    /** Whether a topic of this name has the state of a Kafka Streams application. */
    static boolean isOfStreams(String topic) {
        return isRepartition(topic) || topic.endsWith("-changelog");
    }

    boolean hasTransactions() {
        return partitions.stream().anyMatch(partition -> partition.history().hasTransactions());
    }

    /** The groups that have an offset in any partition. */
    Set<String> groups() {
        Set<String> groups = new TreeSet<>();
        partitions.forEach(partition -> groups.addAll(partition.groups().keySet()));
        return groups;
    }

    List<Chunk> chunks() {
        return partitions.stream()
                .flatMap(partition -> partition.chunks().stream())
                .toList();
    }

    long records() {
        return partitions.stream().mapToLong(SavedPartition::records).sum();
    }

    long bytes() {
        return partitions.stream().mapToLong(SavedPartition::bytes).sum();
    }

    long number(String setting, long fallback) {
        return settings.containsKey(setting) ? Long.parseLong(settings.get(setting)) : fallback;
    }

    boolean hasPolicy(String policy) {
        return settings.getOrDefault(LogConfigKeys.CLEANUP_POLICY, "delete").contains(policy);
    }

    boolean wasEncrypted() {
        return Boolean.parseBoolean(settings.get(LogConfigKeys.ENCRYPTION));
    }

    /** Returns retention.ms or retention.bytes, or the largest long if that limit deletes nothing. */
    long retention(String setting) {
        long limit = number(setting, -1);
        return limit >= 0 && hasPolicy("delete") ? limit : Long.MAX_VALUE;
    }

    /** Returns the overrides for a restored topic with so many replicas. The caller may change them. */
    SortedMap<String, String> overrides(int replicas) {
        SortedMap<String, String> overrides = new TreeMap<>(settings);
        overrides.keySet().removeIf(key -> !chosen.contains(key) && !ALWAYS_RESTORED.contains(key));
        overrides.keySet().removeAll(NEVER_RESTORED);
        if (number(LogConfigKeys.MIN_IN_SYNC_REPLICAS, 1) > replicas) {
            overrides.put(LogConfigKeys.MIN_IN_SYNC_REPLICAS, Integer.toString(replicas));
        }
        return overrides;
    }
}
