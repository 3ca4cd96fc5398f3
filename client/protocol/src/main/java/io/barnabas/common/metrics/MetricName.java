package io.barnabas.common.metrics;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/**
 * The name of a metric, as in Apache Kafka's MBeans:
 * {@code kafka.server:type=BrokerTopicMetrics,name=BytesInPerSec,topic=orders}.
 *
 * @param domain the part of the software, such as {@code kafka.server}
 * @param type the component
 * @param name the value, or an empty string if the MBean has one attribute for each value
 * @param tags what it belongs to, in the order of the MBean's name
 */
public record MetricName(String domain, String type, String name, Map<String, String> tags) {
    public MetricName {
        // An immutable copy that keeps the order.
        tags = tags.isEmpty() ? Map.of() : Collections.unmodifiableMap(new LinkedHashMap<>(tags));
    }

    /** A name without tags. */
    public static MetricName of(String domain, String type, String name) {
        return new MetricName(domain, type, name, Map.of());
    }

    /** This name with one more tag. */
    public MetricName with(String tag, String value) {
        Map<String, String> more = new LinkedHashMap<>(tags);
        more.put(tag, value);
        return new MetricName(domain, type, name, more);
    }

    // Written out, because the JVM needs 10 to 30 ms to generate these methods, and every start of a broker calls them.
    @Override
    public boolean equals(Object other) {
        return other instanceof MetricName that
                && name.equals(that.name)
                && type.equals(that.type)
                && domain.equals(that.domain)
                && tags.equals(that.tags);
    }

    @Override
    public int hashCode() {
        return Objects.hash(domain, type, name, tags);
    }
}
