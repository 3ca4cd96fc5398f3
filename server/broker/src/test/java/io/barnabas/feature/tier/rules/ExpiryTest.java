package io.barnabas.feature.tier.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.feature.tier.rules.Expiry.Extent;
import io.barnabas.feature.tier.rules.Expiry.Limits;
import io.barnabas.storage.tier.RemoteSegment;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.StringJoiner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@link PlayedTier} has the notation. The time is 100. The log has local segments of ten offsets from 60 to 99. */
class ExpiryTest {
    private static Expiry decide(TierView view, long highWatermark, long retentionMs, long retentionBytes) {
        List<Extent> local = new ArrayList<>();
        for (long start = view.localStartOffset(); start < 100; start += 10) {
            local.add(new Extent(start, start + 9, 10));
        }
        return Expiry.of(
                view, Inventory.of(view), local, highWatermark, new Limits(retentionMs, retentionBytes, 50), 100);
    }

    private static String describe(Expiry expiry) {
        return (expiry.logStartOffset() + ": " + PlayedTier.positions(expiry.deletions())).trim();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            without limits                                | 0@0      |  0 |  -1 | -1 | 0@0-29; 0@30-59                                | 0:
            at the time limit                             | 0@0      |  0 | 100 | -1 | 0@0-29; 0@30-59                                | 0:
            past the time limit                           | 0@0      |  0 |  99 | -1 | 0@0-29; 0@30-59 new                            | 30: 0
            behind a newer segment                        | 0@0      |  0 |  99 | -1 | 0@0-29 new; 0@30-59                            | 0:
            a byte short of the size limit                | 0@0      |  0 |  -1 | 71 | 0@0-29; 0@30-59                                | 0:
            at the size limit                             | 0@0      |  0 |  -1 | 70 | 0@0-29; 0@30-59                                | 30: 0
            KAFKA-20732: copied local bytes count once    | 0@0      |  0 |  -1 | 71 | 0@0-29; 0@30-59; 0@60-69; 0@70-79              | 0:
            a second copy counts once                     | 0@0      |  0 |  -1 | 71 | 0@0-29; 0@30-59; 0@30-59                       | 0:
            KAFKA-17062: failed copies do not count       | 0@0      |  0 |  -1 | 71 | 0@0-29; 0@30-59; 0@30-59 unfinished new        | 0:
            foreign segments do not count                 | 0@0 2@30 |  0 |  -1 | 71 | 0@0-29; 2@30-59; 1@30-59                       | 0:
            KAFKA-16511: an overlap does not stop it      | 0@0 1@20 |  0 |  99 | -1 | 0@0-19; 0@10 1@20-39; 1@30-59                  | 60: 0 1 2
            KAFKA-16890: the start is in a kept overlap   | 0@0      |  0 |  99 | -1 | 0@0-29; 0@10-19; 0@20-59 new                   | 30: 0 1
            below the start of DeleteRecords              | 1@35     | 35 |  -1 | -1 | 0@0-29; 1@30-59                                | 35: 0
            DeleteRecords beyond the copies               | 3@70     | 70 |  -1 | -1 | 0@0-29; 1@30-59                                | 70: 0 1
            a deletion that has begun                     | 0@30     | 30 |  -1 | -1 | 0@0-9 deleting; 0@10-29; 0@30-59               | 30: 1 0
            lost metadata                                 | 0@0      |  0 |  99 |  0 | 0@30-59                                        | 0:
            a gap in the metadata                         | 0@0      |  0 |  99 |  0 | 0@0-9; 0@30-59                                 | 10: 0
            foreign segments within their time            | 5@0      |  0 |  99 |  0 | 5@0-59; 0@0-39 new; 0@40-139 new               | 60: 0
            foreign segments past their time              | 5@0      |  0 |  99 | -1 | 5@0-59 new; 0@0-39; 0@40-139 new               | 0: 1
            foreign segments that the start has passed    | 5@50     | 50 |  -1 | -1 | 5@0-49; 5@50-59; 0@0-39; 0@40-139              | 50: 0
            retained segments                             | 0@60     | 60 |  99 |  0 | 0@0-29 new; 0@30-59 retained new               | 60:
            a mark that a younger segment needs           | 0@60     | 60 |  99 | -1 | 0@0-9; 0@10-29 new; 0@30-59 retained           | 60: 0
            a mark that the log start has not passed      | 0@30     | 30 |  -1 | -1 | 0@0-29; 0@30-59 retained                       | 30: 0
            the common past of an unclean election        | 0@20 2@40 | 20 | -1 | -1 | 0@0-19; 0@20-49; 0@20 2@40-59                  | 20: 0
            KAFKA-17428: a failed copy that was repeated  | 0@0      |  0 |  -1 | -1 | 0@0-59; 0@60-69 unfinished; 0@60-79            | 0: 1
            a failed copy below the start                 | 0@30     | 30 |  -1 | -1 | 0@0-29 unfinished; 0@30-59                     | 30: 0
            a copy that may still arrive                  | 0@0      |  0 |  -1 | -1 | 0@0-59; 0@60-69 unfinished new; 0@60-79        | 0:
            a failed copy that two later ones cover       | 0@0      |  0 |  -1 | -1 | 0@0-59; 0@60-79 unfinished; 0@60-69; 0@70-79   | 0: 1
            a failed copy across a gap                    | 0@0      |  0 |  -1 | -1 | 0@0-59; 0@60-79 unfinished; 0@60-69; 0@71-79   | 0:
            a time limit of zero                          | 0@0      |  0 |   0 | -1 | 0@0-29; 0@30-59 new                            | 30: 0
            a size limit of zero                          | 0@0      |  0 |  -1 |  0 | 0@0-29; 0@30-59                                | 60: 0 1
            the deletions go by start offset              | 0@30     | 30 |  99 | -1 | 0@0-59; 0@10-19                                | 60: 0 1
            a copy on which replicas may come to rely     | 0@0      |  0 |  -1 | -1 | 0@0-59; 0@60-79 unfinished; 0@60-69            | 0:
            """)
    void shouldDecideWhatHasExpired(
            String name, String epochs, long start, long ms, long bytes, String segments, String expected) {
        TierView view = PlayedTier.view(epochs, start, Math.max(start, 60), true, segments);

        assertEquals(expected, describe(decide(view, 100, ms, bytes)), name);
    }

    @Test
    void shouldNeitherCountNorPassRecordsAboveTheHighWatermark() {
        TierView view = PlayedTier.view("0@0", 0, 60, true, "0@0-29; 0@30-59; 0@60-79");

        assertEquals("0:", describe(decide(view, 95, -1, 70)));
        assertEquals("60: 0 1", describe(decide(view, 75, 99, -1)));
    }

    @Test
    void shouldExpireASegmentOnlyWhenItsLastRecordIsCommitted() {
        TierView view = PlayedTier.view("0@0", 0, 60, true, "0@0-59; 0@60-79");

        assertEquals("60: 0", describe(decide(view, 79, 99, -1)));
        assertEquals("80: 0 1", describe(decide(view, 80, 99, -1)));
    }

    @ParameterizedTest
    @CsvSource({"-1, 0", "0, 60"})
    void shouldTakeTheTimeOfTheCopyOnlyForASegmentWithoutTimestamps(long maxTimestampMs, long start) {
        TierView view = PlayedTier.view("0@0", 0, 60, true, "");
        var segment = new RemoteSegment(
                MetadataReplayTest.TOPIC_ID,
                new TopicPartition("orders", 0),
                new Uuid(2, 0),
                0,
                59,
                maxTimestampMs,
                1,
                100,
                PlayedTier.epochs("0@0"),
                60,
                null,
                RemoteSegment.State.COPY_FINISHED,
                true);
        var inventory = new Inventory(List.of(segment), List.of(), List.of(), List.of(), List.of());

        assertEquals(
                start,
                Expiry.of(view, inventory, List.of(), 100, new Limits(99, -1, 50), 100)
                        .logStartOffset());
    }

    @Test
    void shouldTakeACopyForFailedOnlyAfterItsTime() {
        RemoteSegment copy = PlayedTier.view("0@0", 0, 0, true, "0@0-9 unfinished new")
                .segments()
                .all()
                .get(0);

        assertFalse(Expiry.hasFailed(copy, 50, 150));
        assertTrue(Expiry.hasFailed(copy, 50, 151));
    }

    @Test
    void shouldKeepTheTierOfALogThatHasTakenItselfForALocalOne() {
        TierView view = PlayedTier.view("0@60", 60, 60, false, "0@0-29; 0@30-59 new");

        assertEquals("60: 0", describe(decide(view, 100, 99, 0)));
    }

    @Test
    void shouldKeepTheRetentionBytesHoweverSegmentsOverlap() {
        Random random = new Random(Long.getLong("seed", 61));
        int expiries = 0;
        for (int run = 0; run < 300; run++) {
            // Given
            StringJoiner segments = new StringJoiner(";");
            for (int copied = 0; copied < 60; ) {
                int start = Math.max(0, copied - random.nextInt(2) * random.nextInt(10));
                copied += 1 + random.nextInt(15);
                segments.add("0@" + start + "-" + (copied - 1));
            }
            int bytes = random.nextInt(100);

            // When
            Expiry expiry = decide(PlayedTier.view("0@0", 0, 60, true, segments.toString()), 100, -1, bytes);

            // Then
            assertTrue(100 - expiry.logStartOffset() >= bytes, segments + " with " + bytes);
            expiries += expiry.deletions().isEmpty() ? 0 : 1;
        }
        assertTrue(expiries > 150, "expiries: " + expiries);
    }
}
