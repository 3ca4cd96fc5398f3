package io.barnabas.console.integration;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URLEncoder;
import java.util.Map;

/** The REST API of another server. */
@FunctionalInterface
public interface JsonSource {
    /**
     * Reads a resource. Blocks for some seconds at most.
     *
     * @param path the encoded path with its query
     * @return the parsed answer, as {@link io.barnabas.common.Json} describes it
     * @throws IOException if the server does not answer or refuses the request. The message is a sentence for the user
     */
    Object get(String path) throws IOException;

    /**
     * Sends a POST or PUT. It blocks, returns and fails as {@link #get} does.
     *
     * @param body null for none
     */
    default Object send(String method, String path, Map<String, ?> body) throws IOException {
        throw new IOException("This server can only be read.");
    }

    /** Encodes a name as one segment of a path. */
    static String segment(String name) {
        return URLEncoder.encode(name, UTF_8).replace("+", "%20");
    }

    /** The answer of a server that lacks the resource. */
    final class NotFoundException extends IOException {
        private static final long serialVersionUID = 1L;

        public NotFoundException(String message) {
            super(message);
        }
    }
}
