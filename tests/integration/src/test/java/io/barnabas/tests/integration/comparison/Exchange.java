package io.barnabas.tests.integration.comparison;

import org.apache.kafka.common.protocol.ApiMessage;

/**
 * A request and its response as comparable text.
 *
 * @param response the response message. Null if the step was not a request or the connection was closed
 */
record Exchange(String request, String answer, ApiMessage response) {
    /** Returns a copy whose request text starts with the name. */
    Exchange about(String name) {
        return new Exchange(name + " " + request, answer, response);
    }
}
