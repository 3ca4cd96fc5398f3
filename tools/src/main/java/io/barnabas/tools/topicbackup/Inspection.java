package io.barnabas.tools.topicbackup;

import io.barnabas.common.Quantities;
import io.barnabas.tools.Report;
import io.barnabas.tools.Report.Column;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** {@code --list}: shows the runs of a backup, and their topics. */
final class Inspection extends Report {
    private final BackupStore store;

    Inspection(BackupStore store, PrintStream out) {
        super(out);
        this.store = store;
    }

    /** Prints the runs, and the topics of one run. With a selection, it prints the copies of those topics in all runs instead. */
    void list(List<Run> runs, Run shown, Selection selection) {
        out.println("The backup of the cluster " + shown.clusterId() + " in " + store.url() + " has "
                + Quantities.count(runs.size(), "run") + ".");
        if (selection.hasChoice()) {
            topics(runs, selection);
            return;
        }
        table(
                runs,
                List.of(
                        new Column<>("RUN", Run::id),
                        new Column<>("ENDED", run -> Run.time(run.endedMs())),
                        new Column<>(
                                "TOPICS", run -> Quantities.count(run.topics().size())),
                        new Column<>(
                                "RECORDS",
                                run -> Quantities.count(run.topics().values().stream()
                                        .mapToLong(Run.Topic::records)
                                        .sum())),
                        new Column<>("ADDED", run -> Quantities.bytes(run.addedBytes())),
                        new Column<>("CUT", run -> run.hasCut() ? "yes" : "no"),
                        new Column<>(
                                "NOT-SAVED",
                                run -> some(run.skipped().keySet().stream()
                                        .filter(name ->
                                                !Run.PRUNED.equals(run.skipped().get(name)))
                                        .toList()))));
        topics(List.of(shown), selection);
        sentences(
                "Topics that run " + shown.id() + " lacks",
                runs.stream()
                        .flatMap(run -> run.topics().keySet().stream())
                        .filter(name -> !shown.has(name))
                        .distinct()
                        .sorted()
                        .map(name -> name + ": its last copy is in run "
                                + Run.lastWith(name, runs).orElseThrow().id())
                        .toList());
    }

    private void topics(List<Run> runs, Selection selection) {
        record Row(String name, Run run, Run.Topic topic) {}
        List<Row> rows = new ArrayList<>();
        runs.forEach(run -> run.topics().forEach((name, topic) -> rows.add(new Row(name, run, topic))));
        rows.removeIf(row -> !selection.matches(row.name));
        rows.sort(Comparator.comparing(Row::name));
        if (rows.isEmpty() && selection.hasChoice()) {
            out.println("No run has a selected topic.");
        }
        table(
                rows,
                List.of(
                        new Column<>("TOPIC", Row::name),
                        new Column<>("RUN", row -> row.run.id()),
                        new Column<>("ENDED", row -> Run.time(row.run.endedMs())),
                        new Column<>("PARTITIONS", row -> Quantities.count(row.topic.partitions())),
                        new Column<>("RECORDS", row -> Quantities.count(row.topic.records())),
                        new Column<>("SIZE", row -> Quantities.bytes(row.topic.bytes()))));
        sentences(
                "Accidents",
                rows.stream()
                        .flatMap(row -> row.topic.accidents().stream()
                                .map(each -> row.name + " " + each.what() + " after run " + each.lastRunBefore() + "."))
                        .distinct()
                        .toList());
    }
}
