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
            @JsonProperty("progress") Progress progress) {
        TopicPartition name() {
            return new TopicPartition(topic, partition);
        }
    }

    /**
     * The state of a topic when it was copied. A copy is continued only if that is still the same.
     *
     * @param erasedMs see {@link Run.Topic}
     * @param tombstoneLifeMs its delete.retention.ms if it is compacted, and else -1
     */
    record Origin(
            @JsonProperty("topicId") String topicId,
            @JsonProperty("erasedMs") long erasedMs,
            @JsonProperty("tombstoneLifeMs") long tombstoneLifeMs) {}

    /**
     * A copy so far. Its chunks have all committed records from the start to the position of the history.
     *
     * @param isIncremental whether they begin with those of a finished run
     * @param tombstonesSafeUntilMs the time until which compaction keeps all tombstones for these records
     */
    record Progress(
            @JsonProperty("start") long start,
            @JsonProperty("chunks") List<Chunk> chunks,
            @JsonProperty("history") SavedPartition.History history,
            @JsonProperty("isIncremental") boolean isIncremental,
            @JsonProperty("tombstonesSafeUntilMs") long tombstonesSafeUntilMs) {}

    List<Chunk> chunks() {
        return partitions.stream()
                .flatMap(entry -> entry.progress.chunks().stream())
                .toList();
    }
}
