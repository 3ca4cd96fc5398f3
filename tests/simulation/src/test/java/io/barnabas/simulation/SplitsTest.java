package io.barnabas.simulation;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.simulation.Split.Direction;
import io.barnabas.simulation.Split.Reaction;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plays each {@link Split} with and without failure detection. Without it, the brokers follow Apache Kafka's rules. So whatever the brokers
 * do about an unreachable peer must lose no record, and leave no partition down, that these rules keep.
 */
class SplitsTest {
    /** The default has no common divisor with the number of directions, reactions or winners, so the sample has each of them. */
    private static final int EVERY = Integer.getInteger("splits.every", 11);

    static Stream<Split> splits() {
        List<Split> all = Split.all();
        return IntStream.range(0, all.size()).filter(i -> i % EVERY == 0).mapToObj(all::get);
    }

    @Test
    @Tag("slow")
    void shouldLoseOnlyWhatTheyAloneHadWhenTwoCutOffBrokersOfFiveAreReplaced() {
        Split split = new Split(5, List.of(0, 1), List.of(2, 3, 4), 2, Direction.BOTH, Reaction.REPLACE_SMALL, false);

        SplitRun.Result result = new SplitRun(split, true).play();

        assertEquals(Set.of(), result.down());
        assertEquals(
                Set.of(
                        "busy [0, 1] min ISR 1",
                        "busy [0, 1] min ISR 2",
                        "quiet [0, 1] min ISR 1",
                        "quiet [0, 1] min ISR 2"),
                result.lost());
    }

    @Test
    @Tag("slow")
    void shouldLoseNothingWhenTheHealthyBrokersRestartAndTheIsolatedOneIsReplaced() {
        Split split = new Split(3, List.of(0), List.of(1, 2), 1, Direction.BOTH, Reaction.RESTART_LARGE, false);

        assertEquals(Set.of(), new SplitRun(split, true).play().lost());
    }

    @ParameterizedTest
    @MethodSource("splits")
    @Tag("thorough")
    void shouldKeepWhatApachesRulesKeep(Split split) {
        SplitRun.Result detecting = new SplitRun(split, true).play();
        SplitRun.Result plain = new SplitRun(split, false).play();

        assertAll(
                () -> assertEquals(Set.of(), without(detecting.lost(), plain.lost()), "lost records"),
                () -> assertEquals(Set.of(), without(detecting.down(), plain.down()), "down"));
    }

    private static Set<String> without(Set<String> partitions, Set<String> excused) {
        Set<String> rest = new TreeSet<>(partitions);
        rest.removeAll(excused);
        return rest;
    }
}
