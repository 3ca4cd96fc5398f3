package io.barnabas.server.security.mechanism;

import javax.security.sasl.SaslException;

/** A refused login whose reason the client may read. The reasons of other exceptions stay in the broker. */
public final class LoginRefusedException extends SaslException {
    private static final long serialVersionUID = 1L;

    public LoginRefusedException(String message) {
        super(message);
    }
}
