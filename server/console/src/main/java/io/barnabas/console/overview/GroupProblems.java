package io.barnabas.console.overview;

import io.barnabas.common.ShellWord;
import io.barnabas.console.history.LagGrowth;
import io.barnabas.console.page.Commands;
import io.barnabas.console.page.Format;
import io.barnabas.console.page.Problem;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Finds consumer groups that fall behind more and more. */
final class GroupProblems {
    /** How long a lag must grow. Shorter peaks are normal. */
    private static final long MIN_GROWTH_MS = TimeUnit.MINUTES.toMillis(5);

    private static final int SMALL_LAG = 1_000;
    private static final int MAX_GROUPS = 5;

    private GroupProblems() {}

    /**
     * Returns a problem for each of the groups that lag most, and one that counts the others.
     *
     * @param isVisible whether the user may see a group
     * @param isShareGroup called only for groups with a problem of their own
     */
    static List<Problem> find(
            List<LagGrowth> growing, Predicate<String> isVisible, Predicate<String> isShareGroup, Commands commands) {
        List<LagGrowth> behind = growing.stream()
                .filter(each -> each.durationMs() >= MIN_GROWTH_MS
                        && each.lag().value() >= SMALL_LAG
                        && isVisible.test(each.group()))
                .sorted(Comparator.comparing((LagGrowth each) -> -each.lag().value())
                        .thenComparing(LagGrowth::group))
                .toList();
        List<Problem> problems = new ArrayList<>();
        behind.stream()
                .limit(MAX_GROUPS)
                .forEach(each -> problems.add(problem(each, isShareGroup.test(each.group()), commands)));
        int others = behind.size() - MAX_GROUPS;
        if (others > 0) {
            problems.add(new Problem(
                    false,
                    Format.count(others, "more group") + " with a growing lag",
                    "The page Consumer groups shows the lag of "
                            + Format.some(behind.stream().skip(MAX_GROUPS).map(LagGrowth::group), others) + ".",
                    ""));
        }
        return problems;
    }

    private static Problem problem(LagGrowth growth, boolean share, Commands commands) {
        return new Problem(
                false,
                (share ? "Share" : "Consumer") + " group " + growth.group() + " falls behind",
                "It has " + growth.lag().text() + " messages to read, "
                        + Format.count(growth.lag().value() - growth.from()) + " more than "
                        + Format.duration(growth.durationMs())
                        + " ago. Its consumers have stopped, or they are too slow. If they run, start more"
                        + (share ? " of them." : " of them, up to the number of partitions.")
                        + " This command shows them:",
                commands.of(
                        share ? "kafka-share-groups" : "kafka-consumer-groups",
                        "--describe " + (share ? "--members " : "") + "--group " + ShellWord.quote(growth.group())));
    }
}
