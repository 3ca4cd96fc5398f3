package io.barnabas.feature.token;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.security.KafkaPrincipal;

/** The rules that all requests about delegation tokens have in common. */
final class DelegationTokenAccess {
    private final DelegationTokens tokens;

    /**
     * Wraps the broker's tokens.
     *
     * @param tokens null if they are disabled
     */
    DelegationTokenAccess(DelegationTokens tokens) {
        this.tokens = tokens;
    }

    /**
     * Checks the connection. The client must be authenticated. It must not use a token to obtain more tokens.
     *
     * @throws ApiException if the connection must not be used for delegation tokens
     */
    static void throwIfNotAllowed(RequestContext context) {
        SecurityProtocol protocol = context.securityProtocol();
        if (context.isTokenAuthenticated()
                || protocol == SecurityProtocol.PLAINTEXT
                || protocol == SecurityProtocol.SSL && context.principal().equals(KafkaPrincipal.ANONYMOUS)) {
            throw new ApiException(Errors.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED);
        }
    }

    /**
     * Returns the broker's tokens.
     *
     * @throws ApiException if delegation tokens are disabled
     */
    DelegationTokens enabled() {
        if (tokens == null) {
            throw new ApiException(Errors.DELEGATION_TOKEN_AUTH_DISABLED);
        }
        return tokens;
    }
}
