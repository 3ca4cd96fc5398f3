package io.barnabas.console.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.partition.LeaderAndIsrState;
import io.barnabas.partition.Partition;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PartitionFamiliesTest {
    private static final int BROKER = 1;
    private static final List<Integer> REPLICAS = List.of(1, 2, 3);

    private final List<Partition> partitions = new ArrayList<>();

    @Test
    void shouldShowEveryPartitionWithTopicAndNumber() throws IOException {
        // Given
        add("orders", 7, BROKER, REPLICAS);

        // When
        String text = scrape(false);

        // Then
        assertTrue(
                text.contains("\nkafka_cluster_partition_underreplicated{topic=\"orders\",partition=\"7\"} 0\n"), text);
        assertTrue(text.contains("\nkafka_log_log_logendoffset{topic=\"orders\",partition=\"7\"} 50\n"), text);
        assertTrue(text.contains("\nkafka_log_log_size{topic=\"orders\",partition=\"7\"} 5000\n"), text);
        assertTrue(
                text.contains("\nkafka_topic_partition_in_sync_replica{topic=\"orders\",partition=\"7\"} 3\n"), text);
        assertTrue(text.contains("\nkafka_topic_partition_size_bytes{topic=\"orders\",partition=\"7\"} 5000\n"), text);
    }

    @Test
    void shouldLeaveTheExportersValuesToTheLeader() throws IOException {
        // Given
        add("orders", 7, 2, REPLICAS);

        // When
        String text = scrape(false);

        // Then
        assertTrue(text.contains("kafka_log_log_size{topic=\"orders\",partition=\"7\"}"), text);
        assertFalse(text.contains("kafka_topic_partition_"), text);
    }

    @Test
    void shouldOnlyShowPartitionsInTroubleIfThereAreMany() throws IOException {
        // Given
        addHealthy(PartitionFamilies.MAX_PARTITIONS);
        add("lame", 0, BROKER, List.of(1, 2));
        add("orphaned", 0, -1, List.of(1));

        // When
        String text = scrape(false);

        // Then
        assertFalse(text.contains("healthy"), "a healthy partition is shown");
        assertTrue(text.contains("kafka_cluster_partition_underreplicated{topic=\"lame\",partition=\"0\"} 1\n"), text);
        assertTrue(text.contains("kafka_log_log_size{topic=\"orphaned\",partition=\"0\"}"), text);
    }

    @Test
    void shouldShowAllOfManyPartitionsOnRequest() throws IOException {
        // Given
        addHealthy(PartitionFamilies.MAX_PARTITIONS + 1);

        // When
        String text = scrape(true);

        // Then
        assertEquals(
                PartitionFamilies.MAX_PARTITIONS + 1,
                text.lines()
                        .filter(line -> line.startsWith("kafka_log_log_size{"))
                        .count());
    }

    @Test
    void shouldWriteManyPartitionsInSmallParts() throws IOException {
        // Given
        addHealthy(PartitionFamilies.MAX_PARTITIONS);
        MetricsText text = new MetricsText(families(true));
        ByteArrayOutputStream part = new ByteArrayOutputStream();
        int largestBytes = 0;

        // When
        boolean more = true;
        while (more) {
            more = text.writePart(part);
            largestBytes = Math.max(largestBytes, part.size());
            part.reset();
        }

        // Then
        assertTrue(largestBytes > 0 && largestBytes < 64 * 1024, "a part of " + largestBytes + " bytes");
    }

    private void addHealthy(int count) {
        for (int i = 0; i < count; i++) {
            add("healthy-" + i / 100, i % 100, BROKER, REPLICAS);
        }
    }

    private void add(String topic, int number, int leader, List<Integer> isr) {
        Partition partition =
                new Partition(new TopicPartition(topic, number), BROKER, 30_000, () -> 0, brokerId -> true);
        LeaderAndIsrState state = new LeaderAndIsrState(1, leader, 1, 1, isr, REPLICAS);
        if (leader == BROKER) {
            partition.makeLeader(state, new FakeLog(50));
        } else {
            partition.makeFollower(state, new FakeLog(50));
        }
        partitions.add(partition);
    }

    private List<MetricFamily<?>> families(boolean all) {
        return PartitionFamilies.of(partitions::forEach, MetadataImage.EMPTY, all);
    }

    private String scrape(boolean all) throws IOException {
        return Samples.text(families(all));
    }
}
