package io.barnabas.storage.manager;

import static io.barnabas.storage.manager.ManagedLogs.ID;
import static io.barnabas.storage.manager.ManagedLogs.TP;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Uuid;
import io.barnabas.storage.log.LogConfigKeys;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.log.checkpoint.PartitionMetadataFile;
import io.barnabas.storage.log.segment.LogFileNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DuplicateLogsTest {
    private ManagedLogs logs;

    @BeforeEach
    void create(@TempDir Path root) {
        logs = new ManagedLogs(root);
    }

    @AfterEach
    void close() {
        logs.close();
    }

    /** Writes a log with a record for each leader epoch. The topic id may be null. */
    private Path write(String dir, Uuid topicId, long writtenMs, int... epochs) throws IOException {
        UnifiedLog log = logs.start(dir).manager.getOrCreateLog(TP, Optional.ofNullable(topicId), true);
        Path directory = logs.append(log, epochs).directory();
        logs.close();
        for (String name : LogFileNames.list(directory)) {
            Files.setLastModifiedTime(directory.resolve(name), FileTime.fromMillis(writtenMs));
        }
        return directory;
    }

    private void expectLog(String dir, int setAside) {
        assertSame(logs.dir(dir), logs.manager.getLog(TP).orElseThrow().logDir());
        assertEquals(setAside, logs.manager.strays().all().size());
    }

    @ParameterizedTest
    @CsvSource({"a, b", "b, a"})
    void shouldPreferTheLaterLeaderEpochToMoreRecords(String kept, String other) throws IOException {
        write(kept, ID, 1_000, 0, 2);
        write(other, ID, 2_000, 0, 1, 1);

        logs.start("a", "b");

        expectLog(kept, 1);
    }

    @ParameterizedTest
    @CsvSource({"a, b", "b, a"})
    void shouldPreferMoreRecordsAlsoWithoutATopicId(String kept, String other) throws IOException {
        write(kept, null, 1_000, 0, 0);
        write(other, ID, 2_000, 0);

        logs.start("a", "b");

        expectLog(kept, 1);
    }

    @ParameterizedTest
    @CsvSource({"999, a", "1000, a", "1001, b"})
    void shouldPreferTheLaterWriteOfTheSameRecords(long writtenMsInB, String kept) throws IOException {
        // Given an empty segment that is newer than all records
        Files.createFile(LogFileNames.file(write("a", ID, 1_000, 0), 1, LogFileNames.LOG));
        write("b", ID, writtenMsInB, 0);

        // When
        logs.start("a", "b");

        // Then
        expectLog(kept, 1);
    }

    @ParameterizedTest
    @CsvSource({"a, b", "b, a"})
    void shouldPreferTheEmptyLogOfANewerTopic(String kept, String other) throws IOException {
        write(kept, new Uuid(3, 4), 2_000);
        write(other, ID, 1_000, 5);

        logs.start("a", "b");

        expectLog(kept, 1);
    }

    @ParameterizedTest
    @CsvSource({"a, b", "b, a"})
    void shouldPreferTheLaterWriteIfALogIsEncrypted(String kept, String other) throws IOException {
        write(other, ID, 1_000, 5);
        logs.settings.put(LogConfigKeys.ENCRYPTION, "true");
        write(kept, ID, 2_000, 0);

        logs.start("a", "b");

        expectLog(kept, 1);
    }

    @Test
    void shouldJudgeALogWhoseLastSegmentIsTornByTheOneBefore() throws IOException {
        write("a", ID, 2_000, 0);
        Files.write(LogFileNames.file(write("b", ID, 1_000, 0, 0, 0), 2, LogFileNames.LOG), new byte[100]);

        logs.start("a", "b");

        expectLog("b", 1);
    }

    @Test
    void shouldNotJudgeALogByAForeignFile() throws IOException {
        write("a", ID, 2_000, 0, 0);
        Path longer = write("b", ID, 1_000, 0, 0, 0);
        Files.copy(LogFileNames.file(longer, 0, LogFileNames.LOG), longer.resolve("copy.log"));

        logs.start("a", "b");

        expectLog("b", 1);
    }

    @ParameterizedTest
    @CsvSource({"a, b", "b, a"})
    void shouldCompareTheOtherLogsIfOneCannotBeRead(String unreadable, String kept) throws IOException {
        // Given
        Files.createDirectory(write(unreadable, null, 1_000, 0).resolve(PartitionMetadataFile.NAME));
        write(kept, ID, 1_000, 0, 0);
        write("c", ID, 1_000, 0);

        // When
        logs.start("a", "b", "c");

        // Then
        assertTrue(logs.dir(unreadable).isOffline());
        assertNull(logs.manager.loading().atStart(logs.dir(unreadable)).found(), "it was offline before the load");
        expectLog(kept, 1);
    }

    @Test
    void shouldTakeADirectoryOfflineWhoseOlderLogCannotBeSetAside() throws IOException {
        write("a", ID, 1_000, 0, 0);
        write("b", ID, 1_000, 0);
        logs.blockRename("b", LogFileNames.STRAY_DIR);

        logs.start("a", "b");

        assertTrue(logs.dir("b").isOffline());
        expectLog("a", 0);
    }
}
