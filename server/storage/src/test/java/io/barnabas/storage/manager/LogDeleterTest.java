package io.barnabas.storage.manager;

import static io.barnabas.storage.manager.ManagedLogs.TP;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.storage.file.PlatformFiles;
import io.barnabas.storage.log.LogDir;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.log.segment.LogFileNames;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogDeleterTest {
    private ManagedLogs logs;

    @BeforeEach
    void start(@TempDir Path root) throws IOException {
        logs = new ManagedLogs(root).start("a");
    }

    @AfterEach
    void close() {
        logs.close();
    }

    private boolean hasDirectory(String suffix) throws IOException {
        return LogFileNames.list(logs.root.resolve("a")).stream().anyMatch(name -> name.endsWith(suffix));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldRenameALogAtOnceAndDeleteItLater(boolean loaded) throws IOException {
        // Given
        logs.append(logs.log(), 0);
        if (!loaded) {
            logs.startPostponed("a");
        }
        LogDir dir = logs.dir("a");

        // When
        logs.manager.asyncDelete(TP);

        // Then
        assertFalse(hasDirectory("orders-0"));
        assertTrue(hasDirectory(LogFileNames.DELETE_DIR));
        assertTrue(ManagedLogs.whileStalled(dir, () -> dir.delaysDeletion(TP)), "the rename waits for a flush");
        logs.fixture.scheduler.runAll();
        assertFalse(hasDirectory(LogFileNames.DELETE_DIR));
    }

    @Test
    void shouldCloseALogThatCannotBeRenamed() throws IOException {
        UnifiedLog log = logs.append(logs.log(), 0);
        logs.blockRename("a", LogFileNames.DELETE_DIR);

        logs.manager.asyncDelete(TP);

        assertFalse(log.logSegments().get(0).isOpen());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldGoOfflineIfAnUnloadedLogCannotBeRenamedUnlessItIsGone(boolean gone) throws IOException {
        // Given
        Path directory = logs.log().directory();
        logs.startPostponed("a");
        logs.blockRename("a", LogFileNames.DELETE_DIR);
        if (gone) {
            PlatformFiles.deleteTree(directory);
        }

        // When
        logs.manager.asyncDelete(TP);

        // Then
        assertEquals(!gone, logs.dir("a").isOffline());
    }

    @Test
    void shouldFlushAndCloseALogThatIsSetAside() {
        UnifiedLog log = logs.append(logs.log(), 0);

        Path stray = logs.manager.setAside(log);

        assertEquals(stray, log.directory());
        assertEquals(1, log.recoveryPoint());
        assertFalse(log.logSegments().get(0).isOpen());
    }

    @Test
    void shouldNotGiveANewLogTheFilesOfOneThatCouldNotBeSetAside() throws IOException {
        UnifiedLog log = logs.log();
        logs.blockRename("a", LogFileNames.STRAY_DIR);

        assertThrows(ApiException.class, () -> logs.manager.setAside(log));

        assertTrue(logs.dir("a").isOffline());
        assertFalse(log.logSegments().get(0).isOpen());
        assertThrows(ApiException.class, logs::log);
    }
}
