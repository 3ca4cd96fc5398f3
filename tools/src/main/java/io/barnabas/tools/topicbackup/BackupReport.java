package io.barnabas.tools.topicbackup;

import io.barnabas.cli.BaseCommand;
import io.barnabas.common.Quantities;
import io.barnabas.metadata.RetentionFreeze;
import io.barnabas.tools.Report;
import io.barnabas.tools.TerseException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;

/** Collects what a run of {@code --backup} finds, prints it, and derives the exit code. */
final class BackupReport extends Report {
    /** The exit code if the run lacks some topics or groups. */
    static final int INCOMPLETE = 2;

    /** The exit code if the run is complete, but the cluster has lost records or a topic. */
    static final int ACCIDENT = 3;

    /** The selected topics that the run lacks, each with the reason. Thread-safe. */
    final SortedMap<String, String> skipped = new ConcurrentSkipListMap<>();

    /** The topics that are copied from their start, each with the reason. */
    final SortedMap<String, String> fullCopies = new TreeMap<>();

    final List<String> warnings = new ArrayList<>();
    final List<String> groupFailures = new ArrayList<>();

    BackupReport(PrintStream out) {
        super(out);
    }

    int exitCode() {
        if (!skipped.isEmpty() || !groupFailures.isEmpty()) {
            return INCOMPLETE;
        }
        return warnings.isEmpty() ? BaseCommand.SUCCESS : ACCIDENT;
    }

    /** Prints the findings of a run that has no topic, and returns the failure to throw. */
    TerseException nothingSaved() {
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
        if (saved.stream().anyMatch(topic -> topic.hasTransactions() || run.holdsBack(topic.name()))) {
            out.println(
                    run.hasCut()
                            ? "It has a cut, at which a restore splits no transaction."
                            : "It has no cut, because " + run.cut().obstacle()
                                    + ". A restore of its transactional topics needs --allow-inconsistent.");
        }
        fullCopies.keySet().removeAll(skipped.keySet());
        sentences("Copied from the start", lines(fullCopies));
        sentences(
                "Topics that still have a retention freeze, so their own retention is not saved",
                RestorePoint.names(saved, topic -> RetentionFreeze.isIn(topic.settings())));
        printFindings();
    }

    private void printFindings() {
        sentences("Warnings", warnings);
        sentences("Topics that were NOT SAVED", lines(skipped));
        sentences("Offsets of groups that were NOT SAVED", groupFailures);
    }

    private static List<String> lines(Map<String, String> byTopic) {
        return byTopic.entrySet().stream()
                .map(each -> each.getKey() + ": " + each.getValue())
                .toList();
    }
}
