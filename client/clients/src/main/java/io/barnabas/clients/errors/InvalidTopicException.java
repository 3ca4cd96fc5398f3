package io.barnabas.clients.errors;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;

/** The name of a topic is invalid. */
public final class InvalidTopicException extends ApiException {
    private static final long serialVersionUID = 1L;

    public InvalidTopicException(String message) {
        super(Errors.INVALID_TOPIC_EXCEPTION, message);
    }
}
