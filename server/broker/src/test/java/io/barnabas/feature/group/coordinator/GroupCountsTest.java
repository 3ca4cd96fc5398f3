package io.barnabas.feature.group.coordinator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.message.OffsetCommitRequestData;
import io.barnabas.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import io.barnabas.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import io.barnabas.feature.group.rules.GroupCounts;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class GroupCountsTest {
    private final OffsetsPartition partition = new OffsetsPartition();

    private void commit(String group, int index) {
        OffsetCommitRequestTopic topic = new OffsetCommitRequestTopic().setName("t");
        topic.partitions().add(new OffsetCommitRequestPartition().setPartitionIndex(index));
        OffsetCommitRequestData request =
                new OffsetCommitRequestData().setGroupId(group).setTopics(List.of(topic));
        partition.run(shard -> shard.commitOffsets(partition.from(), request, response -> {}), error -> {});
    }

    private GroupCounts count() {
        AtomicReference<GroupCounts> counts = new AtomicReference<>();
        partition.run(shard -> shard.count(counts::set), error -> {});
        return counts.get();
    }

    @Test
    void shouldCountGroupsThatHaveOnlyOffsets() {
        // Given
        partition.becomeLeader();
        partition.loader.run();
        partition.advanceWatermark(partition.log.logEndOffset());

        // When
        commit("a", 0);
        commit("a", 1);
        commit("b", 0);

        // Then
        assertEquals(new GroupCounts(Map.of("classic Empty", 2), 3), count());

        // When
        partition.run(shard -> shard.deleteGroup(partition.from(), "a", response -> {}), error -> {});

        // Then
        assertEquals(new GroupCounts(Map.of("classic Empty", 1), 1), count());
    }

    @Test
    void shouldAddUpWhatThePartitionsAnswered() {
        // Given
        GroupCounts one = new GroupCounts(Map.of("classic Empty", 2, "classic Stable", 1), 7);
        GroupCounts other = new GroupCounts(Map.of("classic Stable", 3), 1);

        // When
        GroupCounts sum = GroupCounts.sum(Arrays.asList(one, null, other));

        // Then
        assertEquals(6, sum.groups("classic"));
        assertEquals(4, sum.groupsIn("classic", "Stable"));
        assertEquals(0, sum.groupsIn("classic", "Dead"));
        assertEquals(8, sum.offsets());
    }
}
