package io.barnabas.console.integration;

import java.io.IOException;

/** The REST API of another server. */
@FunctionalInterface
public interface JsonSource {
    /**
     * Reads a resource. Blocks for some seconds at most.
     *
     * @param path with the query, encoded
     * @return the parsed answer, as {@link io.barnabas.common.Json} describes it
     * @throws IOException if the server does not answer or refuses the request. The message is a sentence for the user
     */
    Object get(String path) throws IOException;

    /** Sends a POST without content. It blocks and fails as {@link #get} does. */
    default void post(String path) throws IOException {
        throw new IOException("This server can only be read.");
    }
}
