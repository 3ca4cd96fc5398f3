package io.barnabas.server.replica.roles;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.RestoredEpochs;
import io.barnabas.partition.Batches;
import io.barnabas.server.replica.ReplicaFixture;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that the fetchers are notified of role changes, in order. */
class RolesTest {
    private final ReplicaFixture broker = new ReplicaFixture();

    @Test
    void shouldHaveTheFetchersFollowWhoeverLeads() {
        // When
        sendState(1, 0, List.of(0, 1), 0);
        sendState(2, 1, List.of(0, 1), 0);
        sendState(2, 1, List.of(0, 1), 0);

        // Then: also when told twice
        assertEquals(
                List.of(
                        "follow orders-0 of 1 in epoch 0",
                        "follow orders-0 of 2 in epoch 1",
                        "follow orders-0 of 2 in epoch 1"),
                broker.peers.notified);
    }

    @Test
    void shouldFollowNobodyWhileNobodyLeadsAndWhenItLeadsItself() {
        // When
        sendState(1, 0, List.of(0, 1), 0);
        sendState(-1, 1, List.of(0, 1), 0);
        sendState(1, 2, List.of(0, 1), 0);
        sendState(0, 3, List.of(0, 1), 0);

        // Then
        assertEquals(
                List.of(
                        "follow orders-0 of 1 in epoch 0",
                        "unfollow orders-0",
                        "follow orders-0 of 1 in epoch 2",
                        "unfollow orders-0"),
                broker.peers.notified);
    }

    @Test
    void shouldNotFollowWithADirectoryThatFailedAndSaySoEachTimeItIsTold() {
        // Given
        sendState(1, 0, List.of(0, 1), 0);

        // When
        broker.manager.onLogDirFailure("/all");
        broker.logs.broken.add(new TopicPartition("orders", 0));
        Errors answer = sendState(1, 0, List.of(0, 1), 0);

        // Then
        assertEquals(Errors.KAFKA_STORAGE_ERROR, answer);
        assertEquals(
                List.of("follow orders-0 of 1 in epoch 0", "unfollow orders-0", "unfollow orders-0"),
                broker.peers.notified);
    }

    @Test
    void shouldDoubtItsRecordsOnlyAfterAnElectionThatHasNotHeardAllCandidates() {
        // Given: an ordinary change of the leader
        sendState(0, 0, List.of(0, 1), 0);
        sendState(1, 1, List.of(0, 1), 0);
        assertFalse(broker.log(0).isTailInDoubt());

        // When
        sendState(1, 2 + LeaderAndIsr.DOUBTFUL_EPOCH_GAP, List.of(0, 1), 0);

        // Then
        assertTrue(broker.log(0).isTailInDoubt());
    }

    @Test
    void shouldReportAForkOnlyForALogThatHasGrownBeforeARestoreWasNoticed() {
        // Given
        broker.lead(List.of(0), 0, 1);
        broker.produce(1, 0);
        int epoch = RestoredEpochs.ofComparison(0);

        // When
        sendState(-1, epoch, List.of(0), 0);
        sendState(-1, epoch, List.of(0), 1);

        // Then
        assertEquals(
                RestoredEpochs.FORKED,
                broker.manager.partition("orders", 0).logEnd(epoch).epoch());
        assertEquals(-1, broker.manager.partition("orders", 1).logEnd(epoch).epoch());
    }

    @Test
    void shouldReportNoForkForAFollowerThatHasOnlyCaughtUpWithOlderRecords() {
        // Given: it has fetched a batch that was written before it started
        sendState(1, 5, List.of(0, 1), 0);
        MemoryRecords old = Batches.of("value");
        old.batches().forEach(batch -> batch.setPartitionLeaderEpoch(4));
        broker.log(0).appendAsFollower(old);
        int epoch = RestoredEpochs.ofComparison(5);

        // When
        sendState(-1, epoch, List.of(0, 1), 0);

        // Then: it must not win against the logs that went on after the backup
        assertEquals(4, broker.manager.partition("orders", 0).logEnd(epoch).epoch());
    }

    private Errors sendState(int leader, int leaderEpoch, List<Integer> isr, int partition) {
        var response = broker.manager.becomeLeaderOrFollower(
                ReplicaFixture.leaderAndIsr(1, leader, leaderEpoch, isr, partition), (short) 7);
        return Errors.forCode(response.topics().get(0).partitionErrors().get(0).errorCode());
    }
}
