package io.barnabas.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.message.AlterPartitionReassignmentsRequestData;
import io.barnabas.server.link.BrokerLink;
import io.barnabas.simulation.broker.Hooks;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Runs the balancer under faults, together with an operator. -Dsimulation.seeds sets 25 times the number of runs. */
class BalancerTest {
    private static final long SEEDS = Long.getLong("simulation.seeds", 200) / 25;
    private static final long MAX_SEEDS = 40;
    private static final long FIRST = Scenario.FIRST_BALANCER_SEED;
    private static final List<String> CASES = List.of(
            "completed moves",
            "cancelled moves",
            "moves between directories",
            "moves from drained brokers",
            "moves that the operator has overruled",
            "successions during a move");

    private static Outcome play(long seed) {
        return new Scenario(seed, Hooks.NONE, false).play();
    }

    @Test
    void shouldKeepItsRulesInAllCasesThatMatter() {
        // When. Any change of the product gives the seeds other runs, so further ones follow while a case is missing.
        Map<String, Integer> cases = new TreeMap<>();
        for (long run = 0; run < SEEDS || run < MAX_SEEDS && !cases.keySet().containsAll(CASES); run++) {
            Outcome outcome = play(run / (1_000 - FIRST) * 1_000 + FIRST + run % (1_000 - FIRST));
            outcome.balancer().forEach((name, count) -> cases.merge(name, count, Integer::sum));
            assertTrue(1_000 * outcome.storeRequests() / outcome.simulatedMs() < 200, outcome::toString);
        }

        // Then
        assertTrue(cases.keySet().containsAll(CASES), cases::toString);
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
        Mutations.expect("BalancerRules", hooks, FIRST);
    }
}
