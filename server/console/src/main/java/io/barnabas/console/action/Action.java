package io.barnabas.console.action;

import io.barnabas.console.access.User;
import io.barnabas.http.Request;

/** Plans a change to the cluster. It may block for some seconds. */
@FunctionalInterface
interface Action {
    /**
     * Finds out what would change, and changes nothing.
     *
     * @throws ActionException if the user may not do it, or it is not possible
     */
    ActionPlan plan(Request request, User user);
}
