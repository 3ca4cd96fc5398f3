package io.barnabas.console.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.TopicPartition;
import io.barnabas.console.groups.ConsumerGroup;
import io.barnabas.console.groups.GroupOffset;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class GroupFamiliesTest {
    private static GroupOffset offset(int partition, long committed, long lag) {
        return new GroupOffset(new TopicPartition("orders", partition), committed, lag);
    }

    @Test
    void shouldShowPartitionsAndSumsOfTopics() throws IOException {
        ConsumerGroup group = new ConsumerGroup("billing", 2, List.of(offset(0, 100, 5), offset(1, 200, 7)));
        assertEquals(
                List.of(
                        "kafka_consumergroup_current_offset_sum{consumergroup=\"billing\",topic=\"orders\"} 300",
                        "kafka_consumergroup_current_offset{consumergroup=\"billing\",topic=\"orders\",partition=\"0\"} 100",
                        "kafka_consumergroup_current_offset{consumergroup=\"billing\",topic=\"orders\",partition=\"1\"} 200",
                        "kafka_consumergroup_lag_sum{consumergroup=\"billing\",topic=\"orders\"} 12",
                        "kafka_consumergroup_lag{consumergroup=\"billing\",topic=\"orders\",partition=\"0\"} 5",
                        "kafka_consumergroup_lag{consumergroup=\"billing\",topic=\"orders\",partition=\"1\"} 7",
                        "kafka_consumergroup_members{consumergroup=\"billing\"} 2",
                        "kafka_consumergroup_messages_without_commit{consumergroup=\"billing\",topic=\"orders\"} 0"),
                Samples.of(GroupFamilies.of(List.of(group))));
    }

    @Test
    void shouldShowNoSumWithoutAllLags() throws IOException {
        ConsumerGroup group =
                new ConsumerGroup("billing", 0, List.of(offset(0, 1, 5), offset(1, 2, GroupOffset.UNKNOWN)));
        assertEquals(
                List.of("kafka_consumergroup_lag{consumergroup=\"billing\",topic=\"orders\",partition=\"0\"} 5"),
                Samples.of(GroupFamilies.of(List.of(group))).stream()
                        .filter(line -> line.contains("lag"))
                        .toList());
    }

    @Test
    void shouldReportMessagesWithoutACommitInsteadOfALagOfZero() throws IOException {
        GroupOffset none =
                new GroupOffset(new TopicPartition("orders", 0), GroupOffset.UNKNOWN, GroupOffset.UNKNOWN, false, 90);
        assertEquals(
                List.of(
                        "kafka_consumergroup_members{consumergroup=\"billing\"} 1",
                        "kafka_consumergroup_messages_without_commit{consumergroup=\"billing\",topic=\"orders\"} 90"),
                Samples.of(GroupFamilies.of(List.of(new ConsumerGroup("billing", 1, List.of(none))))));
    }
}
