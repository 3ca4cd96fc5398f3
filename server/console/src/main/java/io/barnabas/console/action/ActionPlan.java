package io.barnabas.console.action;

import io.barnabas.console.access.User;
import io.barnabas.server.handler.Auditor.Subject;
import java.util.List;
import java.util.function.Function;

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
 *     not work, one sentence each, or throws an {@link ActionException} if nothing has changed.
 */
record ActionPlan(
        Subject subject,
        String title,
        String warning,
        List<String> notes,
        List<String> columns,
        List<List<String>> rows,
        String next,
        Function<User, List<String>> change) {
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
