package io.barnabas.tools.topicbackup;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The objects of a backup that no run needs. It begins with all of them, and then spares the needed ones. */
final class Garbage {
    private final BackupStore store;

    /** The size of each object, by key. */
    private final Map<String, Long> objects = new HashMap<>();

    private final Map<String, Long> lastWrittenMs = new HashMap<>();

    /** The runs whose index was listed. */
    private final Set<String> indexed = new HashSet<>();

    /** The runs of which all topics are spared. Their indexes need not be read again. */
    private final Set<String> spared = new HashSet<>();

    /** The unfinished runs that the last call of {@link #spareNeeded} has found. */
    private final Set<String> unfinished = new TreeSet<>(Run.ORDER);

    Garbage(BackupStore store) throws IOException {
        this.store = store;
        store.listData((run, object) -> {
            objects.put(object.key(), object.sizeBytes());
            lastWrittenMs.merge(run, object.modifiedMs(), Math::max);
            String index = BackupStore.indexKey(run);
            if (object.key().equals(index) || object.key().equals(BackupStore.spareKey(index))) {
                indexed.add(run);
            }
        });
    }

    /** Returns 0 for a run without objects. */
    long lastWrittenMs(String run) {
        return lastWrittenMs.getOrDefault(run, 0L);
    }

    List<String> unfinished() {
        return List.copyOf(unfinished);
    }

    List<String> keys() {
        return List.copyOf(objects.keySet());
    }

    long bytes() {
        return objects.values().stream().mapToLong(Long::longValue).sum();
    }

    /**
     * Spares the objects that the store's runs need now.
     *
     * @param doomed the runs that need nothing
     * @param partial the runs that need only some of their topics, with these topics
     * @throws UnusableException if the needs of a run are unknown
     */
    void spareNeeded(Set<String> doomed, Map<String, Set<String>> partial) throws IOException {
        // Markers come first, so that a run which finishes between the two listings is in both, and not in neither.
        unfinished.clear();
        unfinished.addAll(store.started().keySet());
        Set<String> needed = new HashSet<>(store.finished());
        unfinished.removeAll(needed);
        unfinished.removeAll(doomed);
        needed.removeAll(doomed);
        Set<String> bases = new HashSet<>();
        for (String id : unfinished) {
            objects.keySet().removeIf(key -> key.startsWith(BackupStore.DATA + id + "/"));
            BackupStore.Marker marker = store.marker(id);
            bases.addAll(marker.bases());
            if (marker.checkpoint() != null) {
                spareCheckpoint(marker.checkpoint());
            }
        }
        // A base whose index is gone was pruned before that run wrote its marker, so that run has stopped.
        bases.retainAll(indexed);
        needed.addAll(bases);
        needed.removeAll(spared);
        store.topics(needed, (id, index) -> {
            Map<String, SavedTopic> topics = index.get();
            if (partial.containsKey(id) && !bases.contains(id)) {
                topics.keySet().retainAll(partial.get(id));
            } else {
                spared.add(id);
            }
            objects.remove(BackupStore.indexKey(id));
            objects.remove(BackupStore.spareKey(BackupStore.indexKey(id)));
            objects.remove(BackupStore.spareKey(BackupStore.summaryKey(id)));
            topics.values().forEach(topic -> topic.chunks().forEach(chunk -> {
                objects.remove(chunk.key());
                objects.remove(chunk.noteKey());
            }));
        });
    }

    private void spareCheckpoint(String key) throws IOException {
        objects.remove(key);
        try {
            store.checkpoint(key).chunks().forEach(chunk -> objects.remove(chunk.key()));
        } catch (UnusableException e) {
            // A run does without a checkpoint that is missing or damaged.
            if (e.isNewer()) {
                throw e;
            }
        }
    }
}
