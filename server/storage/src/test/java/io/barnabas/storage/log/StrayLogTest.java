package io.barnabas.storage.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.storage.file.PlatformFiles;
import io.barnabas.storage.log.segment.LogFileNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Logs and tails that are set aside. */
class StrayLogTest {
    private RewrittenLogs logs;

    @BeforeEach
    void create(@TempDir Path root) {
        logs = new RewrittenLogs(root);
    }

    @AfterEach
    void close() {
        logs.close();
    }

    @ParameterizedTest
    @CsvSource({"false, 3", "true, 3", "false, 0"})
    void shouldMoveACommittedTailOfSeveralSegments(boolean encrypted, long offset) throws IOException {
        // Given
        logs.encrypt(encrypted);
        logs.start().append(40, "SECRET");
        logs.log().updateHighWatermark(40);
        assertTrue(logs.log().numberOfSegments() > 2);

        // When
        logs.log().setAsideFrom(offset);
        logs.kill().start();

        // Then
        assertEquals(offset, logs.log().logEndOffset());
        assertEquals(!encrypted, logs.isOnDisk("SECRET"));
        assertEquals(1, strays().size());
        assertEquals(LongStream.range(offset, 40).boxed().toList(), logs.strayOffsets());
    }

    @ParameterizedTest
    @CsvSource({"true, false", "false, true"})
    void shouldEncryptATailIfItsSegmentOrItsTopicIsEncrypted(boolean segment, boolean topic) throws IOException {
        // Given a restart, which gives the log its key
        logs.encrypt(segment);
        logs.start().append(2, "SECRET");
        logs.encrypt(topic);
        logs.kill().start().log().doubtTail();

        // When
        logs.log().setAsideFrom(0);

        // Then
        assertFalse(logs.isOnDisk("SECRET"));
        assertEquals(List.of(0L, 1L), logs.strayOffsets());
    }

    @Test
    void shouldKeepAnUncommittedTailOnlyIfItIsInDoubt() throws IOException {
        // Given
        logs.start().append(6, "a");
        logs.log().updateHighWatermark(2);

        // When / Then
        logs.log().setAsideFrom(2);
        assertEquals(List.of(), strays());
        logs.log().doubtTail();
        logs.log().setAsideFrom(4);
        assertEquals(List.of(4L, 5L), logs.strayOffsets());
    }

    @Test
    void shouldReplaceTheCopyOfAnInterruptedAttempt() throws IOException {
        // Given a crash after the copy
        logs.start().append(3, "a");
        LogFixture.locked(
                logs.log(), () -> new StrayTail(logs.log().local, logs.log().topicId(), 1).create());
        logs.kill().start().log().doubtTail();

        // When
        logs.log().setAsideFrom(1);

        // Then
        assertEquals(List.of(1L, 2L), logs.strayOffsets());
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "Only Linux has /dev/full")
    void shouldTruncateNothingWhileThereIsNoRoomForTheCopy() throws IOException {
        // Given a copy that goes to a full device, once
        logs.start().append(3, "a");
        Path stray =
                Files.createDirectory(new StrayTail(logs.log().local, logs.log().topicId(), 1).directory());
        Files.createSymbolicLink(LogFileNames.file(stray, 1, ".log.cleaned"), Path.of("/dev/full"));

        // When
        assertThrows(DiskFullException.class, () -> logs.log().setAsideFrom(1));

        // Then
        assertEquals(3, logs.log().logEndOffset());
        logs.log().setAsideFrom(1);
        assertEquals(List.of(1L, 2L), logs.strayOffsets());
    }

    @Test
    void shouldListAWholeLogUntilTheOperatorRemovesIt() throws IOException {
        // Given
        logs.start().append(2, "a");

        // When
        Path stray = logs.manager.setAside(logs.log());

        // Then
        assertTrue(logs.manager.getLog(RewrittenLogs.TP).isEmpty());
        assertEquals(stray, strays().get(0).path());
        assertEquals(List.of(0L, 1L), logs.strayOffsets());
        PlatformFiles.deleteTree(stray);
        logs.manager.checkFreeSpace();
        assertEquals(List.of(), strays());
    }

    private List<StrayDir> strays() {
        return logs.manager.strays().all();
    }
}
