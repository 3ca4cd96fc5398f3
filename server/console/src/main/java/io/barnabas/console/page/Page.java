package io.barnabas.console.page;

import io.barnabas.console.access.User;
import io.barnabas.http.Request;
import io.barnabas.http.Response;

/** Renders a page for a user. It runs on a thread of the console and may block for some seconds. */
@FunctionalInterface
public interface Page {
    /** Shows only what the user may see. */
    Response show(Request request, User user);
}
