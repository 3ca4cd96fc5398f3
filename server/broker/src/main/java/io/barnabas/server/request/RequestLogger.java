package io.barnabas.server.request;

import io.barnabas.common.Json;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.server.handler.ClientInformation;
import io.barnabas.server.handler.ObservedRequest;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestObserver;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;

/**
 * Logs every request in the format of Apache Kafka 3.9: one line of JSON with the request, its response and its times, but
 * without secrets. It logs all requests at DEBUG. Those in a deprecated version are logged at INFO.
 */
public final class RequestLogger implements RequestObserver {
    /** Apache Kafka's name of the logger. */
    public static final String LOGGER = "kafka.request.logger";

    private static final String FORMAT = "Completed request:{}";

    private final Logger log;

    /** @param log gets the lines; usually the logger {@link #LOGGER} */
    public RequestLogger(Logger log) {
        this.log = log;
    }

    @Override
    public void onEnd(ObservedRequest request) {
        RequestContext context = request.context();
        if (context.apiKey().isVersionDeprecated(context.apiVersion())) {
            if (log.isInfoEnabled()) {
                log.info(FORMAT, describe(request, true));
            }
        } else if (log.isDebugEnabled()) {
            log.debug(FORMAT, describe(request, false));
        }
    }

    private static String describe(ObservedRequest request, boolean deprecated) {
        RequestContext context = request.context();
        ApiMessage response = request.response();
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("isForwarded", false);
        json.put("requestHeader", header(context, deprecated));
        json.put("request", LoggableMessage.of(request.request(), context.apiVersion()));
        json.put("response", response == null ? "" : LoggableMessage.of(response, context.apiVersion()));
        json.put("connection", context.connectionId());
        json.put("totalTimeMs", millis(request.totalNs()));
        json.put("requestQueueTimeMs", millis(request.queuedNs()));
        json.put("localTimeMs", millis(request.processingNs()));
        json.put("remoteTimeMs", millis(request.waitingNs()));
        json.put("throttleTimeMs", request.throttleMs());
        json.put("responseQueueTimeMs", millis(request.responseQueuedNs()));
        json.put("sendTimeMs", millis(request.sendingNs()));
        json.put("securityProtocol", context.securityProtocol());
        json.put("principal", context.principal());
        json.put("listener", context.listenerName());
        ClientInformation client = context.clientInformation();
        Map<String, Object> information = new LinkedHashMap<>();
        information.put("softwareName", client.softwareName());
        information.put("softwareVersion", client.softwareVersion());
        json.put("clientInformation", information);
        return Json.text(json);
    }

    private static Map<String, Object> header(RequestContext context, boolean deprecated) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("requestApiKey", context.apiKey().id);
        json.put("requestApiVersion", context.apiVersion());
        json.put("correlationId", context.correlationId());
        json.put("clientId", context.clientId());
        json.put("requestApiKeyName", context.apiKey().name());
        if (deprecated) {
            json.put("requestApiVersionDeprecated", true);
        }
        return json;
    }

    private static double millis(long nanos) {
        return TimeUnit.NANOSECONDS.toMicros(Math.max(nanos, 0)) / 1e3;
    }
}
