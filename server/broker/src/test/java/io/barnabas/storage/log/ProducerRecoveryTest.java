package io.barnabas.storage.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restart does not forget producers whose records were deleted: their segment may still be there, or a snapshot. */
class ProducerRecoveryTest {
    private static final Map<String, String> CONFIG = Map.of();

    @TempDir
    Path root;

    private LogFixture fixture;
    private UnifiedLog log;

    /** Producer 7 writes the offsets 0 to 2. */
    @BeforeEach
    void setUp() throws IOException {
        fixture = new LogFixture(root);
        log = fixture.create(CONFIG);
        append(log, 7L, 0, 3);
    }

    private LogAppendInfo append(UnifiedLog to, long producerId, int sequence, int records) {
        LogAppendInfo info = to.appendAsLeader(
                LogFixture.idempotent(producerId, sequence, records, fixture.now), 0, AppendContext.CLIENT);
        to.updateHighWatermark(to.logEndOffset());
        return info;
    }

    private void expectDuplicate(UnifiedLog again) {
        LogAppendInfo info = append(again, 7L, 0, 3);
        assertTrue(info.duplicate());
        assertEquals(0L, info.firstOffset());
    }

    @Test
    void shouldKnowProducersBelowTheLogStartIfTheRecoveryPointIsInTheSameSegment() throws IOException {
        // Given
        append(log, 8L, 0, 1);
        log.flush();
        log.maybeIncrementLogStartOffset(3L);
        log.closeHandlers();

        // When
        UnifiedLog again = fixture.load(CONFIG, new LogLoader.Checkpoint(4L, 3L, 4L, false));

        // Then
        expectDuplicate(again);
    }

    /** The recovery point is that of the last clean stop, as with Apache's broker, which does not move it in between. */
    @Test
    void shouldKnowProducersIfTheLogStartIsAboveTheRecoveryPoint() throws IOException {
        // Given
        log.flush();
        log.close();
        UnifiedLog second = fixture.loadClean(CONFIG, 3L);
        append(second, 8L, 0, 1);
        second.maybeIncrementLogStartOffset(4L);
        second.closeHandlers();

        // When
        UnifiedLog again = fixture.load(CONFIG, new LogLoader.Checkpoint(3L, 4L, 4L, false));

        // Then
        expectDuplicate(again);
    }

    @Test
    void shouldKnowProducersWhoseSegmentWasDeleted() throws IOException {
        // Given
        LogFixture.inNewSegment(log, CONFIG, () -> append(log, 8L, 0, 1));
        log.maybeIncrementLogStartOffset(3L);
        assertEquals(1, log.deleteOldSegments());
        log.closeHandlers();

        // When
        UnifiedLog again = fixture.load(CONFIG, new LogLoader.Checkpoint(3L, 3L, 4L, false));

        // Then
        expectDuplicate(again);
    }

    @Test
    void shouldKnowProducersAfterACleanStopOfALogWithoutRecords() throws IOException {
        // Given
        log.maybeIncrementLogStartOffset(3L);
        log.flush();
        log.close();

        // When
        UnifiedLog again = fixture.load(CONFIG, new LogLoader.Checkpoint(3L, 3L, 3L, true));

        // Then
        assertTrue(fixture.files().contains("00000000000000000003.snapshot"));
        expectDuplicate(again);
    }
}
