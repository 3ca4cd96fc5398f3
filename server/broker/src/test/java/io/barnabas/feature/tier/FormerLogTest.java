package io.barnabas.feature.tier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.RemoteSegment.State;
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

/** The broker leads an empty log. */
class FormerLogTest {
    private static final int RECHECK_ROUNDS = (int) (FormerLog.RECHECK_MS / TierBroker.ROUND_MS);

    @TempDir
    Path dir;

    private TierBroker broker;

    @BeforeEach
    void setUp() throws IOException {
        broker = new TierBroker(dir, Map.of());
        broker.elect(1, 0);
    }

    @AfterEach
    void tearDown() {
        broker.close();
    }

    @Test
    void shouldReportAFormerLogThatOnlyTheStoreHasUntilItIsDeleted() {
        // Given
        RemoteSegment former = segment(0);
        broker.store.objects.put(former.id(), former);

        // When
        broker.elect(1, 0);
        broker.append(0, 3);
        broker.rounds(3);

        // Then
        assertTrue(String.valueOf(broker.status().problem()).startsWith("The log has started again at offset 0"));
        assertEquals(1, broker.store.listings);
        broker.store.objects.remove(former.id());
        broker.rounds(RECHECK_ROUNDS + 2);
        assertNull(broker.status().problem());
    }

    @Test
    void shouldAskOnceAndReportNothingIfTheFirstRecordCameAfterAnElection() {
        // Given
        broker.elect(1, 0);
        broker.append(0, 3);
        broker.rounds(2);
        broker.store.listings = 0;

        // When
        broker.elect(2, 0);
        broker.elect(1, 0);
        broker.rounds(RECHECK_ROUNDS + 2);

        // Then
        assertEquals(List.of(0L, 1L), broker.store.offsets());
        assertNull(broker.status().problem());
        assertEquals(1, broker.store.listings);
    }

    @Test
    void shouldNotAskAboutALogThatBeginsWithTheFirstEpoch() {
        broker.append(0, 3);
        broker.elect(1, 0);

        broker.rounds(3);

        assertEquals(0, broker.store.listings);
    }

    @Test
    void shouldAskAgainIfTheStoreWasAway() {
        // Given
        broker.store.objects.put(segment(0).id(), segment(0));
        broker.store.isDown = true;
        broker.elect(1, 0);
        broker.rounds(3);

        // When
        broker.store.isDown = false;
        broker.rounds(RECHECK_ROUNDS + 2);

        // Then
        assertTrue(String.valueOf(broker.status().problem()).contains("--salvage"));
    }

    @ParameterizedTest
    @CsvSource({"0, false", "1, true", "2, true"})
    void shouldWarnBeforeTheFirstWriteIfTheLeaderEpochsRepeat(int formerEpoch, boolean warns) {
        broker.elect(1, 0);
        broker.write(segment(formerEpoch), State.COPY_STARTED, State.COPY_FINISHED);

        broker.rounds(3);

        assertEquals(1, broker.status().foreignSegments());
        assertEquals(warns, String.valueOf(broker.status().problem()).contains("Stop the producers"));
    }

    private static RemoteSegment segment(int epoch) {
        return new RemoteSegment(
                TierBroker.TOPIC_ID,
                new TopicPartition(TierBroker.TOPIC, 0),
                new Uuid(2, 2),
                0,
                9,
                0,
                2,
                0,
                List.of(new EpochEntry(epoch, 0)),
                200,
                null,
                State.COPY_STARTED,
                true);
    }
}
