package io.barnabas.storage.log;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.metrics.Timer;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.storage.log.LogTier.SegmentCopy;
import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.storage.log.segment.LogFileNames;
import io.barnabas.storage.log.segment.TimestampAndOffset;
import io.barnabas.storage.producer.ProducerSnapshotFile;
import io.barnabas.storage.producer.ProducerStateEntry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A log whose older records are in tiered storage. */
class TieredLogTest extends FiveSegments {
    @BeforeEach
    void enableTier() {
        set("remote.storage.enable", "true");
    }

    @ParameterizedTest
    @ValueSource(strings = {"local.retention.ms", "local.retention.bytes"})
    void shouldDeleteOnlyCopiedSegmentsLocallyAndKeepStartAndEpochs(String setting) {
        // Given
        set(setting, "1");
        assertEquals(0, log.deleteOldSegments());
        log.tier().setCopiedEnd(2, log.truncations());

        // When
        log.deleteOldSegments();

        // Then
        assertEquals(0, log.offsetForTimestamp(OffsetQuery.EARLIEST).offset());
        assertEquals(new TimestampAndOffset(-1, 2, 2), log.offsetForTimestamp(OffsetQuery.EARLIEST_LOCAL));
        assertEquals(new TimestampAndOffset(-1, 1, 1), log.offsetForTimestamp(OffsetQuery.LATEST_TIERED));
        assertEquals(3, log.numberOfSegments());
        assertEquals(0, log.epochForOffset(0));
    }

    @Test
    void shouldRollAnActiveSegmentThatIsDueSoThatItCanBeCopied() {
        // When
        deleteLocallyBelow(4);

        // Then
        assertEquals(4, log.localStartOffset());
        assertEquals(4, log.tier().prepareCopy(4).endOffset());
    }

    @Test
    void shouldNotCopyALogThatIsOlderThanAnErasure() {
        log.repair().setWithheld(true, false);

        assertError(Errors.REPLICA_NOT_AVAILABLE, () -> log.tier().prepareCopy(0));
    }

    @Test
    void shouldReadFromTheTierBetweenTheTwoStarts() {
        // Given
        deleteLocallyBelow(3);
        log.maybeIncrementLogStartOffset(1);

        // When / Then
        assertError(Errors.OFFSET_OUT_OF_RANGE, () -> tryRead(0));
        assertSame(FROM_TIER, tryRead(1));
        assertSame(FROM_TIER, tryRead(2));
        assertFalse(tryRead(3) == FROM_TIER);
        assertError(Errors.OFFSET_MOVED_TO_TIERED_STORAGE, () -> log.read(2, 100, FetchIsolation.LOG_END, true));
    }

    @Test
    void shouldSearchTheTierBeforeTheDisk() {
        // Given
        deleteLocallyBelow(3);

        // When
        CompletableFuture<TimestampAndOffset> found = log.search(firstMs + 3_500);

        // Then
        assertFalse(found.isDone());
        search.complete(TimestampAndOffset.NOT_FOUND);
        assertEquals(4, found.join().offset());
    }

    /** KAFKA-17552. */
    @ParameterizedTest
    @CsvSource({"3999, 4", "4000, 1"})
    void shouldFindTheLargestTimestampInTheTierOrOnTheDisk(long remoteMs, long offset) {
        deleteLocallyBelow(3);
        search.complete(new TimestampAndOffset(firstMs + remoteMs, 1, 1));

        assertEquals(offset, log.search(OffsetQuery.MAX_TIMESTAMP).join().offset());
    }

    @Test
    void shouldApplyTheTotalRetentionOnlyWhileNothingOlderIsInTheTier() {
        // Given
        deleteLocallyBelow(1);
        set("local.retention.ms", "-2");
        set("retention.ms", "2500");

        // When / Then
        assertEquals(0, log.deleteOldSegments());
        log.maybeIncrementLogStartOffset(1);
        log.deleteOldSegments();
        assertEquals(3, log.logStartOffset());
    }

    @Test
    void shouldForgetWhatWasCopiedWhenItIsTruncated() {
        // Given
        int before = log.truncations();
        log.tier().setCopiedEnd(4, before);
        SegmentCopy copy = log.tier().prepareCopy(0);
        assertTrue(log.tier().isIntact(copy));

        // When
        log.truncateTo(2);

        // Then, also if the copier has not noticed it
        assertEquals(0, log.tier().copiedEnd());
        log.tier().setCopiedEnd(4, before);
        assertEquals(0, log.tier().copiedEnd());
        assertFalse(log.tier().isIntact(copy));
    }

    @Test
    void shouldKeepItsStartWhenItIsTruncatedIntoTheTier() {
        // Given
        deleteLocallyBelow(3);

        // When
        log.setAsideFrom(2);
        log.truncateTo(2);

        // Then it is empty, and will start from the tier
        assertEquals(0, log.logStartOffset());
        assertEquals(0, log.logEndOffset());
    }

    /** KAFKA-15351. Apache Kafka stores "false" although it does not switch tiering off. */
    @ParameterizedTest
    @ValueSource(strings = {"true", "false"})
    void shouldKeepItsStartAfterARestart(String enabled) throws IOException {
        // Given
        deleteLocallyBelow(3);
        log.maybeIncrementLogStartOffset(1);
        settings.put("remote.storage.enable", enabled);

        // When
        restart(1);

        // Then
        assertEquals(1, log.logStartOffset());
        assertEquals(3, log.localStartOffset());
        assertEquals(3, log.highWatermark());
        assertTrue(log.tier().isTiered());
    }

    @ParameterizedTest
    @ValueSource(strings = {"true", "false"})
    void shouldKeepTheEpochsOfTheTierThroughAPowerCut(String enabled) throws IOException {
        // Given
        deleteLocallyBelow(3);
        List<EpochEntry> all = log.tier().epochs();
        set("remote.storage.enable", enabled);

        // When
        Files.writeString(fixture.directory().resolve("leader-epoch-checkpoint"), "");
        restart(1);

        // Then
        assertEquals(1, log.logStartOffset());
        assertEquals(all.subList(1, 5), log.tier().epochs());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldKeepEpochsThatItHasNotDeletedLocallyItself(boolean isFromApache) throws IOException {
        // Given
        List<EpochEntry> older = log.tier().epochs().subList(0, 3);
        log.startFromTier(0, new TierStart(3, older, ByteBuffer.allocate(0)));
        if (isFromApache) {
            Files.delete(fixture.directory().resolve("tier-epoch-checkpoint"));
            log.deleteOldSegments();
        }

        // When
        Files.writeString(fixture.directory().resolve("leader-epoch-checkpoint"), "");
        restart(0);

        // Then
        assertEquals(older, log.tier().epochs());
    }

    @Test
    void shouldKeepTheEpochsOfALogFromApacheBeforeItsFirstRetention() throws IOException {
        // Given
        deleteLocallyBelow(3);
        List<EpochEntry> all = log.tier().epochs();
        Files.delete(fixture.directory().resolve("tier-epoch-checkpoint"));
        restart(0);

        // When
        Files.writeString(fixture.directory().resolve("leader-epoch-checkpoint"), "");
        restart(0);

        // Then
        assertEquals(all, log.tier().epochs());
    }

    @Test
    void shouldNotTakeBackTheEpochsOfATierThatItsStartHasLeftBehind() throws IOException {
        // Given
        deleteLocallyBelow(2);
        log.maybeIncrementLogStartOffset(3);
        log.deleteOldSegments();

        // When
        restart(0);

        // Then
        assertEquals(new EpochEntry(3, 3), log.tier().epochs().get(0));
    }

    @Test
    void shouldNotTakeBackTheEpochsOfAHistoryThatItHasDropped() throws IOException {
        // Given
        deleteLocallyBelow(3);
        log.truncateFullyAndStartAt(2);

        // When
        restart(0);

        // Then
        assertEquals(List.of(), log.tier().epochs());
    }

    /** Its reader would wait for the tier, and the tier for its reader. */
    @Test
    void shouldNeverLookForRecordsOfTheMetadataTopicInTheTier() throws IOException {
        // Given: leader epochs that begin below the first segment, as after a power cut
        log.lifecycle().closeHandlers();
        Files.delete(file(0, LogFileNames.LOG));
        LogContext context = new LogContext(
                new TopicPartition("__remote_log_metadata", 0),
                fixture.dir,
                fixture.scheduler,
                fixture.time,
                () -> 86_400_000,
                new Timer(),
                () -> fixture.tier);

        // When
        log = new LogLoader(context, fixture.directory(), config(), new LogLoader.Checkpoint(0, 0, 0, false)).load();

        // Then
        assertEquals(1, log.logStartOffset());
    }

    @Test
    void shouldForgetItsEpochsWhenAllIsSetAsideAlthoughNoRecordIsLocal() {
        // Given
        deleteLocallyBelow(4);
        deleteLocallyBelow(5);
        assertEquals(0, log.size());

        // When
        log.doubtTail();
        log.setAsideFrom(log.logStartOffset());

        // Then
        assertEquals(0, log.logEndOffset());
        assertEquals(List.of(), log.tier().epochs());
    }

    @Test
    void shouldKeepItsStartAndTakeBackItsEpochsIfTheirFileIsLost() throws IOException {
        // Given
        deleteLocallyBelow(3);
        List<EpochEntry> all = log.tier().epochs();
        Files.writeString(fixture.directory().resolve("leader-epoch-checkpoint"), "");
        Files.delete(fixture.directory().resolve("tier-epoch-checkpoint"));
        restart(0);
        assertEquals(0, log.logStartOffset());
        assertEquals(all.subList(3, 5), log.tier().epochs());

        // When
        log.tier().restoreEpochs(all.subList(0, 4), log.truncations());

        // Then
        assertEquals(all, log.tier().epochs());
    }

    @Test
    void shouldNotGiveUpTheTierBecauseItsFirstLocalSegmentIsMissing() throws IOException {
        // Given
        deleteLocallyBelow(2);
        log.logSegments().get(0).closeUntilUse();
        Files.delete(file(2, LogFileNames.LOG));
        log.repair().check();

        // When
        log.repair().skipGaps();

        // Then
        assertEquals(0, log.logStartOffset());
        assertEquals(3, log.localStartOffset());
        assertFalse(log.repair().hasGaps());
    }

    @Test
    void shouldHandOutARolledSegmentWithItsEpochsAndProducers() throws IOException {
        // When
        SegmentCopy copy = log.tier().prepareCopy(1);

        // Then
        assertEquals(
                List.of(1L, 1L, firstMs + 1_000), List.of(copy.startOffset(), copy.endOffset(), copy.maxTimestampMs()));
        assertEquals(List.of(new EpochEntry(1, 1)), copy.epochs());
        assertEquals(
                "0\n2\n0 0\n1 1\n",
                StandardCharsets.UTF_8.decode(copy.files().leaderEpochs()).toString());
        assertEquals(List.of(0L, 1L), producersIn(copy));
        assertEquals(Files.size(copy.files().log()), copy.sizeBytes());
        assertEquals(12, Files.size(copy.files().timeIndex()));
        assertNull(log.tier().prepareCopy(4));
    }

    @Test
    void shouldTakeTheTimeOfACopyFromItsBatchesAndNotFromTheIndex() throws IOException {
        // Given
        log.close();
        Files.write(
                file(0, LogFileNames.TIME_INDEX),
                ByteBuffer.allocate(12).putLong(firstMs + 1_000_000).array());
        log = new LogLoader(fixture.context(), fixture.directory(), config(), new LogLoader.Checkpoint(5, 0, 5, true))
                .load();

        // When / Then
        assertEquals(firstMs, log.tier().prepareCopy(0).maxTimestampMs());
    }

    @Test
    void shouldNotHandOutASegmentWithAnOpenTransaction() {
        // Given
        MemoryRecords open = LogFixture.producer(9, 0, true, 1, fixture.now);
        log.appendAsLeader(
                open, 4, new AppendContext(AppendContext.CLIENT.origin(), log.startVerification(9, (short) 0, 0)));
        log.appendAsLeader(fixture.batch(1, 1), 4);
        log.updateHighWatermark(7);

        // When / Then
        assertNotNull(log.tier().prepareCopy(4));
        assertNull(log.tier().prepareCopy(5));
    }

    /** KAFKA-16209. */
    @Test
    void shouldRebuildMissingSnapshotsWithTheProducersThatAreOnlyInTheTier() throws IOException {
        // Given
        deleteLocallyBelow(2);
        Files.delete(file(3, LogFileNames.SNAPSHOT));
        Files.write(file(4, LogFileNames.SNAPSHOT), new byte[3]);

        // When / Then
        assertEquals(List.of(0L, 1L, 2L, 3L), producersIn(log.tier().prepareCopy(3)));
    }

    @Test
    void shouldNotHandOutADamagedSegment() throws IOException {
        // Given
        byte[] bytes = Files.readAllBytes(file(1, LogFileNames.LOG));
        bytes[bytes.length - 2] ^= 1;
        Files.write(file(1, LogFileNames.LOG), bytes);

        // When / Then
        assertError(Errors.KAFKA_STORAGE_ERROR, () -> log.tier().prepareCopy(1));
        assertFalse(fixture.dir.isOffline());
    }

    /** A local read passes over a damaged entry. A remote read cuts the segment at it. */
    @ParameterizedTest
    @CsvSource({"0,64", "3,1", "3,-1", "4,64", "7,1", "15,-1", "19,1"})
    void shouldBuildADamagedOffsetIndexAgainBeforeTheCopy(int position, int amount) throws IOException {
        // Given
        byte[] intact = Files.readAllBytes(rollSegmentWithIndexes().files().offsetIndex());
        byte[] damaged = intact.clone();
        damaged[position] = (byte) (damaged[position] + amount);
        Files.write(file(4, LogFileNames.INDEX), damaged);

        // When
        assertNull(log.tier().prepareCopy(4));

        // Then
        assertArrayEquals(
                intact, Files.readAllBytes(log.tier().prepareCopy(4).files().offsetIndex()));
    }

    @Test
    void shouldNotHandOutASegmentOfAnEncryptedTopic() {
        // Given
        set("barnabas.encryption", "true");

        // When / Then
        assertError(Errors.INVALID_CONFIG, () -> log.tier().prepareCopy(0));
    }

    /** KAFKA-14467. */
    @Test
    void shouldKnowTheProducersOfTheTierWhenItStartsFromThere() throws IOException {
        // Given
        ByteBuffer snapshot = ByteBuffer.wrap(Files.readAllBytes(file(3, LogFileNames.SNAPSHOT)));
        TierStart start = new TierStart(3, log.tier().epochs(), snapshot);
        log.truncateFullyAndStartAt(0);

        // When
        log.startFromTier(1, start);
        restart(1);

        // Then
        assertEquals(List.of(1L, 3L, 3L), List.of(log.logStartOffset(), log.localStartOffset(), log.logEndOffset()));
        assertEquals(
                List.of(new EpochEntry(1, 1), new EpochEntry(2, 2)), log.tier().epochs());
        assertEquals(3, log.producerCount());
    }

    @Test
    void shouldKeepItsRecordsIfTheSnapshotFromTheTierIsDamaged() {
        // Given
        TierStart start = new TierStart(9, log.tier().epochs(), ByteBuffer.allocate(20));

        // When / Then
        assertError(Errors.CORRUPT_MESSAGE, () -> log.startFromTier(0, start));
        assertEquals(5, log.logEndOffset());
    }

    /** Gives the last segment the offsets 4 to 7 and three index entries, and rolls it. */
    private SegmentCopy rollSegmentWithIndexes() throws IOException {
        settings.put("segment.bytes", "10000");
        settings.put("index.interval.bytes", "1");
        restart(0);
        for (int i = 0; i < 3; i++) {
            log.appendAsLeader(fixture.batch(1, 1), 4);
        }
        set("segment.bytes", "100");
        log.appendAsLeader(fixture.batch(1, 1), 4);
        log.updateHighWatermark(9);
        return log.tier().prepareCopy(4);
    }

    private FetchDataInfo tryRead(long offset) {
        return log.tryRead(offset, 100, FetchIsolation.HIGH_WATERMARK, true, 100);
    }

    private static List<Long> producersIn(SegmentCopy copy) throws IOException {
        return ProducerSnapshotFile.read(copy.files().producerSnapshot()).stream()
                .map(ProducerStateEntry::producerId)
                .sorted()
                .toList();
    }
}
