package io.barnabas.tools.topicbackup;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.barnabas.tools.JsonObject;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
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
 * @param unselected the {@link KnownTopics} that this run has not selected, and whether each is encrypted by now
 * @param cut null in version 1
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
        @JsonProperty("addedBytes") long addedBytes,
        @JsonProperty("unselected") Map<String, Boolean> unselected,
        @JsonProperty("cut") Cut cut) {
    /** The reason in {@link #skipped} for an encrypted topic. A restore looks for it, so it is a part of the format. */
    static final String ENCRYPTED = "It is encrypted, and a backup is not. --allow-unencrypted saves it anyway.";

    /** The reason for a topic that pruning has taken out of a run which it keeps for other topics. */
    static final String PRUNED = "--prune has deleted that copy.";

    /** The reason for a named topic that the cluster does not have. Later runs look for it. */
    static final String NONEXISTENT = "It does not exist.";

    static final String ID = "\\d{1,18}-[0-9a-f]{8}";
    static final Comparator<String> ORDER =
            Comparator.comparingLong(Run::sequence).thenComparing(Comparator.naturalOrder());

    Run {
        unselected = unselected == null ? Map.of() : unselected;
    }

    /**
     * The result of a run's search for a cut. The cut itself is in each {@link SavedPartition}.
     *
     * @param obstacle why the run has no cut, as a clause; null if it has one
     * @param heldBack the topics that lack records which are older than the run's offsets of groups, because an open
     *     transaction has hidden them, or Kafka Streams has purged them
     */
    record Cut(@JsonProperty("obstacle") String obstacle, @JsonProperty("heldBack") Set<String> heldBack) {}

    /**
     * The summary of a {@link SavedTopic}.
     *
     * @param erasedMs the end of the topic's last erasure before it was copied, or 0
     * @param accidents those of all runs so far, because the run that noticed one may be pruned
     * @param completeMs null if this copy is complete. Otherwise the start of the last run with a complete one, or 0
     */
    record Topic(
            @JsonProperty("partitions") int partitions,
            @JsonProperty("records") long records,
            @JsonProperty("bytes") long bytes,
            @JsonProperty("erasedMs") long erasedMs,
            @JsonProperty("accidents") List<Accident> accidents,
            @JsonProperty("completeMs") @JsonInclude(JsonInclude.Include.NON_NULL) Long completeMs) {}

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

    /** Returns the start of the last run up to this one that has left out nothing of one of its topics, or 0. */
    long completeMs(String topic) {
        return Objects.requireNonNullElse(topics.get(topic).completeMs, hasAllGroups ? startedMs : 0);
    }

    long records() {
        return topics.values().stream().mapToLong(Topic::records).sum();
    }

    /** The form in the output of {@code --json}. It is independent of the stored form. */
    JsonObject json() {
        return new JsonObject()
                .with("run", id)
                .with("startedMs", startedMs)
                .with("endedMs", endedMs)
                .with("topicCount", topics.size())
                .with("records", records())
                .with("addedBytes", addedBytes)
                .with("hasCut", hasCut());
    }

    boolean hasCut() {
        return cut != null && cut.obstacle == null;
    }

    boolean holdsBack(String topic) {
        return cut != null && cut.heldBack.contains(topic);
    }

    /** Whether the run cannot vouch that its groups' offsets are not ahead of a topic's committed records. */
    boolean mayLackRecordsOf(String topic) {
        return holdsBack(topic) || skipped.containsKey(topic) || unselected.containsKey(topic);
    }

    /** Whether a run after the last copy of a topic has found it encrypted. */
    static boolean isEncryptedSinceLastCopy(String topic, List<Run> runs) {
        for (int index = runs.size() - 1; index >= 0 && !runs.get(index).has(topic); index--) {
            Run run = runs.get(index);
            if (ENCRYPTED.equals(run.skipped.get(topic)) || run.unselected.getOrDefault(topic, false)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the last of the runs that has the topic. */
    static Optional<Run> lastWith(String topic, List<Run> runs) {
        return runs.stream().filter(run -> run.has(topic)).reduce((first, second) -> second);
    }

    static String time(long epochMs) {
        return Instant.ofEpochMilli(epochMs).truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
