package io.barnabas.feature.group.rules.offsets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.coordinator.common.CoordinatorMemory;
import io.barnabas.coordinator.common.ShardMemory;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class CommittedOffsetsTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final TopicPartition BILLS = new TopicPartition("bills", 0);

    private final CommittedOffsets offsets =
            new CommittedOffsets(new ShardMemory(new CoordinatorMemory(0), text -> {}));

    private static OffsetAndMetadata offset(long recordOffset, long offset) {
        return new OffsetAndMetadata(recordOffset, offset, -1, "", 0, OffsetAndMetadata.NO_TIMESTAMP);
    }

    private String committed() {
        TreeMap<String, Long> committed = new TreeMap<>();
        offsets.committedOf("g").forEach((partition, offset) -> committed.put(partition.topic(), offset.offset()));
        return committed.toString();
    }

    @Test
    void shouldTellWhatIsCommittedWhileChangesWaitForFollowers() {
        // Given
        offsets.replayCommit("g", ORDERS, offset(0, 10));
        offsets.onHighWatermark(0);

        // When
        offsets.replayCommit("g", ORDERS, offset(1, 11));
        offsets.replayCommit("g", BILLS, offset(2, 20));
        offsets.replayCommit("g", ORDERS, offset(3, 12));
        offsets.replayTombstone(4, "g", ORDERS);

        // Then
        assertEquals("{orders=10}", committed());
        offsets.onHighWatermark(2);
        assertEquals("{orders=11}", committed());
        offsets.onHighWatermark(4);
        assertEquals("{bills=20, orders=12}", committed());
        offsets.onHighWatermark(5);
        assertEquals("{bills=20}", committed());
    }

    @Test
    void shouldTellWhatATransactionChangesAsUnstableUntilItsEndIsCommitted() {
        // Given
        offsets.onHighWatermark(0);
        offsets.replayPendingCommit(7, "g", ORDERS, offset(0, 10));
        offsets.onHighWatermark(1);

        // When
        offsets.replayMarker(7, 1, true);

        // Then
        assertEquals("{}", committed());
        assertEquals(Set.of(ORDERS), offsets.unstableOf("g"));
        offsets.onHighWatermark(2);
        assertEquals("{orders=10}", committed());
        assertEquals(Set.of(), offsets.unstableOf("g"));
    }

    @Test
    void shouldRememberABoundedNumberOfChanges() {
        // Given
        offsets.onHighWatermark(0);
        int changes = UncommittedChanges.MAX_CHANGES;

        // When
        for (int i = 0; i <= changes; i++) {
            offsets.replayCommit("g", ORDERS, offset(i, i));
        }

        // Then
        assertFalse(offsets.areCommittedKnown());
        offsets.onHighWatermark(changes);
        assertTrue(offsets.areCommittedKnown());
        assertEquals("{orders=" + (changes - 1) + "}", committed());
    }
}
