package io.barnabas.server.replica.traffic;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.metrics.Meter;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.storage.log.LeaderAppend;
import io.barnabas.storage.log.LogAppendInfo;
import io.barnabas.storage.validation.RecordValidationException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Counts the records of one topic. Its partitions share it, so that counting needs no look-up. It takes no lock after
 * the first use of a counter.
 */
public final class TopicTraffic {
    private final String topic;
    private final BrokerTraffic all;
    /** The meters by the ordinal of their metric; null until something is counted. Elements are null until they are needed. */
    private volatile Meter @Nullable [] meters;

    @GuardedBy("this")
    private boolean removed;

    public TopicTraffic(String topic, BrokerTraffic all) {
        this.topic = topic;
        this.all = all;
    }

    /** Counts for the topic and for the whole broker. */
    public void mark(TrafficMetric metric, long events) {
        all.mark(metric, events);
        markTopic(metric, events);
    }

    /** Counts for the whole broker alone. */
    public void markBroker(TrafficMetric metric, long events) {
        all.mark(metric, events);
    }

    /** Counts for the topic alone. */
    public void markTopic(TrafficMetric metric, long events) {
        Meter[] known = meters;
        Meter meter = known == null ? null : known[metric.ordinal()];
        (meter == null ? create(metric) : meter).mark(events);
    }

    private synchronized Meter create(TrafficMetric metric) {
        if (meters == null) {
            meters = new Meter[TrafficMetric.values().length];
        }
        Meter meter = meters[metric.ordinal()];
        if (meter == null) {
            // A request may still be in progress when the topic is gone. Its counters must not appear again.
            meter = removed ? new Meter(metric.unit()) : all.metrics().meter(nameOf(metric), metric.unit());
            meters[metric.ordinal()] = meter;
        }
        return meter;
    }

    private MetricName nameOf(TrafficMetric metric) {
        return metric.metricName().with("topic", topic);
    }

    /** Counts batches that were appended together, or refused. */
    public void onProduced(List<LeaderAppend> batches) {
        long bytes = 0;
        long messages = 0;
        long converted = 0;
        for (int i = 0; i < batches.size(); i++) {
            LeaderAppend batch = batches.get(i);
            if (batch.failure() == null) {
                long count = count(batch.infoOrThrow());
                bytes += batch.records().sizeInBytes();
                messages += count;
                converted += batch.isRewritten() ? count : 0;
            } else {
                onRefused(batch);
            }
        }
        mark(TrafficMetric.TOTAL_PRODUCE_REQUESTS, batches.size());
        if (messages > 0) {
            mark(TrafficMetric.BYTES_IN, bytes);
            mark(TrafficMetric.MESSAGES_IN, messages);
        }
        if (converted > 0) {
            mark(TrafficMetric.PRODUCE_MESSAGE_CONVERSIONS, converted);
        }
    }

    /** Counts the records of a coordinator. */
    public void onProduced(int bytes, LogAppendInfo info) {
        mark(TrafficMetric.TOTAL_PRODUCE_REQUESTS, 1);
        mark(TrafficMetric.BYTES_IN, bytes);
        mark(TrafficMetric.MESSAGES_IN, count(info));
    }

    private static long count(LogAppendInfo info) {
        return info.lastOffset() - info.firstOffset() + 1;
    }

    private void onRefused(LeaderAppend batch) {
        RuntimeException failure = batch.failure();
        Errors error = failure instanceof ApiException known ? known.error() : Errors.UNKNOWN_SERVER_ERROR;
        switch (error) {
            case MESSAGE_TOO_LARGE ->
                mark(TrafficMetric.BYTES_REJECTED, batch.records().sizeInBytes());
            case CORRUPT_MESSAGE -> all.mark(TrafficMetric.INVALID_MESSAGE_CRC_RECORDS, 1);
            case UNSUPPORTED_FOR_MESSAGE_FORMAT -> all.mark(TrafficMetric.INVALID_MAGIC_NUMBER_RECORDS, 1);
            case INVALID_RECORD ->
                // Single records are refused with this error only if they lack a key.
                all.mark(
                        failure instanceof RecordValidationException
                                ? TrafficMetric.NO_KEY_COMPACTED_TOPIC_RECORDS
                                : TrafficMetric.INVALID_OFFSET_OR_SEQUENCE_RECORDS,
                        1);
            default -> {}
        }
        if (!ProduceErrors.isExpected(error)) {
            mark(TrafficMetric.FAILED_PRODUCE_REQUESTS, 1);
        }
    }

    /** Removes the meters that only leaders count, when this broker leads none of the topic's partitions any more. */
    public synchronized void onNotLeading() {
        for (TrafficMetric metric : TrafficMetric.values()) {
            if (metric.isOfLeader()) {
                drop(metric);
            }
        }
    }

    /** Removes all meters, when the topic has no partition on this broker any more. */
    public synchronized void remove() {
        removed = true;
        for (TrafficMetric metric : TrafficMetric.values()) {
            drop(metric);
        }
    }

    private void drop(TrafficMetric metric) {
        if (meters != null && meters[metric.ordinal()] != null) {
            meters[metric.ordinal()] = null;
            all.metrics().remove(nameOf(metric));
        }
    }
}
