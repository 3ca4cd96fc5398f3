package io.barnabas.server.fetcher;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.NamedGauge;

/** The number of offsets by which this broker's replica of a partition is behind its leader. */
record FollowerLag(FollowedPartition partition) implements NamedGauge {
    @Override
    public MetricName name() {
        TopicPartition tp = partition.topicPartition();
        return MetricName.of("kafka.server", "FetcherLagMetrics", "ConsumerLag")
                .with("clientId", partition.fetcher().name())
                .with("topic", tp.topic())
                .with("partition", Integer.toString(tp.partition()));
    }

    @Override
    public Object value() {
        return partition.progress().lag();
    }
}
