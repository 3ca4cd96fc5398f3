package io.barnabas.server.replica.reads;

import static io.barnabas.server.replica.reads.FetchOperation.DISK_WAIT_MS;
import static io.barnabas.server.replica.reads.FetchOperation.HAND_OVER_MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.replica.ReplicaFixture;
import io.barnabas.storage.log.FetchDataInfo;
import io.barnabas.storage.log.FetchIsolation;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Fetches of records that are not ready. Partitions 0 and 1 have such records, and partition 2 is empty. */
class ColdFetchTest {
    private final ReplicaFixture broker = new ReplicaFixture();

    @BeforeEach
    void produce() {
        broker.lead(List.of(0), 0, 1, 2);
        broker.produce(1, 0, 1);
        broker.log(0).makeCold();
        broker.log(1).makeCold();
    }

    private void prepare(int partition) {
        broker.log(partition).finishPreparation();
        broker.loop.run();
    }

    @Test
    void shouldRespondWithAllPartitionsThatAreReadyAfterAHandOver() {
        ReplicaFixture.Fetch fetch = broker.fetch(500, 1, 0, 1);

        prepare(0);
        assertEquals(0, fetch.completed);
        prepare(1);

        assertEquals(List.of(true, true), fetch.withRecords());
        assertEquals(0, broker.loop.armed());
    }

    @Test
    void shouldNotLetOtherPartitionsWaitForTheDisk() {
        broker.produce(1, 2);
        ReplicaFixture.Fetch first = broker.fetch(500, 1, 0, 2);
        broker.loop.advance(HAND_OVER_MS);

        ReplicaFixture.Fetch second = broker.fetch(500, 1, 0, 2);

        assertEquals(List.of(false, true), first.withRecords());
        assertEquals(List.of(Errors.NONE, Errors.NONE), first.errors());
        assertEquals(List.of(false, true), second.withRecords());
    }

    @Test
    void shouldRenewAPreparationThatExpiresDuringALongWaitForBytes() {
        broker.produce(1, 2);
        ReplicaFixture.Fetch fetch = broker.fetch(20_000, 1_000_000, 0, 2);
        prepare(0);
        broker.log(0).makeCold();

        for (int second = 0; second < 20; second++) {
            broker.loop.advance(1_000);
        }
        prepare(0);

        assertEquals(List.of(true, true), fetch.withRecords());
    }

    @Test
    void shouldNotEndTheWaitForAnAppendBehindRecordsThatAreNotReady() {
        ReplicaFixture.Fetch fetch = broker.fetch(500, 1, 0);
        broker.loop.advance(HAND_OVER_MS);

        broker.produce(1, 0);
        broker.loop.run();
        assertEquals(0, fetch.completed);
        prepare(0);

        assertEquals(List.of(true), fetch.withRecords());
    }

    @Test
    void shouldWaitForTheDiskInsteadOfAnEmptyResponse() {
        ReplicaFixture.Fetch fetch = broker.fetch(0, 0, 0, 1);
        broker.loop.advance(HAND_OVER_MS);
        broker.loop.advance(DISK_WAIT_MS - 1);
        assertEquals(0, fetch.completed);

        prepare(1);

        assertEquals(List.of(false, true), fetch.withRecords());
    }

    @Test
    void shouldEndTheWaitForTheDiskWhenAnotherPartitionGetsRecords() {
        ReplicaFixture.Fetch fetch = broker.fetch(0, 0, 0, 2);
        broker.loop.advance(HAND_OVER_MS);

        broker.produce(1, 2);
        broker.loop.run();

        assertEquals(List.of(false, true), fetch.withRecords());
    }

    @Test
    void shouldGiveUpOnADiskThatHangs() {
        ReplicaFixture.Fetch fetch = broker.fetch(500, 1, 0);

        broker.loop.advance(HAND_OVER_MS);
        broker.loop.advance(500);
        assertEquals(0, fetch.completed);
        broker.loop.advance(DISK_WAIT_MS);

        assertEquals(List.of(false), fetch.withRecords());
        assertEquals(List.of(Errors.NONE), fetch.errors());
        assertEquals(0, broker.loop.armed());
    }

    @ParameterizedTest
    @CsvSource({"500,2000,2000", "500,100,500", "0,100,10000"})
    void shouldWaitForTheTierAsLongAsItsSettingSays(int fetchWaitMs, int remoteWaitMs, int expectedMs) {
        broker.log(0).moveToTier(() -> FetchDataInfo.notReady(new FetchDataInfo.Pending(1, false, remoteWaitMs)));
        ReplicaFixture.Fetch fetch = broker.fetch(fetchWaitMs, 1, 0);

        int waitedMs = 0;
        for (; fetch.completed == 0; waitedMs += 100) {
            broker.loop.advance(100);
            broker.loop.advance(0);
        }

        assertEquals(expectedMs, waitedMs);
        assertEquals(List.of(Errors.NONE), fetch.errors());
    }

    @ParameterizedTest
    @EnumSource(names = {"REPLICA_NOT_AVAILABLE", "UNKNOWN_SERVER_ERROR"})
    void shouldNotLetAConsumerSpinOnAnErrorOfTheTierKafka19599(Errors error) {
        broker.log(0).moveToTier(() -> {
            throw error.exception();
        });
        ReplicaFixture.Fetch fetch = broker.fetch(500, 1, 0);
        ReplicaFixture.Fetch withLocal = broker.fetch(500, 1, 0, 2);

        broker.produce(1, 0, 2);
        broker.loop.advance(499);
        assertEquals(0, fetch.completed);
        assertEquals(List.of(false, true), withLocal.withRecords());
        broker.loop.advance(1);

        assertEquals(List.of(error), fetch.errors());
    }

    @Test
    void shouldRespondToAFollowerWithinItsOwnWait() {
        broker.manager.becomeLeaderOrFollower(ReplicaFixture.leaderAndIsr(1, 0, 1, List.of(0, 1), 0), (short) 7);
        ReplicaFixture.Fetch fetch = broker.fetch(ReplicaFixture.follower(1), 0, 0);

        broker.loop.advance(HAND_OVER_MS);
        broker.loop.advance(500);

        assertEquals(List.of(false), fetch.withRecords());
        assertEquals(List.of(Errors.NONE), fetch.errors());
    }

    @Test
    void shouldRespondWithTheErrorOfAPreparation() {
        ReplicaFixture.Fetch fetch = broker.fetch(500, 1, 0);
        broker.loop.advance(HAND_OVER_MS);

        broker.log(0).failReads(new ApiException(Errors.KAFKA_STORAGE_ERROR));
        prepare(0);

        assertEquals(List.of(Errors.KAFKA_STORAGE_ERROR), fetch.errors());
    }

    @Test
    void shouldPrepareLocalRecordsWhileTheTierHangs() {
        broker.log(0).moveToTier(() -> FetchDataInfo.notReady(new FetchDataInfo.Pending(10, false, 500)));

        broker.fetch(new FetchParams(-1, -1, 500, 1, 10, FetchIsolation.HIGH_WATERMARK, true, null), 0, 0, 1);

        assertTrue(broker.log(1).isPreparing());
    }

    @Test
    void shouldPrepareNoMoreThanTheResponseCanTake() {
        broker.fetch(new FetchParams(-1, -1, 500, 1, 10, FetchIsolation.HIGH_WATERMARK, true, null), 0, 0, 1);
        broker.loop.advance(HAND_OVER_MS);

        assertTrue(broker.log(0).isPreparing());
        assertFalse(broker.log(1).isPreparing());
    }
}
