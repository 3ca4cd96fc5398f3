package io.barnabas.clients.errors;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;

/** The client rejected the broker's certificate, or the broker rejected the client's. The cause says why. */
public final class SslAuthenticationException extends ApiException {
    private static final long serialVersionUID = 1L;

    public SslAuthenticationException(String message, Throwable cause) {
        // TLS has no error in Kafka's protocol.
        super(Errors.UNKNOWN_SERVER_ERROR, message, cause);
    }
}
