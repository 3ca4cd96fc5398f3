package io.barnabas.feature.tier.rules;

import static io.barnabas.storage.tier.RemoteSegment.State.COPY_FINISHED;
import static io.barnabas.storage.tier.RemoteSegment.State.COPY_STARTED;
import static io.barnabas.storage.tier.RemoteSegment.State.DELETE_FINISHED;
import static io.barnabas.storage.tier.RemoteSegment.State.DELETE_STARTED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.storage.tier.MetadataRecord;
import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.RemoteSegment.State;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MetadataReplayTest {
    static final Uuid TOPIC_ID = new Uuid(1, 1);
    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);

    private final MetadataReplay replay = new MetadataReplay();

    static RemoteSegment segment(long id, long start, long end, List<EpochEntry> epochs) {
        return new RemoteSegment(
                TOPIC_ID, PARTITION, new Uuid(2, id), start, end, 0, 1, 0, epochs, 100, null, COPY_STARTED, false);
    }

    static void apply(MetadataReplay replay, RemoteSegment segment, State... states) {
        for (State state : states) {
            replay.apply(MetadataRecord.of(segment.with(state, null, 1, 0)));
        }
    }

    private static RemoteSegment segment(long id, long start, long end) {
        return segment(id, start, end, List.of(new EpochEntry(0, start)));
    }

    private PartitionSegments segments() {
        return replay.segments(TOPIC_ID, 0);
    }

    private List<State> states() {
        return segments().all().stream().map(RemoteSegment::state).toList();
    }

    @ParameterizedTest
    @CsvSource({
        "0,0", "01,1", "02,2", "012,2", "0123,", "023,", "0011,1", "01223,", "1,", "2,", "03,0", "013,1", "021,2",
        "010,1", "0120,2", "01230,", "012301,"
    })
    void shouldDropStepsThatAreNotAllowed(String steps, Integer expected) {
        // When
        steps.chars().forEach(step -> apply(replay, segment(1, 0, 9), State.values()[step - '0']));

        // Then
        assertEquals(expected == null ? List.of() : List.of(State.values()[expected]), states());
    }

    @Test
    void shouldKeepTheCustomMetadataForTheDeletion() {
        // Given
        RemoteSegment segment = segment(1, 0, 9);
        ByteBuffer custom = ByteBuffer.wrap(new byte[] {7});
        apply(replay, segment, COPY_STARTED);
        replay.apply(MetadataRecord.of(segment.with(COPY_FINISHED, custom, 1, 0)));

        // When
        replay.apply(MetadataRecord.of(segment.with(DELETE_STARTED, null, 2, 5)));

        // Then
        assertEquals(
                List.of(segment.with(DELETE_STARTED, custom, 2, 5)), segments().all());
    }

    @Test
    void shouldIgnoreAnUpdateThatNamesAnotherPartition() {
        // Given
        RemoteSegment segment = segment(1, 0, 9);
        apply(replay, segment, COPY_STARTED, COPY_FINISHED);

        // When
        replay.apply(new MetadataRecord.Update(new Uuid(9, 9), PARTITION, segment.id(), 1, 0, null, DELETE_STARTED));
        replay.apply(new MetadataRecord.Update(
                TOPIC_ID, new TopicPartition("orders", 1), segment.id(), 1, 0, null, DELETE_STARTED));

        // Then
        assertEquals(List.of(COPY_FINISHED), states());
    }

    @Test
    void shouldNotShowACopyAsFailedThatAnUnreadableRecordMayHaveFinished() {
        // Given
        apply(replay, segment(1, 0, 9), COPY_STARTED, COPY_FINISHED);
        apply(replay, segment(2, 10, 19), COPY_STARTED);
        apply(replay, segment(3, 20, 29), COPY_STARTED);

        // When
        replay.skip();
        apply(replay, segment(2, 10, 19), COPY_STARTED);
        apply(replay, segment(3, 20, 29), COPY_FINISHED);
        apply(replay, segment(4, 30, 39), COPY_STARTED);

        // Then
        assertEquals(
                List.of(0L, 20L, 30L),
                segments().all().stream().map(RemoteSegment::startOffset).toList());
    }

    @Test
    void shouldTakeOnlyFinishedSegmentsAsProofOfTheLogStart() {
        // When
        apply(replay, segment(1, 0, 9), COPY_STARTED, COPY_FINISHED, DELETE_STARTED, DELETE_FINISHED);
        apply(replay, segment(2, 10, 19), COPY_STARTED, DELETE_STARTED, DELETE_STARTED);

        // Then
        assertEquals(Map.of(0, 9L), segments().expired());
    }

    @Test
    void shouldRememberADeletedTopicForAFormerLeadersLateCopy() {
        // Given
        assertFalse(segments().isDeleted());
        replay.apply(new MetadataRecord.PartitionDeletion(TOPIC_ID, PARTITION, 1, 0));

        // When
        apply(replay, segment(1, 0, 9), COPY_STARTED, COPY_FINISHED);

        // Then
        assertTrue(segments().isDeleted());
        assertEquals(List.of(COPY_FINISHED), states());
    }

    @Test
    void shouldForgetOnlyTheOldestDeletedPartitionsWithoutSegments() {
        // Given a deleted partition with a late copy
        MetadataReplay bounded = new MetadataReplay(2);
        bounded.apply(new MetadataRecord.PartitionDeletion(TOPIC_ID, PARTITION, 1, 0));
        apply(bounded, segment(1, 0, 9), COPY_STARTED);

        // When
        deleteFurtherPartitions(bounded);

        // Then
        assertEquals(List.of(0, 2, 3), indexes(bounded));

        // When its last segment is deleted
        apply(bounded, segment(1, 0, 9), DELETE_STARTED, DELETE_FINISHED);

        // Then
        assertEquals(List.of(0, 3), indexes(bounded));
        assertEquals(2 * 600, bounded.heapBytes());
    }

    @Test
    void shouldNeverForgetTheProofOfTheLogStartOfAPartitionThatIsNotDeleted() {
        // Given
        MetadataReplay bounded = new MetadataReplay(2);
        apply(bounded, segment(1, 0, 9), COPY_STARTED, COPY_FINISHED, DELETE_STARTED, DELETE_FINISHED);

        // When
        deleteFurtherPartitions(bounded);

        // Then
        assertEquals(Map.of(0, 9L), bounded.segments(TOPIC_ID, 0).expired());
    }

    private static void deleteFurtherPartitions(MetadataReplay target) {
        for (int index = 1; index <= 3; index++) {
            target.apply(new MetadataRecord.PartitionDeletion(new Uuid(3, 3), new TopicPartition("gone", index), 1, 0));
        }
    }

    private static List<Integer> indexes(MetadataReplay source) {
        return source.all().stream()
                .map(each -> each.partition().partition())
                .sorted()
                .toList();
    }

    @Test
    void shouldAgreeWithASortedListAndLeaveSnapshotsUnchanged() {
        Random random = new Random(Long.getLong("seed", 1));
        List<RemoteSegment> expected = new ArrayList<>();
        for (int id = 0; id < 1_000; id++) {
            // Given
            PartitionSegments before = segments();
            List<RemoteSegment> expectedBefore = List.copyOf(expected);

            // When
            if (expected.isEmpty() || random.nextInt(5) < 3) {
                int start = random.nextInt(300);
                RemoteSegment segment = segment(id, start, start + random.nextInt(random.nextBoolean() ? 5 : 100));
                apply(replay, segment, COPY_STARTED, COPY_FINISHED);
                expected.add(segment.with(COPY_FINISHED, null, 1, 0));
                expected.sort(Comparator.comparingLong(RemoteSegment::startOffset)
                        .thenComparingLong(RemoteSegment::endOffset));
            } else {
                apply(replay, expected.remove(random.nextInt(expected.size())), DELETE_STARTED, DELETE_FINISHED);
            }

            // Then
            int offset = random.nextInt(400);
            assertEquals(expected, segments().all());
            assertEquals(expectedBefore, before.all());
            assertEquals(
                    expected.stream()
                            .filter(each -> each.startOffset() <= offset && offset <= each.endOffset())
                            .toList(),
                    segments().finishedAt(offset));
        }
    }

    @Test
    void shouldEstimateTheHeapOfAPartitionASegmentItsEpochsAndItsCustomMetadata() {
        RemoteSegment segment = segment(1, 0, 9, PlayedTier.epochs("0@0 1@5"));

        apply(replay, segment, COPY_STARTED);
        assertEquals(600 + 220 + 2 * 28, replay.heapBytes());

        replay.apply(MetadataRecord.of(segment.with(COPY_FINISHED, ByteBuffer.allocate(7), 1, 0)));
        assertEquals(600 + 220 + 2 * 28 + 80 + 7, replay.heapBytes());
    }

    @Test
    void shouldRememberTheLastFiveHundredDeletedSegments() {
        for (int id = 0; id <= 500; id++) {
            apply(replay, segment(id, 0, 9), COPY_STARTED, DELETE_STARTED, DELETE_FINISHED);
        }

        assertNull(replay.stateOf(segment(0, 0, 9).id()));
        assertEquals(DELETE_FINISHED, replay.stateOf(segment(1, 0, 9).id()));
    }

    @Test
    void shouldKeepTheProofOfTheLogStartForTheNewestSixteenEpochs() {
        for (int epoch = 0; epoch <= 16; epoch++) {
            apply(
                    replay,
                    segment(epoch, 0, 9, PlayedTier.epochs(epoch + "@0")),
                    COPY_STARTED,
                    COPY_FINISHED,
                    DELETE_STARTED);
        }

        assertEquals(1, segments().expired().firstKey());
    }

    @Test
    void shouldListEachPartitionThatARecordHasNamed() {
        apply(replay, segment(1, 0, 9), COPY_STARTED);

        assertEquals(
                List.of(PARTITION),
                replay.all().stream().map(PartitionSegments::partition).toList());
    }

    /** A tree that lost its balance would overflow the stack. */
    @ParameterizedTest
    @CsvSource({"0,1", "30000,-1"})
    void shouldHoldManySegmentsAndFreeTheirHeap(int first, int step) {
        // Given
        apply(replay, segment(-1, 0, 0), COPY_STARTED, DELETE_STARTED, DELETE_FINISHED);
        long emptyBytes = replay.heapBytes();
        for (int i = 0; i < 30_000; i++) {
            apply(replay, segment(i, first + i * step, first + i * step), COPY_STARTED);
        }
        assertEquals(30_000, segments().all().size());

        // When
        segments().all().forEach(segment -> apply(replay, segment, DELETE_STARTED, DELETE_FINISHED));

        // Then
        assertEquals(List.of(), states());
        assertEquals(emptyBytes, replay.heapBytes());
    }
}
