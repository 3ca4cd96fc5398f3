package io.barnabas.tools.topicbackup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.ControlRecordType;
import io.barnabas.common.record.RecordBatch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PartitionCopyTest {
    @TempDir
    Path folder;

    private final FakeLog log = new FakeLog();
    private Backups backups;

    @BeforeEach
    void openStore() throws IOException {
        backups = new Backups(folder);
    }

    @Test
    void shouldSaveOnlyWhatAConsumerWithReadCommittedSees() throws Exception {
        log.write(1, 1, 1).transaction(ControlRecordType.COMMIT, 1).transaction(ControlRecordType.ABORT, 1, 1);
        log.start = 1;

        SavedPartition saved = backups.copy(log, null);

        assertEquals(List.of("1@0", "2@0", "3@0"), backups.values(saved));
        assertEquals(List.of(1L, 8L, 3L), List.of(saved.start(), saved.end(), saved.records()));
    }

    @Test
    void shouldAddOnlyTheNewRecordsAfterAChangeOfLeaderAndRetention() throws Exception {
        SavedPartition first = backups.copy(log.write(1).write(2), null);
        log.elect().write(3).start = 1;

        SavedPartition second = backups.copy(log, first);

        assertEquals(List.of("1@0", "2@1"), backups.values(second));
        assertEquals(first.chunks().get(0).key(), second.chunks().get(0).key());
        assertEquals(List.of(), backups.warnings);
    }

    @ParameterizedTest
    @CsvSource({"true, 0, 0@0", "true, 1, 0@0 1@1", "true, 2, 0@0 1@1 2@1", "false, 0, 0@0", "false, 2, 0@0 1@0 2@0"})
    void shouldCopyATruncatedLogAgain(boolean hasNewEpoch, int newRecords, String expected) throws Exception {
        SavedPartition first = backups.copy(log.write(1).write(2), null);
        log.truncate(1);
        if (hasNewEpoch) {
            log.elect();
        }
        // With a new epoch, the timestamps are the old ones, so that only the epoch reveals the truncation.
        IntStream.range(0, newRecords).forEach(i -> log.write(hasNewEpoch ? 2 : 3));

        SavedPartition second = backups.copy(log, first);

        assertEquals(expected, String.join(" ", backups.values(second)));
        assertTrue(backups.warnings.toString().contains("orders-0 was truncated"), backups.warnings::toString);
        assertFalse(first.isContinuedBy(second));
    }

    @Test
    void shouldBeginAgainIfTheLogIsTruncatedDuringTheCopy() throws Exception {
        log.write(1).write(1).write(1).beforeFetch = offset -> {
            if (offset == 2) {
                log.truncate(1).elect().write(1).write(1).write(1).beforeFetch = any -> {};
            }
        };

        assertEquals(List.of("0@0", "1@1", "2@1", "3@1"), backups.values(backups.copy(log, null)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldReportRecordsThatWereDeletedBeforeTheyWereRead(boolean isDuringTheRun) throws Exception {
        SavedPartition first = backups.copy(log.write(1), null);
        log.write(1, 1).write(1).start = isDuringTheRun ? 0 : 3;
        log.beforeFetch = offset -> log.start = 3;

        SavedPartition second = backups.copy(log, first);

        assertEquals(List.of("3@0"), backups.values(second));
        assertEquals(
                List.of("The offsets 1 to 2 of orders-0 were deleted before a run could read them."), backups.warnings);
    }

    @ParameterizedTest
    @CsvSource({"0, true, 3@0 4@0", "1, true, 0@0 3@0 4@0", "0, false, 0@0 1@0 2@0 3@0 4@0"})
    void shouldCopyFromTheStartOnlyIfATombstoneMayBeGone(long safeUntilMs, boolean hasHole, String expected)
            throws Exception {
        SavedPartition first = backups.copy(log.write(1), null);
        log.write(1, 1).write(1, 1).compactAway(0).compactAway(hasHole ? 1 : 0);
        backups.tombstonesSafeUntilMs = safeUntilMs;

        assertEquals(expected, String.join(" ", backups.values(backups.copy(log, first))));
    }

    @Test
    void shouldContinueAfterTheLastObjectOfAnInterruptedCopy() throws Exception {
        // Given a copy that fails after a full object and one further batch
        int records = ChunkWriter.CHUNK_BYTES / 16;
        log.write(new long[records]).write(1).write(1).beforeFetch = offset -> {
            if (offset > records) {
                throw Errors.REQUEST_TIMED_OUT.exception();
            }
        };
        assertThrows(ApiException.class, () -> backups.copy(log, null));
        backups.interrupted = backups.progress.get(0);
        log.beforeFetch = offset -> {};

        // When
        SavedPartition saved = backups.copy(log, null);

        // Then
        assertEquals(backups.interrupted.chunks().get(0), saved.chunks().get(0));
        assertEquals(records + 2, saved.records());
    }

    @ParameterizedTest
    @CsvSource({
        "nothing, true, 0@0 1@0 2@0",
        "retention, true, 1@0 2@0",
        "young tombstones, true, 0@0 1@0 2@0",
        "truncation, false, 0@0 1@1",
        "full, false, 0@0 1@0 2@0",
        "old tombstones, false, 0@0 1@0 2@0"
    })
    void shouldUseAnInterruptedCopyOnlyIfItIsStillRight(String event, boolean isUsed, String expected)
            throws Exception {
        // Given
        backups.tombstoneLifeMs = event.endsWith("tombstones") ? 1_000 : -1;
        SavedPartition first = backups.copy(log.write(1), null);
        Chunk added = backups.copy(log.write(1), first).chunks().get(1);
        backups.interrupted = backups.progress.get(1);
        backups.nowMs = event.equals("old tombstones") ? 1_000 : 999;
        backups.isFull = event.equals("full");
        log.start = event.equals("retention") ? 1 : 0;
        if (event.equals("truncation")) {
            log.truncate(1).elect();
        }

        // When
        SavedPartition second = backups.copy(log.write(1), first);

        // Then
        assertEquals(isUsed, second.chunks().contains(added));
        assertEquals(expected, String.join(" ", backups.values(second)));
        assertEquals(List.of(), backups.warnings);
    }

    @Test
    void shouldFailIfTheLeaderSendsNothing() {
        log.write(1).write(1).compactAway(1);

        assertThrows(ApiException.class, () -> backups.copy(log, null));
    }

    @Test
    void shouldKeepTheEndOfACompactedLogAndReadItsUnseenOffsetsAgain() throws Exception {
        RecordBatch hidden = log.write(1).write(1).batches.remove(1);
        backups.tombstoneLifeMs = 1_000;

        SavedPartition first = backups.copy(log, null);
        assertEquals(List.of(2L, 1), List.of(first.end(), backups.warnings.size()));
        log.batches.add(hidden);

        assertEquals(List.of("0@0", "1@0"), backups.values(backups.copy(log, first)));
    }
}
