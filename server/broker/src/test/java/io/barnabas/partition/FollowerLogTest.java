package io.barnabas.partition;

import static io.barnabas.partition.PartitionFixture.assertError;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.partition.FollowerLog.Truncation;
import io.barnabas.storage.log.RewrittenLogs;
import io.barnabas.storage.log.TierStart;
import io.barnabas.storage.log.epoch.EpochEndOffset;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FollowerLogTest {
    private final PartitionFixture replica = new PartitionFixture();
    private final InMemoryLog log = replica.log;
    private final FollowerLog follower = new FollowerLog(replica.partition, 9);

    @BeforeEach
    void follow() {
        replica.follow(0, 9);
    }

    @Test
    void shouldBeCurrentOnlyWhileThePartitionFollowsInItsEpoch() {
        assertEquals(9, follower.leaderEpoch());
        assertTrue(follower.isCurrent());
        replica.lead(9, 1);
        assertFalse(follower.isCurrent());
        replica.follow(0, 10);
        assertFalse(follower.isCurrent());
    }

    @Test
    void shouldAdoptTheLeadersHighWatermarkUpToItsOwnEndAndNeverLowerIt() {
        assertTrue(follower.append(batch(0, 4, "a", "b"), 5, 0));
        assertEquals(2, follower.highWatermark());

        assertFalse(follower.append(batch(2, 4, "c"), 1, 0));
        assertEquals(2, follower.highWatermark());
        assertEquals(3, follower.logEndOffset());
        assertEquals(4, follower.latestEpoch());
    }

    @Test
    void shouldAdoptTheLeadersLogStartOffsetUpToItsHighWatermark() {
        follower.append(batch(0, 4, "a", "b", "c"), 2, 1);
        assertEquals(1, follower.logStartOffset());

        follower.append(MemoryRecords.EMPTY, 2, 3);
        assertEquals(2, follower.logStartOffset());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldDeleteOldRecordsAfterAFailedAppendOnlyIfTheDiskIsFull(boolean isFull) {
        // Given
        follower.append(batch(0, 4, "a", "b"), 1, 0);
        log.failAppends(Errors.KAFKA_STORAGE_ERROR.exception());
        log.full(isFull);

        // When
        assertError(Errors.KAFKA_STORAGE_ERROR, () -> follower.append(batch(2, 4, "c"), 3, 1));

        // Then
        assertEquals(isFull, follower.isFull());
        assertEquals(isFull ? 1 : 0, follower.logStartOffset());
        assertEquals(1, follower.highWatermark());
        assertTrue(follower.append(MemoryRecords.EMPTY, 2, 0), "a response without records needs no disk");
    }

    @Test
    void shouldStartAnEmptyLogAtTheBatchThatContainsItsStart() {
        follower.truncateFullyAndStartAt(7);

        follower.append(batch(5, 4, "a", "b", "c"), 5, -1);

        assertEquals(5, follower.logStartOffset());
        assertEquals(8, follower.logEndOffset());
    }

    @Test
    void shouldKeepTheEpochsOfAnExpiredLogThatContinuesAtItsEnd() {
        follower.append(batch(0, 3, "a", "b"), 2, 2);

        follower.append(batch(2, 4, "c"), 2, 2);

        assertEquals(new EpochEndOffset(3, 2), log.endOffsetForEpoch(3));
    }

    /** KIP-101, KIP-279. */
    @ParameterizedTest(name = "{4}")
    @CsvSource({
        "-1, -1, 1, true,  the leader knows no epoch: only committed records stay",
        "-1,  3, 3, true,  the leader sends only an offset",
        " 0,  0, 0, true,  the leader has no records of the epoch",
        " 0,  5, 2, true,  the epoch ends earlier here",
        " 4,  3, 3, true,  the epoch ends earlier at the leader",
        " 4,  9, 4, true,  the follower is only behind",
        " 2,  3, 2, false, the follower lacks the epoch and must ask again",
        " 7,  3, 3, true,  the epoch is newer than all of the follower"
    })
    void shouldTruncateWhereTheLogsDiverge(int epoch, long endOffset, long to, boolean complete, String reason) {
        // Given
        appendOneRecordInEach(0, 0, 4, 4);
        log.updateHighWatermark(1);

        // When
        Truncation truncation = follower.truncateToEpochEnd(new EpochEndOffset(epoch, endOffset));

        // Then
        assertEquals(new Truncation(4, to, 1, complete), truncation, reason);
        assertEquals(to, follower.logEndOffset(), reason);
    }

    @Test
    void shouldTruncateEverythingIfItsLastCommonEpochHasNoRecords() {
        log.assignEpochStartOffset(1, 0);
        appendOneRecordInEach(3, 3);

        assertEquals(new Truncation(2, 0, 0, true), follower.truncateToEpochEnd(new EpochEndOffset(1, 2)));
    }

    @Test
    void shouldTruncateToAnOffsetOrToTheHighWatermark() {
        appendOneRecordInEach(4, 4, 4);
        log.updateHighWatermark(1);

        assertEquals(new Truncation(3, 3, 1, true), follower.truncateTo(9));
        assertEquals(new Truncation(3, 1, 1, true), follower.truncateToHighWatermark());
    }

    @ParameterizedTest
    @CsvSource({"5, 2, 3, true", "5, 3, 3, false", "2, 2, 3, false"})
    void shouldReportOnlyTheRemovalOfCommittedRecords(long from, long to, long highWatermark, boolean isBelow) {
        assertEquals(isBelow, new Truncation(from, to, highWatermark, true).isBelowHighWatermark());
    }

    @Test
    void shouldSetUncommittedRecordsAsideBeforeItRestartsAtTheLeadersStart() {
        appendOneRecordInEach(4, 4, 4);
        log.updateHighWatermark(1);

        assertEquals(new Truncation(3, 20, 1, true), follower.truncateFullyAndStartAt(20));

        assertEquals(List.of(1L, 2L), log.setAside());
        assertEquals(20, follower.logEndOffset());
    }

    @Test
    void shouldSetUncommittedRecordsAsideBeforeItContinuesAfterARemoteSegment() {
        // Given
        appendOneRecordInEach(4, 4, 4);
        log.updateHighWatermark(1);
        log.useTier(() -> CompletableFuture.completedFuture(new TierStart(20, List.of(), ByteBuffer.allocate(0))));

        // When
        Truncation truncation =
                follower.startFromTier(0, follower.findTierStart().join());

        // Then
        assertEquals(new Truncation(3, 20, 1, true), truncation);
        assertEquals(List.of(1L, 2L), log.setAside());
        assertEquals(20, follower.logEndOffset());
    }

    @Test
    void shouldKeepWhatAFollowerTruncatesBelowItsHighWatermark(@TempDir Path root) throws IOException {
        try (RewrittenLogs logs = new RewrittenLogs(root).start()) {
            // Given
            logs.append(3, "a");
            Partition partition = new Partition(RewrittenLogs.TP, 0, 1, () -> 0, broker -> true);
            partition.makeFollower(new LeaderAndIsrState(1, 1, 1, 1, List.of(1), List.of(0, 1)), logs.log());

            // When
            new FollowerLog(partition, 1).truncateToEpochEnd(new EpochEndOffset(0, 1));

            // Then
            assertEquals(1, logs.log().logEndOffset());
            assertEquals(List.of(1L, 2L), logs.strayOffsets());
        }
    }

    private void appendOneRecordInEach(int... epochs) {
        for (int epoch : epochs) {
            log.appendAsLeader(Batches.of("a"), epoch);
        }
    }

    private static MemoryRecords batch(long baseOffset, int leaderEpoch, String... values) {
        MemoryRecords records = Batches.of(values);
        records.firstBatch().setLastOffset(baseOffset + values.length - 1);
        records.firstBatch().setPartitionLeaderEpoch(leaderEpoch);
        return records;
    }
}
