package io.barnabas.console.action;

import io.barnabas.console.access.User;
import io.barnabas.console.messages.MessagesPage.Link;
import io.barnabas.server.handler.Auditor.Subject;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A change to the cluster that has not happened yet.
 *
 * @param subject the operation and its resource, for the audit log
 * @param title what happens, also for the log: {@code Create topic orders}
 * @param warning what can be lost; null if nothing can
 * @param notes what the user should know, one sentence each
 * @param columns the titles of the columns of {@code rows}
 * @param rows what will be different afterwards
 * @param next the page that shows the result
 * @param change makes the change for a user. It checks permissions again, because they can have been revoked. It returns what did
 *     not work, one sentence each, or throws an {@link ActionException} if nothing has changed, or an
 *     {@link UnknownOutcomeException}.
 * @param report says how far the change has come, also after a failure
 */
record ActionPlan(
        Subject subject,
        String title,
        String warning,
        List<String> notes,
        List<String> columns,
        List<List<String>> rows,
        String next,
        Function<User, List<String>> change,
        Supplier<Report> report) {
    /**
     * The result of a change that can be made in part.
     *
     * @param notes what was done, also for the logs
     * @param links the previews of what is left to do
     */
    record Report(List<String> notes, List<Link> links) {
        static final Report NONE = new Report(List.of(), List.of());
    }

    /** A change without a report. */
    ActionPlan(
            Subject subject,
            String title,
            String warning,
            List<String> notes,
            List<String> columns,
            List<List<String>> rows,
            String next,
            Function<User, List<String>> change) {
        this(subject, title, warning, notes, columns, rows, next, change, () -> Report.NONE);
    }

    /** A change that destroys nothing. */
    ActionPlan(
            Subject subject,
            String title,
            List<String> notes,
            List<String> columns,
            List<List<String>> rows,
            String next,
            Function<User, List<String>> change) {
        this(subject, title, null, notes, columns, rows, next, change);
    }
}
