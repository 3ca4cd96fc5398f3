package io.barnabas.server.replica.reads;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.Uuid;
import io.barnabas.common.message.FetchRequestData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.replica.ReplicaFixture;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Broker 0 leads orders-0, which broker 1 fetches, and becomes the leader of orders-1. */
class AwaitedFollowersTest {
    private static final int MAX_WAIT_MS = 500;

    private final ReplicaFixture broker = new ReplicaFixture();

    @Test
    void shouldAnswerAWaitingFetchWhenANewPartitionNeedsTheFollower() {
        // Given
        broker.lead(List.of(0, 1), 0);
        var waiting = fetch(0);
        broker.loop.advance(MAX_WAIT_MS - 1);
        assertEquals(0, waiting.completed);

        // When
        broker.lead(List.of(0, 1), 1);
        broker.loop.run();

        // Then
        assertEquals(1, waiting.completed);
    }

    @Test
    void shouldKeepWaitsShortUntilTheFollowerFetchesTheNewPartition() {
        // Given
        broker.lead(List.of(0, 1), 0);
        broker.lead(List.of(0, 1), 1);

        // When / Then
        var before = fetch(0);
        broker.loop.advance(AwaitedFollowers.SHORT_WAIT_MS);
        assertEquals(1, before.completed, "the follower does not know its role yet");
        var after = fetch(0, 1);
        broker.loop.advance(MAX_WAIT_MS - 1);
        assertEquals(0, after.completed);
        broker.loop.advance(1);
        assertEquals(1, after.completed);
    }

    @Test
    void shouldStillAwaitAFollowerThatHasFetchedInTheOldLeaderEpoch() {
        // Given
        broker.lead(List.of(0, 1), 0, 1);
        fetch(0, 1);
        beginLeaderEpoch(1);

        // When
        assertEquals(List.of(Errors.FENCED_LEADER_EPOCH), fetchInLeaderEpoch(0).errors());

        // Then
        assertWaitIsShort();
    }

    @Test
    void shouldStillAwaitAFollowerThatWasRefusedWhileTheLeaderEpochBegan() {
        // Given
        broker.lead(List.of(0, 1), 0, 1);
        fetch(0, 1);
        List<Errors> errors = new ArrayList<>();
        broker.log(1).beforeNewEpoch(() -> errors.addAll(fetchInLeaderEpoch(1).errors()));

        // When
        beginLeaderEpoch(1);

        // Then
        assertEquals(List.of(Errors.UNKNOWN_LEADER_EPOCH), errors);
        assertWaitIsShort();
    }

    private void beginLeaderEpoch(int epoch) {
        broker.manager.becomeLeaderOrFollower(ReplicaFixture.leaderAndIsr(1, 0, epoch, List.of(0, 1), 1), (short) 7);
        broker.loop.run();
    }

    private ReplicaFixture.Fetch fetchInLeaderEpoch(int epoch) {
        FetchPartition position = ReplicaFixture.position(1, 0, 1_000_000);
        position.update(new FetchRequestData.FetchPartition().setCurrentLeaderEpoch(epoch));
        return broker.fetch(ReplicaFixture.follower(1), List.of(position));
    }

    private void assertWaitIsShort() {
        var withoutThePartition = fetch(0);
        broker.loop.advance(AwaitedFollowers.SHORT_WAIT_MS);
        assertEquals(1, withoutThePartition.completed);
    }

    @Test
    void shouldGiveUpOnAFollowerThatNeverFetchesThePartition() {
        // Given
        broker.lead(List.of(0, 1), 0);
        broker.lead(List.of(0, 1), 1);

        // When
        broker.nowMs += 5_001;
        var fetch = fetch(0);
        broker.loop.advance(MAX_WAIT_MS - 1);

        // Then
        assertEquals(0, fetch.completed);
    }

    @Test
    void shouldNotRefuseAFollowerThatIsEarlierThanTheLeader() {
        // Given
        broker.lead(List.of(0, 1), 0);
        List<FetchPartition> session =
                List.of(ReplicaFixture.position(0, 0, 1_000_000), ReplicaFixture.position(1, 0, 1_000_000));

        // When
        var early = broker.fetch(ReplicaFixture.follower(1), session);
        broker.loop.run();
        assertEquals(0, early.completed);
        broker.lead(List.of(0, 1), 1);
        broker.loop.run();

        // Then
        assertEquals(List.of(Errors.NONE, Errors.NONE), early.errors());
    }

    @Test
    void shouldNotRefuseAFollowerWhoseTopicIdIsNotKnownYet() {
        // Given
        broker.lead(List.of(0, 1), 0);

        // When
        var early = broker.fetch(ReplicaFixture.follower(1), List.of(new FetchPartition(null, new Uuid(1, 2), 0)));
        assertEquals(0, early.completed);
        broker.loop.advance(AwaitedFollowers.SHORT_WAIT_MS);

        // Then
        assertEquals(1, early.completed);
    }

    @Test
    void shouldNotLetTheFirstFetchOfABrokerWaitForLong() {
        // When
        var first = fetch(0);
        broker.loop.advance(AwaitedFollowers.SHORT_WAIT_MS);

        // Then
        assertEquals(1, first.completed);
    }

    @Test
    void shouldRefuseAFollowerOfAPartitionThatDoesNotCome() {
        // Given
        List<FetchPartition> session = List.of(ReplicaFixture.position(1, 0, 1_000_000));
        broker.fetch(ReplicaFixture.follower(1), session);

        // When
        broker.nowMs += 1_001;
        var late = broker.fetch(ReplicaFixture.follower(1), session);

        // Then
        assertEquals(List.of(Errors.UNKNOWN_TOPIC_OR_PARTITION), late.errors());
    }

    private ReplicaFixture.Fetch fetch(int... partitions) {
        return broker.fetch(ReplicaFixture.follower(1), 0, partitions);
    }
}
