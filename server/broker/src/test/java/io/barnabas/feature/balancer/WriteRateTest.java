package io.barnabas.feature.balancer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.feature.balancer.WriteRate.Sample;
import org.junit.jupiter.api.Test;

class WriteRateTest {
    private static final long MEMORY_MS = 4_000;

    /** A thousand records of 50 kB. */
    private WriteRate rate = new WriteRate(new Sample(0, 1, 0, 1_000, 50_000_000));

    private double after(long second, int leader, long start, long end, long bytes) {
        rate = rate.with(new Sample(1_000 * second, leader, start, end, bytes), MEMORY_MS);
        return rate.bytesPerSecond();
    }

    @Test
    void shouldNotTakeNewRecordsForAsLargeAsOldOnes() {
        assertEquals(100, after(2, 1, 0, 1_002, 50_000_200));
    }

    @Test
    void shouldEstimateFromOffsetsWhenRetentionHidesTheGrowth() {
        after(1, 1, 0, 1_010, 50_500_000);

        assertEquals(500_000, after(2, 1, 500, 1_020, 26_000_000), "the log has shrunk");
        assertEquals(500_000, after(3, 1, 509, 1_030, 26_050_000), "it has hardly grown");
    }

    @Test
    void shouldFollowSmallerRecordsAlthoughRetentionAlwaysHidesTheGrowth() {
        after(4, 1, 0, 1_040, 52_000_000);

        assertEquals((500_000 + 100_000) / 2, after(8, 1, 2_040, 5_040, 300_000));
    }

    @Test
    void shouldNotBeMisledByDeleteRecords() {
        assertEquals(500_000, after(1, 1, 1_009, 1_010, 50_500_000), "its segment stays");
        assertEquals(500_000, after(2, 1, 1_019, 1_020, 51_000_000));
        assertEquals(500_000, after(3, 1, 1_029, 1_030, 20_000_000), "a segment is deleted");
    }

    @Test
    void shouldKeepItsRateWhileTheSamplesCannotTell() {
        after(1, 1, 0, 1_001, 50_000_100);

        assertEquals(100, after(2, 1, 0, 1_002, 7_000), "compacted");
        assertEquals(100, after(3, 2, 0, 1_003, 50_000_300), "another leader, which has not compacted yet");
        assertEquals(100, after(4, 2, 1_004, 1_004, 0), "all records deleted");
        assertEquals(100, after(5, 2, 0, 1, 100), "a new topic of that name");
        assertEquals(200, after(6, 2, 0, 4, 400));
    }

    @Test
    void shouldForgetOldWrites() {
        assertEquals(1_000, after(100, 1, 0, 1_100, 50_100_000));

        assertEquals(500, after(104, 1, 0, 1_100, 50_100_000));
        assertEquals(250, after(108, 1, 0, 1_100, 50_100_000));
    }
}
