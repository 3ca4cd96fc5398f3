package io.barnabas.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.balancer.BalancerState;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.AlterBalancerRequestData;
import io.barnabas.common.message.DescribeBalancerRequestData;
import io.barnabas.coordination.znode.BalancerZNode;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.simulation.broker.Hooks;
import io.barnabas.simulation.broker.SimBroker;
import io.barnabas.simulation.client.SimAdmin;
import io.barnabas.simulation.client.SimLoad;
import io.barnabas.simulation.client.SimLoad.Kind;
import io.barnabas.simulation.client.SimOperator;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Changes replication factors and drains a broker while other things happen, with the default grace time of 15 minutes. */
@Tag("slow")
class ReplicationFactorTest {
    private static final List<Integer> IDS = List.of(0, 1, 2);
    /** The balancer starts 200 moves at a time, so the move of this partition is planned some time before it starts. */
    private static final int LAST = 200;

    private static final String MIN_ISR = "min.insync.replicas";

    private final SimulatedCluster cluster =
            new SimulatedCluster(1, 3, Map.of("log.segment.bytes", "1000000"), Hooks.NONE);
    private final SimAdmin admin = new SimAdmin(cluster.network(), 10, IDS);
    private final SimOperator operator = new SimOperator(cluster.network(), 11, IDS, admin);

    @BeforeEach
    void start() {
        cluster.brokers().get(2).configure(MIN_ISR, "3");
        cluster.brokers().forEach(SimBroker::start);
        await(() -> cluster.brokers().stream().allMatch(SimBroker::isServing));
    }

    private void await(BooleanSupplier condition) {
        assertTrue(cluster.runUntil(condition, 60_000), () -> state() + " " + partitions("t"));
    }

    private void create(List<List<Integer>> replicas, int minIsr) {
        admin.create("t", replicas, Map.of(MIN_ISR, "" + minIsr));
        cluster.run(1_000);
    }

    private List<PartitionImage> partitions(String topic) {
        SimBroker live = cluster.brokers().stream()
                .filter(SimBroker::isServing)
                .findFirst()
                .orElseThrow();
        return live.broker().metadataCache().image().topic(topic).partitions();
    }

    private boolean hasFactor(int factor) {
        return partitions("t").stream()
                .allMatch(each -> each.replicas().size() == factor && each.isr().size() == factor);
    }

    private BalancerState state() {
        return BalancerZNode.decode(
                cluster.zooKeeper().server().peek(BalancerZNode.STATE).data());
    }

    private void order(int factor, AlterBalancerRequestData request) {
        operator.alter(request.setTopics(List.of("t")).setReplicationFactor(factor));
        await(() -> state().orders().hasWork());
    }

    private void awaitRest() {
        await(() -> !state().orders().hasWork()
                && state().moves().isEmpty()
                && state().throttleRates().isEmpty());
    }

    private String refusal(String topic, int factor) {
        return BalancerTest.dryRun(
                        cluster,
                        new DescribeBalancerRequestData()
                                .setTopics(List.of(topic))
                                .setReplicationFactor(factor))
                .errorMessage();
    }

    /** Writes some hundred kilobytes to the first partition. */
    private void fill() {
        cluster.brokers()
                .get(0)
                .configStore()
                .alter(new ConfigEntity("clients/<default>"), none -> Map.of("producer_byte_rate", "50000"));
        new SimLoad(cluster.network(), 12, IDS, new TopicPartition("t", 0), Kind.PRODUCE, 1).start();
        cluster.run(5_000);
    }

    @Test
    void shouldRefuseWhatIsImpossibleOrHarmful() {
        admin.create("plain", List.of(IDS));
        admin.create("strict", List.of(IDS), Map.of(MIN_ISR, "3"));
        create(List.of(List.of(0)), 2);
        assertNull(refusal("t", 3), "an empty partition is copied at once");
        operator.alter(new AlterBalancerRequestData().setThrottle(1_000));
        fill();

        assertTrue(refusal("strict", 2).contains("its min.insync.replicas is 3"));
        assertTrue(refusal("plain", 2).contains("its min.insync.replicas is 3"), "the default of broker 2 counts");
        assertEquals(
                "plain-0 cannot get 4 replicas: the cluster has only 3 brokers that can take one.",
                refusal("plain", 4));
        assertTrue(refusal("t", 3).startsWith("Writes to t with acks=all would fail"));
        assertEquals("There is no topic absent.", refusal("absent", 2));
    }

    @Test
    void shouldFinishARaiseAfterTheControllerAndTheBalancerHaveFailed() {
        // Given a slow raise, and a topic that a balance would move
        admin.create("uneven", Collections.nCopies(6, List.of(0)));
        create(List.of(List.of(1), List.of(2)), 1);
        fill();
        order(2, new AlterBalancerRequestData().setThrottle(1_000));
        await(() -> partitions("t").get(0).replicas().size() == 2);

        // When
        cluster.brokers().forEach(SimBroker::kill);
        cluster.brokers().forEach(SimBroker::start);
        await(() -> cluster.brokers().stream().allMatch(SimBroker::isServing));
        assertTrue(state().orders().hasWork());
        operator.alter(new AlterBalancerRequestData().setThrottle(10_000_000));

        // Then
        awaitRest();
        assertTrue(hasFactor(2));
        assertTrue(
                partitions("uneven").stream().allMatch(each -> each.replicas().equals(List.of(0))));
    }

    @Test
    void shouldCancelARaiseWhenItIsSwitchedOff() {
        create(List.of(List.of(1)), 1);
        fill();
        order(3, new AlterBalancerRequestData().setThrottle(1_000));
        await(() -> partitions("t").get(0).replicas().size() == 3);

        operator.alter(new AlterBalancerRequestData().setMode("off"));

        awaitRest();
        assertTrue(hasFactor(1));
    }

    @Test
    void shouldKeepTheReplicasIfMinIsrRisesBetweenThePlanAndTheMove() {
        // Given
        create(Collections.nCopies(LAST + 1, IDS), 2);
        order(2, new AlterBalancerRequestData());
        await(() -> !state().moves().isEmpty());

        // When
        cluster.brokers().get(0).configStore().alter(ConfigEntity.topic("t"), before -> Map.of(MIN_ISR, "3"));

        // Then
        awaitRest();
        assertEquals(IDS, partitions("t").get(LAST).replicas());
    }

    @Test
    void shouldKeepTheOnlyReplicaInSyncIfTheOtherFailsBetweenThePlanAndTheMove() {
        // Given
        create(Collections.nCopies(LAST + 1, List.of(2, 1)), 1);
        order(1, new AlterBalancerRequestData());
        await(() -> !state().moves().isEmpty());

        // When
        cluster.brokers().get(2).kill();
        cluster.run(15_000);

        // Then
        assertEquals(List.of(1), partitions("t").get(LAST).isr());
        cluster.brokers().get(2).start();
        awaitRest();
        assertEquals(List.of(2), partitions("t").get(LAST).replicas());
    }

    @Test
    void shouldNotChangeALaterTopicOfTheSameName() {
        create(List.of(IDS), 1);
        order(1, new AlterBalancerRequestData().setPause(true));
        admin.delete("t");
        cluster.run(2_000);
        create(List.of(IDS), 1);

        operator.alter(new AlterBalancerRequestData().setResume(true));

        awaitRest();
        assertTrue(hasFactor(3));
    }

    @Test
    void shouldDrainSoonAfterARollingRestart() {
        // Given
        create(List.of(List.of(0, 1), List.of(1, 2), List.of(2, 0)), 1);
        for (SimBroker broker : cluster.brokers()) {
            broker.kill();
            cluster.run(8_000);
            broker.start();
            await(() -> broker.isServing() && hasFactor(2));
        }

        // When
        operator.alter(new AlterBalancerRequestData().setDrain(2));

        // Then
        await(() -> state().orders().hasWork());
        awaitRest();
        assertFalse(partitions("t").stream().anyMatch(each -> each.replicas().contains(2)));
    }
}
