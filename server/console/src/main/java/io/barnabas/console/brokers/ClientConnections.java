package io.barnabas.console.brokers;

import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.metrics.Readings;
import io.barnabas.server.handler.ClientInformation;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The connections of clients with the same software.
 *
 * @param software its name, such as {@code apache-kafka-java}
 */
public record ClientConnections(String software, String version, long connections) {
    /** The most rows. Clients choose their software names, so there can be any number of them. */
    private static final int MAX_ROWS = 50;

    /** Whether the clients have told their software. */
    public boolean isKnown() {
        return !software.equals(ClientInformation.UNKNOWN.softwareName());
    }

    /** Of this broker, beginning with the most frequent software. */
    static List<ClientConnections> of(Metrics metrics) {
        Map<List<String>, Long> numbers = new HashMap<>();
        metrics.forEach((name, metric) -> {
            String software = name.tags().get("clientSoftwareName");
            if (software != null && metric instanceof Readings readings) {
                Number number =
                        (Number) readings.attributes().get("connections").value();
                numbers.merge(
                        List.of(software, name.tags().get("clientSoftwareVersion")), number.longValue(), Long::sum);
            }
        });
        return numbers.entrySet().stream()
                .filter(entry -> entry.getValue() > 0)
                .map(entry -> new ClientConnections(
                        entry.getKey().get(0), entry.getKey().get(1), entry.getValue()))
                .sorted(Comparator.comparingLong(ClientConnections::connections)
                        .reversed()
                        .thenComparing(ClientConnections::software)
                        .thenComparing(ClientConnections::version))
                .limit(MAX_ROWS)
                .toList();
    }
}
