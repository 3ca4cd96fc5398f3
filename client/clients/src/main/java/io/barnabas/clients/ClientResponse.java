package io.barnabas.clients;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;

/**
 * The outcome of a request: a response or a failure.
 *
 * @param nodeId the receiver of the request
 * @param body the answer; null when there is a failure, or none was expected
 * @param version the version that was used; -1 when nothing was sent
 * @param correlationId the id that the request was sent with; -1 when nothing was sent
 * @param failure null, or NETWORK_EXCEPTION (the connection was lost), REQUEST_TIMED_OUT, UNSUPPORTED_VERSION, or
 *     INVALID_REQUEST (it cannot be serialized)
 */
public record ClientResponse(int nodeId, ApiMessage body, short version, int correlationId, ApiException failure) {

    static ClientResponse failed(int nodeId, Errors error, String text) {
        return new ClientResponse(nodeId, null, (short) -1, -1, error.exception(text));
    }

    public boolean isFailure() {
        return failure != null;
    }

    /** Returns the response body, cast to its class. */
    @SuppressWarnings("unchecked")
    public <T extends ApiMessage> T as() {
        return (T) body;
    }
}
