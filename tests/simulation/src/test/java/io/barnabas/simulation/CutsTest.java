package io.barnabas.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.barnabas.simulation.broker.Hooks;
import io.barnabas.simulation.broker.SimBroker;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Runs clusters with lasting cuts between their brokers. */
class CutsTest {
    /** An isolated controller, without transactions. The next four seeds have the other common cuts. */
    private static final long BASIC_SEED = 253;

    /** An isolated broker of three is restarted and replaced, with min.insync.replicas=1. */
    private static final long REPLACEMENT_SEED = 233;

    private static final long LAST_SLOW_SEED = BASIC_SEED + 4;
    private static final int MAX_FORGIVEN_PERCENT = 3;

    @Test
    void shouldLoseNothingWhileTheControllerIsIsolated() {
        assertEquals(Cuts.Kind.ISOLATED_CONTROLLER, Cuts.Kind.of(BASIC_SEED));
        Runs.assertFewStoreRequests(new Runs().play(BASIC_SEED));
    }

    @TestFactory
    @Tag("slow")
    Stream<DynamicTest> shouldLoseNothingDuringCommonCuts() {
        return play(LongStream.concat(
                LongStream.of(REPLACEMENT_SEED), LongStream.rangeClosed(BASIC_SEED + 1, LAST_SLOW_SEED)));
    }

    @TestFactory
    @Tag("thorough")
    Stream<DynamicTest> shouldKeepItsPromisesDuringAllCuts() {
        return play(LongStream.range(Cuts.FIRST_SEED, Scenario.FIRST_TIER_SEED)
                .filter(seed -> seed != REPLACEMENT_SEED && (seed < BASIC_SEED || seed > LAST_SLOW_SEED)));
    }

    private static Stream<DynamicTest> play(LongStream seeds) {
        Runs runs = new Runs();
        return Stream.concat(
                seeds.mapToObj(seed -> dynamicTest(
                        "seed " + seed + ", " + Cuts.Kind.of(seed),
                        () -> Runs.assertFewStoreRequests(runs.play(seed)))),
                Stream.of(dynamicTest("all seeds together", () -> runs.assertForgivenAtMost(MAX_FORGIVEN_PERCENT))));
    }

    @Test
    @Tag("slow")
    void shouldWriteNothingToZooKeeperWhileIdle() {
        // Given
        SimulatedCluster cluster = new SimulatedCluster(1, 5, Map.of(), Hooks.NONE);
        cluster.brokers().forEach(SimBroker::start);
        cluster.run(5_000);
        assertTrue(cluster.brokers().stream().allMatch(SimBroker::isServing));
        List<String> written = new ArrayList<>();
        cluster.zooKeeper().server().observe(writes -> writes.forEach(write -> written.add(write.path())));

        // When: the listeners close idle connections now and then
        for (SimBroker broker : cluster.brokers()) {
            cluster.network().resetIdleConnections(broker.id());
            cluster.run(20_000);
        }

        // Then
        assertEquals(List.of(), written);
    }
}
