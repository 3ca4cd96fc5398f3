package io.barnabas.simulation;

import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.server.link.BrokerLink;
import io.barnabas.server.link.ResponseHandler;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/** A link that alters or delays requests. If the result is null, it sends nothing and never responds. */
record BrokenLink(BrokerLink link, UnaryOperator<ApiMessage> tamper, long delayMs) implements BrokerLink {
    BrokenLink(BrokerLink link, UnaryOperator<ApiMessage> tamper) {
        this(link, tamper, 0);
    }

    @Override
    public ScheduledExecutorService loop() {
        return link.loop();
    }

    @Override
    public void send(ApiMessage request, short version, int timeoutMs, ResponseHandler handler) {
        ApiMessage tampered = tamper.apply(request);
        if (tampered != null && delayMs > 0) {
            loop().schedule(() -> link.send(tampered, version, timeoutMs, handler), delayMs, TimeUnit.MILLISECONDS);
        } else if (tampered != null) {
            link.send(tampered, version, timeoutMs, handler);
        }
    }

    @Override
    public void close() {
        link.close();
    }
}
