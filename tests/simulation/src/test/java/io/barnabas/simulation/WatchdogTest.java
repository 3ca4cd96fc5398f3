package io.barnabas.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.simulation.invariant.InvariantViolation;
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
    void shouldFailARunWhoseEventsNeverEnd() {
        // When
        InvariantViolation endless = assertThrows(
                InvariantViolation.class, () -> Watchdog.run(end::join, new AtomicLong()::incrementAndGet, 1, 10));
        end.complete(null);

        // Then
        assertEquals("RunsEnd", endless.invariant());
    }
}
