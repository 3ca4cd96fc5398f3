package io.barnabas.console.cluster;

import io.barnabas.common.message.DescribeTierResponseData;
import io.barnabas.common.message.DescribeTierResponseData.TieredReplica;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * The remote part of a tiered topic, as its replicas report it.
 *
 * @param partitions one replica for each partition index: the leader, or a follower if the leader has not responded or
 *     runs Apache Kafka
 */
public record TopicTier(Map<Integer, TieredReplica> partitions) {
    /** The tiered topics in these responses, by name. */
    public static Map<String, TopicTier> of(Collection<DescribeTierResponseData> responses) {
        Map<String, TopicTier> topics = new HashMap<>();
        responses.forEach(response -> response.replicas()
                .forEach(replica -> topics.computeIfAbsent(replica.topic(), first -> new TopicTier(new HashMap<>()))
                        .partitions()
                        .merge(replica.partition(), replica, (known, other) -> known.isLeader() ? known : other)));
        return topics;
    }

    public long remoteBytes() {
        return sum(TieredReplica::remoteBytes);
    }

    public long remoteSegments() {
        return sum(TieredReplica::remoteSegments);
    }

    /** The size of the rolled segments that are not copied yet. */
    public long lagBytes() {
        return sum(TieredReplica::lagBytes);
    }

    public long lagSegments() {
        return sum(TieredReplica::lagSegments);
    }

    public boolean isStalled() {
        return sum(TieredReplica::stalledMs) > 0;
    }

    private long sum(ToLongFunction<TieredReplica> part) {
        return partitions.values().stream().mapToLong(part).sum();
    }
}
