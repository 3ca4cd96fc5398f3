package io.barnabas.storage.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.record.ControlRecordType;
import io.barnabas.common.record.EndTransactionMarker;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.storage.log.segment.LogSegment;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.log4j.Logger;
import org.apache.log4j.SimpleLayout;
import org.apache.log4j.WriterAppender;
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
        log.lifecycle().closeHandlers();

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
        second.lifecycle().closeHandlers();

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
        log.lifecycle().closeHandlers();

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

    /** Apache's cleaner leaves the checksums outdated, and so does a crash after ours. */
    @Test
    void shouldKnowProducersWhenACompactedSegmentIsIndexedAgain() throws IOException {
        // Given: a transaction begins before the second segment. Compaction removes its marker, and the batch of
        // producer 9
        log.appendAsLeader(LogFixture.producer(8L, 0, true, 1, fixture.now), 0, AppendContext.CLIENT);
        LogFixture.inNewSegment(log, CONFIG, () -> append(log, 9L, 0, 1));
        EndTransactionMarker abort = new EndTransactionMarker(ControlRecordType.ABORT, 0);
        log.appendAsLeader(
                MemoryRecords.withEndTransactionMarker(0, fixture.now, 8L, (short) 0, abort),
                0,
                AppendContext.COORDINATOR);
        MemoryRecords kept = fixture.batch(1, 1);
        log.appendAsLeader(kept, 0, AppendContext.CLIENT);
        LogFixture.inNewSegment(log, CONFIG, () -> fixture.append(log, 1, 1));
        log.flush();
        Path checksums = fixture.directory().resolve("txnindex-checkpoint");
        String outdated = Files.readString(checksums);
        try (SegmentReplacement replacement = log.replacements().begin()) {
            LogSegment cleaned = replacement.create(4L);
            cleaned.append(List.of(kept));
            cleaned.onBecomeInactiveSegment();
            replacement.replace(cleaned, List.of(log.logSegments().get(1)));
        }
        log.close();
        Files.writeString(checksums, outdated);
        StringWriter logged = new StringWriter();
        WriterAppender appender = new WriterAppender(new SimpleLayout(), logged);
        Logger.getLogger("kafka.log.LogLoader").addAppender(appender);

        // When
        UnifiedLog again;
        try {
            again = fixture.loadClean(CONFIG, 8L);
        } finally {
            Logger.getLogger("kafka.log.LogLoader").removeAppender(appender);
        }

        // Then
        assertFalse(logged.toString().contains("ERROR"), logged::toString);
        assertEquals(List.of(6L, 7L), LogFixture.offsets(again, 4L));
        assertEquals(8L, again.lastStableOffset());
        assertTrue(append(again, 9L, 0, 1).duplicate());
    }
}
