package io.barnabas.tools.tier;

import static io.barnabas.storage.tier.MetadataRecords.partitionFor;
import static io.barnabas.storage.tier.RemoteSegment.State.COPY_FINISHED;
import static io.barnabas.storage.tier.RemoteSegment.State.COPY_STARTED;
import static io.barnabas.storage.tier.RemoteSegment.State.DELETE_FINISHED;
import static io.barnabas.storage.tier.RemoteSegment.State.DELETE_STARTED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Quantities;
import io.barnabas.common.Uuid;
import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.storage.tier.MetadataRecord;
import io.barnabas.storage.tier.RemoteSegment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OrphansTest extends TierFixture {
    private long nowMs = System.currentTimeMillis() + TimeUnit.HOURS.toMillis(25);

    private List<String> delete(boolean isNamed) throws Exception {
        return run((workers, report) -> new Orphans(workers, report, isNamed, true, nowMs));
    }

    private void assertKept(RemoteSegment... segments) {
        for (RemoteSegment segment : segments) {
            assertTrue(Files.exists(logOf(segment)) && Files.exists(indexesOf(segment)), segment + output);
        }
    }

    private void assertGone(RemoteSegment... segments) {
        for (RemoteSegment segment : segments) {
            assertFalse(Files.exists(logOf(segment)) || Files.exists(indexesOf(segment)), segment + output);
        }
    }

    @Test
    void shouldDeleteWhatTheMetadataRecordsAsDeleted() throws Exception {
        RemoteSegment late = record(finish(copy(0, 9)), DELETE_STARTED, DELETE_FINISHED);
        RemoteSegment begun = record(finish(copy(10, 19)), DELETE_STARTED);
        RemoteSegment used = finish(copy(20, 29));

        assertEquals(List.of("10-19 DELETE_STARTED", "10-19 DELETE_FINISHED"), delete(false));
        assertGone(late, begun);
        assertKept(used);
    }

    @Test
    void shouldNotTakeTheDeletionOfASegmentForThatOfItsCopyInAnotherTopic() throws Exception {
        Uuid other = new Uuid(7, 7);
        int count = cluster.metadataPartitions();
        assertEquals(partitionFor(FakeCluster.TOPIC_ID, 0, count), partitionFor(other, 0, count));
        RemoteSegment deleted = record(finish(copy(0, 9)), DELETE_STARTED, DELETE_FINISHED);
        Path copy = Path.of(logOf(deleted).toString().replace(FakeCluster.TOPIC_ID.toString(), other.toString()));
        Files.createDirectories(copy.getParent());
        Files.copy(logOf(deleted), copy);

        delete(false);

        assertGone(deleted);
        assertTrue(Files.exists(copy), output);
    }

    @Test
    void shouldDeleteNothingWithoutExecuteOrWithinADay() throws Exception {
        RemoteSegment orphan = record(finish(copy(0, 9)), DELETE_STARTED);

        assertEquals(List.of(), run((workers, report) -> new Orphans(workers, report, false, false, nowMs)));
        assertSaid("Nothing has changed. --execute deletes 1 segment");
        assertFalse(output.contains("last copy"), output);
        assertEquals(
                """
                {"totals":[{"topic":"orders","topicId":"AAAAAAAAAAEAAAAAAAAAAQ","state":"TO_DELETE",\
                "reason":"its deletion is recorded","segmentCount":1,"sizeBytes":352}],"ranges":[],"problemCount":0,\
                "problems":[],"ignoredCount":0,"segments":null,"ignored":null,"lastCopyBytes":0}""",
                json);
        nowMs -= TimeUnit.HOURS.toMillis(2);
        assertEquals(List.of(), delete(false));
        assertSaid("kept for a day");
        assertKept(orphan);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKeepTheObjectsOfATopicWhoseMetadataIsLost(boolean isNamed) throws Exception {
        cluster.logStart = 9;
        RemoteSegment first = copy(0, 9);
        RemoteSegment second = copy(10, 19);

        assertEquals(List.of(), delete(isNamed));
        assertKept(first, second);
        assertSaid("kept: unrecorded, but the topic exists. See --rebuild");
    }

    @Test
    void shouldDeleteUnrecordedObjectsBelowTheLogStartOnlyForANamedId() throws Exception {
        cluster.logStart = 10;
        RemoteSegment expired = copy(0, 9);

        delete(false);
        assertKept(expired);
        delete(true);
        assertGone(expired);
    }

    @ParameterizedTest
    @CsvSource({"true, false, 0, true", "false, false, 0, false", "true, true, 0, false", "true, false, 1, false"})
    void shouldDeleteWhatANamedTopicHasLeftBehindIfItsLogIsLocal(
            boolean isNamed, boolean isOn, long localStart, boolean isDeleted) throws Exception {
        cluster.tiering = new TierCluster.Switch(isOn, 0);
        cluster.localStart = localStart;
        RemoteSegment unfinished = copy(0, 9);
        Files.delete(indexesOf(unfinished));

        delete(isNamed);

        assertEquals(isDeleted, Files.notExists(logOf(unfinished)), output);
    }

    @Test
    void shouldDeleteAFormerLogOnlyForANamedIdAndWarnInThePlan() throws Exception {
        RemoteSegment recorded = finish(copy(0, 9));
        RemoteSegment unrecorded = copy(10, 19);
        cluster.epochs = List.of(new EpochEntry(2, 0));
        RemoteSegment own = finish(copy(0, 9));

        delete(false);
        run((workers, report) -> new Orphans(workers, report, true, false, nowMs));
        assertSaid("may be the last copy of their records");
        assertKept(recorded, unrecorded);

        assertEquals(List.of("0-9 DELETE_STARTED", "0-9 DELETE_FINISHED"), delete(true));
        assertGone(recorded, unrecorded);
        assertKept(own);
    }

    /** A deposed leader does not know the epoch of its successor. */
    @Test
    void shouldKeepACopyThatIsNewerThanTheListingForADay() throws Exception {
        RemoteSegment[] late = new RemoteSegment[1];
        cluster.beforeOffsets = () -> {
            late[0] = record(copy(0, 9, new EpochEntry(1, 0)), COPY_STARTED);
            cluster.records.add(MetadataRecord.of(late[0].with(COPY_FINISHED, null, 1, nowMs)));
        };
        delete(true);
        assertKept(late[0]);

        store.delete(late[0]);
        nowMs += TimeUnit.DAYS.toMillis(1);
        assertEquals(List.of(), delete(true));
        nowMs++;
        assertEquals(List.of("0-9 DELETE_STARTED", "0-9 DELETE_FINISHED"), delete(true));
    }

    @Test
    void shouldKeepAnotherHistoryWhileTheLogHasAGap() throws Exception {
        RemoteSegment segment = finish(copy(0, 9));
        cluster.epochs = List.of(new EpochEntry(2, 0));
        cluster.localStart = 1;

        delete(true);

        assertKept(segment);
    }

    @Test
    void shouldKeepATruncatedSegmentUntilOthersHaveTheRestOfItsRecords() throws Exception {
        RemoteSegment truncated = finish(copy(0, 9));
        cluster.epochs = List.of(new EpochEntry(0, 0), new EpochEntry(2, 5));
        finish(copy(0, 3));
        delete(true);
        assertKept(truncated);

        finish(copy(4, 4));
        delete(true);
        assertGone(truncated);
    }

    @Test
    void shouldNameAMissingTopicThatOnlyItsObjectsKnow() throws Exception {
        cluster.hasTopic = false;
        copy(0, 9);

        run((workers, report) -> new Orphans(workers, report, true, false, nowMs));

        assertSaid("orders " + FakeCluster.TOPIC_ID + " 1 ");
        assertSaid("may be the last copy");
    }

    /** The clock is a day ahead, so all of these look old. */
    @Test
    void shouldTakeACopyForFailedOnlyIfAStoredSegmentHasItsRecords() throws Exception {
        cluster.epochs = List.of(new EpochEntry(0, 0), new EpochEntry(2, 25));
        RemoteSegment failed = record(copy(0, 9), COPY_STARTED);
        RemoteSegment replacement = finish(copy(0, 9));
        RemoteSegment lastCopy = record(copy(10, 19), COPY_STARTED);
        Files.delete(logOf(finish(copy(10, 19))));
        RemoteSegment running = record(copy(20, 29), COPY_STARTED);
        finish(copy(20, 29, new EpochEntry(0, 20)));

        assertEquals(List.of("0-9 DELETE_STARTED", "0-9 DELETE_FINISHED"), delete(false));
        assertGone(failed);
        assertKept(replacement, lastCopy, running);
    }

    @Test
    void shouldKeepAFailedCopyIfItsDeletionCannotBeRecorded() {
        RemoteSegment failed = record(copy(0, 9), COPY_STARTED);
        finish(copy(0, 9));
        cluster.appendsLeft = 0;

        assertThrows(IllegalStateException.class, () -> delete(false));
        assertKept(failed);
    }

    @Test
    void shouldDeleteTheObjectsOfAMissingTopicOnlyForItsId() throws Exception {
        cluster.hasTopic = false;
        RemoteSegment recorded = finish(copy(0, 9));
        RemoteSegment unrecorded = copy(10, 19);
        store.delete(finish(copy(20, 29)));

        assertEquals(List.of(), delete(false));
        assertKept(recorded, unrecorded);
        assertEquals(
                List.of("0-9 DELETE_STARTED", "20-29 DELETE_STARTED", "0-9 DELETE_FINISHED", "20-29 DELETE_FINISHED"),
                delete(true));
        assertGone(recorded, unrecorded);
    }

    @Test
    void shouldFollowTheRecordedDeletionOfATopicOnlyIfTheTopicIsGone() throws Exception {
        RemoteSegment segment = finish(copy(0, 9));
        cluster.records.add(new MetadataRecord.PartitionDeletion(FakeCluster.TOPIC_ID, FakeCluster.ORDERS, 1, 0));

        delete(false);
        assertKept(segment);
        cluster.hasTopic = false;
        delete(false);
        assertGone(segment);
    }

    @Test
    void shouldLeaveOtherClustersAndOtherFilesAlone() throws Exception {
        cluster.hasTopic = false;
        RemoteSegment segment = copy(0, 9);
        var notes = Files.writeString(logOf(segment).resolveSibling("notes.txt"), "keep");
        var ours = store;

        store = open("another");
        assertThrows(IOException.class, () -> delete(true));
        store.putMarker("marker");
        delete(true);
        store = ours;
        assertKept(segment);

        delete(true);
        assertGone(segment);
        assertTrue(Files.exists(notes));
        assertSaid("no parts of segments: 1 object");
    }

    @Test
    void shouldDeleteAnOrphanOnlyWhenItIsOlderThanADay() throws Exception {
        RemoteSegment orphan = record(finish(copy(0, 9)), DELETE_STARTED);
        Files.setLastModifiedTime(logOf(orphan), FileTime.fromMillis(1_000));
        Files.setLastModifiedTime(indexesOf(orphan), FileTime.fromMillis(5_000));
        long bytes = Files.size(logOf(orphan)) + Files.size(indexesOf(orphan));
        nowMs = 5_000 + TimeUnit.DAYS.toMillis(1);

        delete(false);
        assertKept(orphan);
        assertSaid("None of them can be deleted.");

        nowMs++;
        delete(false);
        assertGone(orphan);
        assertSaid("deleted: its deletion is recorded");
        assertSaid("Deleted 1 segment with " + Quantities.bytes(bytes) + ".");

        delete(false);
        assertSaid("There are no orphans.");
    }

    @Test
    void shouldLeaveAFinishedSegmentBelowTheLogStartToTheBrokers() throws Exception {
        cluster.logStart = 20;
        RemoteSegment expiring = finish(copy(0, 9));
        record(copy(10, 19), COPY_STARTED);

        delete(true);

        assertKept(expiring);
        assertSaid("deleted: a failed copy");
    }

    @Test
    void shouldKeepAnUnfinishedCopyOfAnEpochThatTheLeaderDoesNotKnow() throws Exception {
        RemoteSegment running = record(copy(0, 9, new EpochEntry(1, 0)), COPY_STARTED);

        assertEquals(List.of(), delete(true));
        assertKept(running);
    }

    @Test
    void shouldWarnOfTheSizeOfAFormerLogThatEndsAtTheLogStart() throws Exception {
        RemoteSegment former = finish(copy(0, 9));
        long bytes = Files.size(logOf(former)) + Files.size(indexesOf(former));
        cluster.epochs = List.of(new EpochEntry(2, 0));
        cluster.logStart = 9;

        run((workers, report) -> new Orphans(workers, report, true, false, nowMs));

        assertSaid("Of that, " + Quantities.bytes(bytes) + " may be the last copy");
    }
}
