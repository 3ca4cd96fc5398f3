package io.barnabas.partition;

import static io.barnabas.partition.PartitionFixture.assertError;
import static io.barnabas.storage.log.FetchIsolation.HIGH_WATERMARK;
import static io.barnabas.storage.log.FetchIsolation.LOG_END;
import static io.barnabas.storage.log.FetchIsolation.TXN_COMMITTED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.storage.log.FetchDataInfo;
import io.barnabas.storage.log.OffsetQuery;
import io.barnabas.storage.log.epoch.EpochEndOffset;
import io.barnabas.storage.log.segment.TimestampAndOffset;
import io.barnabas.storage.producer.ProducerStateEntry;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The records and offsets that a partition shows to consumers and followers, and the readers that it refuses. */
class PartitionReadsTest {
    private final PartitionFixture replica = new PartitionFixture();
    private final Partition partition = replica.partition;
    private final InMemoryLog log = replica.log;

    /** Three records of epoch 0, of which two are committed. */
    @BeforeEach
    void lead() {
        replica.lead(0, 0, 1);
        replica.append(3);
        replica.fetch(0, 0, 2);
    }

    @Test
    void shouldServeNobodyWhileItIsFenced() {
        partition.setFenced(true);
        assertRefusesClients();
        assertFalse(partition.isWithheld());
        assertError(Errors.NOT_LEADER_OR_FOLLOWER, () -> partition.logEnd(0));

        partition.setFenced(false);
        assertEquals(Errors.NONE, partition.acknowledgement(2, 0));
    }

    @Test
    void shouldServeOnlyElectionsWhileItIsWithheld() {
        partition.setWithheld(true);

        assertRefusesClients();
        assertTrue(partition.isWithheld());
        assertEquals(new EpochEndOffset(0, 3), partition.logEnd(0));
    }

    private void assertRefusesClients() {
        assertError(Errors.NOT_LEADER_OR_FOLLOWER, () -> read(new Position(0)));
        assertError(Errors.NOT_LEADER_OR_FOLLOWER, () -> replica.append(1));
        assertError(Errors.NOT_LEADER_OR_FOLLOWER, () -> partition.deleteRecords(1));
        assertEquals(Errors.NOT_LEADER_OR_FOLLOWER, partition.acknowledgement(2, 0));
        assertFalse(partition.hasLedSince(0));
    }

    @Test
    void shouldHaveLedSinceAnEpochOnlyIfItHasMissedNoneAfterIt() {
        replica.lead(1, 0, 1);
        assertTrue(partition.hasLedSince(0));

        replica.lead(3, 0, 1);
        assertFalse(partition.hasLedSince(2));
        assertTrue(partition.hasLedSince(3));
    }

    @Test
    void shouldFenceAReaderOfTheFirstEpoch() {
        replica.lead(1, 0, 1);

        assertError(Errors.FENCED_LEADER_EPOCH, () -> read(new Position(0).epoch(0)));
    }

    @Test
    void shouldShowUncommittedRecordsOnlyToTheCurrentRegistrationOfAReplica() {
        long epoch = PartitionFixture.BROKER_EPOCH;

        assertEquals(
                Batches.of("a").sizeInBytes(),
                read(new Position(2).follower(0, epoch)).sizeInBytes());
        assertError(Errors.NOT_LEADER_OR_FOLLOWER, () -> read(new Position(2).follower(0, epoch - 1)));
        assertError(Errors.NOT_LEADER_OR_FOLLOWER, () -> read(new Position(2).follower(9)));
        assertError(
                Errors.UNKNOWN_LEADER_EPOCH,
                () -> read(new Position(2).follower(9).epoch(0)));
    }

    /** KIP-405. */
    @Test
    void shouldSendOnlyFollowersToTheTierAndOnlyForRecordsThatAreThere() {
        log.expireBelow(1);
        log.setLocalStartOffset(2);

        assertError(Errors.OFFSET_OUT_OF_RANGE, () -> read(new Position(0).follower(0)));
        assertError(Errors.OFFSET_MOVED_TO_TIERED_STORAGE, () -> read(new Position(1).follower(0)));
        assertNotNull(read(new Position(2).follower(0)).data());
        assertNotNull(read(new Position(1)).data());
    }

    @Test
    void shouldFindADivergenceInTheFirstEpochEvenIfThatHasNoRecords() {
        log.truncateTo(0);
        log.assignEpochStartOffset(0, 0);
        replica.lead(1, 0, 1);

        assertEquals(new LogReadInfo(null, new EpochEndOffset(0, 0), 0, 0, 0), read(new Position(1).lastFetched(0)));
    }

    @Test
    void shouldKnowWhereANewEpochEndsBeforeItHasRecords() {
        replica.lead(1, 0, 1);

        assertEquals(new EpochEndOffset(1, 3), partition.endOffsetForLeaderEpoch(1, 1, true));
    }

    @Test
    void shouldNameNoLeaderWhileItIsOffline() {
        assertEquals(partition.localBrokerId(), partition.state().leaderId());

        partition.makeOffline(false);

        assertEquals(-1, partition.state().leaderId());
    }

    @Test
    void shouldStartToLoadRecordsThatAreNotInMemory() {
        log.makeCold();

        assertEquals(0, read(new Position(0)).sizeInBytes());

        assertTrue(log.isPreparing());
    }

    @Test
    void shouldTellItsOffsetsWithoutReadingRecords() {
        log.openTransactionFrom(1L);

        assertEquals(new LogReadInfo(null, null, 2, 1, 0), partition.offsetSnapshot(0));
        assertEquals(new TimestampAndOffset(-1, 0, 0), partition.boundary(OffsetQuery.EARLIEST, 0, true));
        assertEquals(new EpochEndOffset(0, 3), partition.endOffsetForLeaderEpoch(0, 0, true));
        assertTrue(partition.hasRecordsFor(new Position(1)));
        assertFalse(partition.hasRecordsFor(new Position(2)));
        assertEquals(0, log.reads());
    }

    @Test
    void shouldNotWaitBehindAFirstBatchThatDoesNotFit() {
        FetchDataInfo part = new FetchDataInfo(Batches.of("a"), true, null, FetchDataInfo.Cut.FULL, null);

        LogReadInfo read = new LogReadInfo(part, null, 2, 2, 0).withoutIncompleteFirstBatch();

        assertEquals(0, read.sizeInBytes());
        assertTrue(read.data().endsEarly());
    }

    @Test
    void shouldReturnNoRecordsRatherThanAPartOfTheFirstBatch() {
        int size = Batches.of("a").sizeInBytes();

        LogReadInfo cut = partition.read(new Position(0), size - 1, false).withoutIncompleteFirstBatch();
        LogReadInfo whole = partition.read(new Position(0), size, false).withoutIncompleteFirstBatch();

        assertEquals(new LogReadInfo(null, null, 2, 2, 0), cut);
        assertEquals(0, cut.sizeInBytes());
        assertEquals(size, whole.sizeInBytes());
    }

    /** KIP-207. */
    @Test
    void shouldNotSayThatATimeIsAfterAllRecordsWhileTheHighWatermarkLags() {
        // Given
        replica.lead(1, 0, 1);
        log.openTransactionFrom(0L);

        // When / Then
        assertError(Errors.OFFSET_NOT_AVAILABLE, () -> partition.offsetOfMaxTimestamp(TXN_COMMITTED, 1, true));
        replica.fetch(0, 0, 3);
        assertEquals(TimestampAndOffset.NOT_FOUND, partition.offsetOfMaxTimestamp(TXN_COMMITTED, 1, true));
    }

    /** Version 0 of ListOffsets. */
    @Test
    void shouldShowConsumersNoSegmentBoundaryAboveTheHighWatermark() {
        log.boundaries(3L, 1L, 0L);
        assertEquals(List.of(3L, 1L, 0L), partition.boundariesBefore(-1, LOG_END, true));
        assertEquals(List.of(2L, 1L, 0L), partition.boundariesBefore(-1, HIGH_WATERMARK, true));

        log.boundaries(2L, 0L);
        assertEquals(List.of(2L, 0L), partition.boundariesBefore(-1, HIGH_WATERMARK, true));

        log.boundaries(3L, 2L);
        assertEquals(List.of(2L, 2L), partition.boundariesBefore(-1, HIGH_WATERMARK, true), "the end, and a segment");
    }

    /** KIP-664. */
    @Test
    void shouldListItsProducers() {
        log.trackProducers();
        RecordBatchBuilder batch = new RecordBatchBuilder(Compression.NONE).producerState(7, (short) 0, 0);

        partition.appendAsLeader(batch.append(1000, new byte[1], new byte[1]).build(), (short) 1);

        assertEquals(
                List.of(7L),
                partition.activeProducers().stream()
                        .map(ProducerStateEntry::producerId)
                        .toList());
    }

    private LogReadInfo read(Position position) {
        return partition.read(position, 10_000, true);
    }
}
