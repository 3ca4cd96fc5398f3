package io.barnabas.tools.topicbackup;

import io.barnabas.cli.BaseCommand;
import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.TopicDescription;
import io.barnabas.clients.partition.LeaderClient;
import io.barnabas.common.Durations;
import io.barnabas.common.Quantities;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.CorruptRecordException;
import io.barnabas.common.record.InvalidRecordException;
import io.barnabas.metadata.RetentionFreeze;
import io.barnabas.storage.log.LogConfigKeys;
import io.barnabas.tools.Report;
import io.barnabas.tools.TerseException;
import java.io.IOException;
import java.io.PrintStream;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/** One run of {@code --backup}. It adds the new records of the selected topics to the store, and reports what has happened to the topics. */
final class BackupRun extends Report {
    /** The exit code if the run lacks some topics or groups. */
    static final int INCOMPLETE = 2;

    /** The exit code if the run is complete, but the cluster has lost records or a topic. */
    static final int ACCIDENT = 3;

    /** After so many timeouts in a row the cluster counts as down, because waiting for each further partition could take hours. */
    private static final int MAX_TIMEOUTS = 8;

    private final TopicBackupOptions options;
    private final BackupStore store;
    private final Admin admin;
    private final Map<String, String> clientSettings;
    private final Transfer transfer;
    private final long startedMs = System.currentTimeMillis();
    private final SortedMap<String, String> skipped = new ConcurrentSkipListMap<>();
    private final Source source;
    private final List<String> warnings = new ArrayList<>();
    private final List<String> groupFailures = new ArrayList<>();
    private final SortedMap<String, String> fullCopies = new TreeMap<>();
    private final List<SavedTopic> saved = new ArrayList<>();
    private final SortedMap<String, Run.Topic> summaries = new TreeMap<>();
    private final AtomicLong objects = new AtomicLong();
    private final AtomicInteger timeouts = new AtomicInteger();

    /** The last run that has each topic. */
    private final Map<String, Run> bases = new HashMap<>();

    /** The state of each topic in that run, unless its index is damaged. */
    private final Map<String, SavedTopic> previous = new HashMap<>();

    private List<Run> runs;
    private String id;
    private Source.Erasures erasures;
    private Map<TopicPartition, Map<String, SavedPartition.Commit>> groups;

    BackupRun(
            TopicBackupOptions options,
            BackupStore store,
            Admin admin,
            Map<String, String> clientSettings,
            Transfer transfer,
            PrintStream out) {
        super(out);
        this.options = options;
        this.store = store;
        this.admin = admin;
        this.clientSettings = clientSettings;
        this.transfer = transfer;
        this.source = new Source(admin, skipped);
    }

    /** Returns the exit code. */
    int run() throws IOException, ExecutionException, InterruptedException {
        String clusterId = source.clusterId();
        SortedSet<String> existing = source.topicNames();
        SortedSet<String> names = new TreeSet<>(options.selection().named());
        names.addAll(existing);
        names.removeIf(name -> !isSelected(name));
        begin(clusterId, names);
        if (!runs.isEmpty()) {
            Run last = runs.get(runs.size() - 1);
            last.topics().keySet().stream()
                    .filter(name -> isSelected(name) && !existing.contains(name))
                    .forEach(name ->
                            warnings.add("The topic " + name + " was deleted, or this user may no longer see it. Run "
                                    + last.id() + " has its last copy."));
        }
        // Only a copy that begins after the end of an erasure is free of its records.
        erasures = Source.erasures(admin);
        SortedMap<String, TopicDescription> topics = source.describe(names);
        // Groups come before the end offsets, so that no group has committed a record that this run lacks.
        groups = source.groupOffsets(groupFailures::add);
        // Schemas come last, so that the run has the schema of each of its records.
        TopicDescription schemas = topics.remove(options.schemasTopic);
        copy(source.survey(topics));
        if (schemas != null) {
            copy(source.survey(new TreeMap<>(Map.of(schemas.name(), schemas))));
        }
        if (saved.isEmpty() && !skipped.isEmpty()) {
            printFindings();
            out.println();
            throw new TerseException("No topic could be saved, so there is no new run.");
        }
        List<Chunk> added = saved.stream()
                .flatMap(topic -> topic.partitions().stream())
                .flatMap(partition -> partition.chunks().stream())
                .filter(chunk -> chunk.run().equals(id))
                .toList();
        long addedBytes = added.stream().mapToLong(Chunk::storedBytes).sum();
        store.finish(
                new Run(
                        id,
                        clusterId,
                        startedMs,
                        System.currentTimeMillis(),
                        options.schemasTopic,
                        summaries,
                        skipped,
                        erasures.requiredMs(),
                        groupFailures.isEmpty(),
                        addedBytes),
                saved);
        printResult(added.stream().mapToLong(Chunk::records).sum(), addedBytes);
        printFindings();
        if (!skipped.isEmpty() || !groupFailures.isEmpty()) {
            return INCOMPLETE;
        }
        return warnings.isEmpty() ? BaseCommand.SUCCESS : ACCIDENT;
    }

    private boolean isSelected(String topic) {
        return options.selection().matches(topic) || topic.equals(options.schemasTopic);
    }

    /** Chooses the runs to continue, and announces this run. */
    private void begin(String clusterId, Set<String> names) throws IOException {
        runs = store.runs(damage -> warnings.add(damage.getMessage()));
        runs.forEach(run -> throwIfOtherCluster(run.clusterId(), clusterId));
        if (names.isEmpty() && options.selection().hasChoice()) {
            throw new TerseException("No topic matches the selection.", "--include must match the whole name.");
        }
        NavigableSet<String> ids = new TreeSet<>(store.finished());
        for (String started : store.started().keySet()) {
            if (ids.add(started)) {
                try {
                    throwIfOtherCluster(store.marker(started).clusterId(), clusterId);
                } catch (UnusableException ignored) {
                    // The marker belongs to a run that has never finished, so nothing depends on it.
                }
            }
        }
        id = (ids.isEmpty() ? 1 : Run.sequence(ids.last()) + 1) + "-"
                + HexFormat.of().toHexDigits(new SecureRandom().nextInt());
        names.forEach(name -> Run.lastWith(name, runs).ifPresent(run -> bases.put(name, run)));
        Set<String> baseIds = bases.values().stream().map(Run::id).collect(Collectors.toSet());
        store.begin(id, new BackupStore.Marker(clusterId, baseIds));
        // Pruning deletes a run's summary before it reads the markers. So it has seen this marker, or the base is
        // missing now.
        if (!store.finished().containsAll(baseIds)) {
            throw new TerseException(
                    "A run that this one would continue has just been pruned. Start the backup again.");
        }
        for (String base : baseIds) {
            try {
                store.topics(base).forEach((name, topic) -> {
                    if (bases.containsKey(name) && bases.get(name).id().equals(base)) {
                        previous.put(name, topic);
                    }
                });
            } catch (UnusableException e) {
                warnings.add(e.getMessage() + " This run has copied its topics from the start.");
            }
        }
        findMissingObjects();
    }

    private void throwIfOtherCluster(String savedId, String clusterId) {
        if (!Objects.equals(savedId, clusterId)) {
            throw new TerseException(
                    store.url() + " has the backup of the cluster " + savedId + ", but " + options.bootstrapServer
                            + " belongs to the cluster " + clusterId + ".",
                    "give each cluster its own folder or prefix. A cluster that was restored as a new one has a new id.");
        }
    }

    /** Keeps this run from referring to objects that somebody has deleted, as a bucket's lifecycle rule would. */
    private void findMissingObjects() throws IOException {
        Set<String> present = new HashSet<>();
        store.listData((run, entry) -> present.add(entry.key() + " " + entry.sizeBytes()));
        for (SavedTopic topic : previous.values()) {
            if (topic.partitions().stream()
                    .flatMap(partition -> partition.chunks().stream())
                    .anyMatch(chunk -> !present.contains(chunk.key() + " " + chunk.storedBytes()))) {
                warnings.add(
                        "Objects with older records of " + topic.name() + " are missing in the store, or are cut off.");
                fullCopies.put(topic.name(), "objects are missing");
            }
        }
    }

    private void copy(List<Source.LiveTopic> topics) throws IOException, InterruptedException {
        List<PartitionCopy.Job> jobs = new ArrayList<>();
        Map<String, Uuid> ids = new HashMap<>();
        for (Source.LiveTopic live : topics) {
            if (live.topic().wasEncrypted() && !options.allowUnencrypted) {
                skipped.put(live.topic().name(), Run.ENCRYPTED);
            } else {
                ids.put(live.topic().name(), Uuid.fromString(live.topic().id()));
                jobs.addAll(jobsOf(live));
            }
        }
        Map<TopicPartition, PartitionCopy> copies = new ConcurrentHashMap<>();
        Map<TopicPartition, SavedPartition> results = new ConcurrentHashMap<>();
        transfer.forEach("partitions", jobs, LeaderClient.factory(clientSettings, "", ids.keySet()), (job, client) -> {
            String topic = job.name().topic();
            if (timeouts.get() >= MAX_TIMEOUTS) {
                skipped.putIfAbsent(topic, "The cluster has stopped responding.");
            }
            if (skipped.containsKey(topic)) {
                return;
            }
            Leader leader = new RetryingLeader(client, job.name(), ids.get(topic));
            PartitionCopy copy = new PartitionCopy(
                    job, leader, () -> new ChunkWriter(store, id, objects), transfer, System::currentTimeMillis);
            try {
                results.put(job.name(), copy.run());
                copies.put(job.name(), copy);
                timeouts.set(0);
            } catch (ApiException | CorruptRecordException | InvalidRecordException e) {
                boolean isTimeout = e instanceof ApiException api && api.error() == Errors.REQUEST_TIMED_OUT;
                if (skipped.putIfAbsent(topic, Source.reasonOf(e)) == null && isTimeout) {
                    timeouts.incrementAndGet();
                }
            }
        });
        for (Source.LiveTopic live : topics) {
            String name = live.topic().name();
            if (!skipped.containsKey(name)) {
                List<SavedPartition> partitions = new ArrayList<>();
                for (int index = 0; index < live.starts().size(); index++) {
                    TopicPartition partition = new TopicPartition(name, index);
                    partitions.add(results.get(partition));
                    warnings.addAll(copies.get(partition).warnings());
                    if (copies.get(partition).hasMissedTombstones()) {
                        fullCopies.put(name, "compaction may have removed tombstones since the last run");
                    }
                }
                add(live.topic().with(partitions));
            }
        }
    }

    private List<PartitionCopy.Job> jobsOf(Source.LiveTopic live) {
        SavedTopic topic = live.topic();
        SavedTopic before = previous.get(topic.name());
        List<SavedPartition> continued = List.of();
        long safeUntilMs = 0;
        if (before != null && !Accidents.isOtherTopic(before, topic)) {
            Run base = bases.get(topic.name());
            continued = before.partitions();
            if (erasures.endedMs().getOrDefault(topic.name(), 0L)
                    > base.topics().get(topic.name()).erasedMs()) {
                fullCopies.put(topic.name(), "records were erased. Older runs still have them");
            }
            // If the policy has changed, or the clock has gone back, nothing tells for how long tombstones were kept.
            if (tombstoneLifeMs(before) >= 0 && tombstoneLifeMs(topic) >= 0 && base.startedMs() <= startedMs) {
                long lifeMs = Math.min(tombstoneLifeMs(before), tombstoneLifeMs(topic));
                safeUntilMs = base.startedMs() + Durations.bounded(lifeMs);
            }
        }
        List<PartitionCopy.Job> jobs = new ArrayList<>();
        for (int index = 0; index < live.starts().size(); index++) {
            TopicPartition partition = new TopicPartition(topic.name(), index);
            jobs.add(new PartitionCopy.Job(
                    partition,
                    live.starts().get(index),
                    live.ends().get(index),
                    groups.getOrDefault(partition, Map.of()),
                    index < continued.size() ? continued.get(index) : null,
                    options.full || fullCopies.containsKey(topic.name()),
                    safeUntilMs,
                    tombstoneLifeMs(topic)));
        }
        return jobs;
    }

    private static long tombstoneLifeMs(SavedTopic topic) {
        return topic.hasPolicy("compact") ? topic.number(LogConfigKeys.DELETE_RETENTION_MS, 0) : -1;
    }

    private void add(SavedTopic topic) {
        String name = topic.name();
        Run base = bases.get(name);
        List<Run.Accident> accidents = new ArrayList<>();
        long erasedMs = erasures.endedMs().getOrDefault(name, 0L);
        if (base != null) {
            Run.Topic summary = base.topics().get(name);
            // The cluster forgets old erasures.
            erasedMs = Math.max(erasedMs, summary.erasedMs());
            accidents.addAll(summary.accidents());
            accidents.removeIf(old -> runs.stream().noneMatch(run -> run.id().equals(old.lastRunBefore())));
        }
        if (previous.containsKey(name)) {
            Accidents.between(previous.get(name), topic, startedMs).ifPresent(what -> {
                accidents.add(new Run.Accident(base.id(), what));
                warnings.add("The topic " + name + " " + what + ". Run " + base.id()
                        + " has its records from before, and --prune keeps that run.");
            });
        }
        saved.add(topic);
        summaries.put(
                name, new Run.Topic(topic.partitions().size(), topic.records(), topic.bytes(), erasedMs, accidents));
    }

    private void printResult(long addedRecords, long addedBytes) {
        long groupCount = saved.stream()
                .flatMap(topic -> topic.partitions().stream())
                .flatMap(partition -> partition.groups().keySet().stream())
                .distinct()
                .count();
        out.println("Saved run " + id + " in " + store.url() + ": " + Quantities.count(saved.size(), "topic") + " with "
                + Quantities.count(saved.stream().mapToLong(SavedTopic::records).sum(), "record")
                + ", and the offsets of "
                + Quantities.count(groupCount, "group") + ".");
        out.println("It has added " + Quantities.count(addedRecords, "record") + ", compressed to "
                + Quantities.bytes(addedBytes) + ".");
        fullCopies.keySet().removeAll(skipped.keySet());
        sentences("Copied from the start", lines(fullCopies));
        sentences(
                "Topics that still have a retention freeze, so their own retention is not saved",
                RestorePoint.names(saved, topic -> RetentionFreeze.isIn(topic.settings())));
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
