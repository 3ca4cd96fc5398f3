package io.barnabas.feature.token;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.message.CreateDelegationTokenRequestData;
import io.barnabas.common.message.CreateDelegationTokenResponseData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.metadata.DelegationToken;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.security.KafkaPrincipal;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Handles CreateDelegationToken 0 to 3, at any broker. Since version 3, a client can create a token for another user (KIP-373). */
final class CreateDelegationTokenHandler implements RequestHandler<CreateDelegationTokenRequestData> {
    private static final short FIRST_VERSION_WITH_REQUESTER = 3;
    private static final long NO_TIME = -1;

    private final DelegationTokenAccess access;

    CreateDelegationTokenHandler(DelegationTokenAccess access) {
        this.access = access;
    }

    @Override
    public ApiKeys apiKey() {
        return ApiKeys.CREATE_DELEGATION_TOKEN;
    }

    @Override
    public short maxVersion() {
        return 3;
    }

    @Override
    public void handle(RequestContext context, CreateDelegationTokenRequestData request) {
        KafkaPrincipal owner = owner(request, context.principal());
        CompletableFuture<SignedToken> created;
        try {
            created = create(context, request, owner);
        } catch (ApiException e) {
            created = CompletableFuture.failedFuture(e);
        }
        created.whenComplete((token, failure) -> {
            Throwable cause = Futures.cause(failure);
            if (cause == null) {
                context.respond(response(token, context.apiVersion()));
            } else if (cause instanceof ApiException refusal) {
                context.respond(refused(owner, context.principal(), context.apiVersion(), refusal.error()));
            } else {
                context.fail(cause);
            }
        });
    }

    private CompletableFuture<SignedToken> create(
            RequestContext context, CreateDelegationTokenRequestData request, KafkaPrincipal owner) {
        DelegationTokenAccess.throwIfNotAllowed(context);
        KafkaPrincipal requester = context.principal();
        boolean forOther = !owner.equals(requester);
        if (forOther && !context.authorize(AclOperation.CREATE_TOKENS, ResourceType.USER, owner.toString())) {
            throw new ApiException(Errors.DELEGATION_TOKEN_AUTHORIZATION_FAILED);
        }
        List<KafkaPrincipal> renewers = request.renewers().stream()
                .map(renewer -> new KafkaPrincipal(renewer.principalType(), renewer.principalName()))
                .toList();
        // A login with the token has only the owner's name, so an owner of another type would become a user.
        if (forOther && !isUser(owner) || !renewers.stream().allMatch(CreateDelegationTokenHandler::isUser)) {
            throw new ApiException(Errors.INVALID_PRINCIPAL_TYPE);
        }
        return access.enabled().create(owner, requester, renewers, request.maxLifetimeMs());
    }

    private static boolean isUser(KafkaPrincipal principal) {
        return KafkaPrincipal.USER_TYPE.equals(principal.type());
    }

    private static KafkaPrincipal owner(CreateDelegationTokenRequestData request, KafkaPrincipal requester) {
        String name = request.ownerPrincipalName();
        String type = request.ownerPrincipalType();
        return name == null || name.isEmpty() ? requester : new KafkaPrincipal(type == null ? "" : type, name);
    }

    private static CreateDelegationTokenResponseData response(SignedToken signed, short version) {
        DelegationToken token = signed.token();
        return response(KafkaPrincipal.parse(token.owner()), KafkaPrincipal.parse(token.requester()), version)
                .setIssueTimestampMs(token.issuedMs())
                .setExpiryTimestampMs(token.expiresMs())
                .setMaxTimestampMs(token.maxMs())
                .setTokenId(token.id())
                .setHmac(signed.hmac());
    }

    private static CreateDelegationTokenResponseData refused(
            KafkaPrincipal owner, KafkaPrincipal requester, short version, Errors error) {
        return response(owner, requester, version)
                .setErrorCode(error.code())
                .setIssueTimestampMs(NO_TIME)
                .setExpiryTimestampMs(NO_TIME)
                .setMaxTimestampMs(NO_TIME);
    }

    private static CreateDelegationTokenResponseData response(
            KafkaPrincipal owner, KafkaPrincipal requester, short version) {
        CreateDelegationTokenResponseData response = new CreateDelegationTokenResponseData()
                .setPrincipalType(owner.type())
                .setPrincipalName(owner.name());
        return version < FIRST_VERSION_WITH_REQUESTER
                ? response
                : response.setTokenRequesterPrincipalType(requester.type())
                        .setTokenRequesterPrincipalName(requester.name());
    }

    @Override
    public ApiMessage errorResponse(
            CreateDelegationTokenRequestData request, short version, Errors error, String message) {
        return refused(owner(request, KafkaPrincipal.ANONYMOUS), KafkaPrincipal.ANONYMOUS, version, error);
    }
}
