package io.barnabas.tools.topicbackup;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.barnabas.common.TopicPartition;
import java.util.List;

/** The work of an unfinished run so far, which the next run continues if that run is interrupted. */
record Checkpoint(@JsonProperty("partitions") List<Entry> partitions) {
    /** The copy of one partition so far. */
    record Entry(
            @JsonProperty("topic") String topic,
            @JsonProperty("partition") int partition,
            @JsonProperty("origin") Origin origin,
            @JsonProperty("progress") PartitionCopy.Progress progress) {
        TopicPartition name() {
            return new TopicPartition(topic, partition);
        }
    }

    /**
     * The state of a topic when it was copied. A copy is continued only if that is still the same.
     *
     * @param erasedMs see {@link Run.Topic}
     * @param tombstoneLifeMs see {@link PartitionCopy.Job}
     */
    record Origin(
            @JsonProperty("topicId") String topicId,
            @JsonProperty("erasedMs") long erasedMs,
            @JsonProperty("tombstoneLifeMs") long tombstoneLifeMs) {}

    List<Chunk> chunks() {
        return partitions.stream()
                .flatMap(entry -> entry.progress.chunks().stream())
                .toList();
    }
}
