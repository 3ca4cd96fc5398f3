package io.barnabas.console.topics;

import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.PartitionImage;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Writes the file that {@code kafka-reassign-partitions.sh} applies. */
final class Reassignment {
    /** The most partitions in the file. More would make it too long for a page. */
    static final int MAX_PARTITIONS = 50;
    /** The target replication factor, which most clusters use. */
    private static final int REPLICAS = 3;

    private Reassignment() {}

    /** Gives each partition two more replicas if there are enough brokers. All brokers get equally many. */
    static String withMoreReplicas(String topic, List<PartitionImage> partitions, MetadataImage metadata) {
        List<Integer> brokers = metadata.brokers().keySet().stream().sorted().toList();
        return partitions.stream()
                .map(partition ->
                        "{\"topic\":\"" + topic + "\",\"partition\":" + partition.partitionIndex() + ",\"replicas\":"
                                + replicas(partition, brokers).toString().replace(" ", "") + "}")
                .collect(Collectors.joining(",", "{\"version\":1,\"partitions\":[", "]}"));
    }

    private static List<Integer> replicas(PartitionImage partition, List<Integer> brokers) {
        List<Integer> replicas = new ArrayList<>(partition.replicas());
        for (int i = 0; i < brokers.size() && replicas.size() < REPLICAS; i++) {
            int broker = brokers.get((partition.partitionIndex() + i) % brokers.size());
            if (!replicas.contains(broker)) {
                replicas.add(broker);
            }
        }
        return replicas;
    }
}
