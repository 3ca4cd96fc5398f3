package io.barnabas.server.network.metrics;

import io.barnabas.common.metrics.Gauge;
import io.barnabas.common.metrics.Histogram;
import io.barnabas.common.metrics.Meter;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.metrics.Readings;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Counts the connections of one listener on one network thread, and what they transfer. Apache Kafka has these values for each
 * of its processors. Its names are those of a client: a request is a message that this side sends.
 */
final class ProcessorMetrics {
    /**
     * The maximum number of kinds of connections that are shown. Clients choose the names of their software, so there can be any number of
     * them.
     */
    static final int MAX_KINDS = 100;

    private final Map<String, Meter> meters = new LinkedHashMap<>();

    final Meter opened = meter("connection-creation");
    final Meter closed = meter("connection-close");
    final Meter receivedBytes = meter("incoming-byte");
    final Meter received = meter("response");
    final Meter sentBytes = meter("outgoing-byte");
    final Meter sent = meter("request");
    final Histogram sentSizes = new Histogram(1);
    final Meter logins = meter("successful-authentication");
    final Meter failedLogins = meter("failed-authentication");
    final Meter reauthentications = meter("successful-reauthentication");
    final Histogram reauthenticationMs = new Histogram(1);
    final Meter failedReauthentications = meter("failed-reauthentication");
    /** Logins of clients that do not know how to repeat them (KIP-368). */
    final Meter finalLogins = new Meter("logins");
    /** Connections closed because their login had expired. */
    final Meter expired = new Meter("connections");

    /** Open connections by what distinguishes them, such as the software of the client. */
    private final Map<Map<String, String>, AtomicInteger> kinds = new ConcurrentHashMap<>();

    /** The kinds that are in the registry. */
    private Map<MetricName, AtomicInteger> shown = new HashMap<>();

    private Meter meter(String name) {
        Meter meter = new Meter(name);
        meters.put(name, meter);
        return meter;
    }

    /**
     * Counts a connection of this kind. At the limit, the kinds without connections make room. If there are none, this one is not shown.
     *
     * @return the number that the caller decrements when the connection ends
     */
    synchronized AtomicInteger join(Map<String, String> tags) {
        AtomicInteger number = kinds.get(tags);
        if (number == null) {
            number = new AtomicInteger();
            if (kinds.size() < MAX_KINDS || kinds.values().removeIf(each -> each.get() == 0)) {
                kinds.put(tags, number);
            }
        }
        number.incrementAndGet();
        return number;
    }

    /** Shows new kinds of connections, and removes the dropped ones. Only one thread may call it. */
    void showKinds(Metrics registry, MetricName processor) {
        Map<MetricName, AtomicInteger> current = new HashMap<>();
        kinds.forEach((tags, number) -> {
            Map<String, String> all = new LinkedHashMap<>(tags);
            all.putAll(processor.tags());
            MetricName kind = new MetricName(processor.domain(), processor.type(), processor.name(), all);
            current.put(kind, number);
            if (shown.remove(kind) != number) {
                registry.readings(kind, new Readings(Map.of("connections", number::get)));
            }
        });
        shown.keySet().forEach(registry::remove);
        shown = current;
    }

    /**
     * Shows the values under Apache's names.
     *
     * @param thread the index of the network thread
     */
    void register(Metrics metrics, MetricName name, IdleTime idleTime, int thread) {
        metrics.attribute(sentSizes);
        metrics.attribute(reauthenticationMs);
        Map<String, Gauge> attributes = new TreeMap<>();
        meters.forEach((event, meter) -> {
            metrics.attribute(meter);
            attributes.put(event + "-rate", () -> meter.rate(1));
            attributes.put(event + "-total", () -> (double) meter.count());
        });
        attributes.put("network-io-rate", () -> received.rate(1) + sent.rate(1));
        attributes.put("network-io-total", () -> (double) (received.count() + sent.count()));
        attributes.put("connection-count", () -> (double) (opened.count() - closed.count()));
        attributes.put("request-size-avg", () -> sentSizes.distribution().mean());
        attributes.put("request-size-max", () -> sentSizes.distribution().quantile(1));
        attributes.put(
                "reauthentication-latency-avg",
                () -> reauthenticationMs.distribution().mean());
        attributes.put(
                "reauthentication-latency-max",
                () -> reauthenticationMs.distribution().quantile(1));
        attributes.put("successful-authentication-no-reauth-total", () -> (double) finalLogins.count());
        attributes.put("expired-connections-killed-count", () -> (double) expired.count());
        addThread(attributes, idleTime, thread);
        metrics.readings(name, new Readings(attributes));
    }

    /** Adds the attributes of the network thread. All listeners share it, so these values are the same for each of them. */
    private static void addThread(Map<String, Gauge> attributes, IdleTime idleTime, int thread) {
        Meter turns = idleTime.turns(thread);
        attributes.put("select-rate", () -> turns.rate(1));
        attributes.put("select-total", () -> (double) turns.count());
        attributes.put("io-wait-ratio", () -> idleTime.ofThread(thread));
        attributes.put("io-wait-time-ns-avg", () -> idleTime.waitedNs(thread) / Math.max(turns.count(), 1.0));
        attributes.put("io-ratio", () -> 1 - idleTime.ofThread(thread));
        attributes.put("io-time-ns-avg", () -> idleTime.workedNs(thread) / Math.max(turns.count(), 1.0));
        // Apache has two names for each of them.
        for (String total : List.of("io-wait-time-ns-total", "io-waittime-total")) {
            attributes.put(total, () -> (double) idleTime.waitedNs(thread));
        }
        for (String total : List.of("io-time-ns-total", "iotime-total")) {
            attributes.put(total, () -> (double) idleTime.workedNs(thread));
        }
    }
}
