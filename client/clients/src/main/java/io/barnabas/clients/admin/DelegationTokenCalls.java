package io.barnabas.clients.admin;

import io.barnabas.clients.VersionRange;
import io.barnabas.clients.admin.AdminCall.RequestSpec;
import io.barnabas.common.message.CreateDelegationTokenRequestData;
import io.barnabas.common.message.CreateDelegationTokenRequestData.CreatableRenewers;
import io.barnabas.common.message.CreateDelegationTokenResponseData;
import io.barnabas.common.message.DescribeDelegationTokenRequestData;
import io.barnabas.common.message.DescribeDelegationTokenRequestData.DescribeDelegationTokenOwner;
import io.barnabas.common.message.DescribeDelegationTokenResponseData;
import io.barnabas.common.message.DescribeDelegationTokenResponseData.DescribedDelegationToken;
import io.barnabas.common.message.ExpireDelegationTokenRequestData;
import io.barnabas.common.message.ExpireDelegationTokenResponseData;
import io.barnabas.common.message.RenewDelegationTokenRequestData;
import io.barnabas.common.message.RenewDelegationTokenResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/** Calls about delegation tokens. Every broker answers them. */
final class DelegationTokenCalls {
    private static final short FIRST_VERSION_WITH_OWNER = 3;

    private final Consumer<AdminCall> submit;

    DelegationTokenCalls(Consumer<AdminCall> submit) {
        this.submit = submit;
    }

    CompletableFuture<DelegationToken> create(CreateDelegationTokenOptions options) {
        CreateDelegationTokenRequestData request = new CreateDelegationTokenRequestData()
                .setMaxLifetimeMs(options.maxLifetimeMs())
                .setRenewers(options.renewers().stream()
                        .map(renewer -> new CreatableRenewers()
                                .setPrincipalType(type(renewer))
                                .setPrincipalName(name(renewer)))
                        .toList());
        VersionRange versions = VersionRange.of(ApiKeys.CREATE_DELEGATION_TOKEN);
        if (options.owner() != null) {
            request.setOwnerPrincipalType(type(options.owner())).setOwnerPrincipalName(name(options.owner()));
            versions = new VersionRange(FIRST_VERSION_WITH_OWNER, versions.max());
        }
        RequestSpec question = new RequestSpec(
                ApiKeys.CREATE_DELEGATION_TOKEN, version -> request, CreateDelegationTokenResponseData::new, versions);
        return sendRequest(
                "createDelegationToken",
                question,
                options.timeoutMs(),
                (CreateDelegationTokenResponseData response) -> {
                    throwIfRefused(response.errorCode());
                    return created(response, options.renewers());
                });
    }

    private static DelegationToken created(CreateDelegationTokenResponseData response, List<String> renewers) {
        String owner = principal(response.principalType(), response.principalName());
        return new DelegationToken(
                response.tokenId(),
                response.hmac(),
                owner,
                requester(response.tokenRequesterPrincipalType(), response.tokenRequesterPrincipalName(), owner),
                List.copyOf(renewers),
                response.issueTimestampMs(),
                response.expiryTimestampMs(),
                response.maxTimestampMs());
    }

    CompletableFuture<Long> renew(byte[] hmac, long periodMs, Integer timeoutMs) {
        RenewDelegationTokenRequestData request =
                new RenewDelegationTokenRequestData().setHmac(hmac).setRenewPeriodMs(periodMs);
        RequestSpec question = new RequestSpec(
                ApiKeys.RENEW_DELEGATION_TOKEN, version -> request, RenewDelegationTokenResponseData::new);
        return sendRequest("renewDelegationToken", question, timeoutMs, (RenewDelegationTokenResponseData response) -> {
            throwIfRefused(response.errorCode());
            return response.expiryTimestampMs();
        });
    }

    CompletableFuture<Long> expire(byte[] hmac, long periodMs, Integer timeoutMs) {
        ExpireDelegationTokenRequestData request =
                new ExpireDelegationTokenRequestData().setHmac(hmac).setExpiryTimePeriodMs(periodMs);
        RequestSpec question = new RequestSpec(
                ApiKeys.EXPIRE_DELEGATION_TOKEN, version -> request, ExpireDelegationTokenResponseData::new);
        return sendRequest(
                "expireDelegationToken", question, timeoutMs, (ExpireDelegationTokenResponseData response) -> {
                    throwIfRefused(response.errorCode());
                    return response.expiryTimestampMs();
                });
    }

    /** @param owners null for all tokens */
    CompletableFuture<List<DelegationToken>> describe(Collection<String> owners, Integer timeoutMs) {
        DescribeDelegationTokenRequestData request = new DescribeDelegationTokenRequestData()
                .setOwners(
                        owners == null
                                ? null
                                : owners.stream()
                                        .map(owner -> new DescribeDelegationTokenOwner()
                                                .setPrincipalType(type(owner))
                                                .setPrincipalName(name(owner)))
                                        .toList());
        RequestSpec question = new RequestSpec(
                ApiKeys.DESCRIBE_DELEGATION_TOKEN, version -> request, DescribeDelegationTokenResponseData::new);
        return sendRequest(
                "describeDelegationToken", question, timeoutMs, (DescribeDelegationTokenResponseData response) -> {
                    throwIfRefused(response.errorCode());
                    List<DelegationToken> tokens = new ArrayList<>();
                    response.tokens().forEach(token -> tokens.add(described(token)));
                    return tokens;
                });
    }

    private static DelegationToken described(DescribedDelegationToken token) {
        String owner = principal(token.principalType(), token.principalName());
        return new DelegationToken(
                token.tokenId(),
                token.hmac(),
                owner,
                requester(token.tokenRequesterPrincipalType(), token.tokenRequesterPrincipalName(), owner),
                token.renewers().stream()
                        .map(renewer -> principal(renewer.principalType(), renewer.principalName()))
                        .toList(),
                token.issueTimestamp(),
                token.expiryTimestamp(),
                token.maxTimestamp());
    }

    @SuppressWarnings("unchecked")
    private <R, T> CompletableFuture<T> sendRequest(
            String name, RequestSpec request, Integer timeoutMs, Function<R, T> reading) {
        CompletableFuture<T> future = new CompletableFuture<>();
        submit.accept(new AdminCall(
                        name,
                        Target.ANY,
                        request,
                        answer -> future.complete(reading.apply((R) answer)),
                        future::completeExceptionally)
                .within(timeoutMs));
        return future;
    }

    private static void throwIfRefused(short errorCode) {
        Errors error = Errors.forCode(errorCode);
        if (error != Errors.NONE) {
            throw error.exception();
        }
    }

    private static String requester(String type, String name, String owner) {
        return type.isEmpty() ? owner : principal(type, name);
    }

    private static String principal(String type, String name) {
        return type + ":" + name;
    }

    private static String type(String principal) {
        return principal.substring(0, colon(principal));
    }

    private static String name(String principal) {
        return principal.substring(colon(principal) + 1);
    }

    private static int colon(String principal) {
        int colon = principal.indexOf(':');
        if (colon < 0) {
            throw new IllegalArgumentException(
                    "expected a string in format principalType:principalName but got " + principal);
        }
        return colon;
    }
}
