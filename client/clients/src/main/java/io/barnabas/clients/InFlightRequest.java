package io.barnabas.clients;

import io.barnabas.common.protocol.RequestHeader;

/**
 * A request that was sent.
 *
 * @param request the request; null for the client's own requests: ApiVersions and those of SASL
 * @param deadlineMs when waiting for the answer ends, on the client's clock
 */
record InFlightRequest(ClientRequest request, RequestHeader header, long deadlineMs) {

    boolean isInternal() {
        return request == null;
    }

    boolean expectsResponse() {
        return request == null || request.expectsResponse();
    }
}
