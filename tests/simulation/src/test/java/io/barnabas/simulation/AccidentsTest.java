package io.barnabas.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.simulation.broker.Hooks;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the seeds that end with an accident. -Dsimulation.seeds sets 10 times the number of runs. */
@Tag("slow")
class AccidentsTest {
    private static final long SEEDS = Long.getLong("simulation.seeds", 200) / 10;
    private static final long BASIC_SEEDS = Accidents.Kind.values().length;
    private static final long MAX_SEEDS = BASIC_SEEDS + 80;

    /** Unclean elections and power cuts of all brokers forgive far more than the ordinary faults. */
    private static final int MAX_FORGIVEN_PERCENT = 30;

    private static final long FIRST = Scenario.FIRST_ACCIDENT_SEED;
    private static final long PER_THOUSAND = Scenario.FIRST_PROTECTION_SEED - FIRST;
    private static final List<String> KINDS =
            Arrays.stream(Accidents.Kind.values()).map(Enum::name).toList();
    private static final List<String> CASES = List.of(
            "leaders after a power cut with a replica missing",
            "acks=1 batches above the high watermark at a clean stop",
            "empty ZooKeepers",
            "old ZooKeepers",
            "restores from before a reassignment",
            "stray folders",
            "runs with a minimum of three",
            "unclean elections",
            "logs that retention has shortened");

    @Test
    void shouldKeepItsRulesInEachAccident() {
        // When
        Runs runs = new Runs();
        for (long run = 0; run < BASIC_SEEDS; run++) {
            runs.play(FIRST + run);
        }

        // Then
        assertTrue(has(runs, KINDS), () -> runs.cases(Outcome::accidents).toString());
        runs.assertForgivenAtMost(MAX_FORGIVEN_PERCENT);
    }

    @Test
    @Tag("thorough")
    void shouldKeepItsRulesInAllCasesThatMatter() {
        // When. Any change of the product gives the seeds other runs, so further ones follow while a case is missing.
        Runs runs = new Runs();
        for (long run = BASIC_SEEDS; run < SEEDS || run < MAX_SEEDS && !has(runs, CASES); run++) {
            runs.play(run / PER_THOUSAND * 1_000 + FIRST + run % PER_THOUSAND);
        }

        // Then
        assertTrue(has(runs, CASES), () -> runs.cases(Outcome::accidents).toString());
        runs.assertForgivenAtMost(MAX_FORGIVEN_PERCENT);
    }

    private static boolean has(Runs runs, List<String> cases) {
        return runs.cases(Outcome::accidents).keySet().containsAll(cases);
    }

    @Test
    @Tag("thorough")
    void shouldHaveTheSameTraceForTheSameSeed() {
        for (long seed = FIRST; seed < FIRST + BASIC_SEEDS; seed++) {
            assertEquals(new Scenario(seed, Hooks.NONE, false).play(), new Scenario(seed, Hooks.NONE, false).play());
        }
    }
}
