package io.barnabas.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.simulation.broker.Hooks;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the seeds with tiered storage. -Dsimulation.seeds sets 10 times the number of runs. */
@Tag("slow")
class TierTest {
    private static final long SEEDS = Long.getLong("simulation.seeds", 200) / 10;

    /** One with transactions, and one without. */
    private static final long BASIC_SEEDS = 2;

    private static final long MAX_SEEDS = BASIC_SEEDS + 80;

    /** Replaced disks and unclean elections forgive more than the ordinary faults. */
    private static final int MAX_FORGIVEN_PERCENT = 15;

    private static final long FIRST = Scenario.FIRST_TIER_SEED;
    private static final long PER_THOUSAND = Scenario.FIRST_ACCIDENT_SEED - FIRST;

    private static final List<String> BASICS = List.of("COPY_FINISHED", "local deletions", "DELETE_FINISHED");

    private static final List<String> CASES = List.of(
            "followers that start from the tier",
            "searches that end in the tier",
            "log starts by request",
            "log starts by size",
            "log starts by time",
            "switches off",
            "switches on again",
            "late copies of former leaders",
            "late copies of killed brokers",
            "faults: BROKEN_OFF",
            "faults: HANGING",
            "faults: LOST_RESPONSE");

    @Test
    void shouldKeepItsRulesUnderFaults() {
        // When
        Runs runs = new Runs();
        for (long run = 0; run < BASIC_SEEDS; run++) {
            runs.play(FIRST + run);
        }

        // Then
        assertTrue(has(runs, BASICS), () -> runs.cases(Outcome::tier).toString());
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
        assertTrue(has(runs, CASES), () -> runs.cases(Outcome::tier).toString());
        runs.assertForgivenAtMost(MAX_FORGIVEN_PERCENT);
    }

    private static boolean has(Runs runs, List<String> cases) {
        return runs.cases(Outcome::tier).keySet().containsAll(cases);
    }

    @Test
    @Tag("thorough")
    void shouldHaveTheSameTraceForTheSameSeed() {
        for (long seed = FIRST; seed < FIRST + BASIC_SEEDS; seed++) {
            assertEquals(new Scenario(seed, Hooks.NONE, false).play(), new Scenario(seed, Hooks.NONE, false).play());
        }
    }
}
