package io.barnabas.server.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.Errors;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.server.replica.reads.FetchParams;
import io.barnabas.storage.log.FetchIsolation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests fetches past the end of the log of broker 0, which may have lost its leadership without knowing it. */
class FormerLeaderTest {
    private static final List<Integer> REPLICAS = List.of(0, 1);

    private final ReplicaFixture broker = new ReplicaFixture();
    private final Map<Integer, CompletableFuture<LeaderAndIsr>> lookups = new HashMap<>();

    @BeforeEach
    void lead() {
        broker.manager.setStoredLeaders(this::lookUp);
        broker.lead(REPLICAS, 0, 1);
    }

    private CompletableFuture<LeaderAndIsr> lookUp(TopicPartition partition) {
        return lookups.compute(partition.partition(), (index, earlier) -> new CompletableFuture<>());
    }

    private void answer(int partition, int leader, int leaderEpoch) {
        lookups.get(partition).complete(new LeaderAndIsr(leader, leaderEpoch, REPLICAS, (byte) 0, 0));
        broker.loop.run();
    }

    private ReplicaFixture.Fetch fetchPastEnd(int... partitions) {
        return broker.fetch(ReplicaFixture.consumer(500, 1), 10, partitions);
    }

    @Test
    void shouldReportAnOffsetOutOfRangeAsSoonAsTheLeadershipIsConfirmed() {
        ReplicaFixture.Fetch fetch = fetchPastEnd(0);
        assertEquals(0, fetch.completed);

        answer(0, 0, 0);

        assertEquals(List.of(Errors.OFFSET_OUT_OF_RANGE), fetch.errors());
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "0, 2"})
    void shouldLetTheConsumerRetryWhereAnotherBrokerHasLed(int leader, int leaderEpoch) {
        ReplicaFixture.Fetch fetch = fetchPastEnd(0, 1);

        answer(0, leader, leaderEpoch);
        answer(1, 0, 0);
        broker.loop.advance(1_000);

        assertEquals(List.of(Errors.NOT_LEADER_OR_FOLLOWER, Errors.OFFSET_OUT_OF_RANGE), fetch.errors());
    }

    @Test
    void shouldLetTheConsumerRetryWhileTheStoreIsSilentAfterAnEarlierConfirmation() {
        // Given
        fetchPastEnd(0);
        answer(0, 0, 0);

        // When
        ReplicaFixture.Fetch fetch = fetchPastEnd(0);
        broker.loop.advance(1_000);
        answer(0, 0, 0);

        // Then
        assertEquals(List.of(Errors.NOT_LEADER_OR_FOLLOWER), fetch.errors());
        assertEquals(1, fetch.completed);
    }

    @ParameterizedTest
    @CsvSource({"-1, 10, NOT_LEADER_OR_FOLLOWER", "-1, -5, OFFSET_OUT_OF_RANGE", "-2, 10, OFFSET_OUT_OF_RANGE"})
    void shouldNotTellAConsumerWhereThePartitionEndsOnceItFollows(int replicaId, long offset, Errors error) {
        broker.manager.becomeLeaderOrFollower(ReplicaFixture.leaderAndIsr(1, 1, 1, REPLICAS, 0), (short) 7);
        var params = new FetchParams(replicaId, -1, 500, 1, 1_000, FetchIsolation.HIGH_WATERMARK, false, null);

        assertEquals(List.of(error), broker.fetch(params, offset, 0).errors());
    }

    @Test
    void shouldNotAskTheStoreAboutAnOnlyReplica() {
        broker.lead(List.of(0), 2);

        assertEquals(List.of(Errors.OFFSET_OUT_OF_RANGE), fetchPastEnd(2).errors());
        assertEquals(Map.of(), lookups);
    }
}
