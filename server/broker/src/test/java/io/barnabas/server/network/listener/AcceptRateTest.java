package io.barnabas.server.network.listener;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class AcceptRateTest {
    private static final long MS = 1_000_000;

    private final AcceptRate rate = new AcceptRate();

    @Test
    void shouldLetASecondsWorthInAtOnceAndThenOneAfterTheOther() {
        // Given
        long now = -5 * MS;

        // When
        for (int i = 0; i < 10; i++) {
            assertEquals(0, rate.delayNs(10, now));
        }

        // Then
        assertEquals(100 * MS, rate.delayNs(10, now));
        assertEquals(100 * MS, rate.delayNs(10, now + 100 * MS));
        assertEquals(0, rate.delayNs(10, now + 5_000 * MS));
    }

    @Test
    void shouldNotDelayWithoutALimit() {
        for (int i = 0; i < 100; i++) {
            assertEquals(0, rate.delayNs(Integer.MAX_VALUE, 0));
        }
    }
}
