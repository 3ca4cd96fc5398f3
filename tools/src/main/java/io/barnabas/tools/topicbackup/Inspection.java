package io.barnabas.tools.topicbackup;

import io.barnabas.common.Quantities;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.Report;
import io.barnabas.tools.Report.Column;
import io.barnabas.tools.StepwiseResult;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** {@code --list}: shows the runs of a backup, and their topics. */
final class Inspection extends Report {
    private final StepwiseResult result;
    private final BackupStore store;

    Inspection(BackupStore store, StepwiseResult result) {
        super(result.text());
        this.result = result;
        this.store = store;
    }

    /** Prints the runs, and the topics of one run. With a selection, it prints the copies of those topics in all runs instead. */
    void list(List<Run> runs, Run shown, Selection selection) {
        Map<String, String> lastCopies = new TreeMap<>();
        runs.forEach(run -> run.topics().keySet().forEach(name -> lastCopies.put(name, run.id())));
        lastCopies.keySet().removeIf(shown::has);
        result.add(json -> json.with("clusterId", shown.clusterId())
                .withEach("runs", runs, run -> run.json().with("notSaved", notSaved(run)))
                .withEach("onlyInOtherRuns", lastCopies, (name, run) -> new JsonObject()
                        .with("topic", name)
                        .with("run", run)));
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
                        new Column<>("RECORDS", run -> Quantities.count(run.records())),
                        new Column<>("ADDED", run -> Quantities.bytes(run.addedBytes())),
                        new Column<>("CUT", run -> run.hasCut() ? "yes" : "no"),
                        new Column<>("NOT-SAVED", run -> some(notSaved(run)))));
        topics(List.of(shown), selection);
        sentences(
                "Topics that run " + shown.id() + " lacks",
                lastCopies.entrySet().stream()
                        .map(each -> each.getKey() + ": its last copy is in run " + each.getValue())
                        .toList());
    }

    private static List<String> notSaved(Run run) {
        return run.skipped().keySet().stream()
                .filter(name -> !Run.PRUNED.equals(run.skipped().get(name)))
                .toList();
    }

    private void topics(List<Run> runs, Selection selection) {
        record Row(String name, Run run, Run.Topic topic) {}
        List<Row> rows = new ArrayList<>();
        runs.forEach(run -> run.topics().forEach((name, topic) -> rows.add(new Row(name, run, topic))));
        rows.removeIf(row -> !selection.matches(row.name));
        rows.sort(Comparator.comparing(Row::name));
        result.add(json -> json.withEach("topics", rows, row -> new JsonObject()
                .with("topic", row.name)
                .with("run", row.run.id())
                .with("partitionCount", row.topic.partitions())
                .with("records", row.topic.records())
                .with("sizeBytes", row.topic.bytes())
                .withEach("accidents", row.topic.accidents(), each -> new JsonObject()
                        .with("afterRun", each.lastRunBefore())
                        .with("message", row.name + " " + each.what() + "."))));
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
