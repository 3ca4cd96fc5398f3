package io.barnabas.common.metrics;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class HistogramTest {
    private static final double ERROR = 0.0626;

    @Test
    void shouldDifferLittleFromExactResults() {
        // Given values from 0 to some hours in microseconds
        Random random = new Random(1);
        Histogram histogram = new Histogram(1);
        long[] values = random.longs(10_000, 0, 34)
                .map(bits -> random.nextLong(1L << bits))
                .toArray();

        // When
        Arrays.stream(values).forEach(histogram::update);

        // Then
        Arrays.sort(values);
        Distribution distribution = histogram.distribution();
        for (double quantile : new double[] {0, 0.1, 0.5, 0.75, 0.95, 0.99, 0.999, 1}) {
            double exact = values[(int) Math.max(0, Math.ceil(quantile * values.length) - 1)];
            assertEquals(exact, distribution.quantile(quantile), ERROR * exact, "quantile " + quantile);
        }
        double mean = Arrays.stream(values).average().orElseThrow();
        assertEquals(mean, distribution.mean(), ERROR * mean);
        assertEquals(values.length, histogram.count());
    }

    @Test
    void shouldForgetOldValuesButNotTheirNumber() {
        // Given
        Histogram histogram = new Histogram(0.001);
        histogram.update(5_000);

        // When more than five minutes have passed
        for (int tick = 0; tick < 61; tick++) {
            histogram.tick();
        }
        histogram.update(1_000);

        // Then
        assertEquals(1, histogram.distribution().quantile(1), 0.1);
        assertEquals(2, histogram.count());
    }

    @Test
    void shouldKeepForgottenValuesInTheTotal() {
        Histogram histogram = new Histogram(0.5);
        for (int i = 0; i < 100; i++) {
            histogram.update(6);
            histogram.tick();
        }
        assertEquals(300, histogram.total());
    }

    @Test
    void shouldSampleValuesByTheirFrequency() {
        Histogram histogram = new Histogram(1);
        assertArrayEquals(new double[0], histogram.distribution().sample(3));
        Arrays.stream(new long[] {9, 2, 2, 9, 2, 2}).forEach(histogram::update);

        assertArrayEquals(
                new double[] {2, 2, 2, 2, 9, 9}, histogram.distribution().sample(10));
        assertArrayEquals(new double[] {2, 2, 9}, histogram.distribution().sample(3));
    }

    @Test
    void shouldAcceptAnyValue() {
        Histogram histogram = new Histogram(1);
        histogram.update(-1);
        histogram.update(Long.MAX_VALUE);
        assertEquals(0, histogram.distribution().quantile(0));
        assertEquals(2, histogram.count());
    }

    @Test
    void shouldHaveZerosWithoutValues() {
        Distribution distribution = new Histogram(1).distribution();
        assertEquals(0, distribution.quantile(0.5));
        assertEquals(0, distribution.mean());
        assertEquals(0, distribution.standardDeviation());
    }
}
