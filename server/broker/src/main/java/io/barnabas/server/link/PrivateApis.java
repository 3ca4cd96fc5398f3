package io.barnabas.server.link;

import io.barnabas.common.AppInfo;
import io.barnabas.common.message.ApiVersionsRequestData;
import io.barnabas.common.message.ApiVersionsResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.BrokerResponses;
import io.barnabas.common.protocol.Errors;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Sends the requests that only Barnabas knows. Apache's broker would close the connection that other requests share. */
public final class PrivateApis {
    private static final int API_VERSIONS_WITH_CLIENT_NAME = 3;

    private PrivateApis() {}

    /** Sends the request to all these brokers at once. The result never fails. */
    public static <T extends ApiMessage> CompletableFuture<BrokerResponses<T>> sendToAll(
            BrokerClient brokers, Collection<Integer> ids, ApiMessage request) {
        return BrokerResponses.collect(ids, id -> PrivateApis.<T>sendRequest(brokers, id, request)
                .thenApply(response ->
                        response.orElseThrow(() -> Errors.UNSUPPORTED_VERSION.exception("The broker lacks the API."))));
    }

    /** The result is empty if the broker lacks the API. Ours list private APIs only to clients with our name. */
    public static <T extends ApiMessage> CompletableFuture<Optional<T>> sendRequest(
            BrokerClient brokers, int id, ApiMessage request) {
        ApiVersionsRequestData named = new ApiVersionsRequestData()
                .setClientSoftwareName(ApiKeys.OWN_CLIENT_SOFTWARE)
                .setClientSoftwareVersion(AppInfo.barnabasVersion());
        return brokers.send(
                        id,
                        named,
                        API_VERSIONS_WITH_CLIENT_NAME,
                        (ApiVersionsResponseData versions) ->
                                versions.apiKeys().stream().anyMatch(api -> api.apiKey() == request.apiKey()))
                .thenCompose(hasApi -> hasApi
                        ? brokers.send(id, request, 0, (T read) -> Optional.of(read))
                        : CompletableFuture.completedFuture(Optional.empty()));
    }
}
