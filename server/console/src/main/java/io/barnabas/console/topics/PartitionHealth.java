package io.barnabas.console.topics;

import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataPartitionState;
import io.barnabas.server.metadata.MetadataImage;
import io.barnabas.server.metadata.TopicImage;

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
        for (UpdateMetadataPartitionState partition : topic.partitions()) {
            if (partition != null) {
                if (!image.brokers().containsKey(partition.leader())) {
                    leaderless++;
                } else if (partition.isr().size() < partition.replicas().size()) {
                    underReplicated++;
                }
            }
        }
        return new PartitionHealth(leaderless, underReplicated);
    }

    public boolean isGood() {
        return leaderless + underReplicated == 0;
    }
}
