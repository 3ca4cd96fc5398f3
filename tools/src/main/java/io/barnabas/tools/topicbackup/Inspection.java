package io.barnabas.tools.topicbackup;

import io.barnabas.common.Quantities;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.tools.Report;
import io.barnabas.tools.Report.Column;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;

/** {@code --list} and {@code --verify}, which only read the store. */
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
                        new Column<>(
                                "NOT-SAVED",
                                run -> some(List.copyOf(run.skipped().keySet())))));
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

    /** Reads each object of these runs once. Returns whether all are known to be intact. */
    boolean verify(Collection<String> runs, Transfer transfer) throws IOException, InterruptedException {
        SortedMap<String, String> damaged = new ConcurrentSkipListMap<>();
        Set<String> read = new HashSet<>();
        List<String> newer = new ArrayList<>();
        List<String> affected = new ArrayList<>();
        for (String run : runs) {
            Collection<SavedTopic> topics = List.of();
            try {
                store.summary(run);
                topics = store.topics(run).values();
            } catch (UnusableException e) {
                if (e.isNewer()) {
                    newer.add(e.getMessage());
                    continue;
                }
                damaged.put(run, e.getMessage());
                affected.add(run + ": all topics");
            }
            List<Chunk> unread = topics.stream()
                    .flatMap(Inspection::chunks)
                    .filter(chunk -> read.add(chunk.key()))
                    .toList();
            transfer.forEach("objects of run " + run, unread, chunk -> {
                try {
                    transfer.count(chunk.bytes());
                    store.read(List.of(chunk), RecordBatch::ensureValid);
                } catch (UnusableException e) {
                    damaged.put(chunk.key(), e.getMessage());
                }
            });
            List<String> names = RestorePoint.names(
                    List.copyOf(topics), topic -> chunks(topic).anyMatch(chunk -> damaged.containsKey(chunk.key())));
            if (!names.isEmpty()) {
                affected.add(run + ": " + String.join(", ", names));
            }
        }
        out.println("Read " + Quantities.count(runs.size() - newer.size(), "run") + " with "
                + Quantities.count(read.size(), "object") + " of records. "
                + (damaged.isEmpty() ? "All are intact." : "THE BACKUP IS DAMAGED."));
        sentences("Runs that were not verified", newer);
        sentences("Damaged objects", List.copyOf(damaged.values()));
        sentences(
                "Topics that cannot be restored from these runs. --backup --full makes a new copy of what the cluster still has",
                affected);
        return damaged.isEmpty() && newer.isEmpty();
    }

    private static Stream<Chunk> chunks(SavedTopic topic) {
        return topic.partitions().stream().flatMap(partition -> partition.chunks().stream());
    }
}
