package io.barnabas.feature.balancer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.MetadataDelta;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.ReplicaAssignment;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RestartsTest {
    private long nowMs;
    private final Restarts restarts = new Restarts(1, 1_000, () -> nowMs);

    /** Brokers 1 to 3 have a replica. */
    private void live(Integer... ids) {
        MetadataDelta delta = new MetadataDelta(MetadataImage.EMPTY);
        delta.setPartition("t", Moves.partition(ReplicaAssignment.of(List.of(1, 2, 3)), 1));
        delta.setBrokers(Stream.of(ids)
                .map(id -> new BrokerRegistration(id, List.of(), Optional.empty(), -1, 0, 0))
                .toList());
        restarts.update(delta.apply());
    }

    private List<Long> remainingMs() {
        return Stream.of(1, 2, 3, 4).map(restarts::remainingMs).toList();
    }

    @Test
    void shouldLeaveBrokersAloneAfterTheyStopAndAfterTheyReturn() {
        live(1, 2);
        assertEquals(List.of(1_000L, 0L, 1_000L, 1_000L), remainingMs());

        nowMs = 1_000;
        assertTrue(restarts.isDown(3));
        live(1, 3, 4);
        nowMs = 1_400;

        assertEquals(List.of(0L, 600L, 600L, 0L), remainingMs());
        assertFalse(restarts.isDown(2));
        nowMs = 2_000;
        assertTrue(restarts.isDown(2));
        assertFalse(restarts.isDown(3));
    }
}
