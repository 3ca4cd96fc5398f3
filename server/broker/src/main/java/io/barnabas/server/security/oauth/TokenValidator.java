package io.barnabas.server.security.oauth;

/** Decides whether a token is valid. It may wait for the identity provider. */
@FunctionalInterface
public interface TokenValidator {
    /**
     * The facts in a token that a broker needs.
     *
     * @param expiresMs the time of expiry, in ms since 1970
     */
    record Token(String principalName, long expiresMs) {}

    Token validate(String compactToken) throws InvalidTokenException;
}
