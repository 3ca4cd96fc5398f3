package io.barnabas.storage.log;

import static io.barnabas.storage.log.RewrittenLogs.TP;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.ManualLoop;
import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.storage.encryption.KeyUnavailableException;
import io.barnabas.storage.encryption.SegmentKey;
import io.barnabas.storage.encryption.TopicKey;
import io.barnabas.storage.encryption.TopicKeyFile;
import io.barnabas.storage.file.PlatformFiles;
import io.barnabas.storage.log.checkpoint.BrokerMetadataCheckpoint;
import io.barnabas.storage.log.cleaner.LogRewrites;
import io.barnabas.storage.log.segment.LogSegment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EncryptedLogTest {
    private RewrittenLogs logs;

    @BeforeEach
    void start(@TempDir Path root) throws IOException {
        logs = new RewrittenLogs(root);
        logs.encrypt(true);
        logs.start();
    }

    @AfterEach
    void close() {
        logs.close();
    }

    private boolean isMarked() throws IOException {
        return Files.readString(logs.root.resolve("meta.properties")).contains("version=100");
    }

    @Test
    void shouldWriteTheKeyAndTheActiveSegmentAgainWhenTheyWereRemoved() throws IOException {
        // Given
        logs.append(1, "a");
        PlatformFiles.deleteTree(logs.log().directory());

        // When
        logs.log().repair().check();
        logs.append(1, "b");
        logs.kill().start();

        // Then
        assertEquals(List.of("0:a", "1:b"), logs.records());
    }

    @Test
    void shouldBeginANewSegmentWheneverAPositionMayHaveBeenUsed() throws IOException {
        logs.append(2, "a");
        logs.kill().start().append(2, "b");
        logs.log().truncateTo(3);
        logs.append(1, "c");
        logs.close();
        logs.start().append(1, "d");
        Map<Path, String> before = RewrittenLogs.files(logs.log().directory());
        Path active = logs.log().logSegments().get(3).logFile();
        logs.log().truncateTo(4);
        logs.append(1, "d");

        assertEquals(List.of("0:a", "1:a", "2:b", "3:c", "4:d"), logs.records());
        assertEquals(
                List.of(0L, 2L, 3L, 4L),
                logs.log().logSegments().stream().map(LogSegment::baseOffset).toList());
        // The same plaintext at the same position.
        assertNotEquals(
                before.get(active).substring(SegmentKey.HEADER_BYTES),
                RewrittenLogs.files(logs.root).get(active).substring(SegmentKey.HEADER_BYTES));
        assertFalse(logs.isOnDisk("MARK"));
        assertTrue(isMarked());
    }

    @Test
    void shouldKeepALogOfflineAndUnchangedUntilItsKeyIsBack() throws IOException {
        logs.append(30, "a");
        Path directory = logs.log().directory();
        Files.writeString(directory.resolve("00000000000000000000.log.cleaned"), "left over");
        logs.kill();
        Map<Path, String> before = RewrittenLogs.files(directory);
        logs.master.available = false;

        logs.start();

        assertEquals(
                Errors.KAFKA_STORAGE_ERROR,
                assertThrows(ApiException.class, logs::log).error());
        assertEquals(Map.of(TP, "test:1 is away."), logs.manager.loading().postponed());
        assertEquals(0, logs.manager.loading().remainingLogs());
        assertEquals(before, RewrittenLogs.files(directory));
        logs.master.available = true;
        ManualLoop thread = new ManualLoop();
        new LogRewrites(logs.manager, logs.rewriter, thread, Time.SYSTEM).start();
        List<String> roleRequests = new ArrayList<>();
        logs.manager.setFreeSpaceListener(() -> roleRequests.add("sent"));
        thread.periodic.forEach(Runnable::run);
        assertEquals(30, logs.records().size());
        assertEquals(List.of("sent"), roleRequests);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldNotTakeALostKeyFileForDamage(boolean marked) throws IOException {
        logs.append(3, "a");
        Path segment = logs.log().logSegments().get(0).logFile();
        logs.kill();
        Files.delete(segment.resolveSibling(TopicKeyFile.NAME));
        new BrokerMetadataCheckpoint(logs.root).mark(marked);
        logs.settings.remove(LogConfigKeys.ENCRYPTION);
        byte[] before = Files.readAllBytes(segment);

        logs.start();
        logs.manager.keys().unmarkIfUnused();

        assertTrue(logs.manager.loading().postponed().get(TP).endsWith("encryption.key is missing."));
        assertArrayEquals(before, Files.readAllBytes(segment));
        assertEquals(marked, isMarked());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 40})
    void shouldKeepALogOfflineAndUnchangedWhileAFlushedHeaderIsDamaged(int position) throws IOException {
        // Given
        logs.append(3, "a");
        Path segment = logs.log().logSegments().get(0).logFile();
        logs.close();
        flip(segment, position);
        Map<Path, String> before = RewrittenLogs.files(segment.getParent());

        // When
        logs.start();

        // Then
        assertTrue(logs.manager.loading().postponed().get(TP).startsWith("The header of " + segment));
        assertEquals(before, RewrittenLogs.files(segment.getParent()));
        flip(segment, position);
        logs.manager.loading().retryPostponed();
        assertEquals(3, logs.records().size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"00000000000000000000.log", TopicKeyFile.NAME, ErasureMark.NAME, TierEpochs.NAME})
    void shouldKeepALogOfflineAndUnchangedIfAFileIsOfANewerRelease(String name) throws IOException {
        // Given: a segment that recovery reads
        logs.append(3, "a");
        Path file = logs.log().logSegments().get(0).logFile().resolveSibling(name);
        logs.kill();
        if (name.endsWith(".log")) {
            byte[] bytes = Files.readAllBytes(file);
            bytes[7] = 2;
            Files.write(file, bytes);
        } else {
            Files.writeString(file, "2\nnew\n");
        }
        Map<Path, String> before = RewrittenLogs.files(file.getParent());

        // When
        logs.start();

        // Then
        assertEquals(
                file + " has format version 2, which needs a newer release of Barnabas."
                        + (name.endsWith(".log")
                                ? " But its checksum is that of version 0, so its eighth byte is probably damaged. Setting that byte to 0 repairs it."
                                : ""),
                logs.manager.loading().postponed().get(TP));
        assertEquals(before, RewrittenLogs.files(file.getParent()));
    }

    @Test
    void shouldRecoverFromATornHeaderAfterATruncationIntoAGap() throws IOException {
        // Given
        MemoryRecords fetched = RewrittenLogs.batch(Compression.NONE, "a").build();
        fetched.batches().forEach(batch -> batch.setLastOffset(20));
        logs.log().appendAsFollower(fetched);
        logs.log().truncateTo(10);
        logs.log().flush();
        logs.manager.checkpointLogRecoveryOffsets();
        logs.append(1, "b");
        Path segment = logs.log().local.segments().last().logFile();

        // When
        logs.kill();
        flip(segment, 40);
        logs.start();

        // Then
        assertEquals(10, logs.log().logEndOffset());
    }

    private static void flip(Path file, int position) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[position] ^= 1;
        Files.write(file, bytes);
    }

    @Test
    void shouldDeleteALogWithoutItsKey() throws IOException {
        logs.append(1, "a");
        logs.master.available = false;
        logs.kill().start();

        logs.manager.asyncDelete(TP);

        logs.master.available = true;
        assertEquals(List.of(), logs.records());
    }

    @Test
    void shouldNeedTheMasterKeyOnlyForANewTopic() throws IOException {
        logs.append(1, "a");
        logs.master.available = false;

        logs.append(30, "a");
        logs.manager.getOrCreateLog(new TopicPartition(TP.topic(), 1), Optional.empty(), true);

        assertThrows(
                ApiException.class,
                () -> logs.manager.getOrCreateLog(new TopicPartition("new", 0), Optional.empty(), true));
        assertFalse(Files.exists(logs.root.resolve("new-0")));
        assertEquals(
                Set.of(new TopicPartition("new", 0)),
                logs.manager.keys().refused().keySet());
    }

    @Test
    void shouldRotateWithoutRewritingSegments() throws IOException {
        logs.append(30, "a");
        Map<Path, String> before = RewrittenLogs.files(logs.log().directory());
        logs.rotate();

        logs.recode();

        Map<Path, String> changed = RewrittenLogs.files(logs.log().directory());
        changed.entrySet().removeAll(before.entrySet());
        assertEquals(Set.of(logs.log().directory().resolve(TopicKeyFile.NAME)), changed.keySet());
        assertEquals("test:2", logs.kill().start().log().encryption().masterKey());
        assertEquals(30, logs.records().size());
    }

    @Test
    void shouldWriteNothingAfterARotationThatTheOldKeysOpen() throws IOException {
        // Given a copy of the key file, and an active segment with room
        logs.append(1, "a");
        TopicKey old = TopicKey.read(logs.log().directory(), logs.master);

        // When
        logs.rotate();
        logs.recode();
        logs.append(1, "b");

        // Then
        List<LogSegment> segments = logs.log().logSegments();
        assertEquals(2, segments.size());
        assertNotNull(SegmentKey.read(segments.get(0).logFile(), old));
        assertThrows(
                KeyUnavailableException.class,
                () -> SegmentKey.read(segments.get(1).logFile(), old));
        logs.master.versions.remove("test:1");
        assertEquals(List.of("0:a", "1:b"), logs.kill().start().records());
    }

    @Test
    void shouldKeepOlderKeysOnlyWhileASegmentNeedsThem() throws IOException {
        // Given a record under each of three keys, and a fourth key without one
        for (String key : List.of("a", "b", "c")) {
            logs.append(1, key);
            logs.rotate();
            logs.recode();
        }
        assertEquals(3, keyFile().olderKeys().size());

        // When
        logs.log().truncateTo(1);
        logs.append(1, "d");
        logs.recode();

        // Then
        assertEquals(1, keyFile().olderKeys().size());
        assertEquals(List.of("0:a", "1:d"), logs.kill().start().records());
    }

    @Test
    void shouldChangeNothingWhenARotationIsRepeated() throws IOException {
        logs.append(1, "a");
        TopicKeyFile before = keyFile();

        logs.ring.rotate();
        logs.recode();

        assertEquals(before, keyFile());
        assertFalse(logs.log().encryption().isRotationDue());
    }

    /** Every release must read these lines. */
    @Test
    void shouldKeepTheFirstFormatForALogWithOneKey() throws IOException {
        Path directory = logs.log().directory();

        assertEquals(
                "0\ntest:1\n" + keyFile().wrapped().ciphertext() + "\n",
                Files.readString(directory.resolve(TopicKeyFile.NAME)));
    }

    private TopicKeyFile keyFile() throws IOException {
        return TopicKeyFile.read(logs.log().directory()).orElseThrow();
    }

    @Test
    void shouldGiveANewLogNoKeyThatNeedsAnOldMasterKey() throws IOException {
        logs.append(1, "a");
        logs.manager.asyncDelete(TP);
        logs.rotate();

        assertEquals("test:2", logs.log().encryption().masterKey());
    }

    @Test
    void shouldRewriteInBothDirections() throws IOException {
        logs.append(30, "a");
        logs.log().truncateTo(logs.log().logSegments().get(2).baseOffset());
        List<String> records = logs.records();

        logs.encrypt(false);
        logs.recode();
        logs.manager.keys().unmarkIfUnused();

        assertFalse(isMarked());
        assertFalse(logs.isOnDisk("BARNAB") || logs.isOnDisk("test:1"));
        assertEquals(records, logs.kill().start().records());
        assertTrue(logs.isOnDisk("MARK"));

        logs.encrypt(true);
        logs.recode();

        assertFalse(logs.isOnDisk("MARK"));
        assertEquals(records, logs.kill().start().records());
    }

    @Test
    void shouldGiveAStrayDirectoryNoKeyThatWouldKeepTheMark() throws IOException {
        Files.createDirectory(logs.root.resolve("orders-0.abc-stray"));

        logs.manager.copies().sweep(TP.topic(), stray -> {});
        logs.manager.keys().unmarkIfUnused();

        assertFalse(logs.manager.keys().isMarked());
    }

    @Test
    void shouldCompleteAnInterruptedSwap() throws IOException {
        logs.append(30, "a");
        List<LogSegment> group = logs.log().logSegments().subList(0, 2);
        try (SegmentReplacement replacement = logs.log().replacements().begin()) {
            LogSegment merged = replacement.create(0);
            for (LogSegment segment : group) {
                merged.append(List.of(segment.records().toMemory()));
            }
            merged.onBecomeInactiveSegment();
            for (Path file : List.of(
                    merged.logFile(),
                    merged.offsetIndex().file(),
                    merged.timeIndex().file())) {
                Files.copy(
                        file, file.resolveSibling(file.getFileName().toString().replace(".cleaned", ".swap")));
            }
        }
        int segments = logs.log().numberOfSegments();

        logs.kill().start();

        assertEquals(segments - 1, logs.log().numberOfSegments());
        assertEquals(30, logs.records().size());
    }
}
