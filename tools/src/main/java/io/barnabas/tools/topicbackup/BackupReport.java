package io.barnabas.tools.topicbackup;

import io.barnabas.cli.BaseCommand;
import io.barnabas.common.Quantities;
import io.barnabas.common.TopicPartition;
import io.barnabas.metadata.RetentionFreeze;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.Problem;
import io.barnabas.tools.Report;
import io.barnabas.tools.StepwiseResult;
import io.barnabas.tools.TerseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;

/** Collects what a run of {@code --backup} finds, prints it, and derives the exit code. */
final class BackupReport extends Report {
    /** The exit code if the run lacks some topics, records or groups. */
    static final int INCOMPLETE = 2;

    /** The exit code if the run is complete, but the cluster has lost records or a topic. */
    static final int ACCIDENT = 3;

    /** The selected topics that the run lacks, each with the reason. Thread-safe. */
    final SortedMap<String, String> skipped = new ConcurrentSkipListMap<>();

    /** The topics that are copied from their start, each with the reason. */
    final SortedMap<String, String> fullCopies = new TreeMap<>();

    /** The partitions whose copy ends at an open transaction. Thread-safe. */
    final SortedMap<TopicPartition, OpenTransaction> transactions = new ConcurrentSkipListMap<>();

    /** The interrupted runs whose objects this run uses. */
    final Set<String> resumedRuns = new TreeSet<>(Run.ORDER);

    final List<Problem> warnings = new ArrayList<>();
    final List<String> groupFailures = new ArrayList<>();

    private final StepwiseResult result;

    BackupReport(StepwiseResult result) {
        super(result.text());
        this.result = result;
    }

    /** Whether the copy of a saved topic has all its records and the offsets of all groups. */
    boolean isComplete(String topic) {
        return groupFailures.isEmpty()
                && !transactions
                        .subMap(new TopicPartition(topic, 0), new TopicPartition(topic, Integer.MAX_VALUE))
                        .containsValue(OpenTransaction.HOLDING_BACK);
    }

    int exitCode() {
        if (!skipped.isEmpty()
                || !groupFailures.isEmpty()
                || transactions.containsValue(OpenTransaction.HOLDING_BACK)) {
            return INCOMPLETE;
        }
        return warnings.isEmpty() ? BaseCommand.SUCCESS : ACCIDENT;
    }

    /** Prints the findings of a run that has no topic, and returns the failure to throw. */
    TerseException nothingSaved() {
        result.add(json -> json.with("run", null));
        printFindings();
        out.println();
        return new TerseException("No topic could be saved, so there is no new run.");
    }

    void print(Run run, String url, List<SavedTopic> saved, long addedRecords) {
        long groupCount = saved.stream()
                .flatMap(topic -> topic.partitions().stream())
                .flatMap(partition -> partition.groups().keySet().stream())
                .distinct()
                .count();
        out.println("Saved run " + run.id() + " in " + url + ": " + Quantities.count(saved.size(), "topic") + " with "
                + Quantities.count(saved.stream().mapToLong(SavedTopic::records).sum(), "record")
                + ", and the offsets of "
                + Quantities.count(groupCount, "group") + ".");
        out.println("It has added " + Quantities.count(addedRecords, "record") + ", compressed to "
                + Quantities.bytes(run.addedBytes()) + ".");
        if (!resumedRuns.isEmpty()) {
            out.println("That includes what interrupted runs had copied: " + some(List.copyOf(resumedRuns)) + ".");
        }
        List<TopicPartition> waiting = endingAt(OpenTransaction.SHORT);
        if (!waiting.isEmpty()) {
            out.println("Records behind a short open transaction are left for the next run: " + some(waiting) + ".");
        }
        if (saved.stream().anyMatch(topic -> topic.hasTransactions() || run.holdsBack(topic.name()))) {
            out.println(
                    run.hasCut()
                            ? "It has a cut, at which a restore splits no transaction."
                            : "It has no cut, because " + run.cut().obstacle()
                                    + ". A restore of its transactional topics needs --allow-inconsistent.");
        }
        fullCopies.keySet().removeAll(skipped.keySet());
        result.add(json -> json.putAll(run.json()
                .with("groupCount", groupCount)
                .with("addedRecords", addedRecords)
                .with("resumedRuns", resumedRuns)
                .withEach("topics", saved, topic -> new JsonObject()
                        .with("topic", topic.name())
                        .with("partitionCount", topic.partitions().size())
                        .with("records", topic.records())
                        .with("sizeBytes", topic.bytes())
                        .with("complete", isComplete(topic.name()))
                        .with("frozen", RetentionFreeze.isIn(topic.settings()))
                        .with("fullCopyReason", fullCopies.get(topic.name())))));
        sentences("Copied from the start", lines(fullCopies));
        sentences(
                "Topics that still have a retention freeze, so their own retention is not saved",
                RestorePoint.names(saved, topic -> RetentionFreeze.isIn(topic.settings())));
        printFindings();
    }

    private void printFindings() {
        result.add(json -> json.withEach("notSaved", skipped, (topic, reason) -> Problem.of(topic, reason)
                        .json())
                .withEach("heldBack", endingAt(OpenTransaction.HOLDING_BACK), JsonObject::ofPartition)
                .with("groupsNotSaved", groupFailures)
                .withEach("warnings", warnings, Problem::json));
        sentences("Warnings", Problem.messages(warnings));
        sentences("Topics that were NOT SAVED", lines(skipped));
        sentences(
                "Partitions whose records behind an open transaction were NOT SAVED."
                        + " kafka-transactions.sh describe-producers shows it",
                endingAt(OpenTransaction.HOLDING_BACK).stream()
                        .map(String::valueOf)
                        .toList());
        sentences("Offsets of groups that were NOT SAVED", groupFailures);
    }

    private List<TopicPartition> endingAt(OpenTransaction kind) {
        return transactions.keySet().stream()
                .filter(partition -> transactions.get(partition) == kind)
                .toList();
    }

    private static List<String> lines(Map<String, String> byTopic) {
        return byTopic.entrySet().stream()
                .map(each -> each.getKey() + ": " + each.getValue())
                .toList();
    }
}
