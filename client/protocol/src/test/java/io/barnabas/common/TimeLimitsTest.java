package io.barnabas.common;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.InvocationInterceptor.Invocation;

class TimeLimitsTest {
    private static final Duration AMPLE = Duration.ofHours(1);

    private final List<String> reports = new ArrayList<>();

    @Test
    void shouldReportAllThreadsAndFailATestThatHangs() {
        // Given: a test that would pass after the interrupt
        Invocation<Void> hanging = () -> {
            while (!Thread.currentThread().isInterrupted()) {
                LockSupport.park();
            }
            return null;
        };

        // When
        assertThrows(
                AssertionError.class, () -> TimeLimits.interruptAfter(Duration.ofMillis(1), hanging, reports::add));

        // Then
        assertTrue(reports.get(0).contains("\"Reference Handler\""), reports::toString);
        assertTrue(reports.get(0).contains("shouldReportAllThreadsAndFailATestThatHangs"), reports::toString);
        assertFalse(Thread.interrupted(), "the next test would be interrupted");
    }

    @Test
    void shouldLeaveATestAloneThatEndsInTime() throws Throwable {
        IOException failure = new IOException();
        Invocation<Void> failing = () -> {
            throw failure;
        };

        assertEquals("result", TimeLimits.interruptAfter(AMPLE, () -> "result", reports::add));
        assertSame(
                failure,
                assertThrows(IOException.class, () -> TimeLimits.interruptAfter(AMPLE, failing, reports::add)));
        assertEquals(List.of(), reports);
    }
}
