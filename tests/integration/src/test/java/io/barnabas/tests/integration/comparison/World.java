package io.barnabas.tests.integration.comparison;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicCollection;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfigCollection;

/** The state that the steps have created so far, which is the same in both brokers. Later steps choose from it. */
final class World {
    private static final int TOPICS = 4;

    /** A topic, the partitions it was made with, and whether its logs have many segments. */
    record Topic(String name, int partitions, boolean segmented) {}

    private final Choices choices;
    private final List<Topic> topics = new ArrayList<>();
    private final Map<String, Integer> lastOffsets = new HashMap<>();
    private final Set<String> cut = new HashSet<>();
    private final List<Producer> producers = new ArrayList<>();
    private int restarts;
    private boolean cutSinceStart;

    World(long seed) {
        this.choices = new Choices(seed);
    }

    Choices choices() {
        return choices;
    }

    List<Topic> topics() {
        return topics;
    }

    /** Returns the approximate last offset of a partition. */
    int lastOffset(String topic, int partition) {
        return lastOffsets.getOrDefault(topic + "-" + partition, 0);
    }

    void wrote(String topic, int partition, long offset) {
        lastOffsets.merge(topic + "-" + partition, (int) offset, Math::max);
    }

    /** The broker has been stopped and started. */
    void restart() {
        restarts++;
        cutSinceStart = false;
        producers.forEach(Producer::onRestart);
    }

    int restarts() {
        return restarts;
    }

    /** Whether records were deleted since the last start. A kill may restore them, depending on the time of the checkpoint. */
    boolean isCutSinceStart() {
        return cutSinceStart;
    }

    /** Returns the producers that have an id. */
    List<Producer> producers() {
        return producers;
    }

    /** Whether records have been deleted from the partition's beginning. */
    boolean isCut(String topic, int partition) {
        return cut.contains(topic + "-" + partition);
    }

    /** Whether Apache's broker may have lost producer state. A restart drops the producers of deleted records. */
    boolean isForgotten(String topic, int partition) {
        return restarts > 0 && isCut(topic, partition);
    }

    void cut(String topic, int partition) {
        cut.add(topic + "-" + partition);
        cutSinceStart = true;
    }

    /** Makes the topics that all areas use. */
    List<Step> firstSteps() {
        List<Step> steps = new ArrayList<>();
        for (int i = 0; i < TOPICS; i++) {
            Topic topic = new Topic("topic-" + i, 1 + i % 2, i < TOPICS / 2);
            topics.add(topic);
            steps.add(create(
                    topic.name(),
                    topic.partitions(),
                    Map.of(
                            "segment.bytes",
                            topic.segmented() ? choices.oneOf("600", "2000") : "10000000",
                            "index.interval.bytes",
                            Integer.toString(choices.oneOf(0, 300, 4096)))));
        }
        return steps;
    }

    static Step create(String topic, int partitions, Map<String, String> settings) {
        CreatableTopicConfigCollection configs = new CreatableTopicConfigCollection();
        settings.forEach((key, value) ->
                configs.add(new CreatableTopicConfig().setName(key).setValue(value)));
        CreateTopicsRequestData request = new CreateTopicsRequestData()
                .setTimeoutMs(30_000)
                .setTopics(new CreatableTopicCollection(List.of(new CreatableTopic()
                                .setName(topic)
                                .setNumPartitions(partitions)
                                .setReplicationFactor((short) 1)
                                .setConfigs(configs))
                        .iterator()));
        return side -> side.send(request, 7);
    }
}
