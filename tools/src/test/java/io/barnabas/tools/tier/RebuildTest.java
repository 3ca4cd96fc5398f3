package io.barnabas.tools.tier;

import static io.barnabas.storage.tier.RemoteSegment.State.COPY_FINISHED;
import static io.barnabas.storage.tier.RemoteSegment.State.COPY_STARTED;
import static io.barnabas.storage.tier.RemoteSegment.State.DELETE_FINISHED;
import static io.barnabas.storage.tier.RemoteSegment.State.DELETE_STARTED;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.storage.tier.MetadataRecord;
import io.barnabas.storage.tier.RemoteSegment;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RebuildTest extends TierFixture {
    private List<String> rebuild() throws Exception {
        return run((workers, report) -> new Rebuild(workers, report, cluster, false, true, 1000));
    }

    private static List<String> restored(String... segments) {
        return Stream.of(segments)
                .flatMap(each -> Stream.of(each + " COPY_STARTED", each + " COPY_FINISHED"))
                .toList();
    }

    @Test
    void shouldRestoreTheOldestSegmentFirstAndOnlyOnce() throws Exception {
        cluster.localStart = 30;
        copy(20, 29);
        copy(0, 9);
        copy(10, 19);

        assertEquals(restored("0-9", "10-19", "20-29"), rebuild());
        assertFalse(hasProblems, output);
        assertEquals(List.of(), rebuild());
        assertSaid("There is nothing to restore.");
    }

    @Test
    void shouldRestoreNothingOfATopicThatIsNotTieredUnlessItsLogBeginsInTheTier() throws Exception {
        cluster.tiering = new TierCluster.Switch(false, 0);
        copy(0, 9);
        assertEquals(List.of(), rebuild());
        assertSaid("left out: copied before tiering was switched off");

        cluster.localStart = 1;
        assertEquals(restored("0-9"), rebuild());
    }

    @Test
    void shouldRestoreOnlyTheCopiesSinceTieringWasSwitchedOnAgain() throws Exception {
        cluster.localStart = 10;
        copy(0, 19);
        cluster.tiering = new TierCluster.Switch(true, copy(0, 9).eventTimestampMs());

        assertEquals(restored("0-9"), rebuild());
    }

    @Test
    void shouldChangeNothingWithoutExecute() throws Exception {
        copy(0, 9);

        assertEquals(List.of(), run((workers, report) -> new Rebuild(workers, report, cluster, false, false, 1000)));
        assertSaid("Nothing has changed. --execute restores 1 segment.");
    }

    @Test
    void shouldReportTheRecordsOfALostDiskAndLeaveThemUnrecorded() throws Exception {
        copy(0, 9);
        copy(10, 19);
        cluster.epochs = List.of(new EpochEntry(2, 0));

        assertEquals(List.of(), rebuild());
        assertSaid("The store has records that orders-0 has lost: the offsets 0 to 19, with 200 B.");
        assertTrue(hasProblems);
    }

    /** The segments are 1,000 ms old. The leader's disk has the last one, and 50 further bytes. */
    @ParameterizedTest
    @CsvSource({"1000, -1, 0", "999, -1, 4", "-1, 351, 0", "-1, 350, 1", "-1, 150, 3"})
    void shouldSayWhatRetentionDeletesAfterwards(long ms, long bytes, int segments) throws Exception {
        cluster.retention = new TierCluster.Retention(ms, bytes, false);
        cluster.localStart = 30;
        cluster.localBytes = SEGMENT_BYTES + 50;
        copy(0, 9);
        copy(10, 19);
        finish(copy(20, 29));
        finish(copy(30, 39));

        run((workers, report) -> new Rebuild(workers, report, cluster, false, false, 1000));

        assertEquals(segments > 0, output.contains("deleted by retention"), output);
        assertEquals(segments > 0, output.contains("To keep them, first raise retention.ms"), output);
        if (segments > 0) {
            assertTrue(output.matches("(?s).*orders \\S+ " + segments + " \\S+ k?B then deleted.*"), output);
            assertSaid("Retention then deletes about " + segments + "0 records of orders.");
        }
    }

    @Test
    void shouldNotCountWhatRetentionDeletesWithoutTheRebuild() throws Exception {
        cluster.retention = new TierCluster.Retention(0, -1, false);
        cluster.localStart = 20;
        finish(copy(0, 9));
        copy(10, 19);

        rebuild();

        assertSaid("Retention then deletes about 10 records of orders.");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void shouldContinueAfterACrash(int written) throws Exception {
        cluster.localStart = 20;
        copy(0, 9);
        copy(10, 19);
        cluster.appendsLeft = written;
        assertThrows(IllegalStateException.class, this::rebuild);
        cluster.appendsLeft = 100;

        assertEquals(restored("0-9", "10-19").subList(written, 4), rebuild());
    }

    @Test
    void shouldNotReviveASegmentWhoseDeletionIsRecorded() throws Exception {
        record(finish(copy(0, 9)), DELETE_STARTED);
        record(finish(copy(10, 19)), DELETE_STARTED, DELETE_FINISHED);
        // Retention has removed the first records of these two.
        record(copy(20, 29), DELETE_FINISHED);
        record(copy(30, 39), COPY_FINISHED);

        assertEquals(restored("30-39"), rebuild());
    }

    @Test
    void shouldLeaveOutBrokenObjectsAndNameTheOffsetsThatStayUnreadable() throws Exception {
        cluster.localStart = 60;
        Files.delete(indexesOf(copy(0, 9)));
        Files.delete(logOf(copy(10, 19)));
        copy(20, 29);
        Files.write(logOf(copy(30, 39)), new byte[SEGMENT_BYTES - 1]);
        Files.write(indexesOf(copy(40, 49)), new byte[200]);

        assertEquals(restored("20-29"), rebuild());
        assertSaid("orders-0 has no segment for the offsets 0 to 19, 30 to 59.");
        assertTrue(hasProblems);
    }

    @Test
    void shouldFallBackOnAnEarlierCopyIfTheChecksumsOfTheLastAreWrong() throws Exception {
        RemoteSegment earlier = copy(0, 9);
        flipLastByte(logOf(copy(0, 9)));

        run((workers, report) -> new Rebuild(workers, report, cluster, true, true, 1000));

        assertEquals(
                earlier.id(),
                ((MetadataRecord.Segment) cluster.records.get(0)).segment().id());
    }

    /** Apache's brokers move the log start when they find no metadata, and delete what is recorded below it. */
    @Test
    void shouldNotHandSegmentsBelowTheLogStartToTheBrokers() throws Exception {
        cluster.logStart = 15;
        copy(0, 9);
        copy(10, 19);

        assertEquals(restored("10-19"), rebuild());
        assertSaid("left out: below the log start");
        assertSaid("The store has records that orders-0 has lost: the offsets 0 to 9,");
    }

    @Test
    void shouldNotRestoreTheCopyOfALeaderWhoseLogWasTruncated() throws Exception {
        cluster.epochs = List.of(new EpochEntry(0, 0), new EpochEntry(2, 20));
        copy(0, 9);
        copy(0, 20, new EpochEntry(0, 0));
        copy(0, 25, new EpochEntry(0, 0), new EpochEntry(1, 20));
        copy(10, 19);

        assertEquals(restored("0-9", "10-19"), rebuild());
        assertSaid("left out: the leader's log has other records");
    }

    @Test
    void shouldRestoreTheLastAttemptAndNoSegmentWithinOthers() throws Exception {
        copy(0, 19);
        RemoteSegment last = copy(0, 19);
        copy(5, 12);
        copy(22, 35);
        finish(copy(20, 29));
        finish(copy(30, 39));

        assertEquals(restored("0-19"), rebuild());
        assertEquals(
                last.id(),
                ((MetadataRecord.Segment) cluster.records.get(4)).segment().id());
        assertEquals(List.of(), rebuild());
    }

    @Test
    void shouldRestoreADuplicateOfASegmentWhoseObjectsAreMissing() throws Exception {
        copy(0, 9);
        Files.delete(logOf(finish(copy(0, 9))));

        assertEquals(restored("0-9"), rebuild());
    }

    /** Both segments start epoch 1 at offset 10. Apache's brokers would keep only the later one, and lose offsets 15 to 29. */
    @Test
    void shouldFinishALongerSegmentAgainThatARestoredOneDisplaces() throws Exception {
        cluster.epochs = List.of(new EpochEntry(0, 0), new EpochEntry(1, 10));
        copy(0, 14);
        finish(copy(8, 29));
        finish(copy(30, 39));

        assertEquals(List.of("0-14 COPY_STARTED", "0-14 COPY_FINISHED", "8-29 COPY_FINISHED"), rebuild());
    }

    @Test
    void shouldFinishARecordedCopyOnlyIfItIsTheLastOfItsRecords() throws Exception {
        cluster.localStart = 20;
        record(copy(0, 9), COPY_STARTED);
        record(copy(10, 19), COPY_STARTED);
        finish(copy(10, 19));
        record(copy(20, 29), COPY_STARTED);

        assertEquals(List.of("0-9 COPY_FINISHED"), rebuild());
    }

    @Test
    void shouldLeaveOutTopicsThatAreGoneAndPartitionsWithoutALeader() throws Exception {
        copy(0, 9);
        cluster.leader = null;
        assertEquals(List.of(), rebuild());
        assertSaid("orders-0 has no leader");
        assertTrue(hasProblems);

        cluster.hasTopic = false;
        assertEquals(List.of(), rebuild());
        assertSaid("left out: the topic does not exist");
    }

    @Test
    void shouldRestoreASegmentThatEndsAtTheLogStart() throws Exception {
        cluster.logStart = 9;
        copy(0, 9);

        assertEquals(restored("0-9"), rebuild());
        assertSaid(" restored");
        assertSaid("Restored 1 segment.");
    }

    @Test
    void shouldFinishASegmentAgainThatSharesOneOffsetWithARestoredOne() throws Exception {
        copy(0, 10);
        finish(copy(10, 19));

        assertEquals(List.of("0-10 COPY_STARTED", "0-10 COPY_FINISHED", "10-19 COPY_FINISHED"), rebuild());
    }

    @ParameterizedTest
    @CsvSource({
        "missing, half written or half deleted",
        "deleted after the listing, half written or half deleted",
        "overwritten, damaged",
        "duplicate, other segments have its records"
    })
    void shouldSayWhyItLeavesASegmentOut(String fault, String reason) throws Exception {
        RemoteSegment segment = copy(0, 9);
        switch (fault) {
            case "missing" -> Files.delete(indexesOf(segment));
            case "overwritten" -> Files.write(indexesOf(segment), new byte[200]);
            case "duplicate" -> finish(copy(0, 9));
            default -> cluster.beforeOffsets = () -> assertDoesNotThrow(() -> store.delete(segment));
        }

        assertEquals(List.of(), rebuild());
        assertSaid("left out: " + reason);
    }

    @Test
    void shouldCountOnlyTheExpiringOneOfTwoSegmentsWithOneRecordEach() throws Exception {
        cluster.retention = new TierCluster.Retention(-1, SEGMENT_BYTES, false);
        cluster.localStart = 2;
        copy(0, 0);
        copy(1, 1);

        rebuild();

        assertTrue(output.matches("(?s).*orders \\S+ 1 \\S+ k?B then deleted.*"), output);
    }
}
