package io.barnabas.storage.log;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.protocol.Errors;
import io.barnabas.storage.log.segment.LogFileNames;
import io.barnabas.storage.producer.ProducerSnapshotFile;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The deletion of local segments that tiered storage has. All five are due, and the first three are copied. */
class LocalRetentionTest extends FiveSegments {
    @BeforeEach
    void copyThreeSegments() {
        set("remote.storage.enable", "true");
        set("local.retention.bytes", "0");
        log.tier().setCopiedEnd(3, log.truncations());
    }

    @ParameterizedTest
    @CsvSource({"-1, 0", "4000, -1"})
    void shouldDeleteTheFilesOfSegmentsThatAreDueAndCopied(String ms, String bytes) throws IOException {
        // Given
        set("local.retention.ms", ms);
        set("local.retention.bytes", bytes);
        fixture.now += 10_000;
        assertFalse(log.tier().wasTiered());

        // When
        assertEquals(3, log.deleteOldSegments());

        // Then the active segment is not rolled while others wait for their copy
        assertEquals(List.of(3L, 4L), filesOf(LogFileNames.LOG));
        assertEquals(List.of(3L, 4L), baseOffsets());
        assertTrue(log.tier().wasTiered());
    }

    /** KAFKA-20609. The first segment is due by its timestamp, and the others have one in the future. */
    @ParameterizedTest
    @CsvSource({"-1, 500, 0, 1", "-1, 501, 0, 3", "500, 501, 1, 3"})
    void shouldDeleteCopiedSegmentsFromTheFutureByTheAgeOfTheirFiles(
            String totalMs, long ageMs, long logStart, long localStart) throws IOException {
        // Given
        set("local.retention.bytes", "-1");
        set("local.retention.ms", "500");
        set("retention.ms", totalMs);
        fixture.now = firstMs + 501;
        for (var segment : log.logSegments()) {
            segment.setLastModified(fixture.now - ageMs);
        }

        // When
        log.deleteOldSegments();

        // Then
        assertEquals(localStart, log.localStartOffset());
        assertEquals(logStart, log.logStartOffset());
    }

    @Test
    void shouldKeepTheEpochsBeforeItDeletesTheFirstFile() throws IOException {
        block(file(0, ".log.deleted"));

        assertError(Errors.KAFKA_STORAGE_ERROR, log::deleteOldSegments);

        assertEquals(log.tier().epochs().subList(0, 3), TierEpochs.read(fixture.directory(), 3));
    }

    @Test
    void shouldWriteAMissingProducerSnapshotBeforeItDeletesTheRecords() throws IOException {
        Files.delete(file(3, LogFileNames.SNAPSHOT));

        log.deleteOldSegments();

        assertEquals(
                3, ProducerSnapshotFile.read(file(3, LogFileNames.SNAPSHOT)).size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"truncated", "closed", "no longer copied"})
    void shouldDeleteNothingIfTheLogChangesDuringTheCheck(String change) throws IOException {
        // Given a missing snapshot, and a change while the last copied segment is read without the lock
        Files.delete(file(3, LogFileNames.SNAPSHOT));
        log.tier().copyCheck().setLimits(offset -> {
            if (offset == 2) {
                switch (change) {
                    case "truncated" -> log.truncateTo(4);
                    case "closed" -> assertDoesNotThrow(() -> LogFixture.locked(log, log.local::markClosed));
                    default -> log.tier().setCopiedEnd(2, log.truncations());
                }
            }
            return Long.MAX_VALUE;
        });

        // When / Then
        assertEquals(0, log.deleteOldSegments());
        assertEquals(0, log.localStartOffset());
    }

    @Test
    void shouldKeepARecordThatIsNewerThanItsRemoteSegment() {
        // Given
        CopyCheck check = log.tier().copyCheck();
        check.setLimits(offset -> firstMs + 1_000);
        assertTrue(check.passesBelow(2));
        assertNull(check.problem());

        // When
        assertEquals(2, log.deleteOldSegments());

        // Then
        assertFalse(check.passesBelow(3));
        assertTrue(check.problem().startsWith("The record at offset 2 is newer"), check.problem());
    }

    @Test
    void shouldForgetAConflictOnceItsRecordIsDeleted() {
        // Given
        CopyCheck check = log.tier().copyCheck();
        assertEquals(Long.MAX_VALUE, check.limits().applyAsLong(0));
        check.setLimits(offset -> offset == 0 ? 0 : Long.MAX_VALUE);
        assertFalse(check.passesBelow(3));

        // When
        log.maybeIncrementLogStartOffset(1);

        // Then
        assertTrue(check.passesBelow(3));
        assertNull(check.problem());
    }

    @ParameterizedTest
    @CsvSource({"4, false", "5, true", "6, false"})
    void shouldCompareTheFirstAndTheLastBatchOfASegment(long newer, boolean passes) {
        // Given
        set("segment.bytes", "1000");
        fixture.append(log, 1, 1);
        fixture.append(log, 1, 1);

        // When
        log.tier().copyCheck().setLimits(offset -> offset == newer ? 0 : Long.MAX_VALUE);

        // Then
        assertEquals(passes, log.tier().copyCheck().passesBelow(7));
    }

    @Test
    void shouldDeleteADamagedSegmentThatIsCopied() throws IOException {
        damageSegment(0);

        assertEquals(3, log.deleteOldSegments());
    }

    @Test
    void shouldKeepASegmentWhoseAgeCannotBeRead() throws IOException {
        // Given a segment whose batches have to be read, because its records have no time
        log.truncateFullyAndStartAt(0);
        log.appendAsLeader(LogFixture.batch(-1, 1, 1), 5);
        log.updateHighWatermark(1);
        set("retention.ms", "-1");
        set("local.retention.ms", "1");
        log.logSegments().get(0).closeHandlers();

        // When / Then
        assertError(Errors.KAFKA_STORAGE_ERROR, log::deleteOldSegments);
        assertEquals(0, log.localStartOffset());
    }

    @Test
    void shouldKeepNoEpochsAtTheFirstLocalOffset() throws IOException {
        log.deleteOldSegments();

        assertEquals(
                "0\n4\n0 0\n1 1\n2 2\n-1 3\n",
                Files.readString(fixture.directory().resolve("tier-epoch-checkpoint")));
        assertEquals(log.tier().epochs().subList(0, 2), TierEpochs.read(fixture.directory(), 2));
        assertEquals(List.of(), TierEpochs.read(fixture.directory(), 4));
    }

    @Test
    void shouldStartAlthoughTheEpochsOfTheTierAreDamaged() throws IOException {
        log.deleteOldSegments();
        Files.writeString(fixture.directory().resolve("tier-epoch-checkpoint"), "damaged");

        restart(0);

        assertEquals(List.of(0L, 3L), List.of(log.logStartOffset(), log.localStartOffset()));
    }
}
