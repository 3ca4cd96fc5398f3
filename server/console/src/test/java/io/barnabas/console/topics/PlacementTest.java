package io.barnabas.console.topics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.console.cluster.FakeMetadata;
import io.barnabas.console.topics.Placement.Broker;
import java.util.List;
import org.junit.jupiter.api.Test;

class PlacementTest {
    private final FakeMetadata cluster = new FakeMetadata(1, 1, 2, 3, 4);

    private Placement picture() {
        return Placement.of(cluster.image().topic("orders").partitions(), cluster.image());
    }

    private static String row(Broker broker) {
        return broker.id() + " leads " + broker.leaders() + " of " + broker.replicas() + ": "
                + broker.marks().stream().map(Placement.Mark::state).toList();
    }

    @Test
    void shouldShowTheStateOfEachReplicaInTheColumnOfItsPartition() {
        // Given a failed disk on broker 3, and a stopped broker 9 that is the last replica in sync
        cluster.with("orders", 0, 1, List.of(1, 2, 3), List.of(1, 2))
                .with("orders", 1, 2, List.of(3, 2), List.of(2), 3)
                .with("orders", 2, 9, List.of(9, 1), List.of(9));

        // When
        Placement picture = picture();

        // Then
        assertEquals(
                List.of(
                        "1 leads 1 of 2: [LEADER, null, OUT_OF_SYNC]",
                        "2 leads 1 of 2: [IN_SYNC, LEADER, null]",
                        "3 leads 0 of 2: [OUT_OF_SYNC, OFFLINE, null]",
                        "9 leads 0 of 1: [null, null, OFFLINE]"),
                picture.brokers().stream().map(PlacementTest::row).toList());
        assertFalse(picture.isDense());
    }

    @Test
    void shouldCountAllPartitionsOfALargeTopicButBoundItsMarks() {
        // Given
        for (int i = 0; i < Placement.MAX_DRAWN + 200; i++) {
            int broker = 1 + i % 2;
            cluster.with("orders", i, i == 0 ? -1 : broker, List.of(broker), i == 0 ? List.of() : List.of(broker));
        }

        // When
        Placement picture = picture();

        // Then
        Broker first = picture.brokers().get(0);
        assertEquals(
                List.of(600, 599, 500),
                List.of(first.replicas(), first.leaders(), first.marks().size()));
        assertTrue(picture.isDense());
        assertEquals(
                new Placement.Mark(0, Placement.State.OUT_OF_SYNC),
                first.marks().get(499));
    }
}
