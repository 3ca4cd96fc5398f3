package io.barnabas.feature.balancer.rules;

import static io.barnabas.feature.balancer.rules.TestCluster.MB;
import static io.barnabas.feature.balancer.rules.TestCluster.dir;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.balancer.Move;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ResizerTest {
    private final TestCluster cluster = new TestCluster().topic("t");

    private BalancePlan plan(int factor) {
        cluster.factors.put("t", factor);
        return Planner.plan(cluster.snapshot(), new Planner.Options(Set.of(), MB, false));
    }

    private List<List<Integer>> targets(int factor) {
        return plan(factor).moves().stream().map(Move::to).toList();
    }

    private String refusal(int factor) {
        cluster.factors.put("t", factor);
        return Planner.whyNotResizable(cluster.snapshot()).orElse("");
    }

    @Test
    void shouldAddReplicasEvenlyInTheMissingRacksAndLeaveOtherTopicsAlone() {
        cluster.brokers("a", "a", "b", "b", "c", "c")
                .add(4, MB, 0, 1)
                .topic("other")
                .add(9, MB, 0, 1);

        BalancePlan plan = plan(3);

        cluster.apply(plan);
        assertEquals(4, plan.moves().size());
        assertEquals(List.of(4L, 0L, 2L, 2L, 2L, 2L), cluster.counts("t", false));
        assertEquals(List.of(4L, 0L, 0L, 0L, 0L, 0L), cluster.counts("t", true));
        assertEquals(List.of(), plan(3).moves());
    }

    @Test
    void shouldAvoidBarredAndDrainedBrokersAndFullVolumes() {
        cluster.barred = Set.of(2);
        cluster.brokers(null, null, null, null)
                .drain(3)
                .dirs(4, dir("/a", 100 * MB, 94 * MB), dir("/b", 100 * MB, 0))
                .add(1, 10 * MB, 0, 1);

        assertEquals(Map.of(4, "/b"), plan(2).moves().get(0).copies());
        assertEquals("", refusal(2));
        assertEquals(List.of(), targets(3));
        assertEquals(plan(3).before(), plan(3).after());
        assertEquals(
                "t-0 cannot get 3 replicas: broker 2 lacks the encryption or the tiered storage that it needs.",
                refusal(3));
        assertEquals("t-0 cannot get 4 replicas: the cluster has only 3 brokers that can take one.", refusal(4));
        cluster.dirs(4, dir("/a", 100 * MB, 94 * MB));
        assertEquals(
                List.of(
                        "The replication factor of 1 partition cannot change for now.",
                        "A partition cannot get 2 replicas: no volume that it may go to has room for it."),
                plan(2).notes());
    }

    @Test
    void shouldNotRaiseBesideAReplicaThatIsDownOrOntoAllBrokersDuringADrain() {
        cluster.brokers(null, null, null, null).add(1, MB, 0, 1, 2).state(2, false, false, false);
        assertTrue(refusal(3).contains("its replica on broker 2 is offline"), refusal(3));

        cluster.drain(2).dirs(2, dir("/a", 100 * MB, 0));
        assertEquals(1, targets(3).size());
        assertEquals(List.of(), targets(4));
    }

    @Test
    void shouldWaitForTheBetterRackUntilItsBrokerHasCaughtUp() {
        cluster.brokers("a", "a", "b").add(1, MB, 0, 1).state(3, true, true, false);
        assertEquals(List.of(), targets(2));
        assertEquals("", refusal(2));

        cluster.caughtUp.add(3);
        assertEquals(List.of(List.of(1, 3)), targets(2));
    }

    @Test
    void shouldKeepTheLeaderAndTheRacksWhenItLowers() {
        cluster.brokers("a", "a", "b", "c")
                .add(1, MB, 0, 2, 1, 3)
                .add(1, MB, 0, 1, 3, 2)
                .add(1, MB, 0, 4, 3)
                .add(9, MB, 0, 3, 4);

        assertEquals(List.of(List.of(2, 3), List.of(1, 3)), targets(2));
    }

    @Test
    void shouldLowerEvenly() {
        cluster.brokers(null, null, null);
        for (int i = 0; i < 10; i++) {
            cluster.add(1, MB, 0, 1, 2, 3).add(1, MB, 0, 2, 3, 1).add(1, MB, 0, 3, 2, 1);
        }

        cluster.apply(plan(2));

        cluster.counts("t", false).forEach(count -> assertEquals(20, count, 1));
    }

    @Test
    void shouldRemoveReplicasThatAreDownOrDrainedFirstButWaitForARestart() {
        cluster.brokers(null, null, null).add(1, MB, 0, 1, 2, 3);
        cluster.drain(1);
        assertEquals(List.of(List.of(2, 3)), targets(2));
        cluster.state(2, false, false, false);
        assertEquals(List.of(List.of(1, 3)), targets(2));
        cluster.state(2, false, true, false);
        assertEquals(List.of(), targets(2));
        cluster.state(2, false, false, false).state(3, false, false, false);
        assertEquals(List.of(), targets(2));
        assertEquals(List.of(List.of(1)), targets(1));
    }

    @Test
    void shouldOnlyAddOrOnlyRemoveBesideTheOtherGoals() {
        cluster.brokers(null, null, null, null, null)
                .add(10, 10 * MB, 0, 1, 2)
                .add(10, 10 * MB, 0, 1, 2, 3, 4)
                .drain(2);
        cluster.add(List.of(1, 3), List.of("/a", "/a"), MB, 0, false);
        cluster.factors.put("t", 3);

        List<Move> moves = cluster.plan().moves();

        assertEquals(20, moves.size());
        for (Move move : moves) {
            assertEquals(3, move.to().size());
            assertTrue(
                    move.lowersFactor()
                            ? move.from().containsAll(move.to())
                            : move.to().subList(0, 2).equals(move.from()),
                    move::toString);
        }
    }

    @Test
    void shouldDrainToABrokerThatHasCaughtUpButNotBalanceWithIt() {
        cluster.brokers(null, null, null)
                .add(9, 10 * MB, 0, 1)
                .add(1, 10 * MB, 0, 2)
                .drain(2);
        cluster.state(1, true, true, false).state(3, true, true, false);
        assertEquals(List.of(), cluster.plan().moves());

        cluster.caughtUp.addAll(List.of(1, 3));
        assertEquals(
                List.of(List.of(3)),
                cluster.plan().moves().stream().map(Move::to).toList());
    }
}
