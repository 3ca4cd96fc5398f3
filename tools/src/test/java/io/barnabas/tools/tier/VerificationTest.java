package io.barnabas.tools.tier;

import static io.barnabas.storage.tier.RemoteSegment.State.DELETE_STARTED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.storage.tier.RemoteSegment;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

class VerificationTest extends TierFixture {
    private void verify(boolean checksums) throws Exception {
        run((workers, report) -> new Verification(workers, report, checksums));
    }

    @Test
    void shouldFindMissingObjectsAndWrongSizes() throws Exception {
        Files.delete(logOf(finish(copy(0, 9))));
        Files.delete(indexesOf(finish(copy(10, 19))));
        Files.write(logOf(finish(copy(20, 29))), new byte[SEGMENT_BYTES - 1]);
        Files.write(logOf(finish(copy(30, 39))), new byte[SEGMENT_BYTES + 1]);
        finish(copy(40, 49));

        verify(false);

        assertSaid("Offsets 0 to 9 of orders-0 are missing");
        assertSaid("Offsets 10 to 19 of orders-0 are missing");
        assertSaid("Offsets 20 to 29 of orders-0 are damaged");
        assertSaid("Offsets 30 to 39 of orders-0 are damaged");
        assertSaid("Intact by size: 1 segment.");
        assertTrue(hasProblems);
    }

    @Test
    void shouldAcceptAMissingSegmentOnceAllItsOffsetsAreCopiedAgain() throws Exception {
        Files.delete(logOf(finish(copy(0, 9))));
        finish(copy(0, 8));
        verify(false);
        assertSaid("Offsets 0 to 9 of orders-0 are missing");

        finish(copy(9, 12));
        verify(false);

        assertFalse(hasProblems, output);
        assertSaid("replaced");
    }

    @Test
    void shouldHaveTheMissingOffsetsInItsJson() throws Exception {
        Files.delete(logOf(finish(copy(0, 9))));
        finish(copy(10, 49));

        verify(false);

        assertEquals(
                """
                {"totals":[{"topic":"orders","topicId":"AAAAAAAAAAEAAAAAAAAAAQ","state":"INTACT","reason":null,\
                "segmentCount":1,"sizeBytes":100},{"topic":"orders","topicId":"AAAAAAAAAAEAAAAAAAAAAQ",\
                "state":"MISSING","reason":null,"segmentCount":1,"sizeBytes":100}],"ranges":[{"topic":"orders",\
                "partition":0,"firstOffset":0,"lastOffset":9,"state":"MISSING"}],"problemCount":1,\
                "problems":[{"topic":"orders","partition":0,\
                "message":"Offsets 0 to 9 of orders-0 are missing: ours/AAAAAAAAAAEAAAAAAAAAAQ/0/00000000000000000000-AAAAAAAAAAIAAAAAAAAAAQ.*"}],\
                "ignoredCount":0,"segments":null,"ignored":null}""",
                json);
    }

    @Test
    void shouldFindChangedBytesWithChecksums() throws Exception {
        flipLastByte(logOf(finish(copy(0, 9))));
        flipLastByte(indexesOf(finish(copy(10, 19))));

        verify(false);
        assertFalse(hasProblems, output);
        verify(true);
        assertSaid("Missing or damaged: 2 segments.");
    }

    @Test
    void shouldNoticeThatStoreAndMetadataHaveBothLostAPartition() throws Exception {
        cluster.logStart = 5;
        cluster.localStart = 30;

        verify(false);

        assertSaid("orders-0 has no recorded segment for the offsets 5 to 29. Run --rebuild.");
        assertTrue(hasProblems);
    }

    @Test
    void shouldReportTheRecordsOfALostDiskWithOrWithoutTheirMetadata() throws Exception {
        finish(copy(0, 9));
        copy(10, 19);
        verify(false);
        assertFalse(hasProblems, output);

        cluster.epochs = List.of(new EpochEntry(2, 0));
        verify(false);

        assertSaid("The store has records that orders-0 has lost: the offsets 0 to 19, with 200 B.");
        assertTrue(hasProblems);
    }

    @Test
    void shouldReportRecordsBelowTheLogStartUnlessTheyWereGivenUpWithTheTier() throws Exception {
        cluster.logStart = 10;
        long copiedMs = copy(0, 9).eventTimestampMs();
        cluster.tiering = new TierCluster.Switch(false, 0);
        verify(false);
        assertSaid("has lost: the offsets 0 to 9");

        cluster.tiering = new TierCluster.Switch(false, copiedMs + 1);
        verify(false);

        assertFalse(hasProblems, output);
    }

    @Test
    void shouldNotReportSegmentsThatBrokersAreAboutToDelete() throws Exception {
        cluster.logStart = 10;
        finish(copy(0, 9));

        verify(false);

        assertFalse(hasProblems, output);
    }

    @Test
    void shouldAcceptASegmentThatIsNewerThanTheListing() throws Exception {
        cluster.localStart = 10;
        cluster.beforeOffsets = () -> finish(copy(0, 9));

        verify(false);

        assertFalse(hasProblems, output);
        assertSaid("Intact by size: 1 segment.");
    }

    @Test
    void shouldAcceptASegmentThatExpiresDuringTheCheck() throws Exception {
        RemoteSegment segment = finish(copy(0, 9));

        run((workers, report) -> new StoreSurvey.Action() {
            private final Verification verification = new Verification(workers, report, true);

            @Override
            public void apply(SurveyedPartition partition) throws IOException, InterruptedException {
                store.delete(record(segment, DELETE_STARTED));
                verification.apply(partition);
            }

            @Override
            public String summary() {
                return verification.summary();
            }
        });

        assertFalse(hasProblems, output);
    }
}
