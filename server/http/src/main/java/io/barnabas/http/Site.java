package io.barnabas.http;

import java.util.function.Consumer;

/** Handles the requests of an HTTP server. */
@FunctionalInterface
public interface Site {
    /**
     * Handles a request on the server's only event loop, so it must not block.
     *
     * @param reply takes the response, once, on any thread
     */
    void handle(Request request, Consumer<Response> reply);

    /** The response to a request that the server itself refuses, because it is invalid or exceeds a limit. */
    default Response refusal(int status, String message) {
        return Response.text(status, message);
    }
}
