package io.barnabas.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.partition.Replica.Progress;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The leader's knowledge of its followers, and the fetches that need not update it. */
class FollowerProgressTest {
    private static final long EPOCH = PartitionFixture.BROKER_EPOCH;

    private final PartitionFixture replica = new PartitionFixture();
    private final InSyncSet inSyncSet = replica.partition.inSyncSet();
    private final long startMs = replica.nowMs;

    @BeforeEach
    void lead() {
        replica.lead(0, 0, 1);
        replica.append(3);
    }

    @Test
    void shouldCountAFollowerAsCaughtUpAtTheTimeWhenItsOffsetWasTheLeadersEnd() {
        replica.nowMs += 10;
        replica.fetch(0, 0, 3);
        assertEquals(startMs + 10, caughtUpMs());

        replica.append(2);
        replica.nowMs += 10;
        replica.fetch(0, 0, 3);
        replica.append(2);
        replica.nowMs += 10;
        replica.fetch(0, 0, 5);
        assertEquals(startMs + 20, caughtUpMs());

        replica.nowMs += 10;
        replica.fetch(0, 0, 6);
        assertEquals(startMs + 20, caughtUpMs());
    }

    @Test
    void shouldMakeUpForIdleFetchesOfTheCurrentRegistrationOnly() {
        replica.fetch(0, 0, 3);
        Replica follower = inSyncSet.idleFollower(fetchOf(0, EPOCH, 3), 0);

        follower.onIdleUntil(startMs + 10, EPOCH);
        follower.onIdleUntil(startMs + 20, EPOCH - 1);

        assertEquals(new Progress(0, 3, 3, startMs + 10, startMs + 10, EPOCH), inSyncSet.progressOf(0));
    }

    @Test
    void shouldTreatAFollowerAsIdleOnlyIfItIsInSyncAndKnownToBeAtTheEnd() {
        replica.fetch(0, 0, 2);
        assertNull(inSyncSet.idleFollower(fetchOf(0, EPOCH, 3), 0), "its new offset is not recorded yet");
        replica.fetch(0, 0, 3);
        replica.fetch(2, 0, 3);

        assertEquals(0, inSyncSet.idleFollower(fetchOf(0, EPOCH, 3), 0).brokerId());
        assertNull(inSyncSet.idleFollower(fetchOf(0, EPOCH, 2), 0));
        assertNull(inSyncSet.idleFollower(fetchOf(0, EPOCH, 3), 1));
        assertNull(inSyncSet.idleFollower(fetchOf(0, EPOCH + 1, 3), 0));
        assertNull(inSyncSet.idleFollower(fetchOf(2, EPOCH, 3), 0));
    }

    @Test
    void shouldKnowAFetchOnlyIfNothingHasChangedSinceTheLastOne() {
        replica.fetch(0, 0, 2);
        replica.nowMs += 9;

        assertTrue(inSyncSet.isKnown(fetchOf(0, EPOCH, 2), 0, false, 10));
        assertFalse(inSyncSet.isKnown(fetchOf(0, EPOCH, 2), 0, false, 9));
        assertFalse(inSyncSet.isKnown(fetchOf(0, EPOCH, 2), 1, false, 10));
        assertFalse(inSyncSet.isKnown(fetchOf(0, EPOCH, 2), 0, true, 10));
        assertFalse(inSyncSet.isKnown(fetchOf(0, EPOCH, 3), 0, false, 10));
        assertFalse(inSyncSet.isKnown(fetchOf(0, EPOCH + 1, 2), 0, false, 10));
        assertFalse(inSyncSet.isKnown(fetchOf(0, EPOCH, 2).epoch(1), 0, false, 10));
        assertFalse(inSyncSet.isKnown(fetchOf(9, EPOCH, 2), 0, false, 10));
        replica.append(1);
        assertFalse(inSyncSet.isKnown(fetchOf(0, EPOCH, 2), 0, false, 10));
    }

    @Test
    void shouldNotMoveTheHighWatermarkBelowTheMinimumOfInSyncReplicas() {
        replica.log.minInSyncReplicas(3);

        assertEquals(
                InSyncSet.FetchOutcome.NOTED,
                inSyncSet.onFollowerFetch(new FollowerFetch(0, EPOCH, 0, -1, 0, 3, false)));
        assertEquals(0, replica.log.highWatermark());
    }

    @Test
    void shouldForgetTheOffsetOfAFollowerThatHasRecordsWhichTheLeaderLacks() {
        replica.lead(1, 0, 1);
        replica.append(2);
        replica.fetch(0, 0, 3);

        inSyncSet.onFollowerFetch(new FollowerFetch(0, EPOCH, 1, 0, 0, 4, false));

        assertEquals(-1, inSyncSet.progressOf(0).logEndOffset());
    }

    @ParameterizedTest
    @CsvSource({"0, 0, 0, 0, true", "1, 5, 2, 6, true", "1, 5, 1, 4, false", "1, 5, 0, 5, false", "-1, -1, 0, 0, false"
    })
    void shouldContinueOnlyFromAKnownPositionThatIsNotAhead(
            long earlierStart, long earlierEnd, long start, long end, boolean continues) {
        Progress earlier = new Progress(earlierStart, earlierEnd, 0, 0, 0, EPOCH);

        assertEquals(continues, new Progress(start, end, 0, 0, 0, EPOCH).continues(earlier));
    }

    /** KIP-107. */
    @Test
    void shouldHoldTheLowWatermarkAtTheLogStartOfEveryLiveFollower() {
        // Given
        replica.fetch(0, 2, 3);
        replica.fetch(2, 1, 3);
        assertEquals(0, replica.partition.deleteRecords(0));
        replica.partition.deleteRecords(3);

        // When / Then
        assertEquals(1, replica.partition.lowWatermark());
        replica.alive.remove(2);
        assertEquals(2, replica.partition.lowWatermark());
    }

    private long caughtUpMs() {
        return inSyncSet.progressOf(0).lastCaughtUpTimeMs();
    }

    private static Position fetchOf(int brokerId, long brokerEpoch, long offset) {
        return new Position(offset).follower(brokerId, brokerEpoch).epoch(0);
    }
}
