package io.barnabas.feature.token;

import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.message.ExpireDelegationTokenRequestData;
import io.barnabas.common.message.ExpireDelegationTokenResponseData;
import io.barnabas.common.message.RenewDelegationTokenRequestData;
import io.barnabas.common.message.RenewDelegationTokenResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.security.KafkaPrincipal;
import java.util.concurrent.CompletableFuture;

/** Handles RenewDelegationToken 0 to 2 and ExpireDelegationToken 0 to 2, at any broker. Both set when a token expires. */
final class DelegationTokenExpiryHandler<Q extends ApiMessage> implements RequestHandler<Q> {
    private static final long NO_TIME = -1;

    /** Sets the expiry time and returns it. */
    @FunctionalInterface
    private interface Change<Q> {
        CompletableFuture<Long> apply(DelegationTokens tokens, KafkaPrincipal principal, Q request);
    }

    /** Makes the response. */
    @FunctionalInterface
    private interface Response {
        ApiMessage of(Errors error, long expiryTimestampMs);
    }

    private final ApiKeys api;
    private final DelegationTokenAccess access;
    private final Change<Q> change;
    private final Response response;

    private DelegationTokenExpiryHandler(
            ApiKeys api, DelegationTokenAccess access, Change<Q> change, Response response) {
        this.api = api;
        this.access = access;
        this.change = change;
        this.response = response;
    }

    static RequestHandler<RenewDelegationTokenRequestData> renew(DelegationTokenAccess access) {
        return new DelegationTokenExpiryHandler<>(
                ApiKeys.RENEW_DELEGATION_TOKEN,
                access,
                (tokens, principal, request) -> tokens.renew(principal, request.hmac(), request.renewPeriodMs()),
                (error, expiryTimestampMs) -> new RenewDelegationTokenResponseData()
                        .setErrorCode(error.code())
                        .setExpiryTimestampMs(expiryTimestampMs));
    }

    static RequestHandler<ExpireDelegationTokenRequestData> expire(DelegationTokenAccess access) {
        return new DelegationTokenExpiryHandler<>(
                ApiKeys.EXPIRE_DELEGATION_TOKEN,
                access,
                (tokens, principal, request) -> tokens.expire(principal, request.hmac(), request.expiryTimePeriodMs()),
                (error, expiryTimestampMs) -> new ExpireDelegationTokenResponseData()
                        .setErrorCode(error.code())
                        .setExpiryTimestampMs(expiryTimestampMs));
    }

    @Override
    public ApiKeys apiKey() {
        return api;
    }

    @Override
    public short maxVersion() {
        return 2;
    }

    @Override
    public void handle(RequestContext context, Q request) {
        DelegationTokenAccess.throwIfNotAllowed(context);
        change.apply(access.enabled(), context.principal(), request).whenComplete((expiryTimestampMs, failure) -> {
            if (failure == null) {
                context.respond(response.of(Errors.NONE, expiryTimestampMs));
            } else {
                context.fail(Futures.cause(failure));
            }
        });
    }

    @Override
    public ApiMessage errorResponse(Q request, short version, Errors error, String message) {
        return response.of(error, NO_TIME);
    }
}
