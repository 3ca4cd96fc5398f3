package io.barnabas.console.overview;

import io.barnabas.common.ShellWord;
import io.barnabas.console.page.Commands;
import io.barnabas.console.page.Format;
import io.barnabas.console.page.Graph;
import io.barnabas.console.page.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Finds consumer groups that fall behind more and more. */
final class GroupProblems {
    /** How long a lag must grow. Shorter peaks are normal. */
    static final int MINUTES = 5;

    private static final int SMALL_LAG = 1_000;
    private static final int MAX_GROUPS = 5;

    private GroupProblems() {}

    /**
     * @param lags the lags of the groups that the user may see, one value per minute
     * @param isShareGroup called only for groups with a problem
     */
    static List<Problem> find(Graph lags, Predicate<String> isShareGroup, Commands commands) {
        List<Problem> problems = new ArrayList<>();
        List<Graph.Point> points = lags.points();
        int first = points.size() - 1 - MINUTES;
        for (int group = 0; first >= 0 && group < lags.names().size() && problems.size() < MAX_GROUPS; group++) {
            float latest = points.get(points.size() - 1).values()[group];
            if (latest >= SMALL_LAG && grows(points.subList(first, points.size()), group)) {
                String name = lags.names().get(group);
                boolean share = isShareGroup.test(name);
                problems.add(new Problem(
                        false,
                        (share ? "Share" : "Consumer") + " group " + name + " falls behind",
                        "It has " + points.get(points.size() - 1).qualifier(group) + Format.count((long) latest)
                                + " messages to read, "
                                + Format.count(
                                        (long) (latest - points.get(first).values()[group])) + " more than "
                                + MINUTES
                                + " minutes ago. Its consumers have stopped, or they are too slow. If they run, start more"
                                + (share ? " of them." : " of them, up to the number of partitions.")
                                + " This command shows them:",
                        commands.of(
                                share ? "kafka-share-groups" : "kafka-consumer-groups",
                                "--describe " + (share ? "--members " : "") + "--group " + ShellWord.quote(name))));
            }
        }
        return problems;
    }

    private static boolean grows(List<Graph.Point> points, int group) {
        for (int i = 1; i < points.size(); i++) {
            // Unknown values are not larger.
            if (!(points.get(i).values()[group] > points.get(i - 1).values()[group])) {
                return false;
            }
        }
        return true;
    }
}
