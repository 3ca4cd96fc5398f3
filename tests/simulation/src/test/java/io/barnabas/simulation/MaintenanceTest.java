package io.barnabas.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.balancer.Demotions;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.AlterBalancerRequestData;
import io.barnabas.common.message.DescribeBalancerResponseData;
import io.barnabas.coordination.znode.BalancerZNode;
import io.barnabas.coordination.znode.ControllerZNode;
import io.barnabas.coordination.znode.TopicPartitionZNode;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.simulation.broker.Hooks;
import io.barnabas.simulation.broker.SimBroker;
import io.barnabas.simulation.client.SimAdmin;
import io.barnabas.simulation.client.SimOperator;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Demotes the controller's broker, which is the preferred leader of all partitions. {@link BalancerTest} adds random faults. */
@Tag("slow")
class MaintenanceTest {
    private static final List<Integer> IDS = List.of(0, 1, 2);
    private static final int PARTITIONS = 6;
    /** Somewhat less than replica.lag.time.max.ms. */
    private static final int CATCH_UP_MS = 3_500;

    private final SimulatedCluster cluster = new SimulatedCluster(
            1,
            3,
            Map.of(
                    "auto.leader.rebalance.enable", "false",
                    "barnabas.balancer.interval.ms", "1000",
                    "barnabas.balancer.restart.grace.ms", "1000"),
            Hooks.NONE);
    private SimAdmin admin;
    private SimOperator operator;
    private int broker;
    private int second;
    private int third;

    @BeforeEach
    void start() {
        cluster.checker().addDemotions();
        cluster.brokers().forEach(SimBroker::start);
        await(() -> cluster.brokers().stream().allMatch(SimBroker::isServing));
        cluster.run(2_000);
        broker = ControllerZNode.decode(stored(ControllerZNode.PATH));
        second = (broker + 1) % 3;
        third = (broker + 2) % 3;
        admin = new SimAdmin(cluster.network(), 10, IDS);
        operator = new SimOperator(cluster.network(), 11, IDS, admin);
        admin.create("t", Collections.nCopies(PARTITIONS, List.of(broker, second, third)));
        admin.create("pair", List.of(List.of(broker, second)));
        cluster.run(2_000);
    }

    @Test
    void shouldHoldAcrossARestartOfTheControllerWhileTheBalancerIsOffAndPaused() {
        // When
        operator.alter(
                new AlterBalancerRequestData().setMode("off").setPause(true).setDemote(broker));

        // Then
        await(() -> led(second) == PARTITIONS);

        // When
        kill(broker);
        cluster.brokers().get(broker).start();
        await(() -> state("t", 0).isr().size() == 3);
        admin.create("new", List.of(List.of(broker, third)));
        cluster.run(20_000);

        // Then
        assertEquals(0, led(broker));
        assertEquals(third, state("new", 0).leader());

        // When
        operator.alter(new AlterBalancerRequestData().setUndemote(broker));

        // Then
        await(() -> led(broker) == PARTITIONS && state("new", 0).leader() == broker);
        await(() -> demotions().equals(Demotions.NONE));
    }

    @Test
    void shouldLeadAsTheLastResortUntilAFollowerHasHadTimeToCatchUp() {
        // Given
        operator.alter(new AlterBalancerRequestData().setDemote(broker));
        await(() -> state("pair", 0).leader() == second);

        // When
        kill(second);

        // Then
        assertEquals(broker, state("pair", 0).leader());
        assertEquals("pair", status().handovers().get(0).firstBlocked().get(0).topic());

        // When
        cluster.brokers().get(second).start();
        await(() -> state("pair", 0).isr().size() == 2);

        // Then
        assertFalse(cluster.runUntil(() -> state("pair", 0).leader() == second, CATCH_UP_MS));
        await(() -> state("pair", 0).leader() == second);
    }

    @Test
    void shouldGiveLeadershipBackOnlyAfterTheBrokerHasHadTimeToCatchUp() {
        // Given
        operator.alter(new AlterBalancerRequestData().setDemote(broker));
        await(() -> led(broker) == 0);
        kill(broker);
        cluster.brokers().get(broker).start();
        await(() -> state("pair", 0).isr().size() == 2);

        // When
        operator.alter(new AlterBalancerRequestData().setUndemote(broker));

        // Then
        assertFalse(cluster.runUntil(() -> state("pair", 0).leader() == broker, CATCH_UP_MS));
        await(() -> state("pair", 0).leader() == broker);
    }

    @Test
    void shouldEndTheDemotionOfADeadBrokerAndRefuseThatOfAnUnknownOne() {
        // Given
        operator.alter(new AlterBalancerRequestData().setDemote(broker));
        await(() -> led(broker) == 0);
        kill(broker);

        // When
        operator.alter(new AlterBalancerRequestData().setUndemote(broker));
        operator.alter(new AlterBalancerRequestData().setDemote(7));
        cluster.run(5_000);

        // Then
        assertEquals(Demotions.NONE, demotions());
    }

    @Test
    void shouldPlanNoLeadersForADemotedBroker() {
        // When a broker that leads nothing is demoted, and the others are balanced
        operator.alter(new AlterBalancerRequestData().setDemote(third).setExecute(true));
        await(() -> led(second) > 0);
        cluster.run(20_000);

        // Then
        assertEquals("none", status().task());
        assertTrue(cluster.histories().topics().get("t").partitions().values().stream()
                .noneMatch(partition -> partition.replicas().get(0) == third));
    }

    private void kill(int id) {
        cluster.brokers().get(id).kill();
        cluster.run(10_000);
    }

    private DescribeBalancerResponseData status() {
        List<DescribeBalancerResponseData> responses = new ArrayList<>();
        operator.alter(new AlterBalancerRequestData());
        cluster.run(2_000);
        operator.describe(responses::add);
        await(() -> !responses.isEmpty());
        return responses.get(0);
    }

    private void await(BooleanSupplier condition) {
        assertTrue(cluster.runUntil(condition, 60_000));
    }

    private long led(int id) {
        return IntStream.range(0, PARTITIONS)
                .filter(i -> state("t", i).leader() == id)
                .count();
    }

    private LeaderAndIsr state(String topic, int index) {
        TopicPartition partition = new TopicPartition(topic, index);
        return TopicPartitionZNode.decode(partition, stored(TopicPartitionZNode.statePath(partition)), 0)
                .leaderAndIsr();
    }

    private Demotions demotions() {
        return BalancerZNode.decodeDemotions(stored(BalancerZNode.DEMOTIONS));
    }

    private byte[] stored(String path) {
        return cluster.zooKeeper().server().peek(path).data();
    }
}
