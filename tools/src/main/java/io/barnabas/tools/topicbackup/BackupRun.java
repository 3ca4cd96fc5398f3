package io.barnabas.tools.topicbackup;

import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.TopicDescription;
import io.barnabas.tools.Problem;
import io.barnabas.tools.StepwiseResult;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;

/** One run of {@code --backup}. It adds the new records of the selected topics to the store, in the order of steps that a restore relies on. */
final class BackupRun {
    private final TopicBackupOptions options;
    private final BackupStore store;
    private final Admin admin;
    private final Map<String, String> clientSettings;
    private final Transfer transfer;
    private final long startedMs = System.currentTimeMillis();
    private final BackupReport report;
    private final BackupBases bases;
    private final Source source;

    BackupRun(
            TopicBackupOptions options,
            BackupStore store,
            Admin admin,
            Map<String, String> clientSettings,
            Transfer transfer,
            StepwiseResult result) {
        this.options = options;
        this.store = store;
        this.admin = admin;
        this.clientSettings = clientSettings;
        this.transfer = transfer;
        this.report = new BackupReport(result);
        this.bases = new BackupBases(options, store, report);
        this.source = new Source(admin, report.skipped);
    }

    /** Returns the exit code. */
    int run() throws IOException, ExecutionException, InterruptedException {
        String clusterId = source.clusterId();
        SortedSet<String> existing = source.topicNames();
        SortedSet<String> names = new TreeSet<>(options.selection().named());
        names.addAll(existing);
        names.removeIf(name -> !isSelected(name));
        String id = bases.begin(clusterId, names);
        KnownTopics known = new KnownTopics(bases.runs());
        report.warnings.addAll(known.deleted(this::isSelected, existing));
        Set<String> unselected = known.unselected(this::isSelected);
        // Only a copy that begins after the end of an erasure is free of its records.
        Source.Erasures erasures = Source.erasures(admin);
        TopicCopies copies = new TopicCopies(
                options,
                store,
                clientSettings,
                transfer,
                bases,
                report,
                new TopicCopies.Start(id, startedMs, erasures));
        CutCheck.Outcome copied = copy(names, copies);
        List<SavedTopic> saved = copied.topics();
        if (saved.isEmpty() && !report.skipped.isEmpty()) {
            copies.writeCheckpoint();
            throw report.nothingSaved();
        }
        SortedMap<String, Run.Topic> summaries = new TreeMap<>();
        saved.forEach(topic -> summaries.put(topic.name(), summaryOf(topic, erasures)));
        List<Chunk> added = saved.stream()
                .flatMap(topic -> topic.chunks().stream().filter(chunk -> bases.isAfterBase(chunk.run(), topic.name())))
                .toList();
        added.stream().map(Chunk::run).filter(writer -> !writer.equals(id)).forEach(report.resumedRuns::add);
        List<SavedTopic> merged = copies.mergeSmallObjects(saved);
        Run run = new Run(
                id,
                clusterId,
                startedMs,
                System.currentTimeMillis(),
                options.schemasTopic,
                summaries,
                report.skipped,
                erasures.requiredMs(),
                report.groupFailures.isEmpty(),
                added.stream().mapToLong(Chunk::storedBytes).sum(),
                known.withEncryption(unselected, Source.encrypted(admin, unselected)),
                copied.cut());
        store.finish(run, merged);
        report.print(
                run,
                store.url(),
                saved,
                added.stream().mapToLong(Chunk::records).sum());
        return report.exitCode();
    }

    private CutCheck.Outcome copy(Set<String> names, TopicCopies copies)
            throws IOException, ExecutionException, InterruptedException {
        SortedMap<String, TopicDescription> topics = source.describe(names);
        // Groups come before the end offsets, so that no group has committed a record that this run lacks.
        var groups =
                source.groupOffsets(options.full ? Map.of() : bases.groupOffsets(topics), report.groupFailures::add);
        // Schemas come last, so that the run has the schema of each of its records.
        TopicDescription schemas = topics.remove(options.schemasTopic);
        CutCheck.Outcome copied;
        try (var transactions = new LiveCutSource(admin, clientSettings, transfer, topics.values())) {
            CutSearch.Result found = new CutSearch(transactions, groups, () -> System.nanoTime() / 1_000_000).run();
            copied = new CutCheck(transactions, found).apply(copies.copy(source.survey(topics), groups));
        }
        List<SavedTopic> saved = new ArrayList<>(copied.topics());
        if (schemas != null) {
            saved.addAll(copies.copy(source.survey(new TreeMap<>(Map.of(schemas.name(), schemas))), groups));
        }
        return new CutCheck.Outcome(saved, copied.cut());
    }

    private boolean isSelected(String topic) {
        return options.selection().matches(topic) || topic.equals(options.schemasTopic);
    }

    private Run.Topic summaryOf(SavedTopic topic, Source.Erasures erasures) {
        String name = topic.name();
        Run base = bases.baseOf(name);
        List<Run.Accident> accidents = new ArrayList<>();
        if (base != null) {
            accidents.addAll(base.topics().get(name).accidents());
            accidents.removeIf(old -> !bases.isFinished(old.lastRunBefore()));
        }
        if (bases.previous(name) != null) {
            // Retention has gone on during the run, which can take hours.
            Accidents.between(bases.previous(name), topic, System.currentTimeMillis(), store)
                    .ifPresent(what -> {
                        accidents.add(new Run.Accident(base.id(), what));
                        report.warnings.add(Problem.of(
                                name,
                                "The topic " + name + " " + what + ". Run " + base.id()
                                        + " has its records from before, and --prune keeps that run."));
                    });
        }
        Long completeMs = null;
        if (!report.isComplete(name)) {
            completeMs = base == null ? 0 : base.completeMs(name);
        }
        return new Run.Topic(
                topic.partitions().size(),
                topic.records(),
                topic.bytes(),
                bases.erasedMs(name, erasures),
                accidents,
                completeMs);
    }
}
