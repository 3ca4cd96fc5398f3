package io.barnabas.common.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class MeterTest {
    @Test
    void shouldKnowASteadyRate() {
        // Given ten events per second for a quarter of an hour
        Meter meter = new Meter("events");
        for (int tick = 0; tick < 180; tick++) {
            meter.mark(10 * Meter.TICK_S);
            meter.tick();
        }

        // Then
        assertEquals(9_000, meter.count());
        for (int minutes : new int[] {1, 5, 15}) {
            assertEquals(10, meter.rate(minutes), 0.001);
        }
        assertEquals(10, meter.meanRate(), 0.001);
    }

    @Test
    void shouldForgetSoonerInTheShorterRates() {
        // Given a minute with events, and one without
        Meter meter = new Meter("events");
        for (int tick = 0; tick < 24; tick++) {
            meter.mark(tick < 12 ? 50 : 0);
            meter.tick();
        }

        // Then the rate of one minute has decayed by a factor of e
        assertEquals(10 / Math.E, meter.rate(1), 0.01);
        assertEquals(10 / Math.exp(0.2), meter.rate(5), 0.01);
        assertEquals(5, meter.meanRate(), 0.001);
    }

    @Test
    void shouldShowAPartOfTheTime() {
        // Given a quarter of a tick
        Meter meter = new Meter("idle time", TimeUnit.NANOSECONDS);
        meter.mark(TimeUnit.SECONDS.toNanos(Meter.TICK_S) / 4);

        // When
        meter.tick();

        // Then
        assertEquals(0.25, meter.rate(1));
        assertEquals(0.25, meter.meanRate());
    }

    @Test
    void shouldSpreadEarlierEventsOverTheTicksThatWereMissed() {
        // Given
        Metrics late = new Metrics();
        Meter old = late.meter(MetricName.of("kafka.test", "Late", "Old"), "events");
        Meter young = late.meter(MetricName.of("kafka.test", "Late", "Young"), "events");
        old.mark(5_000);

        // When
        late.catchUp(100);
        old.mark(50);
        young.mark(50);
        late.tick();

        // Then
        assertEquals(10, old.rate(1));
        assertEquals(10, old.meanRate());
        assertEquals(10, young.rate(1));
    }
}
