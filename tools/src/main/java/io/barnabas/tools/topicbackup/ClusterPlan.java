package io.barnabas.tools.topicbackup;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.barnabas.common.InternalTopics;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.message.OffsetCommitValue;
import io.barnabas.common.record.Header;
import io.barnabas.common.record.Record;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.controller.ReplicaPlacer;
import io.barnabas.coordinator.common.CoordinatorRecord;
import io.barnabas.coordinator.common.GroupPartitioner;
import io.barnabas.feature.group.rules.common.GroupRecords;
import io.barnabas.server.config.keys.DeadLetterConfigs;
import io.barnabas.server.config.keys.SchemaConfigs;
import io.barnabas.server.config.keys.TopicConfigDef;
import io.barnabas.server.coordinator.runtime.RecordSerde;
import io.barnabas.storage.log.LogConfigKeys;
import io.barnabas.tools.zookeeperbackup.NewCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The plan file of a restore as a new cluster. It fixes all that the brokers must agree on, so that each can write its logs on its own.
 *
 * @param clusterId a new one. So its brokers refuse to join the saved cluster, even with a copy of that cluster's settings
 * @param createdMs also the time of the groups' commits
 * @param topics with their new ids and their overrides. {@code __consumer_offsets} is among them, without records
 * @param replicas the brokers of each partition, by topic, the preferred leader first
 * @param inconsistency the sentences about a restore without a cut, to which the operator has agreed; otherwise null
 */
record ClusterPlan(
        @JsonProperty("clusterId") String clusterId,
        @JsonProperty("createdMs") long createdMs,
        @JsonProperty("brokers") SortedSet<Integer> brokers,
        @JsonProperty("topics") List<SavedTopic> topics,
        @JsonProperty("replicas") Map<String, Map<Integer, List<Integer>>> replicas,
        @JsonProperty("inconsistency") String inconsistency) {
    /** The defaults of offsets.topic.num.partitions and offsets.topic.replication.factor. Brokers take an existing topic as it is. */
    private static final int GROUP_PARTITIONS = 50;

    private static final int GROUP_REPLICAS = 3;

    private static final Map<String, String> GROUP_SETTINGS = Map.of(
            LogConfigKeys.CLEANUP_POLICY, "compact",
            LogConfigKeys.COMPRESSION_TYPE, "producer",
            LogConfigKeys.SEGMENT_BYTES, Integer.toString(100 << 20));

    /** A planned log. */
    record Log(SavedTopic topic, TopicPartition name) {
        SavedPartition saved() {
            return topic.partitions().get(name.partition());
        }

        static long bytes(List<Log> logs) {
            return logs.stream().mapToLong(log -> log.saved().bytes()).sum();
        }
    }

    /**
     * Places the topics.
     *
     * @param notes receives a sentence for each setting that is left out
     */
    static ClusterPlan of(
            List<SavedTopic> saved,
            List<ReplicaPlacer.Candidate> brokers,
            ToIntFunction<SavedTopic> replicationFactor,
            long nowMs,
            Consumer<String> notes) {
        List<SavedTopic> topics = new ArrayList<>();
        for (SavedTopic topic : saved) {
            int factor = replicationFactor.applyAsInt(topic);
            topics.add(planned(topic.name(), factor, overridesOf(topic, factor, notes), topic.partitions()));
        }
        List<SavedPartition> groups = new ArrayList<>();
        for (List<Record> commits : commits(topics, nowMs)) {
            groups.add(new SavedPartition(0, commits.size(), List.of(), null, Map.of()));
        }
        topics.add(planned(
                InternalTopics.GROUP_METADATA, Math.min(GROUP_REPLICAS, brokers.size()), GROUP_SETTINGS, groups));
        ReplicaPlacer placer = new ReplicaPlacer(brokers);
        Map<String, Map<Integer, List<Integer>>> replicas = new TreeMap<>();
        topics.forEach(topic -> replicas.put(
                topic.name(),
                placer.place(
                        topic.partitions().size(), topic.replicationFactor(), ThreadLocalRandom.current()::nextInt)));
        SortedSet<Integer> ids =
                new TreeSet<>(brokers.stream().map(ReplicaPlacer.Candidate::id).toList());
        return new ClusterPlan(Uuid.randomUuid().toString(), nowMs, ids, topics, replicas, null);
    }

    ClusterPlan withInconsistency(String sentences) {
        return new ClusterPlan(clusterId, createdMs, brokers, topics, replicas, sentences);
    }

    private static SavedTopic planned(
            String name, int factor, Map<String, String> overrides, List<SavedPartition> partitions) {
        return new SavedTopic(name, Uuid.randomUuid().toString(), factor, overrides, overrides.keySet(), partitions);
    }

    private static Map<String, String> overridesOf(SavedTopic topic, int factor, Consumer<String> notes) {
        Map<String, String> overrides = topic.overrides(factor);
        if (Boolean.parseBoolean(overrides.get(LogConfigKeys.REMOTE_STORAGE_ENABLE))) {
            notes.accept(topic.name() + " is not tiered. All its records are on the brokers' disks.");
        }
        overrides.keySet().removeIf(key -> key.startsWith("remote.") || key.startsWith("local.retention."));
        // The logs are written unencrypted, and brokers without a master key would not serve a topic with this setting.
        overrides.remove(LogConfigKeys.ENCRYPTION);
        for (String key : List.copyOf(overrides.keySet())) {
            if (!isValid(key, overrides.get(key))) {
                notes.accept(topic.name() + " does not get " + key + "=" + overrides.remove(key)
                        + ", which Barnabas does not have.");
            }
        }
        return overrides;
    }

    private static boolean isValid(String key, String value) {
        try {
            return Stream.of(TopicConfigDef.DEF, SchemaConfigs.TOPIC, DeadLetterConfigs.TOPIC)
                    .flatMap(settings -> settings.key(key).stream())
                    .anyMatch(known -> known.parse(value) != null);
        } catch (ConfigException e) {
            return false;
        }
    }

    /** Returns the records of each partition of {@code __consumer_offsets}. Each broker computes the same ones. */
    List<List<Record>> commits() {
        return commits(topics, createdMs);
    }

    private static List<List<Record>> commits(List<SavedTopic> topics, long timeMs) {
        RecordSerde serde = new RecordSerde(GroupRecords::newKey, GroupRecords::newValue);
        List<List<Record>> logs = Stream.<List<Record>>generate(ArrayList::new)
                .limit(GROUP_PARTITIONS)
                .toList();
        for (Log log : logsOf(topics)) {
            new TreeMap<>(log.saved().groups()).forEach((group, commit) -> {
                OffsetCommitValue value = new OffsetCommitValue()
                        .setOffset(Math.min(commit.offset(), log.saved().end()))
                        .setLeaderEpoch(RecordBatch.NO_PARTITION_LEADER_EPOCH)
                        .setMetadata(commit.metadata())
                        .setCommitTimestamp(timeMs)
                        .setExpireTimestamp(-1);
                CoordinatorRecord record = GroupRecords.offsetCommit(group, log.name(), value);
                List<Record> records = logs.get(GroupPartitioner.partitionFor(group, GROUP_PARTITIONS));
                records.add(new Record(
                        records.size(), timeMs, serde.writeKey(record), serde.writeValue(record), new Header[0]));
            });
        }
        return logs;
    }

    private static List<Log> logsOf(List<SavedTopic> topics) {
        return topics.stream()
                .flatMap(topic -> IntStream.range(0, topic.partitions().size())
                        .mapToObj(index -> new Log(topic, new TopicPartition(topic.name(), index))))
                .toList();
    }

    List<Log> logsOf(int broker) {
        return logsOf(topics).stream()
                .filter(log -> replicas.get(log.name().topic())
                        .get(log.name().partition())
                        .contains(broker))
                .toList();
    }

    /** Returns what the znodes must describe. */
    List<NewCluster.Topic> metadata() {
        return topics.stream()
                .map(topic -> new NewCluster.Topic(
                        topic.name(),
                        Uuid.fromString(topic.id()),
                        topic.settings(),
                        replicas.get(topic.name()),
                        topic.partitions().stream().map(SavedPartition::end).toList()))
                .toList();
    }

    static ClusterPlan read(Path file) throws IOException {
        return GzipJson.decode(file.toString(), Files.readAllBytes(file), ClusterPlan.class);
    }

    /** @throws FileAlreadyExistsException if the file exists. Brokers may have been restored from it */
    void write(Path file) throws IOException {
        Files.write(file, GzipJson.encode(this), StandardOpenOption.CREATE_NEW, StandardOpenOption.SYNC);
    }
}
