package io.barnabas.feature.tier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.feature.tier.store.StoreCalls.Watch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A leader has copied offsets 0 to 3, and still has them on its disk. */
class SeenCopiesTest {
    private TierBroker broker;
    private PlayedStore store;

    @BeforeEach
    void copyFourSegments(@TempDir Path dir) throws IOException {
        broker = new TierBroker(dir, Map.of());
        store = broker.store;
        store.isWatched = true;
        broker.elect(1, 0);
        broker.append(0, 5);
        broker.rounds(2);
    }

    @AfterEach
    void close() {
        broker.close();
    }

    private void restoreBackupBelow(long offset) {
        store.objects.values().removeIf(segment -> segment.startOffset() >= offset);
        store.period++;
    }

    private long localStartAfterRetention() {
        broker.deleteLocally();
        return broker.log().localStartOffset();
    }

    @Test
    void shouldLookOnceForEachSegmentOfAStoreThatWorks() {
        broker.rounds(5);

        assertEquals(4, store.lookups);
        assertEquals(4, localStartAfterRetention());
    }

    @Test
    void shouldDeleteNothingLocallyWhileTheStoreIsInDoubt() {
        store.period = Watch.IN_DOUBT;
        assertEquals(0, localStartAfterRetention());
        broker.rounds(2);
        assertEquals(0, localStartAfterRetention());

        store.period = 1;
        broker.rounds(1);

        assertEquals(4, localStartAfterRetention());
        assertEquals(4, store.attempts.size());
    }

    @Test
    void shouldCopyAgainWhatABackupLacksAndRecordNoDeletion() {
        // When
        restoreBackupBelow(2);
        assertEquals(0, localStartAfterRetention());
        broker.rounds(3);

        // Then
        assertEquals(List.of(0L, 1L, 2L, 3L), store.offsets());
        assertEquals(6, broker.metric("RemoteLogMetadataCount"));
        assertNull(broker.status().problem());
        assertEquals(4, localStartAfterRetention());
        assertEquals(0, broker.log().logStartOffset());
    }

    @Test
    void shouldKeepAndReportOnAFollowerWhatTheStoreLacksUntilItIsBack() {
        // Given
        broker.elect(2, 0);
        var original = Map.copyOf(store.objects);

        // When
        restoreBackupBelow(2);
        broker.rounds(2);
        store.lookups = 0;
        broker.rounds(3);

        // Then
        assertEquals(3, store.lookups, "one for each round");
        assertEquals(2, localStartAfterRetention());
        assertEquals(
                "The store has lost remote segments between offsets 2 and 3. This replica keeps their records until a"
                        + " leader that has them copies them again.",
                broker.status().problem());
        store.objects.putAll(original);
        broker.rounds(1);
        assertNull(broker.status().problem());
        assertEquals(4, localStartAfterRetention());
    }

    @Test
    void shouldLookAgainAfterARestart() throws IOException {
        broker.close();
        store.objects.clear();

        broker.start();
        broker.elect(2, 0);
        broker.rounds(3);

        assertEquals(0, localStartAfterRetention());
    }

    @Test
    void shouldNotTakeAFailureForAMissingSegment() {
        store.period++;
        store.isDown = true;

        broker.rounds(3);

        assertEquals(
                "Could not check a remote segment: Connection refused.",
                broker.status().problem());
        assertEquals(4, store.attempts.size());
        assertEquals(0, localStartAfterRetention());
    }

    @ParameterizedTest
    @CsvSource({"3, 6", "4, 4"})
    void shouldWaitForAnUnreadableCopyOnlyIfItsSegmentIsOnTheDisk(long unreadableOffset, long localStart) {
        broker.deleteLocally();
        store.period++;
        store.unreadableOffset = unreadableOffset;

        broker.append(0, 2);
        broker.rounds(3);

        assertEquals(
                "Could not check a remote segment: Connection refused.",
                broker.status().problem());
        assertEquals(localStart, localStartAfterRetention());
    }

    @Test
    void shouldReportLostSegmentsThatHaveLeftTheDisk() {
        broker.deleteLocally();

        restoreBackupBelow(2);
        broker.rounds(2);

        String problem = broker.status().problem();
        assertTrue(problem.endsWith("Run kafka-tier.sh --verify."), problem);
    }

    @Test
    void shouldNotDeleteASlowCopyThatReplacesALostOne() {
        // Given
        store.holdsCopies = true;
        restoreBackupBelow(3);
        broker.rounds(30);

        // When
        store.held.remove().call().run();
        broker.rounds(2);

        // Then
        assertEquals(List.of(0L, 1L, 2L, 3L), store.offsets());
        assertEquals(4, localStartAfterRetention());
    }
}
