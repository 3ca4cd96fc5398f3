package io.barnabas.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.AlterBalancerRequestData;
import io.barnabas.common.message.AlterPartitionReassignmentsRequestData;
import io.barnabas.common.message.DescribeBalancerRequestData;
import io.barnabas.common.message.DescribeBalancerResponseData;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerMove;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.EndPoint;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.server.link.BrokerLink;
import io.barnabas.simulation.broker.Hooks;
import io.barnabas.simulation.broker.SimBroker;
import io.barnabas.simulation.broker.SimLink;
import io.barnabas.simulation.client.SimAdmin;
import io.barnabas.simulation.client.SimLoad;
import io.barnabas.simulation.client.SimLoad.Kind;
import io.barnabas.simulation.client.SimOperator;
import io.barnabas.simulation.world.SimProcess;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the balancer under faults, together with an operator. -Dsimulation.seeds sets 25 times the number of runs. */
@Tag("slow")
class BalancerTest {
    private static final long SEEDS = Long.getLong("simulation.seeds", 200) / 25;
    private static final long BASIC_SEEDS = 4;
    private static final long MAX_SEEDS = BASIC_SEEDS + 40;
    private static final int MAX_FORGIVEN_PERCENT = 20;
    private static final long FIRST = Scenario.FIRST_BALANCER_SEED;
    private static final List<String> CASES = List.of(
            "completed moves",
            "cancelled moves",
            "handovers of demoted brokers",
            "moves between directories",
            "moves from drained brokers",
            "moves that the operator has overruled",
            "successions during a move");

    private static Outcome play(long seed) {
        return new Scenario(seed, Hooks.NONE, false).play();
    }

    @Test
    void shouldKeepItsRulesWithEachSetOfClients() {
        // When
        Runs runs = new Runs();
        for (long run = 0; run < BASIC_SEEDS; run++) {
            Runs.assertFewStoreRequests(runs.play(FIRST + run));
        }

        // Then
        runs.assertForgivenAtMost(MAX_FORGIVEN_PERCENT);
        runs.assertTombstonesDropped(seed -> true);
    }

    @Test
    @Tag("thorough")
    void shouldKeepItsRulesInAllCasesThatMatter() {
        // When. Any change of the product gives the seeds other runs, so further ones follow while a case is missing.
        Runs runs = new Runs();
        for (long run = BASIC_SEEDS; run < SEEDS || run < MAX_SEEDS && !hasAllCases(runs); run++) {
            Runs.assertFewStoreRequests(runs.play(run / (1_000 - FIRST) * 1_000 + FIRST + run % (1_000 - FIRST)));
        }

        // Then
        assertTrue(hasAllCases(runs), () -> runs.cases(Outcome::balancer).toString());
        runs.assertForgivenAtMost(MAX_FORGIVEN_PERCENT);
        runs.assertTombstonesDropped(seed -> true);
    }

    private static boolean hasAllCases(Runs runs) {
        return runs.cases(Outcome::balancer).keySet().containsAll(CASES);
    }

    @Test
    void shouldEvenOutTheLeadersOnceItKnowsTheWriteRates() {
        // Given that broker 0 leads all partitions, each with 200 kB/s
        SimulatedCluster cluster = new SimulatedCluster(
                1, 3, Map.of("log.segment.bytes", "1000000", "barnabas.balancer.interval.ms", "2000"), Hooks.NONE);
        List<Integer> ids = List.of(0, 1, 2);
        cluster.brokers().forEach(SimBroker::start);
        assertTrue(cluster.runUntil(() -> cluster.brokers().stream().allMatch(SimBroker::isServing), 60_000));
        cluster.brokers()
                .get(0)
                .configStore()
                .alter(new ConfigEntity("clients/<default>"), none -> Map.of("producer_byte_rate", "200000"));
        SimAdmin admin = new SimAdmin(cluster.network(), 10, ids);
        admin.create("hot", List.of(ids, ids, ids));
        ids.forEach(i ->
                new SimLoad(cluster.network(), 12 + i, ids, new TopicPartition("hot", i), Kind.PRODUCE, 1).start());
        cluster.run(2_000);

        // When
        new SimOperator(cluster.network(), 11, ids, admin).alter(new AlterBalancerRequestData().setMode("on"));

        // Then
        cluster.run(9_000);
        assertEquals(List.of(0, 0, 0), leaders(cluster), "it measures for five intervals");
        assertTrue(cluster.runUntil(() -> leaders(cluster).containsAll(ids), 10_000));
        List<Integer> even = leaders(cluster);
        assertFalse(cluster.runUntil(() -> !leaders(cluster).equals(even), 20_000), "the leaders stay");
    }

    @Test
    void shouldPlanInADryRunOnlyWhatTheChangeWouldMove() {
        // Given that broker 0 has far too many replicas, and broker 1 has one
        SimulatedCluster cluster = new SimulatedCluster(1, 3, Map.of(), Hooks.NONE);
        List<Integer> ids = List.of(0, 1, 2);
        cluster.brokers().forEach(SimBroker::start);
        assertTrue(cluster.runUntil(() -> cluster.brokers().stream().allMatch(SimBroker::isServing), 60_000));
        SimAdmin admin = new SimAdmin(cluster.network(), 10, ids);
        admin.create("many", Collections.nCopies(12, List.of(0)));
        admin.create("one", List.of(List.of(1)));
        cluster.run(2_000);

        // When
        DescribeBalancerResponseData drain = dryRun(cluster, new DescribeBalancerRequestData().setDrain(1));
        DescribeBalancerResponseData unknown = dryRun(cluster, new DescribeBalancerRequestData().setDrain(7));
        DescribeBalancerResponseData execute = dryRun(cluster, new DescribeBalancerRequestData().setExecute(true));
        DescribeBalancerResponseData resume = dryRun(cluster, new DescribeBalancerRequestData().setResume(true));

        // Then
        assertEquals(
                List.of("one"),
                drain.planned().stream().map(BalancerMove::topic).toList());
        assertEquals("Broker 7 does not run and has no replicas.", unknown.errorMessage());
        assertTrue(execute.plannedMoves() > 1, execute::toString);
        assertEquals(0, resume.plannedMoves());
        assertEquals("none", resume.task());
        assertEquals(List.of(), resume.drained());

        // When a topic needs all brokers
        admin.create("secret", List.of(ids));
        cluster.run(2_000);

        // Then the refusal does not name it
        assertEquals(
                "Broker 1 cannot be drained. A partition cannot leave broker 1: it has 3 replicas, and 2 of the brokers"
                        + " can take one.",
                dryRun(cluster, new DescribeBalancerRequestData().setDrain(1)).errorMessage());
    }

    @Test
    void shouldNameTheAbsentBrokerThatPreventsADrain() {
        // Given
        SimulatedCluster cluster = new SimulatedCluster(1, 3, Map.of(), Hooks.NONE);
        cluster.brokers().forEach(SimBroker::start);
        assertTrue(cluster.runUntil(() -> cluster.brokers().stream().allMatch(SimBroker::isServing), 60_000));
        new SimAdmin(cluster.network(), 10, List.of(0, 1, 2)).create("orders", List.of(List.of(0, 1), List.of(0, 2)));
        cluster.run(2_000);

        // When
        cluster.brokers().get(2).kill();
        cluster.run(20_000);

        // Then
        assertEquals(
                "Broker 1 cannot be drained. A partition cannot leave broker 1: it has 2 replicas, and 1 of the brokers"
                        + " can take one. Broker 2 is down or does not answer.",
                dryRun(cluster, new DescribeBalancerRequestData().setDrain(1)).errorMessage());
    }

    /** Returns the response of the broker that runs the balancer. */
    static DescribeBalancerResponseData dryRun(SimulatedCluster cluster, DescribeBalancerRequestData request) {
        SimProcess operator = new SimProcess("operator", 11);
        BrokerClient brokers = new BrokerClient(
                (id, endPoint, clientId) -> new SimLink(cluster.network(), operator, id, clientId, () -> {}),
                id -> new EndPoint("PLAINTEXT", SecurityProtocol.PLAINTEXT, "broker-" + id, 9092),
                "operator",
                BrokerClient.DEFAULT_TIMEOUT_MS);
        request.setPlan(true).setDryRun(true).setMaxMoves(100);
        for (int id = 0; id < cluster.brokers().size(); id++) {
            CompletableFuture<DescribeBalancerResponseData> response =
                    brokers.send(id, request, 0, (DescribeBalancerResponseData read) -> read);
            assertTrue(cluster.runUntil(response::isDone, 10_000));
            if (response.join().errorCode() != Errors.NOT_CONTROLLER.code()) {
                return response.join();
            }
        }
        throw new AssertionError("No broker runs the balancer");
    }

    @Test
    void shouldCancelACopyToAVolumeThatFillsUpAndSaySo() {
        // Given a slow drain
        SimulatedCluster cluster = new SimulatedCluster(1, 2, Map.of("log.segment.bytes", "1000000"), Hooks.NONE);
        List<Integer> ids = List.of(0, 1);
        cluster.brokers().forEach(SimBroker::start);
        assertTrue(cluster.runUntil(() -> cluster.brokers().stream().allMatch(SimBroker::isServing), 60_000));
        cluster.brokers()
                .get(0)
                .configStore()
                .alter(new ConfigEntity("clients/<default>"), none -> Map.of("producer_byte_rate", "200000"));
        SimAdmin admin = new SimAdmin(cluster.network(), 10, ids);
        admin.create("hot", List.of(List.of(0)));
        new SimLoad(cluster.network(), 12, ids, new TopicPartition("hot", 0), Kind.PRODUCE, 1).start();
        cluster.run(15_000);
        SimOperator operator = new SimOperator(cluster.network(), 11, ids, admin);
        operator.alter(new AlterBalancerRequestData().setDrain(0).setThrottle(1_000));
        Supplier<List<Integer>> replicas = () -> cluster.brokers()
                .get(0)
                .broker()
                .metadataCache()
                .image()
                .partition("hot", 0)
                .replicas();
        assertTrue(cluster.runUntil(() -> replicas.get().size() == 2, 20_000));

        // When
        cluster.brokers().get(1).disk().volumes().forEach(volume -> volume.fill(20_000_000));

        // Then
        assertTrue(cluster.runUntil(() -> replicas.get().equals(List.of(0)), 5_000));
        List<String> waiting = new ArrayList<>();
        operator.describe(status -> waiting.addAll(status.waiting()));
        cluster.run(1_000);
        assertTrue(waiting.toString().contains("on broker 1 is too full"), waiting::toString);
    }

    private static List<Integer> leaders(SimulatedCluster cluster) {
        MetadataImage image = cluster.brokers().get(0).broker().metadataCache().image();
        return IntStream.range(0, 3)
                .mapToObj(i -> image.partition("hot", i).leader())
                .toList();
    }

    @Test
    void shouldHaveTheSameTraceForTheSameSeed() {
        assertEquals(play(FIRST), play(FIRST));
    }

    @Test
    void shouldNoticeAMoveThatDropsAReplica() {
        Hooks hooks = new Hooks() {
            @Override
            public BrokerLink link(int brokerId, int to, BrokerLink link) {
                return new BrokenLink(link, request -> {
                    if (request instanceof AlterPartitionReassignmentsRequestData moves) {
                        moves.topics().stream()
                                .flatMap(topic -> topic.partitions().stream())
                                .filter(move -> move.replicas() != null)
                                .forEach(
                                        move -> move.setReplicas(move.replicas().subList(0, 1)));
                    }
                    return request;
                });
            }
        };
        Mutations.expect("BalancerRules", hooks, FIRST, 1);
    }
}
