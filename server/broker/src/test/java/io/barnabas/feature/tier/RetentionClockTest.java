package io.barnabas.feature.tier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.ManualTime;
import io.barnabas.common.Time;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetentionClockTest {
    private static final long HOUR_MS = TimeUnit.HOURS.toMillis(1);

    private final ManualTime real = new ManualTime();
    private long stepMs;
    private final RetentionClock clock = new RetentionClock(new Time() {
        @Override
        public long milliseconds() {
            return real.milliseconds() + stepMs;
        }

        @Override
        public long nanoseconds() {
            // The two clocks have nothing in common but their pace.
            return real.nanoseconds() + TimeUnit.DAYS.toNanos(5);
        }
    });

    @ParameterizedTest
    @CsvSource({"-86400000, true", "3600000, true", "3600001, false"})
    void shouldFollowAStepBackOrOfUpToAnHourAtOnce(long step, boolean follows) {
        stepMs = step;

        passAndUpdate(1_000);

        assertEquals(real.milliseconds() + (follows ? step : 0), clock.nowMs());
        assertEquals(follows, clock.problem().isEmpty());
    }

    @Test
    void shouldFollowAJumpADayAfterTheLastGoodReading() {
        // Given
        passAndUpdate(100 * HOUR_MS);
        stepMs = 50 * HOUR_MS;
        passAndUpdate(HOUR_MS);

        // When / Then
        passAndUpdate(23 * HOUR_MS);
        assertEquals(real.milliseconds(), clock.nowMs());
        assertTrue(clock.problem().orElseThrow().startsWith("The clock has jumped ahead by 50 h."));

        passAndUpdate(1);
        assertEquals(real.milliseconds() + stepMs, clock.nowMs());
        assertEquals(Optional.empty(), clock.problem());
    }

    private void passAndUpdate(long ms) {
        real.pass(ms, TimeUnit.MILLISECONDS);
        clock.update();
    }
}
