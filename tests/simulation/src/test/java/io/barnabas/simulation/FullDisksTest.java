package io.barnabas.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.files.SimVolume;
import io.barnabas.coordination.znode.TopicPartitionZNode;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.simulation.broker.Hooks;
import io.barnabas.simulation.broker.SimBroker;
import io.barnabas.simulation.client.SimAdmin;
import io.barnabas.simulation.client.SimProducer;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Volumes that another program fills. Broker 0 is the preferred leader, and the leaders are rebalanced every 10 s. */
@Tag("slow")
class FullDisksTest {
    private static final List<Integer> IDS = List.of(0, 1, 2);
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    /** Far below replica.lag.time.max.ms, for which nothing should wait. */
    private static final long LIMIT_MS = 10_000;

    private final SimulatedCluster cluster = new SimulatedCluster(
            1, IDS.size(), Map.of("replica.lag.time.max.ms", "30000", "min.insync.replicas", "1"), Hooks.NONE);
    private int producers;

    @BeforeEach
    void start() {
        cluster.brokers().forEach(SimBroker::start);
        await("all brokers serve", () -> cluster.brokers().stream().allMatch(SimBroker::isServing));
        new SimAdmin(cluster.network(), 10, IDS).create(ORDERS.topic(), List.of(IDS));
        SimProducer producer = awaitWrites();
        producer.stop();
        await("all records are acknowledged", producer::isDone);
        assertEquals(0, state().leader());
    }

    @Test
    void shouldHandOverAndTakeTheLeadershipBackOnlyWithRoom() {
        // When
        fill(0);

        // Then
        await("broker 1 leads", () -> state().leader() == 1);
        await("broker 0 follows", () -> state().isr().contains(0));
        assertNoElection();

        // When
        makeRoom(0);

        // Then
        assertTrue(cluster.runUntil(() -> state().leader() == 0, 2 * LIMIT_MS));
    }

    @Test
    void shouldNotLetWritesWaitForAFullFollower() {
        fill(2);
        cluster.run(3_000);
        assertEquals(3, state().isr().size());

        awaitWrites();

        assertFalse(state().isr().contains(2));
    }

    @Test
    void shouldPassOverAFollowerThatIsFullToo() {
        int epoch = state().leaderEpoch();

        fill(0, 1);

        await("broker 2 leads", () -> state().leader() == 2);
        assertEquals(epoch + 1, state().leaderEpoch());
        awaitWrites();
    }

    @Test
    void shouldKeepTheLeaderUntilAnotherReplicaHasRoom() {
        // When
        fill(0, 1, 2);

        // Then
        assertNoElection();
        assertEquals(3, state().isr().size());

        // When
        makeRoom(2);

        // Then
        assertTrue(cluster.runUntil(() -> state().leader() == 2, 2 * LIMIT_MS));
        awaitWrites();
    }

    @Test
    void shouldLeadWithAFullDiskWhenTheOthersHaveStopped() {
        fill(0);
        await("broker 0 follows", () -> state().leader() == 1 && state().isr().contains(0));

        cluster.brokers().get(1).stop();
        cluster.brokers().get(2).stop();

        await("broker 0 leads", () -> state().leader() == 0);
        assertNoElection();
    }

    private void fill(int... brokers) {
        for (int broker : brokers) {
            cluster.brokers().get(broker).disk().volumes().forEach(volume -> volume.fill(1_000));
        }
    }

    private void makeRoom(int broker) {
        cluster.brokers().get(broker).disk().volumes().forEach(SimVolume::makeRoom);
    }

    private SimProducer awaitWrites() {
        int node = 11 + producers++;
        SimProducer producer = new SimProducer(
                cluster.network(), "producer" + node, node, IDS, List.of(ORDERS), 100, cluster.witness());
        long end = cluster.histories().committedEnd(ORDERS);
        producer.start();
        await("records are committed", () -> cluster.histories().committedEnd(ORDERS) > end + 20);
        return producer;
    }

    private void assertNoElection() {
        int epoch = state().leaderEpoch();
        cluster.run(40_000);
        assertEquals(epoch, state().leaderEpoch(), "leader epoch");
    }

    private void await(String what, BooleanSupplier condition) {
        assertTrue(cluster.runUntil(condition, LIMIT_MS), what);
    }

    private LeaderAndIsr state() {
        var node = cluster.zooKeeper().server().peek(TopicPartitionZNode.statePath(ORDERS));
        return TopicPartitionZNode.decode(ORDERS, node.data(), node.stat().version())
                .leaderAndIsr();
    }
}
