package io.barnabas.storage.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.ControlRecordType;
import io.barnabas.common.record.EndTransactionMarker;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.storage.file.PlatformFiles;
import io.barnabas.storage.log.LogTier.SegmentCopy;
import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.storage.log.segment.LogFileNames;
import io.barnabas.storage.log.segment.TimestampAndOffset;
import io.barnabas.storage.tier.SegmentFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The answers of a log to the copier and the readers of tiered storage. */
class LogTierTest extends FiveSegments {
    private LogTier tier;

    @BeforeEach
    void enableTier() {
        set("remote.storage.enable", "true");
        tier = log.tier();
    }

    /** The copy of segment 1 would claim the offsets up to 2, and all replicas would then delete theirs. */
    @Test
    void shouldNotHandOutASegmentThatEndsInAGap() throws IOException {
        loseSegment(2);

        assertError(Errors.KAFKA_STORAGE_ERROR, () -> tier.prepareCopy(1));
        assertError(Errors.KAFKA_STORAGE_ERROR, () -> tier.prepareCopy(2));
        assertEquals(0, tier.prepareCopy(0).endOffset());
        assertEquals(3, tier.prepareCopy(3).endOffset());
    }

    @Test
    void shouldHandOutIndexesWithoutTheZerosThatACrashHasLeft() throws IOException {
        // Given
        log.close();
        PlatformFiles.resize(file(0, LogFileNames.INDEX), 800);
        PlatformFiles.resize(file(0, LogFileNames.TIME_INDEX), 1200);
        log = fixture.loadClean(settings, 5);

        // When
        SegmentFiles files = log.tier().prepareCopy(0).files();

        // Then
        assertEquals(0, Files.size(files.offsetIndex()));
        assertEquals(12, Files.size(files.timeIndex()));
    }

    @Test
    void shouldHandOutATransactionIndexOnlyIfItHasEntries() {
        // Given
        log.appendAsLeader(LogFixture.producer(9, 0, true, 1, fixture.now), 4);
        EndTransactionMarker abort = new EndTransactionMarker(ControlRecordType.ABORT, 0);
        log.appendAsLeader(
                MemoryRecords.withEndTransactionMarker(0, fixture.now, 9, (short) 0, abort),
                4,
                AppendContext.COORDINATOR);
        log.appendAsLeader(fixture.batch(1, 1), 4);
        log.updateHighWatermark(8);

        // When / Then
        assertNull(tier.prepareCopy(5).files().transactionIndex());
        assertEquals(
                file(6, LogFileNames.TXN_INDEX), tier.prepareCopy(6).files().transactionIndex());
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "-1, 7000"})
    void shouldDateACopyByItsFileOnlyIfItsRecordsHaveNoTime(long timestamp, long expected) throws IOException {
        // Given
        log.appendAsLeader(LogFixture.batch(timestamp, 1, 1), 4);
        log.appendAsLeader(fixture.batch(1, 1), 4);
        log.updateHighWatermark(7);
        log.logSegments().get(5).setLastModified(7000);

        // When / Then
        assertEquals(expected, tier.prepareCopy(5).maxTimestampMs());
    }

    @ParameterizedTest
    @ValueSource(strings = {"deleted", "closed", "encrypted"})
    void shouldDiscardACopyWhoseSegmentHasChanged(String change) {
        SegmentCopy copy = tier.prepareCopy(0);

        switch (change) {
            case "deleted" -> deleteLocallyBelow(1);
            case "closed" -> log.close();
            default -> set("barnabas.encryption", "true");
        }

        assertFalse(tier.isIntact(copy));
    }

    @Test
    void shouldCountTheRolledSegmentsThatWaitForTheirCopy() {
        assertEquals(3, tier.segmentsFrom(1));
        assertEquals(3L * SEGMENT_BYTES, tier.bytesFrom(1));
        assertEquals(0, tier.segmentsFrom(4));
    }

    @Test
    void shouldNameTheLastTieredOffsetOnlyFromTheLogStartOn() {
        tier.setCopiedEnd(2, log.truncations());

        log.maybeIncrementLogStartOffset(1);
        assertEquals(new TimestampAndOffset(-1, 1, 1), log.offsetForTimestamp(OffsetQuery.LATEST_TIERED));
        log.maybeIncrementLogStartOffset(2);
        assertEquals(TimestampAndOffset.NOT_FOUND, log.offsetForTimestamp(OffsetQuery.LATEST_TIERED));
    }

    @Test
    void shouldStayTieredWithoutItsSettingWhileRecordsAreOnlyRemote() {
        assertTrue(tier.isEnabled());
        deleteLocallyBelow(2);

        set("remote.storage.enable", "false");

        assertFalse(tier.isEnabled());
        assertTrue(tier.isTiered());
        assertTrue(tier.mayHaveCopies());
        log.maybeIncrementLogStartOffset(2);
        assertFalse(tier.isTiered());
    }

    @Test
    void shouldForgetItsCopiedEndOnlyWhenTheTierIsSwitchedOnAgain() {
        tier.setCopiedEnd(2, log.truncations());
        set("local.retention.ms", "1");
        set("remote.storage.enable", "false");
        set("retention.ms", "-1");
        assertEquals(2, tier.copiedEnd());

        set("remote.storage.enable", "true");
        log.deleteOldSegments();

        assertEquals(0, tier.copiedEnd());
        assertEquals(0, log.localStartOffset());
    }

    @Test
    void shouldDeleteNothingLocallyDuringAPause() {
        tier.pause(100);

        fixture.now += 99;
        deleteLocallyBelow(2);
        assertEquals(0, log.localStartOffset());

        fixture.now++;
        deleteLocallyBelow(2);
        assertEquals(2, log.localStartOffset());
    }

    @Test
    void shouldForgetItsRemotePastOnlyWhenNoRecordIsOnlyRemote() {
        deleteLocallyBelow(2);

        tier.forgetRemotePast();
        assertTrue(tier.wasTiered());

        log.maybeIncrementLogStartOffset(2);
        tier.forgetRemotePast();
        assertFalse(tier.wasTiered());

        log.close();
        assertError(Errors.KAFKA_STORAGE_ERROR, tier::forgetRemotePast);
    }

    @Test
    void shouldCopyTheEpochsOfRecordsThatApacheKafkaHasLeftInTheTier() throws IOException {
        // Given
        deleteLocallyBelow(2);
        Path copy = fixture.directory().resolve("tier-epoch-checkpoint");
        String epochs = Files.readString(copy);
        Files.delete(copy);

        // When
        restart(0);

        // Then
        assertEquals(epochs, Files.readString(copy));
    }

    @Test
    void shouldExtendItsFirstEpochOverEarlierRecordsThatMoveToTheTier() {
        // Given two records without an epoch
        log.truncateTo(0);
        for (int epoch : List.of(-1, -1, 2, 2)) {
            log.appendAsLeader(LogFixture.batch(firstMs, 1, 1), epoch);
        }
        log.updateHighWatermark(4);

        // When
        deleteLocallyBelow(3);

        // Then
        assertEquals(3, log.localStartOffset());
        assertEquals(List.of(new EpochEntry(2, 0)), tier.epochs());
    }

    @Test
    void shouldSearchOnlyTheDiskWhileItHasAllRecords() {
        assertEquals(
                1, log.search(firstMs + 1).getNow(TimestampAndOffset.NOT_FOUND).offset());
    }

    @Test
    void shouldAskTheTierForCopiesOfATopicWhoseSettingIsOff() {
        set("remote.storage.enable", "false");
        assertFalse(tier.mayHaveCopies(), "the tier knows topics by their ids");
        log.assignTopicId(new Uuid(1, 2));

        assertTrue(tier.mayHaveCopies());
        tierHasSegments = false;
        assertFalse(tier.mayHaveCopies());
        fixture.tier = null;
        assertTrue(tier.mayHaveCopies(), "the tier has not started yet");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldExpectCopiesByTheSettingOnABrokerWithoutATier(boolean setting) {
        log.assignTopicId(new Uuid(1, 2));

        log.updateConfig(LogConfig.of(Map.of("remote.storage.enable", Boolean.toString(setting))));

        assertEquals(setting, tier.mayHaveCopies());
    }

    @Test
    void shouldNotReadAnOpenTransactionFromTheTier() {
        // Given a transaction that begins in the tier
        log.appendAsLeader(LogFixture.producer(9, 0, true, 1, fixture.now), 4);
        log.appendAsLeader(fixture.batch(1, 1), 4);
        log.updateHighWatermark(7);
        fixture.now += 1_000;
        deleteLocallyBelow(6);
        assertEquals(6, log.localStartOffset());

        // When / Then
        assertSame(FROM_TIER, log.tryRead(4, 100, FetchIsolation.TXN_COMMITTED, true, 100));
        FetchDataInfo held = log.tryRead(5, 100, FetchIsolation.TXN_COMMITTED, true, 100);
        assertNull(held.pending());
        assertEquals(List.of(), held.abortedTransactions());
    }

    @Test
    void shouldPreferAMatchInTheTierEvenAtOffsetZero() {
        deleteLocallyBelow(3);
        search.complete(new TimestampAndOffset(firstMs, 0, 0));

        assertEquals(0, log.search(firstMs).join().offset());
    }

    @Test
    void shouldWakeItsReaders() {
        AtomicInteger calls = new AtomicInteger();
        log.setReadListener(calls::incrementAndGet);

        log.notifyReaders();

        assertEquals(1, calls.get());
    }

    @Test
    void shouldDescribeItsLocalStartForACopyInAnotherDirectory() throws IOException {
        deleteLocallyBelow(3);
        Path snapshot = file(3, LogFileNames.SNAPSHOT);

        assertEquals(new TierStart(3, tier.epochs(), ByteBuffer.wrap(Files.readAllBytes(snapshot))), tier.start());
        Files.write(snapshot, new byte[3]);
        assertEquals(0, tier.start().producerSnapshot().remaining());
    }

    @Test
    void shouldRestoreOlderEpochsOnlyIfTheLogWasNotTruncatedSince() throws IOException {
        // Given
        deleteLocallyBelow(3);
        List<EpochEntry> all = tier.epochs();
        LogFixture.locked(log, () -> log.leaderEpochCache().restore(all.subList(3, 5)));
        int before = log.truncations();
        log.truncateTo(4);

        // When / Then
        tier.restoreEpochs(all, before);
        assertEquals(all.subList(3, 4), tier.epochs());
        tier.restoreEpochs(all, log.truncations());
        assertEquals(all.subList(0, 4), tier.epochs());
    }

    @Test
    void shouldGoOfflineIfRestoredEpochsCannotBeWritten() throws IOException {
        block(fixture.directory().resolve("leader-epoch-checkpoint"));

        assertError(Errors.KAFKA_STORAGE_ERROR, () -> tier.restoreEpochs(List.of(), log.truncations()));

        assertTrue(fixture.dir.isOffline());
    }

    @Test
    void shouldDropTheEpochsThatItKeptDuringATruncation() throws Exception {
        truncateDuring(() -> {
            tier.keepEpochsBelow(3);
            return null;
        });

        assertEquals(List.of(), TierEpochs.read(fixture.directory(), 3));
    }

    @Test
    void shouldHandOutNothingIfATruncationInterruptsTheCopy() throws Exception {
        Files.delete(file(4, LogFileNames.SNAPSHOT));

        assertNull(truncateDuring(() -> tier.prepareCopy(3)));

        assertFalse(Files.exists(file(4, LogFileNames.SNAPSHOT)));
    }

    @Test
    void shouldJoinOnlyTheOlderEpochsThatPrecedeTheKnownOnes() {
        List<EpochEntry> known = List.of(new EpochEntry(5, 50), new EpochEntry(7, 70));

        assertEquals(
                List.of(new EpochEntry(5, 45), new EpochEntry(7, 70)),
                TierEpochs.join(List.of(new EpochEntry(1, 10), new EpochEntry(5, 40)), known, 45, 80));
        assertEquals(known, TierEpochs.join(List.of(new EpochEntry(6, 40)), known, 0, 80));
        assertEquals(known, TierEpochs.join(List.of(new EpochEntry(4, 50)), known, 0, 80));
    }

    /** Truncates the log to offset 2 when the work on another thread first needs the lock. */
    private <T> T truncateDuring(Callable<T> work) throws Exception {
        FutureTask<T> task = new FutureTask<>(work);
        log.lock.lock();
        try {
            new Thread(task).start();
            while (!log.lock.hasQueuedThreads() && !task.isDone()) {
                Thread.onSpinWait();
            }
            log.truncateTo(2);
        } finally {
            log.lock.unlock();
        }
        return task.get();
    }
}
