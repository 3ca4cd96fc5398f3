package io.barnabas.common.concurrent;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class SleepTest {
    @Test
    void shouldEndAtAnInterruptAndLeaveItSet() {
        Thread.currentThread().interrupt();

        Sleep.unlessInterrupted(Long.MAX_VALUE);

        assertTrue(Thread.interrupted());
    }
}
