package io.barnabas.feature.balancer.rules;

import static io.barnabas.feature.balancer.rules.TestCluster.MB;
import static io.barnabas.feature.balancer.rules.TestCluster.dir;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.balancer.Goal;
import io.barnabas.balancer.Move;
import io.barnabas.feature.balancer.rules.BalancePlan.Load;
import io.barnabas.feature.balancer.rules.Snapshot.LogDir;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PlannerTest {
    private final TestCluster cluster = new TestCluster();

    @Test
    void shouldFillANewBrokerWithFewBytes() {
        for (int seed = 0; seed < 100; seed++) {
            Random random = new Random(seed);
            TestCluster grown = new TestCluster().brokers("a", "b", "c", "a").topic(seed % 2 == 0 ? null : "t");
            for (int i = 0; i < 60; i++) {
                grown.add(1, (1 + random.nextInt(50)) * MB, 0, 1 + i % 3, 1 + (i + 1) % 3);
            }

            BalancePlan plan = grown.plan();

            double mean = plan.after().values().stream()
                    .mapToLong(Load::bytes)
                    .average()
                    .orElseThrow();
            plan.after().values().forEach(load -> assertEquals(mean, (double) load.bytes(), 0.06 * mean));
            plan.after().values().forEach(load -> assertEquals(30, load.replicas(), 3));
            assertTrue(copied(plan) <= 1.1 * mean, "seed " + seed);
        }
    }

    @Test
    void shouldActAtTenPercentAndStopAtFive() {
        cluster.brokers("a", "a").add(109, MB, 0, 1).add(91, MB, 0, 2);
        assertEquals(List.of(), cluster.plan().moves());
        assertEquals(List.of(105L, 95L), megabytes(Planner.plan(cluster.snapshot(), TestCluster.options(true))));

        cluster.add(10, MB, 0, 1);

        BalancePlan plan = cluster.plan();
        assertEquals(List.of(110L, 100L), megabytes(plan));
        assertEquals(
                "broker 1 has 13 % more bytes than the mean",
                plan.moves().get(0).reason());
    }

    @Test
    void shouldIgnoreSmallDifferences() {
        cluster.brokers("a", "a").add(10, 100_000, 1_000, 1).add(10, 1_000, 0, 2);

        assertEquals(List.of(), cluster.plan().moves());
    }

    @Test
    void shouldEvenOutWritesWithLeaderChangesAlone() {
        cluster.brokers("a", "b").add(10, MB, MB, 1, 2).add(10, MB, 0, 2, 1);

        BalancePlan plan = cluster.plan();

        assertEquals(5, plan.moves().size());
        assertEquals(0, copied(plan));
        plan.moves().forEach(move -> assertEquals(List.of(2, 1), move.to()));
        assertEquals(5 * MB, plan.after().get(2).writeRate());
    }

    @Test
    void shouldGiveANewBrokerItsShareOfEachTopic() {
        cluster.brokers("a", "a", "a", "a");
        for (int i = 0; i < 3; i++) {
            cluster.topic("archive").add(4, 40 * MB, 0, 1 + i, 1 + (i + 1) % 3);
            cluster.topic("clicks").add(8, MB, MB, 1 + i, 1 + (i + 1) % 3);
            cluster.topic("empty").add(8, 0, 0, 1 + i, 1 + (i + 1) % 3);
        }

        BalancePlan plan = cluster.plan();
        cluster.apply(plan);

        assertEquals(List.of(6L, 6L, 6L, 6L), cluster.counts("archive", false));
        assertEquals(List.of(3L, 3L, 3L, 3L), cluster.counts("archive", true));
        for (String topic : List.of("clicks", "empty")) {
            assertEquals(List.of(12L, 12L, 12L, 12L), cluster.counts(topic, false));
            assertEquals(List.of(6L, 6L, 6L, 6L), cluster.counts(topic, true));
        }
        assertEquals(plan.after().get(4).bytes(), copied(plan));
    }

    @Test
    void shouldSpreadASmallTopicInALargeCluster() {
        cluster.brokers(new String[40]).topic("t").add(3, 0, 0, 1, 2, 3);

        cluster.apply(cluster.plan());

        assertEquals(9, Collections.frequency(cluster.counts("t", false), 1L));
        assertEquals(3, Collections.frequency(cluster.counts("t", true), 1L));
    }

    @Test
    void shouldPassLeadersAlongAChain() {
        cluster.brokers("a", "a", "a").topic("t").add(2, 0, 0, 1, 2).add(1, 0, 0, 2, 3);

        cluster.apply(Planner.plan(cluster.snapshot(), new Planner.Options(Set.of(Goal.LEADERS), MB, false)));

        assertEquals(List.of(1L, 1L, 1L), cluster.counts("t", true));
    }

    @Test
    void shouldSwapPartitionsOfAnEvenTopicToEvenOutBytesAndWrites() {
        cluster.brokers("a", "a").topic("large").add(4, 10 * MB, 0, 1).add(4, MB, 0, 2);
        cluster.topic("busy").add(4, 0, MB, 1, 2).add(4, 0, 0, 2, 1);

        BalancePlan plan = cluster.plan();
        cluster.apply(plan);

        assertEquals(List.of(22L, 22L), megabytes(plan));
        assertEquals(2 * MB, plan.after().get(2).writeRate());
        assertEquals(List.of(4L, 4L), cluster.counts("large", false));
        assertEquals(List.of(4L, 4L), cluster.counts("busy", true));
    }

    @Test
    void shouldNotSwapReplicasWhileABrokerRestarts() {
        cluster.brokers("a", "a", "a").topic("large");
        cluster.add(4, 10 * MB, 0, 1).add(4, 2 * MB, 0, 2).add(4, 6 * MB, 0, 3);

        BalancePlan during = cluster.state(3, true, true, false).plan();
        BalancePlan after = cluster.state(3, true, false, false).plan();

        assertEquals(List.of(), during.moves());
        assertEquals(List.of(24L, 24L, 24L), megabytes(after));
    }

    @Test
    void shouldEvenOutTheCountsOfEmptyPartitions() {
        cluster.brokers("a", "a").add(1, 100 * MB, 0, 1).add(1, 100 * MB, 0, 2).add(50, 0, 0, 1);

        BalancePlan plan = cluster.plan();

        assertEquals(0, copied(plan));
        assertEquals(25, plan.after().get(2).replicas());
    }

    @Test
    void shouldBalanceWithinARackIfNoReplicaMayLeaveIt() {
        cluster.brokers("a", "b", "c", "a").add(100, MB, 0, 1, 2, 3);

        BalancePlan plan = cluster.plan();

        assertEquals(List.of(51L, 100L, 100L, 49L), megabytes(plan));
        assertTrue(
                plan.notes().get(1).contains("broker 2 has 33 % more bytes"),
                plan.notes().toString());
    }

    @Test
    void shouldSpreadReplicasOverRacks() {
        cluster.brokers("a", "a", "b").add(1, 0, 0, 1, 2);

        assertEquals(List.of(3, 2), cluster.plan().moves().get(0).to());

        cluster.brokers((String) null);
        assertEquals(List.of(), cluster.plan().moves());
    }

    @Test
    void shouldKeepTwoReplicasInEachOfTwoRacks() {
        cluster.brokers("a", "b", "a", "b", "a").add(20, MB, 0, 1, 2, 3, 4);

        BalancePlan plan = cluster.plan();

        assertTrue(plan.after().get(5).replicas() > 10);
        plan.moves().forEach(move -> assertTrue(move.to().containsAll(List.of(2, 4)), move::toString));
    }

    @Test
    void shouldRepairThreeReplicasInOneOfTwoRacks() {
        cluster.brokers("a", "a", "a", "b", "b").add(1, 0, 0, 1, 2, 3, 4);

        assertEquals(List.of(5, 2, 3, 4), cluster.plan().moves().get(0).to());
    }

    @Test
    void shouldRefuseADrainThatLeavesThreeReplicasInOneOfTwoRacks() {
        cluster.brokers("a", "b", "a", "b", "a").add(1, MB, 0, 1, 2, 3, 4).drain(4);

        assertTrue(whyNot(cluster).orElseThrow().contains("take its place in the rack b"));
    }

    @Test
    void shouldEvenOutTheDirectoriesOfABroker() {
        cluster.brokers("a").dirs(1, dir("/a", -1, 0), dir("/b", -1, 0)).add(10, 10 * MB, 0, 1);

        BalancePlan plan = cluster.plan();

        assertEquals(Map.of("/a", 50 * MB, "/b", 50 * MB), plan.after().get(1).bytesByDir());
        assertEquals(List.of(1), plan.moves().get(0).betweenDirs());
    }

    @Test
    void shouldTakeFromAllDirectoriesAndLeadersAlike() {
        cluster.brokers("a", "a", "a").dirs(1, dir("/a", -1, 0), dir("/b", -1, 0));
        for (int i = 0; i < 12; i++) {
            String dir = i < 6 ? "/a" : "/b";
            cluster.add(
                    i % 2 == 0 ? List.of(1, 2) : List.of(2, 1),
                    i % 2 == 0 ? List.of(dir, "/a") : List.of("/a", dir),
                    5 * MB,
                    0,
                    true);
        }

        BalancePlan plan = cluster.plan();

        assertEquals(40 * MB, copied(plan));
        plan.after().values().forEach(load -> assertEquals(4, load.leaders(), 1));
    }

    @Test
    void shouldRelieveAFullVolumeAndNotFillItAgain() {
        cluster.brokers("a", "a")
                .dirs(1, dir("/a", 200 * MB, 70 * MB))
                .dirs(2, dir("/a", 200 * MB, 0))
                .add(100, MB, 0, 1)
                .add(100, MB, 0, 2);

        BalancePlan plan = cluster.plan();

        assertEquals(List.of(80L, 120L), megabytes(plan));
        assertEquals(
                "the volume of /a on broker 1 is 85 % full", plan.moves().get(0).reason());
    }

    @Test
    void shouldLevelByTheShareOfCapacity() {
        cluster.brokers("a", "a")
                .dirs(1, dir("/a", 1_000 * MB, 0))
                .dirs(2, dir("/a", 1_000 * MB, 0), dir("/b", 3_000 * MB, 0))
                .add(1_000, MB, 0, 2);

        BalancePlan plan = cluster.plan();

        assertEquals(200, (double) plan.after().get(1).bytes() / MB, 10);
        assertEquals(600, (double) plan.after().get(2).bytesByDir().get("/b") / MB, 30);
    }

    @Test
    void shouldKeepTheSharesWhileALargeBrokerIsAway() {
        cluster.brokers("a", "a", "a", "a")
                .dirs(1, dir("/a", 250_000 * MB, 0))
                .dirs(2, dir("/a", 250_000 * MB, 0))
                .add(23, MB, 0, 1)
                .add(27, MB, 0, 2)
                .add(100, MB, 0, 3)
                .add(100, MB, 0, 4);

        assertEquals(List.of(), cluster.state(4, false, true, false).plan().moves());
    }

    @Test
    void shouldMoveNothingAmongEqualBrokersForAGuessAboutSharedVolumes() {
        cluster.brokers("a", "a")
                .dirs(1, dir("/a", 1_000 * MB, 0), dir("/b", 1_000 * MB, 0))
                .dirs(2, new LogDir("/a", 1_000 * MB, 0, "guess"), new LogDir("/b", 1_000 * MB, 0, "guess"));
        for (int i = 0; i < 40; i++) {
            cluster.add(List.of(1 + i % 2), List.of(i < 20 ? "/a" : "/b"), MB, 0, true);
        }

        assertEquals(List.of(), cluster.plan().moves());
    }

    @Test
    void shouldNotRefillARelievedVolumeWhenRetentionHasMadeRoom() {
        cluster.brokers("a", "a")
                .dirs(1, dir("/a", 200 * MB, 100 * MB))
                .dirs(2, dir("/a", 200 * MB, 0))
                .add(35, MB, 0, 1)
                .add(80, MB, 0, 2);

        assertEquals(List.of(), cluster.plan().moves());
    }

    @Test
    void shouldBalanceBrokersThatShareANearlyFullVolume() {
        LogDir shared = dir("/a", 100_000 * MB, 85_000 * MB);
        cluster.brokers("a", "a").dirs(1, shared).dirs(2, shared).add(10, 10 * MB, 0, 1);

        assertEquals(List.of(50L, 50L), megabytes(cluster.plan()));
    }

    @Test
    void shouldCountTheRoomOfASharedVolumeOnce() {
        LogDir a = new LogDir("/a", 100 * MB, 0, "shared");
        LogDir b = new LogDir("/b", 100 * MB, 0, "shared");
        cluster.brokers("a", "a").drain(1).add(4, 30 * MB, 0, 1);

        assertTrue(whyNot(cluster.dirs(2, a, b)).orElseThrow().contains("count as one volume"));
        assertTrue(whyNot(cluster.brokers("a").dirs(2, a).dirs(3, a)).isPresent());
        assertEquals(Optional.empty(), whyNot(cluster.dirs(3, dir("/a", 100 * MB, 0))));
    }

    @Test
    void shouldGoOnWithoutARestartingBroker() {
        cluster.brokers("a", "a", "a")
                .state(2, true, true, false)
                .add(90, MB, 0, 1)
                .add(60, MB, 0, 2);

        assertEquals(List.of(50L, 60L, 40L), megabytes(cluster.plan()));
    }

    @Test
    void shouldDrainABrokerThatIsDown() {
        cluster.brokers("a", "b", "a", "c").state(2, false, false, true).add(1, MB, 0, 1, 2);

        assertEquals(List.of(1, 4), cluster.plan().moves().get(0).to());
    }

    @Test
    void shouldWaitForARestartRatherThanLoseTheRackOfABrokerThatIsDown() {
        cluster.brokers("a", "b", "a", "b").state(2, false, false, true).add(1, MB, 0, 1, 2);

        assertEquals(List.of(), cluster.state(4, true, true, false).plan().moves());
        assertEquals(List.of(), cluster.state(4, false, true, false).plan().moves());
        assertEquals(
                List.of(1, 3),
                cluster.state(4, false, false, false).plan().moves().get(0).to());
    }

    @Test
    void shouldKeepTheRackOfADrainedBrokerThatDoesNotAnswer() {
        cluster.brokers("a", "b", "a")
                .add(1, MB, 0, 1, 2)
                .put(new Snapshot.Broker(2, "b", false, true, true, List.of()));

        assertEquals(List.of(), cluster.plan().moves());
    }

    /** Such a move never starts, so it would be planned again and again, and the task would never end. */
    @Test
    void shouldPlanNoMoveThatKeepsAReplicaOnAFailedDiskOfADrainedBroker() {
        cluster.brokers("a", "b", "a").drain(2);
        for (int i = 0; i < 10; i++) {
            cluster.add(List.of(1, 2), List.of("/a", ""), 10 * MB, 0, true);
        }

        assertEquals(List.of(), cluster.plan().moves());
        assertEquals(10, cluster.brokers("b").plan().moves().size());
    }

    @Test
    void shouldOnlyDrainIfAskedTo() {
        cluster.brokers("a", "a", "a").drain(3).add(10, 10 * MB, 0, 1).add(2, MB, 0, 3);

        BalancePlan plan = Planner.plan(cluster.snapshot(), new Planner.Options(Set.of(Goal.DRAIN), MB, false));

        assertEquals(List.of(100L, 2L, 0L), megabytes(plan));
    }

    @Test
    void shouldSayWhyABrokerCannotBeDrained() {
        assertEquals(
                Optional.of("No broker would be left."),
                whyNot(new TestCluster().brokers("a").drain(1)));
        assertEquals(
                Optional.of("t0-0 cannot leave broker 2: it has 2 replicas, and 1 of the brokers can take one."),
                whyNot(new TestCluster().brokers("a", "a").drain(2).add(1, MB, 0, 1, 2)));
        cluster.brokers("a", "b", "a").drain(2).add(1, MB, 0, 1, 2);
        assertTrue(whyNot(cluster).orElseThrow().contains("it would be in fewer racks"));
        cluster.brokers("b").dirs(4, dir("/a", 100 * MB, 95 * MB));
        assertTrue(whyNot(cluster).orElseThrow().contains("no volume that it may go to has room"));
        cluster.brokers("b").state(5, true, true, false);
        assertEquals(Optional.empty(), whyNot(cluster));
    }

    @Test
    void shouldRefuseADrainThatLeavesTooFewBrokersAlsoWhileOneIsDown() {
        cluster.brokers("a", "a", "a")
                .add(1, MB, 0, 1, 2, 3)
                .state(1, false, false, false)
                .drain(3);
        assertTrue(whyNot(cluster).orElseThrow().contains("it has 3 replicas"));

        assertEquals(Optional.empty(), whyNot(cluster.brokers("a")), "it only has to wait for broker 1");
    }

    @Test
    void shouldMoveNoEncryptedReplicaToABrokerThatCannotEncrypt() {
        // Given
        cluster.brokers("a", "a", "b").add(1, MB, 0, 1, 2);
        cluster.barred = Set.of(3);
        cluster.add(10, 10 * MB, 0, 1, 2);

        // When
        List<Move> moves = cluster.plan().moves();

        // Then
        assertEquals(
                List.of("t0-0"),
                moves.stream().map(move -> move.partition().toString()).toList());
        assertEquals(
                Optional.of(
                        "t1-1 cannot leave broker 2: broker 3 lacks the encryption or the tiered storage that it needs."),
                whyNot(cluster.drain(2)));
    }

    private static Optional<String> whyNot(TestCluster cluster) {
        return Planner.whyUndrainable(cluster.snapshot(), Object::toString);
    }

    private static long copied(BalancePlan plan) {
        return plan.moves().stream().mapToLong(Move::bytes).sum();
    }

    private static List<Long> megabytes(BalancePlan plan) {
        return plan.after().values().stream().map(load -> load.bytes() / MB).toList();
    }
}
