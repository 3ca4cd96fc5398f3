package io.barnabas.console.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class SamplerTest {
    @Test
    void shouldSampleASmallClusterFastOnlyAtFirst() {
        assertEquals(5_000, Sampler.delayMs(1, 10, false));
        assertEquals(10_000, Sampler.delayMs(29, 10, true));
        assertEquals(60_000, Sampler.delayMs(30, 10, false));
    }

    @Test
    void shouldSampleALargeClusterFastOnlyUntilItHasRates() {
        assertEquals(10_000, Sampler.delayMs(2, 50_000, false));
        assertEquals(60_000, Sampler.delayMs(2, 50_000, true));
    }
}
