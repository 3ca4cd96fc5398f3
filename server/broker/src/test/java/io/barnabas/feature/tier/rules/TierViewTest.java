package io.barnabas.feature.tier.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@link PlayedTier} has the notation. */
class TierViewTest {
    @ParameterizedTest
    @CsvSource({"0, 10", "19, 19", "20, 60", "70, 70"})
    void shouldSkipOffsetsThatOnlyUnfinishedOrForeignSegmentsHave(long offset, long readable) {
        TierView view = PlayedTier.view("0@0", 0, 60, true, "0@10-19; 0@20-29 unfinished; 1@30-39");

        assertEquals(readable, view.nextReadable(offset));
    }

    @Test
    void shouldCountTheCopiedEndFromTheLocalStart() {
        assertEquals(80, PlayedTier.view("0@0", 0, 60, true, "0@0-9; 0@60-79").copiedEnd(any -> true));
    }

    @Test
    void shouldLimitATimestampByTheOwnCopiesOfItsOffset() {
        TierView view = PlayedTier.view("0@0", 0, 60, true, "0@60-79 new; 1@60-79; 0@70-79");

        assertEquals(100, view.timestampLimit(69));
        assertEquals(0, view.timestampLimit(70));
        assertEquals(Long.MAX_VALUE, view.timestampLimit(80));
    }

    @ParameterizedTest
    @CsvSource({"0@30, 60, false", "0@31, 60, true", "'', 60, true", "'', 30, false"})
    void shouldLackEpochsOnlyForRemoteRecords(String epochs, long localStart, boolean lacksEpochs) {
        assertEquals(
                lacksEpochs, PlayedTier.view(epochs, 30, localStart, true, "").lacksEpochs());
    }
}
