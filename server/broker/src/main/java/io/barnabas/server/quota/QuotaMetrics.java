package io.barnabas.server.quota;

import io.barnabas.common.metrics.Gauge;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.metrics.Readings;
import io.barnabas.metadata.Sanitizer;
import io.barnabas.server.quota.ClientLimits.Client;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Shows what clients use of their quotas, under Apache Kafka's names, while a quota applies to them. One thread uses it. */
public final class QuotaMetrics {
    /** The maximum number of clients shown for each quota. Clients choose their ids, and each id needs an MBean. */
    static final int MAX_CLIENTS = 1_000;

    private static final String DOMAIN = "kafka.server";

    private final Metrics metrics;
    private final ClientQuotas quotas;
    private Set<MetricName> shown = Set.of();

    /** Registers the values that exist without quotas, too. */
    public QuotaMetrics(Metrics metrics, ClientQuotas quotas) {
        this.metrics = metrics;
        this.quotas = quotas;
        registerQuota("Produce", delayedClients(quotas.produce()));
        registerQuota("Fetch", delayedClients(quotas.fetch()));
        metrics.attribute(quotas.exemptTimeNs());
        Map<String, Gauge> requestTime = new HashMap<>(delayedClients(quotas.requestTime()));
        requestTime.put("exempt-request-time", () -> 100 * quotas.exemptTimeNs().rate(1));
        registerQuota("Request", requestTime);
        registerQuota("ControllerMutation", delayedClients(quotas.mutations()));
    }

    private void registerQuota(String type, Map<String, Gauge> attributes) {
        metrics.readings(MetricName.of(DOMAIN, type, ""), new Readings(attributes));
    }

    private static Map<String, Gauge> delayedClients(MeasuredQuota quota) {
        return Map.of("queue-size", () -> (double) quota.clients().stream()
                .filter(client -> quota.delayMs(client) > 0)
                .count());
    }

    /** Shows new clients, and removes those that use nothing any more or have no quota. */
    public void update() {
        Set<MetricName> current = new HashSet<>();
        update(current, "Produce", quotas.produce(), client -> rate("byte-rate", quotas.produce(), client));
        update(current, "Fetch", quotas.fetch(), client -> rate("byte-rate", quotas.fetch(), client));
        update(current, "Request", quotas.requestTime(), client -> rate("request-time", quotas.requestTime(), client));
        update(
                current,
                "ControllerMutation",
                quotas.mutations(),
                client -> Map.of(
                        "tokens", () -> quotas.mutations().available(client),
                        "throttle-time", () -> quotas.mutations().averageDelayMs(client)));
        updateConnections(current);
        Set<MetricName> gone = new HashSet<>(shown);
        gone.removeAll(current);
        if (!gone.isEmpty()) {
            metrics.removeIf(gone::contains);
        }
        shown = current;
    }

    private void update(
            Set<MetricName> current,
            String type,
            MeasuredQuota quota,
            Function<Client, Map<String, Gauge>> attributes) {
        quota.clients().stream()
                .filter(quota::isLimited)
                // The name without tags is taken.
                .filter(client ->
                        client.tags() == null || !name(type, client).tags().isEmpty())
                .limit(MAX_CLIENTS)
                .forEach(client -> show(current, name(type, client), attributes.apply(client)));
    }

    private static MetricName name(String type, Client client) {
        MetricName name = MetricName.of(DOMAIN, type, "");
        if (client.tags() != null) {
            for (Map.Entry<String, String> tag : client.tags().entrySet()) {
                name = tag.getValue().isEmpty() ? name : name.with(tag.getKey(), tag.getValue());
            }
        }
        if (!client.user().isEmpty()) {
            name = name.with("user", Sanitizer.sanitize(client.user()));
        }
        return client.clientId().isEmpty() ? name : name.with("client-id", client.clientId());
    }

    private static Map<String, Gauge> rate(String name, RateQuota quota, Client client) {
        return Map.of(name, () -> quota.rate(client), "throttle-time", () -> quota.averageDelayMs(client));
    }

    private void updateConnections(Set<MetricName> current) {
        ConnectionRateQuota connections = quotas.connections();
        connections.addresses().stream().limit(MAX_CLIENTS).forEach(address -> {
            MetricName name = MetricName.of(DOMAIN, "socket-server-metrics", "").with("ip", address.getHostAddress());
            show(current, name, Map.of("connection-accept-rate", () -> connections.rate(address)));
        });
    }

    private void show(Set<MetricName> current, MetricName name, Map<String, Gauge> attributes) {
        current.add(name);
        if (!shown.contains(name)) {
            metrics.readings(name, new Readings(attributes));
        }
    }
}
