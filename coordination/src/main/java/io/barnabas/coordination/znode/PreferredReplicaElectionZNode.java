package io.barnabas.coordination.znode;

import io.barnabas.common.TopicPartition;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** {@code /admin/preferred_replica_election}: partitions for which an old tool requests the preferred leader. */
public final class PreferredReplicaElectionZNode {
    public static final String PATH = "/admin/preferred_replica_election";

    private PreferredReplicaElectionZNode() {}

    public static byte[] encode(Set<TopicPartition> partitions) {
        return PartitionList.encode(partitions);
    }

    /**
     * Decodes the partitions for which an election is requested.
     *
     * @throws IllegalArgumentException if the data is invalid
     */
    public static Set<TopicPartition> decode(byte @Nullable [] data) {
        return PartitionList.decode(PATH, data);
    }
}
