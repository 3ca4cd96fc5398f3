package io.barnabas.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class BrokerCoordinationTest {
    private final CompletableFuture<String> read = new CompletableFuture<>();
    private final AtomicInteger timeouts = new AtomicInteger();

    @Test
    void shouldWaitForALongReadWhileZooKeeperIsConnected() {
        // When the read takes three times its limit
        String result = BrokerCoordination.awaitAll("the ACLs", read, 1, () -> {
            if (timeouts.incrementAndGet() == 3) {
                read.complete("all");
            }
            return Optional.empty();
        });

        // Then
        assertEquals("all", result);
    }

    @Test
    void shouldGiveUpALongReadWhenTheConnectionIsLost() {
        // When
        StartupException failure = assertThrows(
                StartupException.class,
                () -> BrokerCoordination.awaitAll(
                        "the ACLs",
                        read,
                        1,
                        () -> timeouts.incrementAndGet() < 3 ? Optional.empty() : Optional.of("No connection.")));

        // Then
        assertEquals(3, timeouts.get());
        assertEquals(
                "ZooKeeper did not give the ACLs within 1 ms: is it overloaded, or has it lost its quorum?",
                failure.getMessage());
    }
}
