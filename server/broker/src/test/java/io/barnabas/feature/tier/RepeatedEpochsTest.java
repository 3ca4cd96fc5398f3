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
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A partition starts empty beside an old copy of ZooKeeper, so remote segments of its former log have the epochs of the new one. */
class RepeatedEpochsTest {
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

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void shouldKeepLocalRecordsThatAreNewerThanTheirCopy(int leader) {
        // Given
        appendAnHourAfterACopy();
        broker.elect(leader, 0);
        broker.rounds(2);

        // When
        broker.deleteLocally();

        // Then
        assertEquals(0, broker.log().localStartOffset());
        assertTrue(broker.status().problem().contains("offset 0 is newer than its remote segment"));
    }

    @Test
    void shouldNotExpireLocalRecordsByTheAgeOfAFormerLog() {
        // Given
        appendAnHourAfterACopy();

        // When
        broker.setTopic("retention.ms", "600000");
        broker.rounds(3);

        // Then
        assertEquals(0, broker.log().logStartOffset());
        assertTrue(broker.status().problem().contains("offset 0 is newer than its remote segment"));
    }

    @Test
    void shouldResumeWhenTheRecordsAreGivenUp() {
        // Given
        appendAnHourAfterACopy();
        broker.rounds(2);
        broker.deleteLocally();

        // When
        broker.log().maybeIncrementLogStartOffset(2);
        broker.rounds(2);
        broker.deleteLocally();
        broker.deleteLocally();

        // Then
        assertEquals(3, broker.log().localStartOffset());
        assertNull(broker.status().problem());
    }

    @Test
    void shouldAcceptACopyWhoseNewestRecordsWereCompactedAway() {
        // Given
        broker.append(0, 3);
        broker.elect(2, 0);
        copyTwoOffsets(0);
        broker.rounds(2);

        // When
        broker.deleteLocally();

        // Then
        assertEquals(2, broker.log().localStartOffset());
    }

    private void appendAnHourAfterACopy() {
        copyTwoOffsets(broker.cluster.time.milliseconds());
        broker.rounds(1);
        broker.cluster.time.pass(1, TimeUnit.HOURS);
        broker.append(0, 4);
    }

    private void copyTwoOffsets(long maxTimestampMs) {
        var segment = new RemoteSegment(
                TierBroker.TOPIC_ID,
                new TopicPartition(TierBroker.TOPIC, 0),
                new Uuid(2, 2),
                0,
                1,
                maxTimestampMs,
                2,
                0,
                List.of(new EpochEntry(0, 0)),
                200,
                null,
                State.COPY_STARTED,
                true);
        broker.write(segment, State.COPY_STARTED, State.COPY_FINISHED);
    }
}
