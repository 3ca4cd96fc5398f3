package io.barnabas.console.metrics;

import io.barnabas.common.TopicPartition;
import io.barnabas.console.metrics.MetricFamily.Type;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.partition.Leader;
import io.barnabas.partition.Partition;
import io.barnabas.server.metrics.PartitionMetric;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ToLongBiFunction;

/**
 * The metric families of this broker's partitions. Each partition has the values of Apache Kafka's MBeans. Its leader
 * also reports the values of the separate Kafka exporter.
 */
final class PartitionFamilies {
    /** With more partitions, a broker has series only for those in trouble, unless the request asks for all. */
    static final int MAX_PARTITIONS = 2_000;

    private final MetadataImage metadata;
    private final List<Labelled> partitions;
    private final List<MetricFamily<?>> families = new ArrayList<>();

    /** A partition with its labels, which are the same in all families. */
    private record Labelled(Partition partition, byte[] labels) {
        static Labelled of(Partition partition) {
            TopicPartition tp = partition.topicPartition();
            return new Labelled(partition, SampleBuffer.encode(labels -> labels.label("topic", tp.topic())
                    .label("partition", tp.partition())));
        }

        void write(long value, SampleBuffer out) {
            out.sample().labels(labels).value(value);
        }
    }

    private PartitionFamilies(List<Partition> partitions, MetadataImage metadata) {
        this.partitions = partitions.stream().map(Labelled::of).toList();
        this.metadata = metadata;
    }

    /**
     * The families of all partitions, or of those in trouble.
     *
     * @param hosted visits all partitions of this broker
     * @param metadata the cluster
     * @param all whether the request asks for all partitions
     */
    static List<MetricFamily<?>> of(Consumer<Consumer<Partition>> hosted, MetadataImage metadata, boolean all) {
        List<Partition> partitions = new ArrayList<>();
        hosted.accept(partitions::add);
        if (!all && partitions.size() > MAX_PARTITIONS) {
            partitions.removeIf(partition -> !isInTrouble(partition));
        }
        PartitionFamilies made = new PartitionFamilies(partitions, metadata);
        made.addApaches();
        made.addExporters();
        return made.families;
    }

    /** Whether it is offline, or this broker leads it without all its replicas. Alerts read its series. */
    private static boolean isInTrouble(Partition partition) {
        return partition.state().leaderId() < 0
                || PartitionMetric.isUnderReplicated(partition)
                || partition.inSyncSet().isUnderMinIsr();
    }

    private void addApaches() {
        for (PartitionMetric metric : PartitionMetric.ALL) {
            String help = "MBean " + metric.name().domain() + ":type="
                    + metric.name().type() + ",name=" + metric.name().name();
            families.add(new MetricFamily<>(
                    FamilyNames.ofGauge(metric.name()),
                    Type.GAUGE,
                    help,
                    partitions,
                    (each, out) -> each.write(metric.value().applyAsLong(each.partition()), out)));
        }
    }

    private void addExporters() {
        addOfLeader("current_offset", "End of the partition for consumers", (partition, leader) -> partition
                .log()
                .highWatermark());
        addOfLeader("oldest_offset", "First offset of the partition", (partition, leader) -> partition
                .log()
                .logStartOffset());
        addOfLeader("size_bytes", "Size of the partition on its leader", (partition, leader) -> partition
                .log()
                .size());
        addOfLeader("leader", "Broker that leads the partition", (partition, leader) -> leader.leaderId());
        addOfLeader(
                "replicas",
                "Number of replicas",
                (partition, leader) -> leader.followers().size() + 1);
        addOfLeader("in_sync_replica", "Number of in-sync replicas", (partition, leader) -> leader.isr()
                .size());
        addOfLeader(
                "under_replicated_partition",
                "1 if a replica is not in sync",
                (partition, leader) -> PartitionMetric.isUnderReplicated(partition) ? 1 : 0);
        addOfLeader(
                "leader_is_preferred",
                "1 if the first replica leads the partition",
                (partition, leader) -> isPreferred(partition, leader) ? 1 : 0);
    }

    private boolean isPreferred(Partition partition, Leader leader) {
        PartitionImage state = metadata.partition(
                partition.topicPartition().topic(), partition.topicPartition().partition());
        return state != null && !state.replicas().isEmpty() && state.replicas().get(0) == leader.leaderId();
    }

    private void addOfLeader(String name, String help, ToLongBiFunction<Partition, Leader> value) {
        families.add(new MetricFamily<>("kafka_topic_partition_" + name, Type.GAUGE, help, partitions, (each, out) -> {
            if (each.partition().state() instanceof Leader leader) {
                each.write(value.applyAsLong(each.partition(), leader), out);
            }
        }));
    }
}
