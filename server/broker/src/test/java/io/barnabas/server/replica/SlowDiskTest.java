package io.barnabas.server.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.ManualLoop;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.replica.hosted.PartitionOwner;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Partition 0 is on a slow disk, whose threads run only when the test says so. Partition 1 is on a healthy one. */
class SlowDiskTest {
    private final ReplicaFixture broker = new ReplicaFixture();
    private final ManualLoop disk = new ManualLoop();

    SlowDiskTest() {
        broker.lead(List.of(0), 0, 1);
        broker.log(0).slowDisk(disk);
    }

    @Test
    void shouldAnswerProducersOfOtherDisksMeanwhile() {
        // When
        var slow = broker.produce(1, 0);
        var healthy = broker.produce(1, 1);

        // Then
        assertEquals(List.of(0, 1), List.of(slow.completed, healthy.completed));
        assertEquals(0, broker.log(0).logEndOffset());
        disk.run();
        assertEquals(1, slow.completed);
        assertEquals(List.of(Errors.NONE), slow.errors());
    }

    @Test
    void shouldLetAnyNumberOfAppendsWaitWhileThereIsMemory() {
        // Given
        for (int i = 0; i < PartitionOwner.MAX_WAITING_EVENTS; i++) {
            broker.produce(1, 0);
        }

        // When
        var admitted = broker.produce(1, 0);
        broker.hasRoomToWait = false;
        var refused = broker.produce(1, 0);

        // Then
        assertEquals(0, admitted.completed);
        assertEquals(List.of(Errors.REQUEST_TIMED_OUT), refused.errors());
    }

    @Test
    void shouldKeepTheOrderOfAppendsWhenTheDiskRecovers() {
        // Given
        var first = broker.produce(1, 0);

        // When
        broker.log(0).slowDisk(null);
        var second = broker.produce(1, 0);
        disk.run();
        var third = broker.produce(1, 0);

        // Then
        assertEquals(0, first.appends().get(0).info().firstOffset());
        assertEquals(1, second.appends().get(0).info().firstOffset());
        assertEquals(2, third.appends().get(0).info().firstOffset());
    }

    @Test
    void shouldKeepOnlyTheLatestPositionOfAFollower() {
        // Given
        broker.lead(List.of(0, 1), 2);
        broker.produce(1, 2);
        broker.log(2).slowDisk(disk);

        // When
        for (int i = 0; i <= PartitionOwner.MAX_WAITING_EVENTS; i++) {
            broker.fetch(ReplicaFixture.follower(1), 0, 2);
        }
        broker.fetch(ReplicaFixture.follower(1), 1, 2);
        disk.run();

        // Then
        assertEquals(1, broker.log(2).highWatermark());
    }

    @Test
    void shouldHandWaitingEventsOverAfterTheFirstSlowWrite() {
        // Given
        PartitionOwner owner = new PartitionOwner(Runnable::run, () -> 0, () -> broker.log(1));
        List<String> ran = new ArrayList<>();

        // When
        owner.executeAlways(() -> {
            owner.executeAlways(() -> ran.add("waiting"));
            broker.log(1).slowDisk(disk);
            ran.add("slow");
        });

        // Then
        assertEquals(List.of("slow"), ran);
        disk.run();
        assertEquals(List.of("slow", "waiting"), ran);
    }
}
