package io.barnabas.feature.share.delivery;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.metrics.Meter;
import io.barnabas.common.metrics.Metric;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.feature.share.rules.delivery.AcknowledgeType;
import io.barnabas.feature.share.rules.delivery.Acknowledgement;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;

/** The metrics of share consumers, with the names of Apache Kafka 4. They appear with the first share session. Thread-safe. */
public final class DeliveryMetrics {
    private static final String DOMAIN = "kafka.server";

    private final Metrics metrics;
    private final Meter fetches = new Meter("requests");
    private final Meter acknowledgeRequests = new Meter("requests");
    private final Map<AcknowledgeType, Meter> acknowledged = new EnumMap<>(AcknowledgeType.class);

    public DeliveryMetrics(Metrics metrics) {
        this.metrics = metrics;
        for (AcknowledgeType type : AcknowledgeType.values()) {
            acknowledged.put(type, new Meter("records"));
        }
    }

    void register(IntSupplier sessions, IntSupplier partitionsOfSessions) {
        metrics.gauge(MetricName.of(DOMAIN, "ShareSessionCache", "ShareSessionsCount"), sessions::getAsInt);
        metrics.gauge(
                MetricName.of(DOMAIN, "ShareSessionCache", "SharePartitionsCount"), partitionsOfSessions::getAsInt);
        metrics.register(MetricName.of(DOMAIN, "BrokerTopicMetrics", "TotalShareFetchRequestsPerSec"), fetches);
        metrics.register(
                MetricName.of(DOMAIN, "BrokerTopicMetrics", "TotalShareAcknowledgementRequestsPerSec"),
                acknowledgeRequests);
        MetricName byType = MetricName.of(DOMAIN, "ShareGroupMetrics", "RecordAcknowledgementsPerSec");
        metrics.register(byType.with("ackType", "Accept"), acknowledged.get(AcknowledgeType.ACCEPT));
        metrics.register(byType.with("ackType", "Release"), acknowledged.get(AcknowledgeType.RELEASE));
        metrics.register(byType.with("ackType", "Reject"), acknowledged.get(AcknowledgeType.REJECT));
        metrics.register(byType.with("ackType", "Renew"), acknowledged.get(AcknowledgeType.RENEW));
    }

    public void onFetch() {
        fetches.mark();
    }

    /** Counts the acknowledgements of one request for one partition. */
    void onAcknowledged(List<Acknowledgement> acknowledgements) {
        acknowledgeRequests.mark();
        acknowledgements.forEach(each -> acknowledged.get(each.type()).mark(each.to() - each.from()));
    }

    /**
     * Registers the metrics of a share partition.
     *
     * @return removes them
     */
    Runnable register(String groupId, TopicPartition partition, Map<String, Metric> byName) {
        List<MetricName> names = new ArrayList<>();
        byName.forEach((name, metric) -> {
            MetricName full = MetricName.of(DOMAIN, "SharePartitionMetrics", name)
                    .with("group", groupId)
                    .with("topic", partition.topic())
                    .with("partition", Integer.toString(partition.partition()));
            metrics.register(full, metric);
            names.add(full);
        });
        return () -> names.forEach(metrics::remove);
    }
}
