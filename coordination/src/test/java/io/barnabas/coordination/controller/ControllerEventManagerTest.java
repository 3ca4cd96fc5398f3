package io.barnabas.coordination.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.ManualLoop;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ControllerEventManagerTest {
    @Test
    void shouldKeepAThousandRequestsWhileItsThreadIsPaused() {
        // Given
        ManualLoop loop = new ManualLoop();
        ControllerEventManager events = new ControllerEventManager(loop);
        AtomicInteger handled = new AtomicInteger();
        for (int i = 0; i < 1_000; i++) {
            assertTrue(events.offer(handled::incrementAndGet));
        }
        assertFalse(events.offer(handled::incrementAndGet));

        // When
        loop.run();

        // Then
        assertEquals(1_000, handled.get());
        assertTrue(events.offer(handled::incrementAndGet));
    }
}
