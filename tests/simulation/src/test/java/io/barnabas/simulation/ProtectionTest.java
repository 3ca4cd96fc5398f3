package io.barnabas.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.message.EraseRecordsRequestData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.simulation.broker.Hooks;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs encryption and erasure under faults. -Dsimulation.seeds sets 20 times the number of runs. */
@Tag("slow")
class ProtectionTest {
    private static final long SEEDS = Long.getLong("simulation.seeds", 200) / 20;
    private static final long BASIC_SEEDS = 4;
    private static final long MAX_SEEDS = BASIC_SEEDS + 40;
    private static final int MAX_FORGIVEN_PERCENT = 10;
    private static final long FIRST = Scenario.FIRST_PROTECTION_SEED;
    private static final long PER_THOUSAND = Scenario.FIRST_BALANCER_SEED - FIRST;
    private static final List<String> CASES = List.of(
            "encrypted segments",
            "encrypted copies of segments",
            "encrypted moves between directories",
            "truncations of encrypted files",
            "power failures with encrypted files",
            "brokers that start without the master key",
            "rotations",
            "key files with older keys",
            "dropped older keys",
            "mistakes: WRONG_FILE",
            "mistakes: OLD_FILE",
            "mistakes: MADE_AGAIN",
            "mistakes: WRAP_ONLY",
            "removed marks",
            "done erasures",
            "erasures at a start",
            "runs that erase plain records",
            "runs that erase in transactions");

    private static Outcome play(long seed) {
        return new Scenario(seed, Hooks.NONE, false).play();
    }

    @Test
    void shouldKeepItsRulesWithEachSetOfClients() {
        // When
        Runs runs = new Runs();
        for (long run = 0; run < BASIC_SEEDS; run++) {
            runs.play(FIRST + run);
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
            runs.play(run / PER_THOUSAND * 1_000 + FIRST + run % PER_THOUSAND);
        }

        // Then
        assertTrue(hasAllCases(runs), () -> runs.cases(Outcome::protection).toString());
        runs.assertForgivenAtMost(MAX_FORGIVEN_PERCENT);
        runs.assertTombstonesDropped(seed -> true);
    }

    private static boolean hasAllCases(Runs runs) {
        return runs.cases(Outcome::protection).keySet().containsAll(CASES);
    }

    @Test
    void shouldHaveTheSameTraceForTheSameSeed() {
        assertEquals(play(FIRST + 1), play(FIRST + 1));
    }

    @Test
    void shouldNoticeAnErasureThatFindsNoKey() {
        Hooks hooks =
                Mutations.handler(ApiKeys.ERASE_RECORDS, request -> ((EraseRecordsRequestData) request).secret()[0]++);

        Mutations.expect("ErasureRules", hooks, FIRST + 1, 1);
    }
}
