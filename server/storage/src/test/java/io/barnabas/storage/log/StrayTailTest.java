package io.barnabas.storage.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.storage.log.checkpoint.PartitionMetadataFile;
import io.barnabas.storage.log.segment.LogFileNames;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The directory that takes a log's tail. */
class StrayTailTest extends FiveSegments {
    @Test
    void shouldListTheDirectoryWithItsTopicIdAndSize() throws IOException {
        // Given
        Uuid id = new Uuid(1, 2);
        log.assignTopicId(id);

        // When
        log.setAsideFrom(2);
        fixture.scheduler.runAll();
        fixture.dir.strays().forgetRemoved();

        // Then
        StrayDir stray = fixture.dir.strays().all().get(0);
        assertEquals(Optional.of(id), new PartitionMetadataFile(stray.path()).read());
        assertEquals(3L * SEGMENT_BYTES + Files.size(stray.path().resolve("partition.metadata")), stray.bytes());
        assertEquals(List.of(0L, 1L, 2L), filesOf(LogFileNames.LOG));
        assertEquals(List.of(), filesOf(LogFileNames.DELETED));
    }

    @Test
    void shouldTakeATailThatBeginsWithACompressedBatchOfAnOldFormat() throws IOException {
        // Given
        MemoryRecords old = LogRecoveryTest.oldMessages((byte) 1, 5, fixture.now);
        log.appendAsFollower(old);
        log.updateHighWatermark(7);

        // When
        log.setAsideFrom(5);

        // Then
        assertEquals(5, log.logEndOffset());
        Path copy = LogFileNames.file(fixture.dir.strays().all().get(0).path(), 5, LogFileNames.LOG);
        assertEquals(old.buffer(), ByteBuffer.wrap(Files.readAllBytes(copy)));
    }

    @Test
    void shouldNotOverwriteTheTailOfAnotherHistory() {
        log.setAsideFrom(4);
        log.appendAsLeader(fixture.batch(1, 1), 5);
        log.updateHighWatermark(5);

        log.setAsideFrom(4);

        assertEquals(2, fixture.dir.strays().all().size());
    }

    @Test
    void shouldNotDoubtRecordsThatCameAfterATruncation() {
        // Given
        log.doubtTail();
        log.truncateTo(3);
        log.appendAsLeader(fixture.batch(1, 1), 5);

        // When
        log.setAsideFrom(3);

        // Then
        assertEquals(List.of(), fixture.dir.strays().all());
    }

    @Test
    void shouldRemoveTheGapBeforeATailThatIsTheWholeLog() throws IOException {
        loseSegment(0);

        log.setAsideFrom(0);

        assertEquals(0, log.logEndOffset());
        assertFalse(log.repair().hasGaps());
    }

    @Test
    void shouldKeepTheTailWhileAnErasureRewritesItsDirectory() throws IOException {
        Path directory = new StrayTail(log.local, log.topicId(), 2).directory();

        assertTrue(fixture.dir
                .strays()
                .tryChange(directory, () -> assertThrows(DiskFullException.class, () -> log.setAsideFrom(2))));

        assertEquals(5, log.logEndOffset());
        assertEquals(List.of(), fixture.dir.strays().all());
    }

    @Test
    void shouldNotTouchAClosedLog() {
        log.close();

        ApiException refusal = assertThrows(ApiException.class, () -> log.setAsideFrom(2));

        assertNull(refusal.getCause(), "no file was used");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldRemoveTheDirectoryOfAFailedCopyUnlessAnEarlierAttemptMadeIt(boolean existed) throws IOException {
        // Given a segment that cannot be read
        StrayTail tail = new StrayTail(log.local, log.topicId(), 2);
        if (existed) {
            LogFixture.locked(log, tail::create);
        }
        log.logSegments().get(2).closeHandlers();

        // When
        assertThrows(IOException.class, () -> LogFixture.locked(log, tail::create));

        // Then
        assertEquals(existed, Files.exists(tail.directory()));
    }
}
