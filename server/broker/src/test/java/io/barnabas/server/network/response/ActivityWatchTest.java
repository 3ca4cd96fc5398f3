package io.barnabas.server.network.response;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ActivityWatchTest {
    @ParameterizedTest
    @CsvSource({
        "128000, 2000, false",
        "128000, 1999, true",
        "9000000, 16384, false",
        "9000000, 16383, true",
        "0, 0, false"
    })
    void shouldExpectProgressInProportionToTheHeldMemory(int heldBytes, int bytesPerSecond, boolean expected) {
        ActivityWatch watch = new ActivityWatch();
        boolean stalled = false;

        for (long second = 1; second <= 20; second++) {
            stalled |= watch.isStalled(TimeUnit.SECONDS.toNanos(1), heldBytes, second * bytesPerSecond);
        }

        assertEquals(expected, stalled);
    }
}
