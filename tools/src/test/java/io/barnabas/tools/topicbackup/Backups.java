package io.barnabas.tools.topicbackup;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.storage.tier.BuiltInStore;
import io.barnabas.storage.tier.StoreSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

/** A store in a folder, to which tests add runs of {@link FakeLog}s. */
final class Backups {
    static final Transfer TRANSFER = new Transfer(null, 0, Transfer.WRITING_THREADS);

    final BackupStore store;
    final List<Run> runs = new ArrayList<>();

    /** The state that the next run continues, by topic. */
    final Map<String, SavedTopic> last = new HashMap<>();

    Map<String, SavedPartition.Commit> groups = Map.of();
    Map<String, Long> erasures = Map.of();
    Map<String, Boolean> unselected = Map.of();
    Run.Cut cut;
    Map<String, SavedPartition.Cut> partitionCuts = Map.of();
    String topic = "orders";
    long tombstonesSafeUntilMs = Long.MAX_VALUE;
    long tombstoneLifeMs = -1;
    List<String> warnings;
    Checkpoint.Progress interrupted;
    boolean isFull;
    long nowMs;

    /** What the copies have reported so far. */
    final List<Checkpoint.Progress> progress = new ArrayList<>();

    private final AtomicLong objects = new AtomicLong();

    Backups(Path folder) throws IOException {
        StoreSettings settings = new StoreSettings(folder.toUri().toString(), "", "", false);
        store = new BackupStore(BuiltInStore.openObjects(settings, true), "backup");
    }

    static SavedTopic topic(String name, Map<String, String> settings, List<SavedPartition> partitions) {
        return new SavedTopic(
                name, new Uuid(1, name.hashCode()).toString(), 3, settings, settings.keySet(), partitions);
    }

    /** Overwrites both copies of a summary or an index. */
    void destroy(String key) throws IOException {
        store.put(key, new byte[1]);
        store.put(BackupStore.spareKey(key), new byte[1]);
    }

    String nextId() {
        return runs.size() + 1 + "-0000abcd";
    }

    SavedPartition copy(FakeLog log, SavedPartition previous) throws IOException, InterruptedException {
        var job = new PartitionCopy.Job(
                new TopicPartition(topic, 0),
                log.start,
                log.end,
                groups,
                previous,
                interrupted,
                isFull,
                tombstonesSafeUntilMs,
                tombstoneLifeMs);
        PartitionCopy copy = new PartitionCopy(
                job, log, () -> new ChunkWriter(store, nextId(), objects), TRANSFER, () -> nowMs, progress::add);
        SavedPartition saved = copy.run();
        warnings = copy.warnings();
        return saved;
    }

    SavedTopic merge(SavedTopic topic) throws IOException, InterruptedException {
        return new ChunkMerge(store, () -> new ChunkWriter(store, nextId(), objects), TRANSFER)
                .apply(List.of(topic))
                .get(0);
    }

    /** Makes a run of the topic orders. */
    Run run(long endedMs, FakeLog... partitions) throws IOException, InterruptedException {
        return run(endedMs, Map.of("orders", List.of(partitions)));
    }

    Run run(long endedMs, Map<String, List<FakeLog>> topics) throws IOException, InterruptedException {
        store.begin(
                nextId(),
                new BackupStore.Marker(
                        "cluster",
                        Set.of(),
                        CurrentRuns.read(store, unusable -> {}).ids(),
                        null));
        SortedMap<String, Run.Topic> summaries = new TreeMap<>();
        for (String name : topics.keySet()) {
            SavedTopic before = last.get(name);
            List<SavedPartition> partitions = new ArrayList<>();
            for (FakeLog log : topics.get(name)) {
                boolean isNew = before == null || before.partitions().size() <= partitions.size();
                partitions.add(copy(log, isNew ? null : before.partitions().get(partitions.size()))
                        .withCut(partitionCuts.get(name)));
            }
            SavedTopic topic = topic(name, Map.of(), partitions);
            List<Run.Accident> accidents = Optional.ofNullable(before)
                    .flatMap(each -> Accidents.between(each, topic, endedMs, store))
                    .map(what -> new Run.Accident(
                            Run.lastWith(name, runs).orElseThrow().id(), what))
                    .stream()
                    .toList();
            last.put(name, topic);
            summaries.put(
                    name,
                    new Run.Topic(
                            partitions.size(), topic.records(), 0, erasures.getOrDefault(name, 0L), accidents, null));
        }
        Run run = new Run(
                nextId(),
                "cluster",
                endedMs,
                endedMs,
                "_schemas",
                summaries,
                new TreeMap<>(),
                erasures,
                true,
                0,
                unselected,
                cut);
        store.finish(run, topics.keySet().stream().map(last::get).toList());
        runs.add(run);
        return run;
    }

    List<String> values(SavedPartition partition) throws IOException, InterruptedException {
        List<RecordBatch> batches = new ArrayList<>();
        store.read(partition.chunks(), batches::add);
        return FakeLog.values(batches);
    }
}
