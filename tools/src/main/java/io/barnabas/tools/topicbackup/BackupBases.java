package io.barnabas.tools.topicbackup;

import io.barnabas.storage.tier.ObjectStore;
import io.barnabas.tools.TerseException;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** The earlier runs that a run of {@code --backup} continues. A topic's base is the last run that has it. */
final class BackupBases {
    private final TopicBackupOptions options;
    private final BackupStore store;
    private final BackupReport report;
    private final Map<String, Run> bases = new HashMap<>();

    /** The state of each topic in its base, unless that run's index is damaged. */
    private final Map<String, SavedTopic> previous = new HashMap<>();

    private CurrentRuns current;

    BackupBases(TopicBackupOptions options, BackupStore store, BackupReport report) {
        this.options = options;
        this.store = store;
        this.report = report;
    }

    /** The newest run and the runs with the last copy of a topic, the oldest first. */
    List<Run> runs() {
        return current.runs();
    }

    boolean isFinished(String run) {
        return current.finished().contains(run);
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
        current = CurrentRuns.read(store, damage -> report.warnings.add(damage.getMessage()));
        List<Run> runs = current.runs();
        runs.forEach(run -> throwIfOtherCluster(run.clusterId(), clusterId));
        if (names.isEmpty() && options.selection().hasChoice()) {
            throw new TerseException("No topic matches the selection.", "--include must match the whole name.");
        }
        for (String started : current.unfinished()) {
            try {
                throwIfOtherCluster(store.marker(started).clusterId(), clusterId);
            } catch (UnusableException ignored) {
                // The marker belongs to a run that has never finished, so nothing depends on it.
            }
        }
        String id = current.nextSequence() + "-" + HexFormat.of().toHexDigits(new SecureRandom().nextInt());
        names.forEach(name -> Run.lastWith(name, runs).ifPresent(run -> bases.put(name, run)));
        Set<String> baseIds = bases.values().stream().map(Run::id).collect(Collectors.toSet());
        store.begin(id, new BackupStore.Marker(clusterId, baseIds, current.ids()));
        // Pruning deletes or changes a run's summary before it reads the markers. So it has seen this marker, or the
        // base is different now.
        if (!store.runs(baseIds, damage -> {}).containsAll(bases.values())) {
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

    /** Keeps this run from referring to objects that are damaged, or that somebody has deleted, as a bucket's lifecycle rule would. */
    private void findMissingObjects() throws IOException {
        Map<String, ObjectStore.Entry> present = store.listAround(previous.values().stream()
                .flatMap(topic -> topic.chunks().stream())
                .toList());
        for (SavedTopic topic : previous.values()) {
            for (Chunk chunk : topic.chunks()) {
                if (Damage.isKnown(store, chunk, present)) {
                    report.warnings.add("Objects with older records of " + topic.name()
                            + " are missing in the store, or are damaged.");
                    report.fullCopies.put(topic.name(), "objects are missing or damaged");
                    break;
                }
            }
        }
    }
}
