package io.barnabas.server.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.UpdateMetadataRequestData;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataPartitionState;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataTopicState;
import io.barnabas.metadata.LeaderAndIsr;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The view of broker 0 of a partition with the replicas 0, 1 and 2. */
class IsrViewTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final List<Integer> ALL = List.of(0, 1, 2);

    private final ReplicaFixture broker = new ReplicaFixture();
    private final List<CompletableFuture<LeaderAndIsr>> reads = new ArrayList<>();
    private List<Integer> assigned = ALL;
    private int knownLeader = 1;
    private boolean isEnabled = true;
    private final IsrView view = new IsrView(0, broker.manager, broker.metadataCache, this::read, () -> isEnabled);

    @Test
    void shouldUseItsOwnIsrAsTheLeader() {
        role(0, 1, List.of(0, 1));
        metadata(1, ALL);
        assertEquals(List.of(2), view.outOfSync(ORDERS));
        assertEquals(false, view.confirmInSync(ORDERS).getNow(null));

        role(0, 2, ALL);
        assertEquals(List.of(), view.outOfSync(ORDERS));
        broker.fetch(ReplicaFixture.follower(1), 0, 0);
        assertEquals(false, view.confirmInSync(ORDERS).getNow(null), "broker 2 may have lost records");

        broker.fetch(ReplicaFixture.follower(2), 0, 0);
        assertEquals(true, view.confirmInSync(ORDERS).getNow(null));
    }

    @Test
    void shouldNotTrustTheIsrOfAPartitionWithoutALeader() {
        knownLeader = -1;
        role(-1, 1, ALL);
        metadata(1, ALL);

        CompletableFuture<Boolean> confirmed = view.confirmInSync(ORDERS);
        reads.get(0).complete(new LeaderAndIsr(-1, 1, ALL, LeaderAndIsr.RECOVERED, 0));

        assertEquals(List.of(1, 2), view.outOfSync(ORDERS));
        assertEquals(false, confirmed.getNow(null));
    }

    @Test
    void shouldHoldNothingInALogThatIsNoReplicaAnyMore() {
        assigned = List.of(1, 2);
        assertEquals(List.of(0), view.outOfSync(ORDERS));

        metadata(1, assigned);

        assertEquals(List.of(), view.outOfSync(ORDERS));
    }

    @Test
    void shouldUseTheMetadataOfTheSameEpochAsAFollower() {
        role(1, 2, ALL);
        assertEquals(List.of(0), view.outOfSync(ORDERS));

        metadata(1, ALL);
        assertEquals(List.of(0), view.outOfSync(ORDERS));

        metadata(2, List.of(0, 1));
        assertEquals(List.of(2), view.outOfSync(ORDERS));
    }

    @Test
    void shouldNotKnowWithoutARoleOrASession() {
        metadata(1, ALL);
        assertEquals(List.of(0), view.outOfSync(ORDERS));

        role(0, 1, ALL);
        broker.manager.fence(broker.brokerEpoch, Runnable::run);
        assertEquals(List.of(0), view.outOfSync(ORDERS));
    }

    @ParameterizedTest
    @CsvSource({"1, 3, true", "1, 2, false", "2, 3, false"})
    void shouldConfirmWithZooKeeperAsAFollower(int storedEpoch, int inSync, boolean expected) {
        role(1, 1, ALL);
        metadata(1, ALL);

        CompletableFuture<Boolean> confirmed = view.confirmInSync(ORDERS);
        reads.get(0).complete(stored(storedEpoch, ALL.subList(0, inSync)));

        assertEquals(expected, confirmed.getNow(null));
    }

    @Test
    void shouldReadOnePartitionAtATimeAndGoOnAfterAFailure() {
        metadata(1, ALL);
        CompletableFuture<Boolean> failing = view.confirmInSync(ORDERS);
        CompletableFuture<Boolean> unknown = view.confirmInSync(new TopicPartition("deleted", 0));
        assertEquals(1, reads.size());

        reads.get(0).completeExceptionally(new IllegalStateException("no such znode"));
        reads.get(1).complete(stored(1, ALL));

        assertEquals(false, failing.getNow(null));
        assertEquals(false, unknown.getNow(null));
    }

    @Test
    void shouldWaitForNobodyWhenItIsSwitchedOff() {
        isEnabled = false;

        assertEquals(List.of(), view.outOfSync(ORDERS));
        assertEquals(true, view.confirmInSync(ORDERS).getNow(null));
    }

    private CompletableFuture<LeaderAndIsr> read(TopicPartition partition) {
        reads.add(new CompletableFuture<>());
        return reads.get(reads.size() - 1);
    }

    private static LeaderAndIsr stored(int leaderEpoch, List<Integer> isr) {
        return new LeaderAndIsr(1, leaderEpoch, isr, LeaderAndIsr.RECOVERED, 0);
    }

    private void role(int leader, int leaderEpoch, List<Integer> isr) {
        var request = ReplicaFixture.leaderAndIsr(1, leader, leaderEpoch, isr, 0);
        request.topicStates().get(0).partitionStates().get(0).setReplicas(ALL);
        broker.manager.becomeLeaderOrFollower(request, (short) 7);
    }

    private void metadata(int leaderEpoch, List<Integer> isr) {
        var partition = new UpdateMetadataPartitionState()
                .setLeader(knownLeader)
                .setLeaderEpoch(leaderEpoch)
                .setIsr(isr)
                .setReplicas(assigned);
        var topic = new UpdateMetadataTopicState().setTopicName("orders").setPartitionStates(List.of(partition));
        broker.manager.updateMetadata(new UpdateMetadataRequestData()
                .setControllerEpoch(1)
                .setBrokerEpoch(broker.brokerEpoch)
                .setTopicStates(List.of(topic)));
    }
}
