package io.barnabas.server.security.oauth;

/** Thrown if a token cannot be checked, because the broker has not got the identity provider's keys since its start. */
public final class MissingKeysException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    MissingKeysException() {
        super("the broker has no keys of the identity provider yet");
    }
}
