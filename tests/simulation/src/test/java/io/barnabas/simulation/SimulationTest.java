package io.barnabas.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.simulation.broker.Hooks;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Runs clusters under all kinds of faults. -Dsimulation.seeds sets the number of runs. */
class SimulationTest {
    private static final long SEEDS = Long.getLong("simulation.seeds", 200);
    private static final long OLD_PROTOCOL_SEEDS = SEEDS / 5;

    private static Outcome play(long seed) {
        return new Scenario(seed, Hooks.NONE, false).play();
    }

    @TestFactory
    Stream<DynamicTest> shouldKeepItsPromisesUnderFaults() {
        return LongStream.rangeClosed(1, SEEDS)
                .mapToObj(seed -> DynamicTest.dynamicTest("seed " + seed, () -> {
                    Outcome outcome = play(seed);
                    // The limit is more than twice the rate of the busiest run.
                    // Leaking watches cause thousands per second.
                    long storeRequestsPerSecond = 1_000 * outcome.storeRequests() / outcome.simulatedMs();
                    assertTrue(storeRequestsPerSecond < 200, outcome::toString);
                }));
    }

    /** As during an upgrade, when inter.broker.protocol.version is still an old one. */
    @TestFactory
    Stream<DynamicTest> shouldKeepItsPromisesWithOldProtocols() {
        return Stream.of("2.8", "3.4").flatMap(protocol -> LongStream.rangeClosed(1, OLD_PROTOCOL_SEEDS)
                .mapToObj(seed -> DynamicTest.dynamicTest("protocol " + protocol + ", seed " + seed, () -> {
                    Hooks hooks = new Hooks() {
                        @Override
                        public Map<String, String> settings() {
                            return Map.of("inter.broker.protocol.version", protocol);
                        }
                    };
                    assertTrue(new Scenario(seed, hooks, false).play().events() > 0);
                })));
    }

    @Test
    void shouldHaveTheSameTraceForTheSameSeed() {
        for (long seed = 1; seed <= 3; seed++) {
            assertEquals(play(seed), play(seed), "seed " + seed);
        }
    }

    @Test
    void shouldHaveAnotherTraceForAnotherSeed() {
        assertNotEquals(play(1).traceHash(), play(2).traceHash());
    }

    @Test
    void shouldWorkWhenNothingGoesWrong() {
        // When
        Outcome outcome = new Scenario(1, Hooks.NONE, true).play();

        // Then
        assertTrue(outcome.acknowledged() > 100, () -> "acknowledged: " + outcome);
        assertTrue(outcome.commits() > 10, () -> "commits: " + outcome);
        assertEquals(0, outcome.forgiven());
    }
}
