package io.barnabas.console.brokers;

import io.barnabas.common.metrics.Distribution;
import io.barnabas.common.metrics.Histogram;
import io.barnabas.common.metrics.Meter;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The latency of the requests of one API in the last minutes.
 *
 * @param api its name, such as {@code Produce}
 * @param perSecond requests
 * @param medianMs half of the requests were faster
 * @param slowMs 99 % of the requests were faster
 * @param workMs the part of the latter that the broker worked or requests were queued, without waiting for records, replicas or
 *     other members of a group
 */
public record RequestTimes(String api, double perSecond, double medianMs, double slowMs, double workMs) {
    private static final String DOMAIN = "kafka.network";
    private static final String TYPE = "RequestMetrics";
    private static final String API = "request";
    private static final double MEDIAN = 0.5;
    private static final double SLOW = 0.99;
    private static final int MAX_ROWS = 12;
    /** Shown as FetchConsumer and FetchFollower. */
    private static final String ALL_FETCHES = "Fetch";

    /** Of the most frequent APIs on this broker. */
    static List<RequestTimes> of(Metrics metrics) {
        Map<String, Double> rates = new HashMap<>();
        metrics.forEach((name, metric) -> {
            if (name.type().equals(TYPE) && name.name().equals("RequestsPerSec") && metric instanceof Meter meter) {
                rates.merge(name.tags().get(API), meter.rate(1), Double::sum);
            }
        });
        List<RequestTimes> times = new ArrayList<>();
        rates.forEach((api, rate) -> {
            if (rate > 0 && !api.equals(ALL_FETCHES)) {
                Distribution total = distribution(metrics, "TotalTimeMs", api);
                times.add(new RequestTimes(
                        api,
                        rate,
                        total.quantile(MEDIAN),
                        total.quantile(SLOW),
                        distribution(metrics, "RequestQueueTimeMs", api).quantile(SLOW)
                                + distribution(metrics, "LocalTimeMs", api).quantile(SLOW)));
            }
        });
        times.sort(Comparator.comparingDouble(RequestTimes::perSecond).reversed());
        return times.subList(0, Math.min(times.size(), MAX_ROWS));
    }

    /** Formats milliseconds: {@code 0.25 ms}, {@code 120 ms}. */
    public static String text(double ms) {
        return String.format(Locale.ROOT, ms < 10 ? "%.2f ms" : "%,.0f ms", ms);
    }

    private static Distribution distribution(Metrics metrics, String name, String api) {
        return ((Histogram) metrics.get(MetricName.of(DOMAIN, TYPE, name).with(API, api))).distribution();
    }
}
