package io.barnabas.server.request;

import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.server.handler.FakeContext;
import io.barnabas.server.handler.ObservedRequest;
import io.barnabas.server.handler.RequestContext;
import java.util.concurrent.TimeUnit;

/** A request that was processed for 1 ms, and then waited. */
public record FakeRequest(
        RequestContext context, ApiMessage request, ApiMessage response, long waitingMs, int throttleMs)
        implements ObservedRequest {
    FakeRequest(ApiKeys api, int version, ApiMessage request, ApiMessage response) {
        this(new FakeContext(api, version), request, response, 0, 0);
    }

    FakeRequest(ApiKeys api, long waitingMs) {
        this(new FakeContext(api, 1), null, null, waitingMs, 0);
    }

    @Override
    public int bodyBytes() {
        return 0;
    }

    @Override
    public int responseBytes() {
        return 0;
    }

    @Override
    public long queuedNs() {
        return 0;
    }

    @Override
    public long processingNs() {
        return TimeUnit.MILLISECONDS.toNanos(1);
    }

    @Override
    public long waitingNs() {
        return TimeUnit.MILLISECONDS.toNanos(waitingMs);
    }

    @Override
    public long responseQueuedNs() {
        return 0;
    }

    @Override
    public long sendingNs() {
        return 0;
    }
}
