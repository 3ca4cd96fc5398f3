package io.barnabas.storage.manager;

import static io.barnabas.storage.manager.ManagedLogs.ID;
import static io.barnabas.storage.manager.ManagedLogs.TP;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.storage.encryption.Keyring;
import io.barnabas.storage.log.ErasureMark;
import io.barnabas.storage.log.LogConfigKeys;
import io.barnabas.storage.log.UnifiedLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FutureLogsTest {
    private ManagedLogs logs;

    @BeforeEach
    void start(@TempDir Path root) throws IOException {
        logs = new ManagedLogs(root).start("a", "b", "c");
    }

    @AfterEach
    void close() {
        logs.close();
    }

    private UnifiedLog beginMove() {
        return logs.manager.createFutureLog(logs.log(), logs.dir("b"));
    }

    @Test
    void shouldCreateALogInThePreferredDirectory() {
        logs.manager.preferLogDir(TP, logs.dir("c"));

        assertSame(logs.dir("c"), logs.log().logDir());
    }

    @Test
    void shouldBeginACopyWithTheStartTheTopicIdAndTheErasureMarkOfItsLog() throws IOException {
        // Given
        ErasureMark mark = new ErasureMark(3, Set.of());
        logs.append(logs.log(), 0, 0, 0).maybeIncrementLogStartOffset(2);
        logs.log().repair().updateErasureMark(none -> mark);

        // When
        UnifiedLog copy = beginMove();

        // Then
        assertTrue(copy.directory().getFileName().toString().matches("orders-0\\.[0-9a-f]{32}-future"));
        assertEquals(2, copy.logStartOffset());
        assertEquals(2, copy.logEndOffset());
        assertEquals(Optional.of(ID), copy.topicId());
        assertEquals(mark, copy.repair().erasureMark());
        assertEquals(List.of(copy), List.copyOf(logs.manager.futureLogs()));
    }

    @Test
    void shouldDeleteOnlyTheInterruptedMovesOfThePartition() throws IOException {
        List<Path> found = List.of(
                logs.createDirectory("b/orders-0.1-future"),
                logs.createDirectory("c/orders-0.2-future"),
                logs.createDirectory("c/orders-1.3-future"),
                logs.createDirectory("c/orders-0.4-stray"));

        beginMove();

        assertEquals(found.subList(2, 4), found.stream().filter(Files::exists).toList());
    }

    @Test
    void shouldNotTouchADirectoryThatIsStalledOrOffline() throws IOException {
        Path leftOver = logs.createDirectory("c/orders-0.1-future");

        ManagedLogs.whileStalled(logs.dir("c"), this::beginMove);
        logs.dir("c").takeOffline("Error while reading", new IOException("Input/output error"));
        beginMove();

        assertTrue(Files.exists(leftOver));
    }

    @Test
    void shouldLoadTheCopyAfterItHasReplacedTheLog() throws IOException {
        // Given
        UnifiedLog copy = logs.append(beginMove(), 0);

        // When
        logs.manager.replaceCurrentWithFutureLog(copy, () -> {});

        // Then
        assertSame(copy, logs.log());
        assertTrue(logs.manager.futureLogs().isEmpty());
        assertEquals(1, logs.start("a", "b").log().logEndOffset());
        assertEquals(logs.root.resolve("b/orders-0"), logs.log().directory());
    }

    @Test
    void shouldKeepTheLogIfItsMoveIsCancelled() {
        // Given
        UnifiedLog log = logs.log();
        UnifiedLog copy = beginMove();

        // When
        logs.manager.abandonFutureLog(TP);

        // Then
        assertFalse(Files.exists(copy.directory()));
        assertThrows(ApiException.class, () -> logs.manager.replaceCurrentWithFutureLog(copy, () -> {}));
        assertSame(log, logs.log());
    }

    @Test
    void shouldCountAPartitionAsStalledWhileTheDirectoryOfItsCopyIs() {
        beginMove();
        Supplier<Boolean> isStalled = () -> logs.manager.watcher().state(TP).isStalled();

        assertTrue(ManagedLogs.whileStalled(logs.dir("b"), isStalled));
        assertFalse(ManagedLogs.whileStalled(logs.dir("c"), isStalled));
    }

    @Test
    void shouldRefuseToMoveAnEncryptedLogWithoutAKey() {
        // Given
        logs.log();
        logs.manager.keys().use(Keyring.WITHOUT_MASTER_KEY);
        logs.manager.updateTopicConfig(TP.topic(), Map.of(LogConfigKeys.ENCRYPTION, "true"));

        // When
        assertThrows(ApiException.class, this::beginMove);

        // Then
        assertEquals(Set.of(TP), logs.manager.keys().refused().keySet());
    }
}
