package io.barnabas.server.replica.traffic;

import io.barnabas.common.metrics.MetricName;

/** The counters of Apache Kafka's {@code BrokerTopicMetrics}. Those of single topics appear when they are first used. */
public enum TrafficMetric {
    MESSAGES_IN("MessagesInPerSec", "messages", true),
    BYTES_IN("BytesInPerSec", "bytes", true),
    /** Records larger than max.message.bytes. */
    BYTES_REJECTED("BytesRejectedPerSec", "bytes", true),
    /** Produce requests, one for each partition of a request. */
    TOTAL_PRODUCE_REQUESTS("TotalProduceRequestsPerSec", "requests", true),
    /** Failed Produce requests, without errors that belong to normal operation, such as another leader. */
    FAILED_PRODUCE_REQUESTS("FailedProduceRequestsPerSec", "requests", true),
    /** Records that were written in another format than the producer's. */
    PRODUCE_MESSAGE_CONVERSIONS("ProduceMessageConversionsPerSec", "requests", true),
    /** Bytes sent to consumers. */
    BYTES_OUT("BytesOutPerSec", "bytes", false),
    /** Fetch requests, one for each partition of a request, also of followers. */
    TOTAL_FETCH_REQUESTS("TotalFetchRequestsPerSec", "requests", false),
    FAILED_FETCH_REQUESTS("FailedFetchRequestsPerSec", "requests", false),
    FETCH_MESSAGE_CONVERSIONS("FetchMessageConversionsPerSec", "requests", false),

    // These exist for the whole broker only.
    REPLICATION_BYTES_IN("ReplicationBytesInPerSec", "bytes", false),
    REPLICATION_BYTES_OUT("ReplicationBytesOutPerSec", "bytes", false),
    REASSIGNMENT_BYTES_IN("ReassignmentBytesInPerSec", "bytes", false),
    REASSIGNMENT_BYTES_OUT("ReassignmentBytesOutPerSec", "bytes", false),
    NO_KEY_COMPACTED_TOPIC_RECORDS("NoKeyCompactedTopicRecordsPerSec", "requests", false),
    INVALID_MAGIC_NUMBER_RECORDS("InvalidMagicNumberRecordsPerSec", "requests", false),
    INVALID_MESSAGE_CRC_RECORDS("InvalidMessageCrcRecordsPerSec", "requests", false),
    INVALID_OFFSET_OR_SEQUENCE_RECORDS("InvalidOffsetOrSequenceRecordsPerSec", "requests", false);

    private final MetricName metricName;
    private final String unit;
    private final boolean ofLeader;

    TrafficMetric(String name, String unit, boolean ofLeader) {
        this.metricName = MetricName.of("kafka.server", "BrokerTopicMetrics", name);
        this.unit = unit;
        this.ofLeader = ofLeader;
    }

    MetricName metricName() {
        return metricName;
    }

    String unit() {
        return unit;
    }

    /** Whether only leaders count it. */
    boolean isOfLeader() {
        return ofLeader;
    }
}
