package io.barnabas.feature.group.rules.common;

import java.util.Objects;

/**
 * The time, the version and the client of a request.
 *
 * @param nowMs ms since the epoch
 * @param apiVersion the request's; the response is filled for the same version
 * @param clientId the client id in the request's header; empty when it has none
 * @param clientHost the address it came from as Kafka shows it, {@code /127.0.0.1}
 * @param user the user whose limits apply
 */
public record GroupRequest(long nowMs, short apiVersion, String clientId, String clientHost, Object user) {
    public GroupRequest {
        Objects.requireNonNull(clientId);
        Objects.requireNonNull(clientHost);
    }

    /** A request without a user, such as one of the broker itself. */
    public GroupRequest(long nowMs, short apiVersion, String clientId, String clientHost) {
        this(nowMs, apiVersion, clientId, clientHost, "");
    }
}
