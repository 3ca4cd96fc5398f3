package io.barnabas.console.groups;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.server.link.PartitionOffsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class GroupLagTest {
    private static final TopicPartition READ = new TopicPartition("orders", 0);
    private static final TopicPartition BEHIND = new TopicPartition("orders", 1);
    private static final TopicPartition SILENT = new TopicPartition("orders", 2);

    private RuntimeException failure;
    private final GroupLag lag = new GroupLag(
            this::groups,
            (partitions, time) ->
                    time == PartitionOffsets.LATEST ? Map.of(READ, 90L, BEHIND, 150L) : Map.of(BEHIND, 0L),
            Time.SYSTEM);

    private List<ConsumerGroup> groups() {
        if (failure != null) {
            throw failure;
        }
        return List.of(group(GroupOffset.UNKNOWN, GroupOffset.UNKNOWN, GroupOffset.UNKNOWN));
    }

    private static ConsumerGroup group(long lagOfRead, long lagOfBehind, long lagOfSilent) {
        return new ConsumerGroup(
                "group",
                2,
                List.of(
                        new GroupOffset(READ, 100, lagOfRead),
                        new GroupOffset(BEHIND, 100, lagOfBehind),
                        new GroupOffset(SILENT, 100, lagOfSilent)));
    }

    @Test
    void shouldCompareCommittedOffsetsWithTheEndsOfPartitions() {
        lag.refresh();
        lag.close();
        assertEquals(List.of(group(0, 50, GroupOffset.UNKNOWN)), lag.latest().join());
    }

    @Test
    void shouldNotShowOldValuesAfterAFailure() {
        // Given
        lag.refresh();
        failure = new IllegalStateException("the coordinator has stopped");

        // When
        lag.refresh();
        lag.close();

        // Then
        assertEquals(List.of(), lag.latest().join());
    }

    @Test
    void shouldGiveTheFirstReaderTheGroups() {
        try (lag) {
            assertEquals(
                    List.of(group(0, 50, GroupOffset.UNKNOWN)), lag.latest().join());
        }
    }

    @Test
    void shouldAnswerTheFirstReaderWhileALeaderIsSilent() throws Exception {
        CompletableFuture<Map<TopicPartition, Long>> ends = new CompletableFuture<>();
        try (GroupLag waiting = new GroupLag(this::groups, (partitions, time) -> ends.join(), Time.SYSTEM)) {
            assertEquals(List.of(), waiting.latest().get(1, TimeUnit.MINUTES));
        } finally {
            ends.complete(Map.of());
        }
    }
}
