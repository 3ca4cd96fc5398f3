package io.barnabas.tools.topicbackup;

import io.barnabas.tools.TerseException;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The earlier runs that a run of {@code --backup} continues. A topic's base is the last run that has it. */
final class BackupBases {
    private final TopicBackupOptions options;
    private final BackupStore store;
    private final BackupReport report;
    private final Map<String, Run> bases = new HashMap<>();

    /** The state of each topic in its base, unless that run's index is damaged. */
    private final Map<String, SavedTopic> previous = new HashMap<>();

    private List<Run> runs = List.of();

    BackupBases(TopicBackupOptions options, BackupStore store, BackupReport report) {
        this.options = options;
        this.store = store;
        this.report = report;
    }

    /** The finished runs, the oldest first. */
    List<Run> runs() {
        return runs;
    }

    /** Returns null if no run has the topic. */
    Run baseOf(String topic) {
        return bases.get(topic);
    }

    /** Returns the state of a topic in its base, or null. */
    SavedTopic previous(String topic) {
        return previous.get(topic);
    }

    /** Chooses the runs to continue, and announces this run. Returns its id. */
    String begin(String clusterId, Set<String> names) throws IOException {
        runs = store.runs(damage -> report.warnings.add(damage.getMessage()));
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
        String id = (ids.isEmpty() ? 1 : Run.sequence(ids.last()) + 1) + "-"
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
                report.warnings.add(e.getMessage() + " This run has copied its topics from the start.");
            }
        }
        findMissingObjects();
        return id;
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
                report.warnings.add(
                        "Objects with older records of " + topic.name() + " are missing in the store, or are cut off.");
                report.fullCopies.put(topic.name(), "objects are missing");
            }
        }
    }
}
