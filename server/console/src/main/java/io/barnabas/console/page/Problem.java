package io.barnabas.console.page;

import io.barnabas.diagnosis.ProblemKind;
import io.barnabas.diagnosis.ReportedProblem;
import java.util.List;
import java.util.function.Predicate;

/**
 * A problem of the cluster.
 *
 * @param isSevere whether clients cannot work because of it
 * @param title what is wrong, in a few words
 * @param explanation what it means, and what to do
 * @param command does it, or shows more; can be empty
 * @param effects the problems that this one causes
 * @param isBrokenLinks whether it is the report of {@link ProblemKind#BROKEN_LINKS}
 */
public record Problem(
        boolean isSevere,
        String title,
        String explanation,
        String command,
        List<Problem> effects,
        boolean isBrokenLinks) {
    public Problem(boolean isSevere, String title, String explanation, String command, List<Problem> effects) {
        this(isSevere, title, explanation, command, effects, false);
    }

    public Problem(boolean isSevere, String title, String explanation, String command) {
        this(isSevere, title, explanation, command, List.of());
    }

    /**
     * Converts a problem that brokers have reported.
     *
     * @param isVisible whether the user may see a topic
     */
    public static Problem of(ReportedProblem problem, Commands commands, Predicate<String> isVisible) {
        String connection = commands.server() + (commands.isSecured() ? " --command-config client.properties" : "");
        boolean isBrokenLinks = problem.is(ProblemKind.BROKEN_LINKS);
        return new Problem(
                problem.isOutage() || isBrokenLinks,
                problem.title(),
                String.join(" ", problem.lines(isVisible)),
                String.join("\n", problem.commands(connection)),
                List.of(),
                isBrokenLinks);
    }
}
