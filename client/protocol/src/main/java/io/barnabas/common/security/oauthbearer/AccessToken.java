package io.barnabas.common.security.oauthbearer;

import io.barnabas.common.Json;
import java.io.IOException;
import java.util.Base64;

/**
 * A token that proves the identity of the client, with its life in milliseconds since 1970.
 *
 * @param value the token itself, in the format JWT. It is a secret
 */
record AccessToken(String value, long startMs, long expiryMs) {
    private static final int PARTS = 3;
    private static final long SECOND_MS = 1000;

    /**
     * Reads the life of a token. The broker checks everything else.
     *
     * @param nowMs the start of a token that does not state one
     * @throws IOException if it is no JWT, or does not expire. The message does not contain it
     */
    static AccessToken parse(String jwt, long nowMs) throws IOException {
        String[] parts = jwt.split("\\.", -1);
        if (parts.length != PARTS) {
            throw new IOException("the token is not in the format JWT");
        }
        try {
            var claims = Json.object(Base64.getUrlDecoder().decode(parts[1]), "The token");
            if (claims.get("exp") instanceof Number expiry) {
                long startMs = claims.get("iat") instanceof Number issued
                        ? Math.min(nowMs, (long) (issued.doubleValue() * SECOND_MS))
                        : nowMs;
                return new AccessToken(jwt, startMs, (long) (expiry.doubleValue() * SECOND_MS));
            }
        } catch (IllegalArgumentException e) {
            throw new IOException("the claims of the token cannot be read");
        }
        throw new IOException("the token has no time of expiry: the claim 'exp' is missing");
    }

    /** Formats the token without the secret. */
    @Override
    public String toString() {
        return "AccessToken[expiryMs=" + expiryMs + "]";
    }
}
