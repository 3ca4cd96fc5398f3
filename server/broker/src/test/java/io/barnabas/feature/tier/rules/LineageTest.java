package io.barnabas.feature.tier.rules;

import static io.barnabas.feature.tier.rules.MetadataReplayTest.TOPIC_ID;
import static io.barnabas.feature.tier.rules.MetadataReplayTest.apply;
import static io.barnabas.storage.tier.RemoteSegment.State.COPY_FINISHED;
import static io.barnabas.storage.tier.RemoteSegment.State.COPY_STARTED;
import static io.barnabas.storage.tier.RemoteSegment.State.DELETE_STARTED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.storage.tier.RemoteSegment;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Epochs are written as {@code EPOCH@OFFSET}. {@code RemoteLineageTest} plays random histories, and compares with Apache Kafka. */
class LineageTest {
    private final MetadataReplay replay = new MetadataReplay();
    private int ids;

    private static List<EpochEntry> epochs(String text) {
        return Arrays.stream(text.split(" ", -1))
                .filter(entry -> !entry.isEmpty())
                .map(entry -> entry.split("@", -1))
                .map(parts -> new EpochEntry(Integer.parseInt(parts[0]), Long.parseLong(parts[1])))
                .toList();
    }

    private RemoteSegment segment(String epochs, long end) {
        return MetadataReplayTest.segment(ids++, epochs(epochs).get(0).startOffset(), end, epochs(epochs));
    }

    private RemoteSegment copy(String epochs, long end) {
        RemoteSegment segment = segment(epochs, end);
        apply(replay, segment, COPY_STARTED, COPY_FINISHED);
        return segment.with(COPY_FINISHED, null, 1, 0);
    }

    private PartitionSegments segments() {
        return replay.segments(TOPIC_ID, 0);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "the same epochs,                     0@0 2@50,       0, 0@20 2@50,       79, true",
        "up to the next epoch,                0@0 2@50,       0, 0@20,            49, true",
        "past an unclean election,            0@0 2@50,       0, 0@20,            50, false",
        "an epoch of another leader,          0@0 2@50,       0, 0@20 1@40,       45, false",
        "an empty epoch in the log,           0@0 1@50 2@50,  0, 0@20 2@50,       79, true",
        "an empty epoch in the segment,       0@0 2@50,       0, 0@20 1@50 2@50,  79, true",
        "records in the log's empty epoch,    0@0 1@50 2@50,  0, 1@50,            59, false",
        "an epoch after the segment's end,    0@0 2@50,       0, 0@20 1@50,       49, true",
        "epochs below the log start,          2@60,          60, 0@20 2@50,       79, true",
        "wholly below the log start,          0@0,           60, 0@20,            59, false",
        "below the epochs that were not lost, 2@60,           0, 2@50,            59, false",
        "no epochs,                           '',             0, 0@0,              9, false",
        "beyond the log end,                  0@0,            0, 0@20,           100, false",
        "KAFKA-15388: a compacted boundary,   0@0 2@57,       0, 0@20 2@50,       79, true",
        "KAFKA-15388: a compacted epoch,      0@0 2@57,       0, 0@20 1@45 2@50,  79, true"
    })
    void shouldDecideWhetherASegmentBelongsToTheLog(
            String name, String log, long logStart, String segment, long end, boolean expected) {
        assertEquals(expected, new Lineage(epochs(log), logStart, 100).contains(segment(segment, end)), name);
    }

    @Test
    void shouldFindTheOwnFinishedSegmentThatReachesFurthest() {
        // Given
        Lineage lineage = new Lineage(epochs("0@0 2@50"), 0, 100);
        RemoteSegment furthest = copy("0@0", 39);
        copy("0@10", 29);
        copy("0@10", 69);
        apply(replay, segment("0@10", 45), COPY_STARTED);
        apply(replay, copy("0@10", 47), DELETE_STARTED);

        // Then
        assertEquals(furthest, lineage.find(segments(), 20));
        assertNull(lineage.find(segments(), 40));
    }

    @Test
    void shouldEndTheCopiedRunAtAGapDespiteOverlapsAndDoubleCopies() {
        // Given
        Lineage lineage = new Lineage(epochs("0@0"), 0, 100);
        copy("0@0", 19);
        copy("0@0", 19);
        copy("0@10", 39);
        copy("0@15", 25);
        copy("0@41", 59);

        // Then
        assertEquals(40, lineage.copiedEnd(segments(), 5));
        assertEquals(40, lineage.copiedEnd(segments(), 40));
        assertEquals(60, lineage.copiedEnd(segments(), 41));
    }

    @Test
    void shouldNotTakeTheDeletionOfAForeignSegmentAsProofOfTheLogStart() {
        // Given
        Lineage lineage = new Lineage(epochs("0@5 2@50"), 5, 100);
        apply(replay, copy("0@20 1@40", 79), DELETE_STARTED);
        assertEquals(5, lineage.expiredEnd(segments()));

        // When
        apply(replay, copy("0@0", 19), DELETE_STARTED);

        // Then
        assertEquals(20, lineage.expiredEnd(segments()));
    }
}
