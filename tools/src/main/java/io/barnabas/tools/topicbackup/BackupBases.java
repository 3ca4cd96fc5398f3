package io.barnabas.tools.topicbackup;

import io.barnabas.clients.admin.TopicDescription;
import io.barnabas.common.TopicPartition;
import io.barnabas.storage.tier.ObjectStore;
import io.barnabas.tools.Problem;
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
    /** Each run that fails leaves a marker, and looking for a checkpoint of each would take longer and longer. */
    private static final int MAX_INTERRUPTED_RUNS = 50;

    private final TopicBackupOptions options;
    private final BackupStore store;
    private final BackupReport report;
    private final Map<String, Run> bases = new HashMap<>();

    /** The state of each topic in its base, unless that run's index is damaged. */
    private final Map<String, SavedTopic> previous = new HashMap<>();

    /** What an interrupted run has copied since the bases. */
    private final Map<TopicPartition, Checkpoint.Entry> interrupted = new HashMap<>();

    private CurrentRuns current;

    /** An unfinished run, and the key of its newest checkpoint. */
    private record Resumed(String run, String key) {}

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

    /** Returns an interrupted run's copy of a partition, or null if none fits the topic as it is now. */
    Checkpoint.Entry interrupted(TopicPartition partition, Checkpoint.Origin now) {
        Checkpoint.Entry entry = interrupted.get(partition);
        return entry != null && entry.origin().equals(now) ? entry : null;
    }

    boolean isAfterBase(String run, String topic) {
        return !bases.containsKey(topic)
                || Run.sequence(run) > Run.sequence(bases.get(topic).id());
    }

    /** Returns the end of a topic's last erasure, or 0. The base counts too, because the cluster forgets old ones. */
    long erasedMs(String topic, Source.Erasures erasures) {
        return Math.max(
                erasures.endedMs().getOrDefault(topic, 0L),
                bases.containsKey(topic) ? bases.get(topic).topics().get(topic).erasedMs() : 0);
    }

    /** Returns the groups' offsets in the bases of these topics, unless a topic was created again since. */
    Map<TopicPartition, Map<String, SavedPartition.Commit>> groupOffsets(Map<String, TopicDescription> topics) {
        Map<TopicPartition, Map<String, SavedPartition.Commit>> offsets = new HashMap<>();
        previous.forEach((name, topic) -> {
            if (topics.containsKey(name)
                    && topics.get(name).topicId().toString().equals(topic.id())) {
                for (int index = 0; index < topic.partitions().size(); index++) {
                    offsets.put(
                            new TopicPartition(name, index),
                            topic.partitions().get(index).groups());
                }
            }
        });
        return offsets;
    }

    /** Chooses the runs to continue, and announces this run. Returns its id. */
    String begin(String clusterId, Set<String> names) throws IOException {
        current = CurrentRuns.read(store, damage -> report.warnings.add(Problem.of(damage.getMessage())));
        List<Run> runs = current.runs();
        runs.forEach(run -> throwIfOtherCluster(run.clusterId(), clusterId));
        if (names.isEmpty() && options.selection().hasChoice()) {
            throw new TerseException("No topic matches the selection.", "--include must match the whole name.");
        }
        if (names.isEmpty()) {
            throw new TerseException(
                    "There is no topic to save, or this user may see none. So there is no new run.",
                    "a backup needs the permissions Read and DescribeConfigs on the topics.");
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
        Resumed resumed = findCheckpoint(names);
        store.begin(
                id, new BackupStore.Marker(clusterId, baseIds, current.ids(), resumed == null ? null : resumed.key));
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
                report.warnings.add(Problem.of(e.getMessage() + " This run has copied its topics from the start."));
            }
        }
        findMissingObjects();
        if (resumed != null) {
            readCheckpoint(resumed);
        }
        return id;
    }

    /** Returns the newest checkpoint that is newer than the base of any of these topics, or null. */
    private Resumed findCheckpoint(Set<String> names) throws IOException {
        List<String> candidates = current.unfinished().descendingSet().stream()
                .limit(MAX_INTERRUPTED_RUNS)
                .takeWhile(run -> names.stream().anyMatch(name -> isAfterBase(run, name)))
                .toList();
        for (String run : candidates) {
            String key = store.lastCheckpoint(run);
            if (key != null) {
                return new Resumed(run, key);
            }
        }
        return null;
    }

    private void readCheckpoint(Resumed resumed) throws IOException {
        // Pruning deletes a run's checkpoints only if it has a summary or no marker, and reads the markers once more
        // before that. So if the run is still unfinished now, pruning will see this run's marker.
        if (store.finished().contains(resumed.run) || !store.started().containsKey(resumed.run)) {
            return;
        }
        Checkpoint checkpoint;
        try {
            checkpoint = store.checkpoint(resumed.key);
        } catch (UnusableException e) {
            // The cluster still has these records.
            return;
        }
        Map<String, ObjectStore.Entry> present = store.listAround(checkpoint.chunks());
        for (Checkpoint.Entry entry : checkpoint.partitions()) {
            if (isAfterBase(resumed.run, entry.topic())
                    && defectOf(entry.progress().chunks(), present) == null) {
                interrupted.put(entry.name(), entry);
            }
        }
    }

    private void throwIfOtherCluster(String savedId, String clusterId) {
        if (!Objects.equals(savedId, clusterId)) {
            throw new TerseException(
                    store.url() + " has the backup of the cluster " + savedId + ", but " + options.bootstrapServer
                            + " belongs to the cluster " + clusterId + ".",
                    "give each cluster its own folder or prefix. A cluster that was restored as a new one has a new id.");
        }
    }

    /** Keeps this run from referring to objects that are damaged, or that a lifecycle rule has deleted or archived. */
    private void findMissingObjects() throws IOException {
        Map<String, ObjectStore.Entry> present = store.listAround(previous.values().stream()
                .flatMap(topic -> topic.chunks().stream())
                .toList());
        for (SavedTopic topic : previous.values()) {
            String defect = defectOf(topic.chunks(), present);
            if (defect != null) {
                report.warnings.add(Problem.of(
                        topic.name(), "Objects with older records of " + topic.name() + " are " + defect + "."));
                report.fullCopies.put(topic.name(), "objects are missing, damaged or archived");
            }
        }
    }

    /** Returns why a restore could not read these chunks, or null. */
    private String defectOf(List<Chunk> chunks, Map<String, ObjectStore.Entry> present) throws IOException {
        for (Chunk chunk : chunks) {
            if (present.containsKey(chunk.key()) && present.get(chunk.key()).isArchived()) {
                return "in an archive storage class, so older runs cannot be restored. Remove that lifecycle rule";
            }
            if (Damage.isKnown(store, chunk, present)) {
                return "missing in the store, or are damaged";
            }
        }
        return null;
    }
}
