package io.barnabas.simulation;

import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.handler.RequestHandlers;
import io.barnabas.server.handler.RequestObserver;
import io.barnabas.server.security.Authorizer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** A handler that alters each request before handling it, or never answers it. */
record BrokenHandler(RequestHandler<ApiMessage> handler, Predicate<ApiMessage> handles)
        implements RequestHandler<ApiMessage> {
    static RequestHandlers in(RequestHandlers handlers, ApiKeys api, Consumer<ApiMessage> tamper) {
        return onlyIf(handlers, api, request -> {
            tamper.accept(request);
            return true;
        });
    }

    static RequestHandlers onlyIf(RequestHandlers handlers, ApiKeys api, Predicate<ApiMessage> handles) {
        List<RequestHandler<?>> all = new ArrayList<>();
        for (RequestHandler<?> each : handlers.all()) {
            if (each.apiKey() != ApiKeys.API_VERSIONS) {
                all.add(each.apiKey() == api ? new BrokenHandler(handlers.forId(api.id), handles) : each);
            }
        }
        return new RequestHandlers(all, Authorizer.ALLOW_ALL, RequestObserver.NONE);
    }

    @Override
    public ApiKeys apiKey() {
        return handler.apiKey();
    }

    @Override
    public short minVersion() {
        return handler.minVersion();
    }

    @Override
    public short maxVersion() {
        return handler.maxVersion();
    }

    @Override
    public boolean pipelined(ApiMessage request) {
        return handler.pipelined(request);
    }

    @Override
    public void handle(RequestContext context, ApiMessage request) {
        if (handles.test(request)) {
            handler.handle(context, request);
        }
    }

    @Override
    public ApiMessage errorResponse(ApiMessage request, short version, Errors error, String message) {
        return handler.errorResponse(request, version, error, message);
    }
}
