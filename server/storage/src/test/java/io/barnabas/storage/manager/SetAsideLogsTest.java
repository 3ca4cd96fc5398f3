package io.barnabas.storage.manager;

import static io.barnabas.storage.manager.ManagedLogs.ID;
import static io.barnabas.storage.manager.ManagedLogs.TP;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.record.CorruptRecordException;
import io.barnabas.storage.encryption.KeyUnavailableException;
import io.barnabas.storage.encryption.TopicKeyFile;
import io.barnabas.storage.log.OpenFiles;
import io.barnabas.storage.log.StrayDir;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.log.checkpoint.OffsetCheckpointFile;
import io.barnabas.storage.log.segment.LogFileNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SetAsideLogsTest {
    private ManagedLogs logs;

    @BeforeEach
    void start(@TempDir Path root) throws IOException {
        logs = new ManagedLogs(root).start("a");
    }

    @AfterEach
    void close() {
        logs.close();
    }

    private SetAsideLogs strays() {
        return logs.manager.strays();
    }

    /** Sets a log with a record for each leader epoch aside, as one that is being copied anew. */
    private StrayDir replace(int... epochs) throws IOException {
        Path path = logs.manager.setAside(logs.append(logs.log(), epochs));
        new ReplacedLog(0, epochs.length, epochs[epochs.length - 1]).write(path, ID);
        return strays().all().stream()
                .filter(stray -> stray.path().equals(path))
                .findFirst()
                .orElseThrow();
    }

    private void expectKept(StrayDir stray) throws IOException {
        assertFalse(strays().deleteIfCopied(stray, logs.log()));
        assertTrue(Files.exists(stray.path()));
    }

    private void expectDeleted(StrayDir stray) throws IOException {
        assertTrue(strays().deleteIfCopied(stray, logs.log()));
        assertFalse(Files.exists(stray.path()));
    }

    @Test
    void shouldDeleteALogOnceItsCopyHasCommittedAndFlushedTheLastRecord() throws IOException {
        StrayDir stray = replace(0, 1);
        UnifiedLog copy = logs.append(logs.log(), 0, 1);

        copy.updateHighWatermark(1);
        expectKept(stray);
        copy.updateHighWatermark(2);
        expectDeleted(stray);

        assertEquals(2, copy.recoveryPoint());
    }

    @Test
    void shouldKeepALogWithOtherRecordsUntilTheLogStartHasPassedThem() throws IOException {
        StrayDir stray = replace(0, 1);
        UnifiedLog copy = logs.append(logs.log(), 0, 0, 1, 1);

        copy.maybeIncrementLogStartOffset(1);
        expectKept(stray);
        copy.maybeIncrementLogStartOffset(2);
        expectDeleted(stray);
    }

    @Test
    void shouldKeepALogWhoseCopyIsNotServed() throws IOException {
        StrayDir stray = replace(0);

        logs.append(logs.log(), 0).repair().setWithheld(true, false);

        expectKept(stray);
    }

    @Test
    void shouldKeepALogThatWasSetAsideForTheOperator() throws IOException {
        logs.manager.setAside(logs.append(logs.log(), 0));
        logs.append(logs.log(), 0);

        expectKept(strays().all().get(0));
    }

    @Test
    void shouldLeaveALogAloneWhileOtherWorkHasItOpen() throws IOException {
        StrayDir stray = replace(0);
        logs.append(logs.log(), 0);

        logs.manager.copies().openAsPlain(stray, open -> {
            expectKept(stray);
            assertThrows(IOException.class, () -> logs.manager.copies().openAsPlain(stray, again -> {}));
        });

        expectDeleted(stray);
    }

    @Test
    void shouldOfferTheLogWithTheLatestEpochAndThenTheMostRecords() throws IOException {
        replace(0, 0, 0);
        replace(1);
        StrayDir best = replace(1, 1);

        assertEquals(best, strays().keptFor(logs.log()).orElseThrow().stray());
        UnifiedLog other = logs.manager.getOrCreateLog(new TopicPartition(TP.topic(), 1), Optional.of(ID), true);
        assertEquals(Optional.empty(), strays().keptFor(other));
    }

    @Test
    void shouldOfferALogOnlyWhileItsCopyIsIncompleteAndHasTheSameRecords() throws IOException {
        StrayDir stray = replace(0, 0, 0);
        UnifiedLog copy = logs.append(logs.log(), 0);
        assertEquals(Optional.empty(), strays().keptFor(copy));

        copy.repair().markIncomplete(3);
        assertEquals(stray, strays().keptFor(copy).orElseThrow().stray());

        logs.append(copy, 1);
        assertEquals(Optional.empty(), strays().keptFor(copy));
        assertFalse(copy.repair().isIncomplete());
    }

    @Test
    void shouldPutALogBackWithoutTheCheckpointsOfItsCopy() throws IOException {
        // Given
        replace(0, 0);
        KeptLog kept = strays().keptFor(logs.log()).orElseThrow();
        logs.log().truncateFullyAndStartAt(1);
        logs.append(logs.log(), 0).maybeIncrementLogStartOffset(2);
        logs.manager.checkpointLogStartOffsets();
        OffsetCheckpointFile starts =
                new OffsetCheckpointFile(logs.dir("a").path(), OffsetCheckpointFile.LOG_START_OFFSET);
        assertEquals(Map.of(TP, 2L), starts.read());

        // When
        strays().putBack(kept, () -> logs.manager.asyncDelete(TP));

        // Then
        assertEquals(Map.of(), starts.read());
        assertEquals(List.of(), strays().all());
        UnifiedLog log = logs.manager.getLog(TP).orElseThrow();
        assertEquals(logs.root.resolve("a/orders-0"), log.directory());
        assertEquals(0, log.logStartOffset());
        assertEquals(2, log.logEndOffset());
    }

    @Test
    void shouldKeepTheCopyIfTheLogCannotBeLoaded() throws IOException {
        // Given
        StrayDir stray = replace(0);
        UnifiedLog copy = logs.log();
        KeptLog kept = strays().keptFor(copy).orElseThrow();
        Files.writeString(stray.path().resolve(TopicKeyFile.NAME), "damaged");

        // When
        assertThrows(KeyUnavailableException.class, () -> strays().putBack(kept, () -> logs.manager.asyncDelete(TP)));

        // Then
        assertSame(copy, logs.log());
    }

    @Test
    void shouldCloseALogWhoseCopyCannotBeRemoved() throws IOException {
        StrayDir stray = replace(0);
        KeptLog kept = strays().keptFor(logs.log()).orElseThrow();
        Runnable removeCopy = () -> {
            throw new IllegalStateException("The copy is in use");
        };

        assertThrows(IllegalStateException.class, () -> strays().putBack(kept, removeCopy));

        assertEquals(0, OpenFiles.in(stray.path()));
    }

    @Test
    void shouldCloseADamagedLogThatCannotBeOpenedForWork() throws IOException {
        StrayDir stray = replace(0);
        Files.writeString(LogFileNames.file(stray.path(), 0, LogFileNames.LOG), "damaged".repeat(20));

        assertThrows(CorruptRecordException.class, () -> logs.manager.copies().openAsPlain(stray, open -> {}));

        assertEquals(0, OpenFiles.in(stray.path()));
    }
}
