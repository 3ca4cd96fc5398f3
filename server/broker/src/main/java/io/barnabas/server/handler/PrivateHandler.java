package io.barnabas.server.handler;

import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/**
 * Serves an API that only Barnabas has. These have one version, and an error for the request as a whole.
 *
 * @param serve checks the permissions before it returns
 */
public record PrivateHandler<Q extends ApiMessage>(
        ApiKeys apiKey,
        BiFunction<RequestContext, Q, CompletableFuture<? extends ApiMessage>> serve,
        BiFunction<Errors, String, ApiMessage> error)
        implements RequestHandler<Q> {
    @Override
    public short maxVersion() {
        return 0;
    }

    @Override
    public void handle(RequestContext context, Q request) {
        serve.apply(context, request).whenComplete((response, thrown) -> {
            if (thrown == null) {
                context.respond(response);
            } else {
                context.fail(Futures.cause(thrown));
            }
        });
    }

    @Override
    public ApiMessage errorResponse(Q request, short version, Errors code, String message) {
        return error.apply(code, message);
    }
}
