package io.barnabas.tools.kraft;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Adapts the settings of topics and brokers to Apache Kafka 4. */
final class Kafka4Settings {

    /** The dynamic settings that must move to the file. KRaft would reject them, and with them all others of that broker. */
    static final List<String> ONLY_IN_FILE =
            List.of("listeners", "advertised.listeners", "listener.security.protocol.map");

    private static final String JMX_REPORTER = "org.apache.kafka.common.metrics.JmxReporter";
    private static final int MIN_SEGMENT_BYTES = 1024 * 1024;

    private static final List<String> UNKNOWN_PREFIXES =
            List.of("barnabas.", "confluent.", "zookeeper.", "password.encoder.", "authorizer.zookeeper.");

    private static final Set<String> REMOVED = Set.of(
            "broker.id.generation.enable",
            "control.plane.listener.name",
            "controlled.shutdown.max.retries",
            "controlled.shutdown.retry.backoff.ms",
            "group.share.enable",
            "leader.imbalance.per.broker.percentage",
            "inter.broker.protocol.version",
            "log.message.downconversion.enable",
            "log.message.format.version",
            "message.downconversion.enable",
            "message.format.version",
            "reserved.broker.max.id");

    private Kafka4Settings() {}

    /** Returns the settings without those that Kafka 4 lacks, and with values that it accepts. */
    static SortedMap<String, String> adapt(Map<String, String> settings) {
        SortedMap<String, String> adapted = new TreeMap<>(settings);
        adapted.keySet()
                .removeIf(name ->
                        REMOVED.contains(name) || UNKNOWN_PREFIXES.stream().anyMatch(name::startsWith));
        for (String prefix : List.of("", "log.")) {
            String difference = adapted.remove(prefix + "message.timestamp.difference.max.ms");
            if (difference != null) {
                adapted.putIfAbsent(prefix + "message.timestamp.before.max.ms", difference);
                adapted.putIfAbsent(prefix + "message.timestamp.after.max.ms", difference);
            }
            // A broker of Kafka 4 does not start with a smaller value.
            adapted.computeIfPresent(prefix + "segment.bytes", (name, value) -> atLeast(value, MIN_SEGMENT_BYTES));
        }
        // -1 was the default of the pools of tiered storage, and is invalid now.
        adapted.entrySet()
                .removeIf(each -> each.getKey().endsWith(".thread.pool.size")
                        && each.getValue().trim().equals("-1"));
        // Kafka 4 no longer adds this reporter to a list that is set.
        if (!"false".equalsIgnoreCase(adapted.remove("auto.include.jmx.reporter"))) {
            adapted.computeIfPresent(
                    "metric.reporters",
                    (name, value) -> value.contains(JMX_REPORTER)
                            ? value
                            : value.isBlank() ? JMX_REPORTER : value + "," + JMX_REPORTER);
        }
        return adapted;
    }

    private static String atLeast(String value, int min) {
        return value.trim().matches("\\d{1,9}") && Integer.parseInt(value.trim()) < min ? Integer.toString(min) : value;
    }
}
