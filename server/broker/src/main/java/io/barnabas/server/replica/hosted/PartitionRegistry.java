package io.barnabas.server.replica.hosted;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.metadata.MetadataCache;
import io.barnabas.server.replica.traffic.BrokerTraffic;
import io.barnabas.server.replica.traffic.TopicTraffic;
import io.barnabas.storage.log.PartitionLog;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The partitions this broker hosts, by topic and number. */
public final class PartitionRegistry {
    private final Map<String, Map<Integer, HostedPartition>> byTopic = new ConcurrentHashMap<>();
    /** The topics that have partitions here and an id, by that id. */
    private final Map<Uuid, String> names = new ConcurrentHashMap<>();

    private final MetadataCache metadataCache;

    public PartitionRegistry(MetadataCache metadataCache) {
        this.metadataCache = metadataCache;
    }

    /**
     * The partition, or null when it is not hosted here.
     *
     * @param topic null if this broker does not know the topic id in the request
     */
    @Nullable
    public HostedPartition get(@Nullable String topic, int partition) {
        if (topic == null) {
            return null;
        }
        Map<Integer, HostedPartition> partitions = byTopic.get(topic);
        return partitions == null ? null : partitions.get(partition);
    }

    @Nullable
    public HostedPartition get(TopicPartition topicPartition) {
        return get(topicPartition.topic(), topicPartition.partition());
    }

    /**
     * Returns the partition.
     *
     * @throws ApiException NOT_LEADER_OR_FOLLOWER or UNKNOWN_TOPIC_OR_PARTITION if it is not hosted here
     */
    public HostedPartition getOrThrow(String topic, int partition) {
        HostedPartition hosted = get(topic, partition);
        if (hosted == null) {
            throw new ApiException(whyNotHosted(topic, partition));
        }
        return hosted;
    }

    /** The error for a partition that is not hosted here: it exists on other brokers, or is unknown to this broker. */
    public Errors whyNotHosted(String topic, int partition) {
        return metadataCache.contains(topic, partition)
                ? Errors.NOT_LEADER_OR_FOLLOWER
                : Errors.UNKNOWN_TOPIC_OR_PARTITION;
    }

    /**
     * The name of a topic, or null when neither the cluster's metadata nor a partition here has its id. A new leader
     * gets the role of its partition before the topic's metadata, and its followers fetch by topic id.
     */
    @Nullable
    public String topicName(Uuid topicId) {
        String name = metadataCache.image().topicName(topicId);
        return name != null ? name : names.get(topicId);
    }

    public void put(HostedPartition hosted) {
        TopicPartition tp = hosted.partition().topicPartition();
        if (!hosted.topicId().equals(Uuid.ZERO_UUID)) {
            names.put(hosted.topicId(), tp.topic());
        }
        byTopic.compute(tp.topic(), (topic, partitions) -> {
            Map<Integer, HostedPartition> known = partitions == null ? new ConcurrentHashMap<>() : partitions;
            known.put(tp.partition(), hosted);
            return known;
        });
    }

    @Nullable
    public HostedPartition remove(TopicPartition tp) {
        HostedPartition removed = get(tp);
        if (removed == null) {
            return null;
        }
        byTopic.computeIfPresent(tp.topic(), (topic, partitions) -> {
            partitions.remove(tp.partition());
            if (!partitions.isEmpty()) {
                return partitions;
            }
            names.remove(removed.topicId());
            removed.traffic().remove();
            return null;
        });
        return removed;
    }

    public void forEach(BiConsumer<TopicPartition, HostedPartition> action) {
        byTopic.forEach((topic, partitions) -> partitions.forEach(
                (index, hosted) -> action.accept(hosted.partition().topicPartition(), hosted)));
    }

    /** The heap of the producer state of all logs. */
    public long producerBytes() {
        long[] sum = {0};
        forEach((tp, hosted) -> {
            PartitionLog log = hosted.partition().log();
            sum[0] += log == null ? 0 : log.producerBytes();
        });
        return sum[0];
    }

    /** The counters that all partitions of a topic share. */
    public TopicTraffic trafficOf(String topic, BrokerTraffic all) {
        for (HostedPartition other : ofTopic(topic)) {
            return other.traffic();
        }
        return new TopicTraffic(topic, all);
    }

    /** The hosted partitions of one topic. */
    public Iterable<HostedPartition> ofTopic(String topic) {
        Map<Integer, HostedPartition> partitions = byTopic.get(topic);
        return partitions == null ? List.of() : partitions.values();
    }
}
