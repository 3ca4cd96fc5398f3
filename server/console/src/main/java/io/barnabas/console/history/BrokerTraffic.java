package io.barnabas.console.history;

import io.barnabas.common.Time;
import io.barnabas.common.message.DescribeClientsResponseData;
import io.barnabas.common.protocol.BrokerResponses;
import io.barnabas.common.protocol.Errors;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Calculates the traffic of each broker's clients from its counters. One thread uses it. */
final class BrokerTraffic {
    static final String UNSUPPORTED = "Apache Kafka";
    static final String NO_RESPONSE = "no response";
    static final String REFUSED = "request refused";

    private final Supplier<BrokerResponses<DescribeClientsResponseData>> request;
    private final Time time;
    private final long startMs;
    /** The last counters of each broker. They are kept while it is unreachable, because it may return without a restart. */
    private final Map<Integer, Reading> readings = new HashMap<>();

    private long lastMs;

    private record Reading(long timeMs, long producedBytes, long consumedBytes) {}

    /**
     * Bytes per second by {@link History#nameOfBroker}.
     *
     * @param missing the running brokers that have no rates, each with the reason
     */
    record Rates(Map<String, Double> produced, Map<String, Double> consumed, Map<Integer, String> missing) {}

    /** @param request asks all running brokers for their totals */
    BrokerTraffic(Supplier<BrokerResponses<DescribeClientsResponseData>> request, Time time) {
        this.request = request;
        this.time = time;
        this.startMs = nowMs();
        this.lastMs = startMs;
    }

    /** Reads the counters, and returns the rates since each broker's last response. */
    Rates update() {
        // Before the request: a silent broker delays the result, but not the responses of the others.
        long nowMs = nowMs();
        BrokerResponses<DescribeClientsResponseData> responses = request.get();
        Rates rates = new Rates(new HashMap<>(), new HashMap<>(), new HashMap<>());
        responses.unsupported().forEach(id -> rates.missing().put(id, UNSUPPORTED));
        responses.failed().keySet().forEach(id -> rates.missing().put(id, NO_RESPONSE));
        responses.received().forEach((id, response) -> {
            if (response.errorCode() != Errors.NONE.code()) {
                rates.missing().put(id, REFUSED);
            } else if (response.producedBytes() < 0) {
                rates.missing().put(id, UNSUPPORTED);
            } else {
                add(id, response, nowMs, rates);
            }
        });
        lastMs = nowMs;
        return rates;
    }

    private void add(int id, DescribeClientsResponseData response, long nowMs, Rates rates) {
        Reading now = new Reading(nowMs, response.producedBytes(), response.consumedBytes());
        Reading before = readings.put(id, now);
        long brokerStartMs = nowMs - response.uptimeMs();
        if (brokerStartMs > (before == null ? startMs : before.timeMs())) {
            // Its counters began at 0. They are spread over the whole interval, because other brokers did its work
            // before.
            before = new Reading(Math.min(brokerStartMs, lastMs), 0, 0);
        }
        if (before == null) {
            rates.missing().put(id, NO_RESPONSE);
            return;
        }
        double seconds = Math.max(1, nowMs - before.timeMs()) / 1000.0;
        String name = History.nameOfBroker(id);
        rates.produced().put(name, Math.max(0, now.producedBytes() - before.producedBytes()) / seconds);
        rates.consumed().put(name, Math.max(0, now.consumedBytes() - before.consumedBytes()) / seconds);
    }

    private long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(time.nanoseconds());
    }
}
