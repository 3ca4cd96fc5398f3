package io.barnabas.feature.token;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.DescribeDelegationTokenRequestData;
import io.barnabas.common.message.DescribeDelegationTokenRequestData.DescribeDelegationTokenOwner;
import io.barnabas.common.message.DescribeDelegationTokenResponseData;
import io.barnabas.common.message.DescribeDelegationTokenResponseData.DescribedDelegationToken;
import io.barnabas.common.message.DescribeDelegationTokenResponseData.DescribedDelegationTokenRenewer;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.metadata.DelegationToken;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.security.KafkaPrincipal;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Handles DescribeDelegationToken 0 to 3, at any broker. The response contains HMACs, so a client gets only the tokens that it owns, has
 * created or may renew, and those for which it has a permission.
 */
final class DescribeDelegationTokenHandler implements RequestHandler<DescribeDelegationTokenRequestData> {
    private static final short FIRST_VERSION_WITH_REQUESTER = 3;

    private final DelegationTokenAccess access;

    DescribeDelegationTokenHandler(DelegationTokenAccess access) {
        this.access = access;
    }

    @Override
    public ApiKeys apiKey() {
        return ApiKeys.DESCRIBE_DELEGATION_TOKEN;
    }

    @Override
    public short maxVersion() {
        return 3;
    }

    @Override
    public void handle(RequestContext context, DescribeDelegationTokenRequestData request) {
        DelegationTokenAccess.throwIfNotAllowed(context);
        DescribeDelegationTokenResponseData response = new DescribeDelegationTokenResponseData();
        Predicate<DelegationToken> isRequested = requested(request.owners());
        for (SignedToken each : access.enabled().all()) {
            if (isRequested.test(each.token()) && isVisible(each.token(), context)) {
                response.tokens().add(described(each, context.apiVersion()));
            }
        }
        context.respond(response);
    }

    /**
     * Whether a token involves one of the requested principals. No list means all tokens. An empty list means none, which is what
     * kafka-delegation-tokens.sh sends by default.
     */
    private static Predicate<DelegationToken> requested(List<DescribeDelegationTokenOwner> owners) {
        if (owners == null) {
            return token -> true;
        }
        Set<String> names = owners.stream()
                .map(owner -> new KafkaPrincipal(owner.principalType(), owner.principalName()).toString())
                .collect(Collectors.toSet());
        return token -> isInvolved(names, token);
    }

    private static boolean isVisible(DelegationToken token, RequestContext context) {
        return isInvolved(Set.of(context.principal().toString()), token)
                || context.authorize(AclOperation.DESCRIBE, ResourceType.DELEGATION_TOKEN, token.id())
                || context.authorize(AclOperation.DESCRIBE_TOKENS, ResourceType.USER, token.owner());
    }

    private static boolean isInvolved(Set<String> principals, DelegationToken token) {
        return principals.contains(token.owner())
                || principals.contains(token.requester())
                || token.renewers().stream().anyMatch(principals::contains);
    }

    private static DescribedDelegationToken described(SignedToken signed, short version) {
        DelegationToken token = signed.token();
        KafkaPrincipal owner = KafkaPrincipal.parse(token.owner());
        DescribedDelegationToken described = new DescribedDelegationToken()
                .setPrincipalType(owner.type())
                .setPrincipalName(owner.name())
                .setIssueTimestamp(token.issuedMs())
                .setExpiryTimestamp(token.expiresMs())
                .setMaxTimestamp(token.maxMs())
                .setTokenId(token.id())
                .setHmac(signed.hmac());
        if (version >= FIRST_VERSION_WITH_REQUESTER) {
            KafkaPrincipal requester = KafkaPrincipal.parse(token.requester());
            described.setTokenRequesterPrincipalType(requester.type()).setTokenRequesterPrincipalName(requester.name());
        }
        for (String each : token.renewers()) {
            KafkaPrincipal renewer = KafkaPrincipal.parse(each);
            described
                    .renewers()
                    .add(new DescribedDelegationTokenRenewer()
                            .setPrincipalType(renewer.type())
                            .setPrincipalName(renewer.name()));
        }
        return described;
    }

    @Override
    public ApiMessage errorResponse(
            DescribeDelegationTokenRequestData request, short version, Errors error, String message) {
        return new DescribeDelegationTokenResponseData().setErrorCode(error.code());
    }
}
