package io.barnabas.server.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.protocol.Errors;
import io.barnabas.server.replica.reads.PartitionRead;
import java.util.List;
import org.junit.jupiter.api.Test;

class TieredReplicaTest {
    private final ReplicaFixture broker = new ReplicaFixture();

    @Test
    void shouldSendAFollowerToTheTierWithTheLogStartOffset() {
        // Given
        broker.lead(List.of(0, 1), 0);
        for (int i = 0; i < 4; i++) {
            broker.produce(1, 0);
        }
        broker.log(0).updateHighWatermark(4);
        broker.log(0).maybeIncrementLogStartOffset(1);
        broker.log(0).setLocalStartOffset(3);

        // When
        PartitionRead read = broker.fetch(ReplicaFixture.follower(1), 2, 0).reads[0];

        // Then
        assertEquals(Errors.OFFSET_MOVED_TO_TIERED_STORAGE, read.error());
        assertEquals(new PartitionRead.MovedToTier(1), read);
        assertEquals(
                Errors.OFFSET_OUT_OF_RANGE,
                broker.fetch(ReplicaFixture.follower(1), 0, 0).reads[0].error());
    }
}
