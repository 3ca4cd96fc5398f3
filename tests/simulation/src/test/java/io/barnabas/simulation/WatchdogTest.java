package io.barnabas.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.common.Await;
import io.barnabas.simulation.invariant.InvariantViolation;
import io.barnabas.simulation.world.EventQueue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class WatchdogTest {
    private final CompletableFuture<Void> end = new CompletableFuture<>();

    @Test
    void shouldFailARunThatIsStuck() {
        // When
        InvariantViolation stuck =
                assertThrows(InvariantViolation.class, () -> Watchdog.run(end::join, () -> 7, 1, 10));
        end.complete(null);

        // Then
        assertEquals("EventsEnd", stuck.invariant());
    }

    @Test
    void shouldWaitForARunThatMakesProgress() {
        AtomicLong events = new AtomicLong();
        Watchdog.run(
                end::join,
                () -> {
                    if (events.get() == 10) {
                        end.complete(null);
                    }
                    return events.incrementAndGet();
                },
                1,
                Long.MAX_VALUE);
    }

    @Test
    void shouldEndARunWhoseEventsNeverEnd() {
        // Given
        EventQueue queue = new EventQueue(new Random(1));
        Runnable endless = () -> {
            try {
                while (true) {
                    queue.afterMs(0, "again", () -> {});
                    queue.step();
                }
            } finally {
                end.complete(null);
            }
        };

        // When
        InvariantViolation violation = assertThrows(
                InvariantViolation.class, () -> Watchdog.run(endless, new AtomicLong()::incrementAndGet, 1, 10));

        // Then
        assertEquals("RunsEnd", violation.invariant());
        Await.value(end);
    }
}
