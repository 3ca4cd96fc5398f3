package io.barnabas.clients.consumer;

import io.barnabas.clients.ClusterMetadata;
import io.barnabas.clients.PartitionMetadata;
import io.barnabas.clients.TopicMetadata;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.Errors;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Finds the partitions of the subscribed topics whenever the metadata changes. */
final class TopicFollower {
    private final Predicate<String> wanted;
    private final boolean excludeInternal;
    private ClusterMetadata seen = ClusterMetadata.empty();
    private boolean seenTopics;
    private final SortedSet<TopicPartition> found = new TreeSet<>();

    TopicFollower(Predicate<String> wanted, boolean excludeInternal) {
        this.wanted = wanted;
        this.excludeInternal = excludeInternal;
    }

    /** Whether this metadata has not been examined yet. */
    boolean isNew(ClusterMetadata cluster) {
        return cluster != seen;
    }

    /** Whether earlier metadata has determined the topics, even if there were none. */
    boolean hasSeenTopics() {
        return seenTopics;
    }

    /**
     * All partitions of the subscribed topics, sorted. A known partition stays: a broker that has just started does not
     * know it for a moment, and dropping its position would make the consumer read it twice.
     */
    Collection<TopicPartition> partitions(ClusterMetadata cluster) {
        seen = cluster;
        seenTopics = true;
        for (TopicMetadata topic : cluster.topics().values()) {
            boolean hidden = excludeInternal && topic.internal();
            if (topic.error() == Errors.NONE && !hidden && wanted.test(topic.name())) {
                for (PartitionMetadata partition : topic.partitions()) {
                    found.add(new TopicPartition(topic.name(), partition.partition()));
                }
            }
        }
        return List.copyOf(found);
    }
}
