package io.barnabas.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.barnabas.simulation.broker.Hooks;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs clusters under all kinds of faults. -Dsimulation.seeds sets the number of runs. */
class SimulationTest {
    private static final long SEEDS = Long.getLong("simulation.seeds", 200);
    private static final long OLD_PROTOCOL_SEEDS = SEEDS / 5;

    /** The first stage has each of the four sets of clients three times, and clusters of three, four and five brokers. */
    private static final long BASIC_SEEDS = 14;

    /** One without transactions, and one with them. */
    private static final long BASIC_OLD_PROTOCOL_SEEDS = 2;

    /** Twice the usual share. */
    private static final int MAX_FORGIVEN_PERCENT = 3;

    /** Nearly every seed with transaction version 2 has these. */
    private static final List<String> COMMON_CASES = List.of(
            "commits of V1",
            "commits of V2",
            "aborts of V2",
            "late PRODUCE",
            "late ADD_PARTITIONS_TO_TXN",
            "late END_TXN",
            "late WRITE_TXN_MARKERS");

    private static final List<String> RARE_CASES = List.of(
            "switches to V1",
            "switches to V2",
            "time-outs",
            "empty aborts",
            "overflows",
            "late INIT_PRODUCER_ID",
            "late TXN_OFFSET_COMMIT");

    private static Outcome play(long seed) {
        return new Scenario(seed, Hooks.NONE, false).play();
    }

    @TestFactory
    Stream<DynamicTest> shouldKeepItsPromisesUnderFaults() {
        return underFaults(1, BASIC_SEEDS, COMMON_CASES);
    }

    @TestFactory
    @Tag("thorough")
    Stream<DynamicTest> shouldKeepItsPromisesUnderFaultsWithMoreSeeds() {
        return underFaults(BASIC_SEEDS + 1, SEEDS, RARE_CASES);
    }

    private static Stream<DynamicTest> underFaults(long first, long last, List<String> transactionCases) {
        Runs runs = new Runs();
        Stream<DynamicTest> seeds = LongStream.rangeClosed(first, last)
                .mapToObj(seed -> dynamicTest("seed " + seed, () -> Runs.assertFewStoreRequests(runs.play(seed))));
        return Stream.concat(seeds, Stream.of(dynamicTest("all seeds together", () -> {
            runs.assertForgivenAtMost(MAX_FORGIVEN_PERCENT);
            // These seeds have consumers of KIP-848.
            runs.assertTombstonesDropped(seed -> seed % 4 == 3);
            Map<String, Integer> cases = runs.cases(Outcome::transactionCases);
            assertTrue(cases.keySet().containsAll(transactionCases), cases::toString);
        })));
    }

    /** As during an upgrade, when inter.broker.protocol.version is still an old one. */
    @TestFactory
    @Tag("slow")
    Stream<DynamicTest> shouldKeepItsPromisesWithOldProtocols() {
        return withOldProtocols(1, BASIC_OLD_PROTOCOL_SEEDS);
    }

    @TestFactory
    @Tag("thorough")
    Stream<DynamicTest> shouldKeepItsPromisesWithOldProtocolsAndMoreSeeds() {
        return withOldProtocols(BASIC_OLD_PROTOCOL_SEEDS + 1, OLD_PROTOCOL_SEEDS);
    }

    private static Stream<DynamicTest> withOldProtocols(long first, long last) {
        return Stream.of("2.8", "3.4").flatMap(protocol -> LongStream.rangeClosed(first, last)
                .mapToObj(seed -> dynamicTest("protocol " + protocol + ", seed " + seed, () -> {
                    Hooks hooks = new Hooks() {
                        @Override
                        public Map<String, String> settings() {
                            return Map.of("inter.broker.protocol.version", protocol);
                        }
                    };
                    assertTrue(new Scenario(seed, hooks, false).play().events() > 0);
                })));
    }

    /** Followers are then woken by the high watermark, and by a backlog below their minimum of bytes. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    @Tag("thorough")
    void shouldKeepItsPromisesWithTunedFollowers(long seed) {
        Hooks hooks = new Simulate.Settings(Map.of(
                "replica.selector.class", "org.apache.kafka.common.replica.RackAwareReplicaSelector",
                "replica.fetch.min.bytes", "2000",
                "replica.fetch.max.bytes", "1000",
                "replica.fetch.wait.max.ms", "20"));
        assertTrue(new Scenario(seed, hooks, false).play().events() > 0);
    }

    @Test
    @Tag("slow")
    void shouldHaveTheSameTraceForTheSameSeed() {
        for (long seed : new long[] {1, 2, 3, 14}) {
            assertEquals(play(seed), play(seed), "seed " + seed);
        }
    }

    @Test
    @Tag("slow")
    void shouldHaveAnotherTraceForAnotherSeed() {
        assertNotEquals(play(1).traceHash(), play(2).traceHash());
    }

    @Test
    @Tag("slow")
    void shouldWorkWhenNothingGoesWrong() {
        // When
        Outcome outcome = new Scenario(1, Hooks.NONE, true).play();

        // Then
        assertTrue(outcome.acknowledged() > 100, () -> "acknowledged: " + outcome);
        assertTrue(outcome.commits() > 10, () -> "commits: " + outcome);
        assertEquals(0, outcome.forgiven());
    }
}
