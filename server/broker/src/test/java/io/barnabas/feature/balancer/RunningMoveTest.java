package io.barnabas.feature.balancer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.feature.balancer.RunningMove.Phase;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.metadata.PartitionRegistration;
import io.barnabas.metadata.ReplicaAssignment;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class RunningMoveTest {
    private static final ReplicaAssignment BEFORE = ReplicaAssignment.of(List.of(1, 2));
    private static final ReplicaAssignment DURING = BEFORE.reassignTo(List.of(3, 2));
    private static final ReplicaAssignment AFTER = ReplicaAssignment.of(List.of(3, 2));

    private final RunningMove run = new RunningMove(Moves.move(0, 100, List.of(1, 2), List.of(3, 2)), 0);

    private Phase follow(ReplicaAssignment assignment, int leader, long nowMs) {
        PartitionImage partition = Moves.partition(assignment, leader);
        return run.follow(partition, partition, Map.of(), id -> false, nowMs);
    }

    private void copy(long sourceBytes, long copiedBytes, long nowMs) {
        run.follow(
                Moves.partition(DURING, 1), null, Map.of(1, log(sourceBytes), 3, log(copiedBytes)), id -> false, nowMs);
    }

    private LogDirs log(long bytes) {
        return new LogDirs(new TreeMap<>(), Map.of(run.move.partition(), new LogDirs.Log("/a", bytes)), Map.of());
    }

    @Test
    void shouldEndWhenTheNewLeaderLeadsAndTheMetadataKnowsIt() {
        assertEquals(Phase.REQUESTED, follow(BEFORE, 1, 0));
        assertEquals(Phase.COPYING, follow(DURING, 1, 1_000));
        assertEquals(Phase.SETTLING, follow(AFTER, 2, 2_000));
        assertEquals(
                Phase.SETTLING,
                run.follow(Moves.partition(AFTER, 3), Moves.partition(DURING, 1), Map.of(), id -> false, 3_000));
        assertEquals(Phase.COMPLETED, follow(AFTER, 3, 4_000));
    }

    @Test
    void shouldTellALostRequestFromACancellation() {
        assertEquals(Phase.LOST, follow(BEFORE, 1, 11_000));
        run.onAccepted();
        assertEquals(Phase.UNDONE, follow(BEFORE, 1, 11_000));
    }

    @Test
    void shouldLetGoWhenAnOperatorReplacesIt() {
        assertEquals(Phase.UNDONE, follow(DURING.reassignTo(List.of(4, 2)), 1, 0));
    }

    @Test
    void shouldCountTheGrowthOfASourceThatIsCompacted() {
        copy(100_000, 0, 0);
        copy(160_000, 0, 1_000);
        copy(1_000, 0, 2_000);
        copy(61_000, 0, 3_000);

        assertEquals(60_000, run.writeRate());
    }

    @Test
    void shouldWaitForARunningDrainedBrokerRatherThanLoseItsRack() {
        Function<List<Integer>, List<Optional<String>>> racks =
                ids -> ids.stream().map(id -> Optional.of(id == 2 ? "b" : "a")).toList();

        assertEquals(Optional.empty(), run.withoutDrained(during(1, 3), Set.of(2), racks));
    }

    @Test
    void shouldKeepTheLeavingReplicaInsteadOfADrainedOneThatItWaitsFor() {
        assertEquals(Optional.of(List.of(3, 1)), run.withoutDrained(during(1, 3), Set.of(2), ids -> List.of()));

        assertEquals(
                Optional.empty(), run.withoutDrained(during(1, 3), Set.of(), ids -> List.of()), "broker 2 may return");
        assertEquals(
                Optional.empty(), run.withoutDrained(during(1, 2), Set.of(2), ids -> List.of()), "it still copies");
        assertEquals(Optional.empty(), run.withoutDrained(during(1), Set.of(2), ids -> List.of()), "it still copies");
        assertEquals(
                Optional.empty(), run.withoutDrained(during(3), Set.of(1, 2), ids -> List.of()), "too few are in sync");
        assertEquals(
                Optional.empty(), run.withoutDrained(during(1), Set.of(2, 3), ids -> List.of()), "too few are in sync");
    }

    @Test
    void shouldKnowThatItWouldWaitForAReplicaThatStaysOutOfSync() {
        assertFalse(run.move.keepsOnly(List.of(1)));
        assertTrue(run.move.keepsOnly(List.of(2)), "broker 1 leaves, and broker 3 is new");
    }

    private static PartitionImage during(Integer... isr) {
        return new PartitionImage(0, DURING)
                .withRegistration(new PartitionRegistration(new LeaderAndIsr(isr[0], List.of(isr)), 1), 1);
    }

    @Test
    void shouldStallIfTheCopyGrowsNoFasterThanItsSource() {
        copy(100, 10, 1_000);
        copy(150, 60, 5_000);
        assertEquals(4_000, run.stalledMs(5_000));

        copy(150, 70, 6_000);
        assertEquals(0, run.stalledMs(6_000));
    }
}
