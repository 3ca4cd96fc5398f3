package io.barnabas.console.integration;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.console.access.User;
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

    /** Why a request to the schema registry has failed. Its address is only for users with Describe on the cluster. */
    static String reason(IOException failure, User user) {
        return failure instanceof RefusedException || user.mayDescribeCluster()
                ? failure.getMessage()
                : "The schema registry does not answer, or has failed.";
    }

    /** The answer of a server that rejects a request with a status of 400 to 499, and so has changed nothing. */
    class RefusedException extends IOException {
        private static final long serialVersionUID = 1L;

        public RefusedException(String message) {
            super(message);
        }
    }

    /** The answer of a server that lacks the resource. */
    final class NotFoundException extends RefusedException {
        private static final long serialVersionUID = 1L;

        public NotFoundException(String message) {
            super(message);
        }
    }
}
