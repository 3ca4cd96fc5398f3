package io.barnabas.console.topics;

import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.metadata.TopicImage;

/**
 * The numbers of leaderless and under-replicated partitions of a topic.
 *
 * @param leaderless partitions without a leader, which clients cannot read or write
 * @param underReplicated other partitions that have a replica that is not in sync
 */
public record PartitionHealth(int leaderless, int underReplicated) {
    static PartitionHealth of(TopicImage topic, MetadataImage image) {
        int leaderless = 0;
        int underReplicated = 0;
        for (PartitionImage partition : topic.partitions()) {
            if (!image.brokers().containsKey(partition.leader())) {
                leaderless++;
            } else if (partition.isr().size() < partition.replicas().size()) {
                underReplicated++;
            }
        }
        return new PartitionHealth(leaderless, underReplicated);
    }

    public boolean isGood() {
        return leaderless + underReplicated == 0;
    }
}
