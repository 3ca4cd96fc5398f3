package io.barnabas.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.simulation.broker.Hooks;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongPredicate;

/** A series of runs, with the checks that show whether it has tested enough. */
final class Runs {
    /** A start, with the elections that the end of the former process has caused, needs 100 to 200 store requests. */
    private static final int STORE_REQUESTS_PER_START = 250;

    /** The busiest run needs less than a third of this. Leaking watches cause thousands. */
    private static final int STORE_REQUESTS_PER_SECOND = 100;

    /** One unlucky run can lose all its partitions. That must not fail a short series. */
    private static final int PARTITIONS_OF_ONE_RUN = 25;

    private final Map<Long, Outcome> outcomes = new TreeMap<>();

    Outcome play(long seed) {
        Outcome outcome = new Scenario(seed, Hooks.NONE, false).play();
        outcomes.put(seed, outcome);
        return outcome;
    }

    /** Starts have their own allowance, because a short run with many of them has a high average without any busy loop. */
    static void assertFewStoreRequests(Outcome outcome) {
        long limit = (long) STORE_REQUESTS_PER_START * outcome.starts()
                + STORE_REQUESTS_PER_SECOND * outcome.simulatedMs() / 1_000;
        assertTrue(outcome.storeRequests() < limit, () -> "more than " + limit + " store requests in " + outcome);
    }

    /** The rules do not check a forgiven partition, so they would pass if all were forgiven. */
    void assertForgivenAtMost(int percent) {
        int forgiven = outcomes.values().stream().mapToInt(Outcome::forgiven).sum();
        int partitions =
                outcomes.values().stream().mapToInt(Outcome::partitions).sum();
        assertTrue(
                forgiven <= partitions * percent / 100 + PARTITIONS_OF_ONE_RUN,
                forgiven + " of " + partitions + " partitions are forgiven");
    }

    void assertTombstonesDropped(LongPredicate seeds) {
        assertTrue(
                outcomes.keySet().stream()
                        .anyMatch(seed -> seeds.test(seed) && outcomes.get(seed).droppedTombstones() > 0),
                "no tombstone was dropped");
    }

    /** Adds up how often each case has occurred. */
    Map<String, Integer> cases(Function<Outcome, Map<String, Integer>> counts) {
        Map<String, Integer> cases = new TreeMap<>();
        for (Outcome outcome : outcomes.values()) {
            counts.apply(outcome).forEach((name, count) -> cases.merge(name, count, Integer::sum));
        }
        return cases;
    }
}
