package io.barnabas.storage.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.storage.log.epoch.LeaderEpochFileCache;
import io.barnabas.storage.log.segment.LogFileNames;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The leader epochs that a log finds in its batches when their file lacks them. */
class LostEpochsTest extends FiveSegments {
    @Test
    void shouldReadEpochsFromTheLogStartToTheRecoveryPoint() throws IOException {
        assertEquals(List.of(new EpochEntry(1, 1), new EpochEntry(2, 2)), restore(1, 3));
    }

    @Test
    void shouldStopAtTheRecoveryPointWithinASegment() throws IOException {
        set("segment.bytes", "1000");
        log.appendAsLeader(fixture.batch(1, 1), 4);
        log.appendAsLeader(fixture.batch(1, 1), 5);

        assertEquals(List.of(new EpochEntry(4, 4)), restore(4, 6));
    }

    @Test
    void shouldFindWhereTheFirstKnownEpochBegins() throws IOException {
        assertEquals(
                List.of(new EpochEntry(0, 0), new EpochEntry(1, 1), new EpochEntry(7, 4)),
                restore(0, 5, new EpochEntry(1, 3), new EpochEntry(7, 4)));
    }

    @Test
    void shouldTrustAFileThatReachesTheLogStart() throws IOException {
        assertEquals(List.of(new EpochEntry(7, 2)), restore(2, 5, new EpochEntry(7, 2)));
    }

    @Test
    void shouldReadNoSegmentIfTheFileReachesTheLogStart() throws IOException {
        // Given a segment that cannot be read
        log.logSegments().get(0).closeHandlers();

        // When / Then
        assertEquals(List.of(new EpochEntry(2, 2)), restore(2, 5, new EpochEntry(2, 2)));
    }

    @Test
    void shouldPassOverADamagedSegment() throws IOException {
        damageSegment(1);

        assertEquals(List.of(new EpochEntry(0, 0), new EpochEntry(2, 2)), restore(0, 3));
    }

    @Test
    void shouldNotTrustAHeaderWhoseLastOffsetPrecedesItsFirst() throws IOException {
        byte[] batch = Files.readAllBytes(file(1, LogFileNames.LOG));
        int lastOffsetDeltaAt = 23;
        ByteBuffer.wrap(batch).putInt(lastOffsetDeltaAt, -1);
        Files.write(file(1, LogFileNames.LOG), batch);

        assertEquals(List.of(new EpochEntry(0, 0), new EpochEntry(2, 2)), restore(0, 3));
    }

    private List<EpochEntry> restore(long logStartOffset, long recoveryPoint, EpochEntry... known) throws IOException {
        LeaderEpochFileCache epochs = log.leaderEpochCache();
        LogFixture.locked(log, () -> {
            epochs.restore(List.of(known));
            LostEpochs.restore(log.local.segments(), logStartOffset, recoveryPoint, epochs, "");
        });
        return epochs.epochEntries();
    }
}
