package io.barnabas.feature.token;

import io.barnabas.feature.Feature;
import io.barnabas.feature.FeatureContext;
import io.barnabas.server.handler.ApiServices;
import io.barnabas.server.handler.RequestHandler;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Delegation tokens. Without a secret key they are disabled, and their APIs respond with an error. */
public final class TokenFeature implements Feature {
    private final Optional<DelegationTokens> tokens;

    public TokenFeature(FeatureContext context) {
        tokens = DelegationTokens.Settings.of(context.config())
                .map(settings -> new DelegationTokens(
                        settings,
                        context.coordination().delegationTokenStore(),
                        context.time(),
                        context.uuids(),
                        context.executors().coordinatorTimers()));
    }

    @Override
    public String stateName() {
        return "the delegation tokens";
    }

    @Override
    public List<RequestHandler<?>> handlers(ApiServices services) {
        DelegationTokenAccess access = new DelegationTokenAccess(tokens.orElse(null));
        return List.of(
                new CreateDelegationTokenHandler(access),
                DelegationTokenExpiryHandler.renew(access),
                DelegationTokenExpiryHandler.expire(access),
                new DescribeDelegationTokenHandler(access));
    }

    @Override
    public void start(ApiServices services) {
        tokens.ifPresent(enabled -> enabled.start(services::isController));
    }

    @Override
    public CompletableFuture<Void> loaded() {
        return tokens.map(DelegationTokens::loaded).orElseGet(Feature.super::loaded);
    }

    /** The broker's tokens; empty if they are disabled. */
    public Optional<DelegationTokens> tokens() {
        return tokens;
    }
}
