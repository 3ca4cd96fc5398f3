package io.barnabas.storage.manager;

import static io.barnabas.storage.manager.ManagedLogs.TP;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.common.TopicPartition;
import io.barnabas.storage.log.LogConfigKeys;
import io.barnabas.storage.log.UnifiedLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogCopiesTest {
    private ManagedLogs logs;

    @BeforeEach
    void start(@TempDir Path root) throws IOException {
        logs = new ManagedLogs(root).start("a", "b");
    }

    @AfterEach
    void close() {
        logs.close();
    }

    private LogCopies copies() {
        return logs.manager.copies();
    }

    private void encrypt() {
        logs.settings.put(LogConfigKeys.ENCRYPTION, "true");
        logs.manager.updateTopicConfig(TP.topic(), logs.settings);
    }

    @Test
    void shouldKnowOfALogThatIsBeingCopiedOrWaitsForItsLoad() throws IOException {
        UnifiedLog log = logs.log();
        assertFalse(copies().hasOtherLog(TP));

        logs.manager.createFutureLog(log, logs.dir("b"));
        assertTrue(copies().hasOtherLog(TP));

        logs.startPostponed("a");
        assertTrue(copies().hasOtherLog(TP));
    }

    @Test
    void shouldKnowWhetherACopyHasReadableRecords() {
        UnifiedLog plain = logs.manager.createFutureLog(logs.log(), logs.dir("b"));
        assertFalse(copies().hasPlainCopy(TP));

        logs.append(plain, 0);
        assertTrue(copies().hasPlainCopy(TP));
        assertFalse(copies().hasPlainCopy(new TopicPartition(TP.topic(), 1)));

        encrypt();
        logs.append(logs.manager.createFutureLog(logs.log(), logs.dir("b")), 0);
        assertFalse(copies().hasPlainCopy(TP));
    }

    @Test
    void shouldDeleteOnlyTheInterruptedMovesOfThesePartitions() throws IOException {
        // Given
        List<Path> found = List.of(
                logs.manager.createFutureLog(logs.log(), logs.dir("b")).directory(),
                logs.createDirectory("a/orders-1.1-future"),
                logs.createDirectory("a/orders-0.2-delete"),
                logs.createDirectory("a/orders-0.3-future"));

        // When
        copies().deleteOldCopies(Set.of(TP));

        // Then
        assertEquals(found.subList(0, 3), found.stream().filter(Files::exists).toList());
    }

    @Test
    void shouldSweepOnlyTheDirectoriesOfTheTopic() throws IOException {
        // Given
        List<Path> found = List.of(
                logs.createDirectory("b/orders-1.1-stray"),
                logs.createDirectory("a/other-0.2-stray"),
                logs.createDirectory("a/other-0.3-delete"),
                logs.createDirectory("a/orders-0.4-delete"),
                logs.createDirectory("b/orders-1.5-future"));
        List<Path> opened = new ArrayList<>();

        // When
        copies().sweep(TP.topic(), stray -> opened.add(stray.directory()));

        // Then
        assertEquals(found.subList(0, 1), opened);
        assertEquals(found.subList(0, 3), found.stream().filter(Files::exists).toList());
    }

    @Test
    void shouldSweepALogWhoseDeletionIsUnderWay() throws Exception {
        // Given
        UnifiedLog original = logs.log();
        UnifiedLog future = logs.manager.createFutureLog(original, logs.dir("b"));
        FutureTask<Void> sweep = new FutureTask<>(() -> {
            copies().sweep(TP.topic(), stray -> {});
            return null;
        });
        Thread thread = new Thread(sweep);

        // When the sweep begins before the original has its new name
        logs.manager.replaceCurrentWithFutureLog(future, () -> {
            thread.start();
            Await.until("the sweep to wait", () -> thread.getState() == Thread.State.WAITING || sweep.isDone());
        });
        sweep.get();

        // Then
        assertFalse(Files.exists(original.directory()));
    }

    @Test
    void shouldOpenAStrayLogOfAnEncryptedTopicAsPlainAndCloseIt() throws IOException {
        // Given
        encrypt();
        logs.manager.setAside(logs.append(logs.log(), 0));
        List<UnifiedLog> opened = new ArrayList<>();

        // When
        copies().openAsPlain(logs.manager.strays().all().get(0), opened::add);

        // Then
        assertEquals(1, opened.get(0).logEndOffset());
        assertFalse(opened.get(0).config().encrypted());
        assertTrue(opened.get(0).isClosed());
    }
}
