package io.barnabas.tools.topicbackup;

import io.barnabas.common.Quantities;
import io.barnabas.storage.file.PlatformFiles;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.Report;
import io.barnabas.tools.StepwiseResult;
import io.barnabas.tools.TerseException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** {@code --check}: tells monitoring whether each topic has a complete copy that is new enough. */
final class AgeCheck extends Report {
    private final StepwiseResult result;
    private final String url;
    private final long maxAgeMs;

    /** The start of the last run that has a complete copy, or 0, by topic. */
    private final SortedMap<String, Long> completeMs = new TreeMap<>();

    /** @param runs the {@link CurrentRuns}; not empty */
    AgeCheck(String url, List<Run> runs, Selection selection, long maxAgeMs, StepwiseResult result) {
        super(result.text());
        this.result = result;
        this.url = url;
        this.maxAgeMs = maxAgeMs;
        Set<String> names = new TreeSet<>(selection.named());
        names.addAll(new KnownTopics(runs).names());
        runs.get(runs.size() - 1).skipped().forEach((name, reason) -> {
            if (!reason.equals(Run.NONEXISTENT) && !reason.equals(Run.PRUNED)) {
                names.add(name);
            }
        });
        names.removeIf(name -> !selection.matches(name));
        if (names.isEmpty()) {
            throw new TerseException("The backup has no selected topic.", "--list shows the runs and their topics.");
        }
        names.forEach(name -> completeMs.put(
                name, Run.lastWith(name, runs).map(run -> run.completeMs(name)).orElse(0L)));
    }

    /** Counts a topic as having no complete copy if objects of its last one are missing, or known to be damaged. */
    void discountDamage(BackupStore store, List<Run> runs) throws IOException {
        for (Run run : runs) {
            List<SavedTopic> topics = store.topics(run.id()).values().stream()
                    .filter(topic -> completeMs.containsKey(topic.name())
                            && Run.lastWith(topic.name(), runs).equals(Optional.of(run)))
                    .toList();
            var listing = store.listAround(
                    topics.stream().flatMap(topic -> topic.chunks().stream()).toList());
            for (SavedTopic topic : topics) {
                for (Chunk chunk : topic.chunks()) {
                    if (Damage.isKnown(store, chunk, listing)) {
                        completeMs.put(topic.name(), 0L);
                    }
                }
            }
        }
    }

    /** Prints the result, and returns whether all copies are new enough. */
    boolean print(long nowMs) {
        List<String> outdated = completeMs.entrySet().stream()
                .filter(topic -> isTooOld(topic.getValue(), nowMs))
                .map(topic -> topic.getKey() + ": " + (topic.getValue() == 0 ? "none" : Run.time(topic.getValue())))
                .toList();
        out.println("Checked " + Quantities.count(completeMs.size(), "topic") + " in " + url + ". "
                + (outdated.isEmpty() ? "Each has a complete copy that is new enough." : "THE BACKUP IS TOO OLD."));
        sentences("The newest complete copies that are too old", outdated);
        result.add(json -> json.with("ok", outdated.isEmpty())
                .with("maxAgeMs", maxAgeMs)
                .withEach("topics", completeMs, (topic, ms) -> new JsonObject()
                        .with("topic", topic)
                        .with("completeMs", ms == 0 ? null : ms)
                        .with("tooOld", isTooOld(ms, nowMs))));
        return outdated.isEmpty();
    }

    private boolean isTooOld(long copyMs, long nowMs) {
        return copyMs == 0 || nowMs - copyMs > maxAgeMs;
    }

    /**
     * Replaces a file of Prometheus' textfile collector at once. It has times instead of ages, so that the alert also
     * fires when this check has stopped.
     */
    void writeMetrics(Path file) throws IOException {
        String store =
                "{store=\"" + url.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + "\"";
        StringBuilder text = new StringBuilder(
                """
                # HELP kafka_backup_max_age_seconds The --max-age of kafka-backup.sh --check.
                # TYPE kafka_backup_max_age_seconds gauge
                """);
        text.append("kafka_backup_max_age_seconds" + store + "} " + maxAgeMs / 1000 + "\n");
        text.append(
                """
                # HELP kafka_backup_complete_timestamp_seconds The start of the last run with a complete copy, or 0.
                # TYPE kafka_backup_complete_timestamp_seconds gauge
                """);
        completeMs.forEach((topic, ms) -> text.append(
                "kafka_backup_complete_timestamp_seconds" + store + ",topic=\"" + topic + "\"} " + ms / 1000 + "\n"));
        PlatformFiles.rename(Files.writeString(Path.of(file + ".tmp"), text), file);
    }
}
