package io.barnabas.simulation.tier;

import io.barnabas.common.TopicPartition;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The retention of a tiered topic. A limit of -1 is none. */
public record TieredTopic(
        String name, int partitionCount, long localBytes, long localMs, long retentionBytes, long retentionMs) {
    public List<TopicPartition> partitions() {
        return IntStream.range(0, partitionCount)
                .mapToObj(index -> new TopicPartition(name, index))
                .toList();
    }

    /** Its settings apart from the switch. Timestamps come from the brokers' clocks, so they can go back. */
    public Map<String, String> settings() {
        return Map.of(
                "message.timestamp.type", "LogAppendTime",
                "local.retention.bytes", Long.toString(localBytes < 0 ? -2 : localBytes),
                "local.retention.ms", Long.toString(localMs < 0 ? -2 : localMs),
                "retention.bytes", Long.toString(retentionBytes),
                "retention.ms", Long.toString(retentionMs));
    }
}
