package io.barnabas.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.coordination.znode.TopicPartitionZNode;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.simulation.broker.Hooks;
import io.barnabas.simulation.broker.SimBroker;
import io.barnabas.simulation.client.SimAdmin;
import io.barnabas.simulation.client.SimProducer;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Disks that hang under a producer. Unclean elections are allowed, but none is needed. */
@Tag("slow")
class HangingDisksTest {
    private static final List<Integer> IDS = List.of(0, 1, 2);
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final long LIMIT_MS = 60_000;

    private SimulatedCluster cluster;
    private SimProducer producer;

    private void start(long seed) {
        Map<String, String> settings =
                Map.of("unclean.leader.election.enable", "true", "auto.leader.rebalance.enable", "false");
        cluster = new SimulatedCluster(seed, IDS.size(), settings, new Hooks() {});
        cluster.brokers().forEach(SimBroker::start);
        await("all brokers serve", () -> cluster.brokers().stream().allMatch(SimBroker::isServing));
        new SimAdmin(cluster.network(), 10, IDS).create(ORDERS.topic(), List.of(IDS));
        producer = new SimProducer(cluster.network(), "producer", 11, IDS, List.of(ORDERS), 100, cluster.witness());
        producer.start();
        await("records are committed", () -> cluster.histories().committedEnd(ORDERS) > 0);
        await("all replicas are in sync", () -> state().isr().size() == IDS.size());
    }

    private void await(String what, BooleanSupplier condition) {
        assertTrue(cluster.runUntil(condition, LIMIT_MS), what);
    }

    private LeaderAndIsr state() {
        var node = cluster.zooKeeper().server().peek(TopicPartitionZNode.statePath(ORDERS));
        return TopicPartitionZNode.decode(ORDERS, node.data(), node.stat().version())
                .leaderAndIsr();
    }

    private static void hang(SimBroker broker) {
        broker.logDirs().forEach(broker.diskThreads()::hang);
    }

    private void awaitFurtherRecords() {
        long end = cluster.histories().committedEnd(ORDERS);
        await("further records are committed", () -> cluster.histories().committedEnd(ORDERS) > end + 20);
    }

    private void resume() {
        cluster.brokers().forEach(broker -> broker.diskThreads().resume());
        await("all replicas are in sync", () -> state().isr().size() == IDS.size());
        awaitFurtherRecords();
        producer.stop();
        await("all records are acknowledged", producer::isDone);
        cluster.brokers().forEach(broker -> assertEquals(1, broker.lives()));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void shouldMoveTheLeaderAndResume(long seed) {
        // Given
        start(seed);
        int leader = state().leader();

        // When
        hang(cluster.brokers().get(leader));

        // Then
        await("the leader moves", () -> state().leader() != leader);
        awaitFurtherRecords();
        resume();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void shouldKeepALeaderWhileAllDisksHang(long seed) {
        // Given
        start(seed);

        // When
        cluster.brokers().forEach(HangingDisksTest::hang);

        // Then
        assertFalse(cluster.runUntil(() -> !state().hasLeader(), 20_000));
        int last = state().leader();
        assertEquals(List.of(last), state().isr());
        resume();
        assertEquals(last, state().leader());
    }
}
