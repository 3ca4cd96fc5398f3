package io.barnabas.storage.log;

import static io.barnabas.storage.log.LogFixture.TP;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Time;
import io.barnabas.common.Uuid;
import io.barnabas.common.files.SimFileSystem;
import io.barnabas.common.files.SimVolume;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.ControlRecordType;
import io.barnabas.common.record.EndTransactionMarker;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.storage.file.PlatformFiles;
import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.storage.log.segment.LogFileNames;
import io.barnabas.storage.log.segment.LogSegment;
import io.barnabas.storage.manager.LogManager;
import io.barnabas.storage.manager.LogManagers;
import io.barnabas.storage.manager.ReplacedLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Cuts the power after an operation, and loses every name and every byte that had no fsync. The log has five segments with one record
 * each, none of them flushed. Offset N is from producer N in leader epoch N.
 */
class FsyncTest {
    private static final Uuid TOPIC_ID = new Uuid(1, 2);
    private static final String RECORDS = ".*\\.log";
    private static final String EPOCHS = ".*/leader-epoch-checkpoint";
    private static final String TIER_EPOCHS = ".*/tier-epoch-checkpoint";
    private static final String TOPIC_IDS = ".*/partition.metadata";

    private final SimVolume volume = new SimVolume(Time.SYSTEM);
    private final Path root = new SimFileSystem(volume).getPath("/");
    private final Path first = root.resolve("first");
    private final Path second = root.resolve("second");
    private final LogConfig defaults = LogConfig.of(Map.of("remote.log.storage.system.enable", "true"));
    private final Map<String, String> settings =
            new HashMap<>(Map.of("segment.bytes", "100", "segment.index.bytes", "120"));
    private LogFixture fixture;
    private LogManager manager;
    private UnifiedLog log;

    @BeforeEach
    void setUp() throws IOException {
        fixture = new LogFixture(first);
        manager =
                new LogManager(LogManagers.settings(List.of(first, second)), defaults, fixture.scheduler, fixture.time);
        LogManagers.start(manager, topic -> settings);
        createLog();
        volume.flushAll();
        log.assignTopicId(TOPIC_ID);
        appendUpTo(5);
    }

    @AfterEach
    void tearDown() {
        manager.close();
    }

    @Test
    void shouldKeepTheProducersOfSegmentsThatWereDeletedLocally() throws IOException {
        // Given a flush that has passed the snapshot at offset 3
        log.flush();
        copyAndExpireBelow(3);

        // When the deletion reaches the device
        log.deleteOldSegments();
        PlatformFiles.flushDirectory(log.directory());
        volume.loseAllUnflushed();

        // Then
        load(0, 5);
        assertEquals(3, log.localStartOffset());
        assertEquals(5, log.producerCount());
    }

    @Test
    void shouldKeepItsStartAfterItHasLeftTheTier() throws IOException {
        // Given
        log.flush();
        copyAndExpireBelow(3);
        log.deleteOldSegments();
        volume.flushAll();
        log.maybeIncrementLogStartOffset(3);
        set("remote.storage.enable", "false");

        // When
        log.tier().forgetRemotePast();
        volume.loseAllUnflushed();

        // Then
        load(0, 5);
        assertEquals(3, log.logStartOffset());
        assertFalse(log.tier().wasTiered());
    }

    @Test
    void shouldKeepTheEpochsOfSegmentsBeforeItDeletesThemLocally() throws IOException {
        // Given
        log.flush();
        copyAndExpireBelow(3);
        Path oldest = log.logSegments().get(0).logFile();
        volume.setStepListener(() -> {
            if (!Files.exists(oldest)) {
                throw new IllegalStateException("Killed");
            }
        });

        // When
        assertThrows(IllegalStateException.class, log::deleteOldSegments);
        volume.setStepListener(() -> {});

        // Then
        assertPowerCutKeeps(TIER_EPOCHS);
    }

    @Test
    void shouldKeepRecordsEpochsAndTheTopicIdAfterAFlush() throws IOException {
        log.flush();

        assertPowerCutKeeps(RECORDS, EPOCHS, TOPIC_IDS);
    }

    @Test
    void shouldKeepANewSegmentThatBeginsAtTheRecoveryPoint() throws IOException {
        // Given no new epoch, whose file would flush the directory too
        log.flush();
        log.appendAsLeader(fixture.batch(1, 1), 4);

        // When
        log.flush();

        // Then
        assertPowerCutKeeps(".*5\\.log");
    }

    @Test
    void shouldKeepTheMarkOfEmptyBatchesAfterAFlushWithinASegment() throws IOException {
        // Given
        set("segment.bytes", "1000");
        log.flush();
        LogFixture.locked(log, () -> log.local.emptyBatches().expectBelow(log.directory(), 6));
        log.appendAsLeader(fixture.batch(1, 1), 4);

        // When
        log.flush();

        // Then
        assertPowerCutKeeps(".*/" + LogFileNames.EMPTY_BATCHES);
    }

    @Test
    void shouldKeepTheProducerSnapshotAtTheRecoveryPoint() throws IOException {
        log.flusher().flushWithProducers();

        assertPowerCutKeeps(RECORDS, ".*5\\.snapshot");
    }

    @Test
    void shouldKeepRolledSegmentsAfterTheirFlushInTheBackground() throws IOException {
        fixture.scheduler.runAll();

        assertPowerCutKeeps(".*[0-3]\\.log", ".*\\.snapshot");
    }

    @Test
    void shouldKeepTheRecordThatReachesFlushMessages() throws IOException {
        set("flush.messages", "6");

        appendUpTo(6);

        assertPowerCutKeeps(RECORDS);
    }

    @Test
    void shouldKeepASegmentThatIsReadyForTheTier() throws IOException {
        PlatformFiles.flushDirectory(log.directory());

        log.tier().prepareCopy(1);

        assertPowerCutKeeps(".*1\\.log");
    }

    @Test
    void shouldKeepTheEpochsOfAStartFromTheTier() throws IOException {
        log.startFromTier(
                1, new TierStart(3, log.tier().epochs(), log.tier().start().producerSnapshot()));

        assertPowerCutKeeps(EPOCHS, TIER_EPOCHS, ".*\\.snapshot");
    }

    @Test
    void shouldKeepEpochsThatWereRestoredFromTheTier() throws IOException {
        // Given
        List<EpochEntry> epochs = log.tier().epochs();
        log.startFromTier(
                0, new TierStart(3, epochs.subList(2, 3), log.tier().start().producerSnapshot()));

        // When
        log.tier().restoreEpochs(epochs.subList(0, 2), log.truncations());

        // Then
        assertEquals(epochs.subList(0, 3), log.tier().epochs());
        assertPowerCutKeeps(EPOCHS);
    }

    @Test
    void shouldNotBringBackEpochsAfterAFullTruncation() throws IOException {
        log.flush();

        log.truncateFullyAndStartAt(9);

        assertEquals(OptionalInt.empty(), log.latestEpoch());
        assertPowerCutKeeps(EPOCHS);
    }

    @Test
    void shouldNotBringBackEpochsOfALogThatEndedBelowItsStart() throws IOException {
        // Given
        log.maybeIncrementLogStartOffset(4);
        log.flush();
        remove("3.log");
        remove("4.log");

        // When
        load(4, 5);
        volume.loseAllUnflushed();

        // Then the file has its version, and no entries
        assertEquals("0\n0\n", Files.readString(log.directory().resolve("leader-epoch-checkpoint")));
    }

    @ParameterizedTest
    @ValueSource(longs = {2, 4})
    void shouldKeepATailThatWasSetAside(long offset) throws IOException {
        log.flush();

        log.setAsideFrom(offset);

        // The segment with the offset stays, and its truncation may be lost. Later segments must not return to the log.
        assertPowerCutKeeps(".*-stray/.*", "(?!.*" + offset + "\\.log)" + RECORDS);
    }

    @Test
    void shouldKeepTheMarkOfEmptyBatches() throws IOException {
        try (SegmentReplacement replacement = log.replacements().begin()) {
            replacement.expectEmptyBatches();
        }

        assertPowerCutKeeps(".*/" + LogFileNames.EMPTY_BATCHES);
    }

    @Test
    void shouldNotBringBackASegmentThatWasReplaced() throws IOException {
        // Given
        log.flush();

        // When
        try (SegmentReplacement replacement = log.replacements().begin()) {
            LogSegment cleaned = replacement.create(0);
            cleaned.flush();
            replacement.replace(cleaned, List.copyOf(log.logSegments().subList(0, 2)));
        }

        // Then
        assertPowerCutKeeps(RECORDS);
    }

    @Test
    void shouldNotBringBackFilesThatAnErasureHasUnlinked() throws IOException {
        // Given
        log.maybeIncrementLogStartOffset(2);
        log.deleteOldSegments();
        volume.flushAll();

        // When
        try (SegmentReplacement replacement = log.replacements().begin()) {
            replacement.unlinkDeleted();
        }

        // Then
        assertPowerCutKeeps(".*\\.log.*");
    }

    @Test
    void shouldKeepTheMarkOfAnIncompleteLog() throws IOException {
        log.repair().markIncomplete(9);

        assertPowerCutKeeps(".*\\.incomplete");
    }

    @Test
    void shouldNotBringBackAnErasureMarkThatIsNewerThanItsLog() throws IOException {
        // Given
        new ErasureMark(1, Set.of()).write(log.directory());
        volume.flushAll();

        // When
        load(0, 5);
        volume.loseAllUnflushed();

        // Then
        assertFalse(Files.exists(log.directory().resolve(ErasureMark.NAME)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.log", "4.log"})
    void shouldKeepARemovedFileThatWasWrittenAgain(String name) throws IOException {
        // Given
        log.flush();
        remove(name);

        // When
        log.repair().check();

        // Then
        assertPowerCutKeeps(".*" + name);
    }

    @Test
    void shouldKeepTheRecordsAfterAGap() throws IOException {
        // Given
        log.flush();
        load(0, 5);
        appendUpTo(7);
        remove("1.log");

        // When
        log.repair().check();

        // Then
        assertPowerCutKeeps(RECORDS, ".*1\\.missing");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKeepATransactionIndexThatWasBuiltAgainBelowTheRecoveryPoint(boolean restarts) throws IOException {
        // Given a transaction that is aborted at offset 6
        log.appendAsLeader(LogFixture.producer(9, 0, true, 1, fixture.now), 5);
        ControlRecordType abort = ControlRecordType.ABORT;
        RecordBatchBuilder marker = new RecordBatchBuilder(Compression.NONE)
                .producerState(9, (short) 0, -1)
                .transactional(true)
                .control(true)
                .appendControlRecord(fixture.now, abort, new EndTransactionMarker(abort, 0).serializeValue());
        log.appendAsLeader(marker.build(), 5, AppendContext.COORDINATOR);
        appendUpTo(8);
        log.flusher().flushWithProducers();
        remove("6.index");
        remove("6.txnindex");

        // When
        if (restarts) {
            load(0, 8);
        } else {
            log.repair().check();
        }
        PlatformFiles.flushDirectory(log.directory());

        // Then
        assertPowerCutKeeps(".*6\\.txnindex");
    }

    @Test
    void shouldKeepALogThatWasSetAside() throws IOException {
        manager.setAside(log);

        assertPowerCutKeeps(RECORDS);
    }

    @Test
    void shouldKeepALogThatWasPutBack() throws IOException {
        // Given
        replaceByEmptyCopy();

        // When
        manager.strays().putBack(manager.strays().keptFor(log).orElseThrow(), () -> manager.setAside(log));

        // Then
        assertPowerCutKeeps(".*/orders-0/.*\\.log");
    }

    @Test
    void shouldKeepTheCopyForWhichAnOldLogWasDeleted() throws IOException {
        // Given
        replaceByEmptyCopy();
        appendUpTo(5);

        // When
        assertTrue(manager.strays().deleteIfCopied(manager.strays().all().get(0), log));

        // Then
        assertPowerCutKeeps(".*/orders-0/.*\\.log");
    }

    @Test
    void shouldFindOnlyTheCopyOfAMovedLog() throws IOException {
        // Given
        UnifiedLog future =
                manager.createFutureLog(log, manager.logDir(second.toString()).orElseThrow());
        volume.flushAll();

        // When
        manager.replaceCurrentWithFutureLog(future, () -> {});
        volume.loseAllUnflushed();

        // Then
        assertFalse(Files.exists(first.resolve("orders-0")));
        assertTrue(Files.exists(second.resolve("orders-0")));
    }

    @Test
    void shouldNotBringBackADeletedReplicaAfterASweep() throws IOException {
        // Given
        manager.asyncDelete(TP);
        volume.flushAll();

        // When
        manager.copies().sweep(TP.topic(), stray -> {});
        volume.loseAllUnflushed();

        // Then
        assertEquals(Map.of(), files(RECORDS));
    }

    private void createLog() {
        manager.preferLogDir(TP, manager.logDir(first.toString()).orElseThrow());
        log = manager.getOrCreateLog(TP, Optional.empty(), true);
        log.updateConfig(defaults.withOverrides(settings));
    }

    private void replaceByEmptyCopy() throws IOException {
        new ReplacedLog(0, 5, 4).write(manager.setAside(log), TOPIC_ID);
        createLog();
        log.assignTopicId(TOPIC_ID);
        volume.flushAll();
    }

    private void copyAndExpireBelow(long offset) {
        set("remote.storage.enable", "true");
        set("local.retention.ms", "1");
        log.tier().setCopiedEnd(offset, log.truncations());
        fixture.now += 2;
    }

    private void appendUpTo(int endOffset) {
        for (int offset = (int) log.logEndOffset(); offset < endOffset; offset++) {
            log.appendAsLeader(LogFixture.idempotent(offset, 0, 1, fixture.now), offset);
        }
        log.updateHighWatermark(endOffset);
    }

    private void set(String key, String value) {
        settings.put(key, value);
        log.updateConfig(defaults.withOverrides(settings));
    }

    /** Loads the log as after a crash, which closes nothing. */
    private void load(long startOffset, long recoveryPoint) throws IOException {
        LogLoader.Checkpoint checkpoint = new LogLoader.Checkpoint(recoveryPoint, startOffset, recoveryPoint, false);
        log = new LogLoader(fixture.context(), log.directory(), defaults.withOverrides(settings), checkpoint).load();
    }

    /** Removes a segment's file for good. The name has a base offset of one digit. */
    private void remove(String name) throws IOException {
        Files.delete(log.directory().resolve("0".repeat(19) + name));
        PlatformFiles.flushDirectory(log.directory());
    }

    /** Cuts the power. Each pattern must match some paths, and the same paths with the same content afterwards. */
    private void assertPowerCutKeeps(String... patterns) throws IOException {
        for (String pattern : patterns) {
            assertNotEquals(Map.of(), files(pattern), pattern);
        }
        String any = String.join("|", patterns);
        Map<String, String> before = files(any);
        volume.loseAllUnflushed();
        assertEquals(before, files(any));
    }

    private Map<String, String> files(String pattern) throws IOException {
        Map<String, String> contents = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(root)) {
            for (Path file :
                    paths.filter(path -> path.toString().matches(pattern)).toList()) {
                contents.put(file.toString(), HexFormat.of().formatHex(Files.readAllBytes(file)));
            }
        }
        return contents;
    }
}
