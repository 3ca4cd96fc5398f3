package io.barnabas.feature.token;

import io.barnabas.server.handler.RequestHandler;
import java.util.List;

/** The handlers of the APIs of delegation tokens. */
public final class DelegationTokenHandlers {
    private DelegationTokenHandlers() {}

    /** @param tokens null if they are disabled: the handlers then answer with an error */
    public static List<RequestHandler<?>> of(DelegationTokens tokens) {
        DelegationTokenAccess access = new DelegationTokenAccess(tokens);
        return List.of(
                new CreateDelegationTokenHandler(access),
                DelegationTokenExpiryHandler.renew(access),
                DelegationTokenExpiryHandler.expire(access),
                new DescribeDelegationTokenHandler(access));
    }
}
