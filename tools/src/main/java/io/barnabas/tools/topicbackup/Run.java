package io.barnabas.tools.topicbackup;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The summary of a finished run. It is written last, so a run exists only when all its objects do.
 *
 * @param id a sequence number and a random part, such as {@code 42-3fa9c1}. The number orders the runs, whatever the clocks say
 * @param schemasTopic the topic of the schema registry, whether it exists or not
 * @param skipped the selected topics that are not in this run, each with the reason
 * @param erasures for each topic with an erasure, a time that only copies from after its last erasure have reached
 * @param hasAllGroups false if the offsets of some groups could not be read
 * @param addedBytes the size of the objects with the records that this run has added
 */
record Run(
        @JsonProperty("id") String id,
        @JsonProperty("clusterId") String clusterId,
        @JsonProperty("startedMs") long startedMs,
        @JsonProperty("endedMs") long endedMs,
        @JsonProperty("schemasTopic") String schemasTopic,
        @JsonProperty("topics") SortedMap<String, Topic> topics,
        @JsonProperty("skipped") SortedMap<String, String> skipped,
        @JsonProperty("erasures") Map<String, Long> erasures,
        @JsonProperty("hasAllGroups") boolean hasAllGroups,
        @JsonProperty("addedBytes") long addedBytes) {
    /** The reason in {@link #skipped} for an encrypted topic. A restore looks for it, so it is a part of the format. */
    static final String ENCRYPTED = "It is encrypted, and a backup is not. --allow-unencrypted saves it anyway.";

    /** The reason for a topic that pruning has taken out of a run which it keeps for other topics. */
    static final String PRUNED = "--prune has deleted that copy.";

    static final String ID = "\\d{1,18}-[0-9a-f]{8}";
    static final Comparator<String> ORDER =
            Comparator.comparingLong(Run::sequence).thenComparing(Comparator.naturalOrder());

    /**
     * The summary of a {@link SavedTopic}.
     *
     * @param erasedMs the end of the topic's last erasure before it was copied, or 0
     * @param accidents those of all runs so far, because the run that noticed one may be pruned
     */
    record Topic(
            @JsonProperty("partitions") int partitions,
            @JsonProperty("records") long records,
            @JsonProperty("bytes") long bytes,
            @JsonProperty("erasedMs") long erasedMs,
            @JsonProperty("accidents") List<Accident> accidents) {}

    /**
     * An event after which a topic lacked records that an earlier run has.
     *
     * @param lastRunBefore the id of that run
     * @param what a predicate, such as "was truncated"
     */
    record Accident(@JsonProperty("lastRunBefore") String lastRunBefore, @JsonProperty("what") String what) {}

    static long sequence(String id) {
        return Long.parseLong(id.substring(0, id.indexOf('-')));
    }

    boolean has(String topic) {
        return topics.containsKey(topic);
    }

    /** Returns the last of the runs that has the topic. */
    static Optional<Run> lastWith(String topic, List<Run> runs) {
        return runs.stream().filter(run -> run.has(topic)).reduce((first, second) -> second);
    }

    static String time(long epochMs) {
        return Instant.ofEpochMilli(epochMs).truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
