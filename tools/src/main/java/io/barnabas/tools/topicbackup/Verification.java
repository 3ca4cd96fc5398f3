package io.barnabas.tools.topicbackup;

import io.barnabas.common.Quantities;
import io.barnabas.tools.Report;
import io.barnabas.tools.StepwiseResult;
import io.barnabas.tools.TerseException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** {@code --verify}: reads each object once, and leaves a note for the next backup beside each damaged one. */
final class Verification extends Report {
    /** So many objects are collected from the indexes, and then read together. */
    private static final int BATCH = 10_000;

    private final StepwiseResult result;
    private final BackupStore store;
    private final Transfer transfer;

    /** The newest of the verified runs that has each topic. */
    private final Map<String, String> lastCopies = new HashMap<>();

    /** The runs whose summary and index could be read. */
    private final Set<String> readable = new LinkedHashSet<>();

    @FunctionalInterface
    private interface TopicConsumer {
        void accept(String run, SavedTopic topic) throws IOException, InterruptedException;
    }

    /** A damaged object, its offsets in the oldest run that needs it, and all runs that need it. */
    private record Loss(Chunk chunk, String topic, Damage.Range offsets, List<String> runs) {}

    Verification(BackupStore store, Transfer transfer, StepwiseResult result) {
        super(result.text());
        this.result = result;
        this.store = store;
        this.transfer = transfer;
    }

    /** Returns whether all objects of these runs are known to be intact. */
    boolean run(Collection<String> ids) throws IOException, InterruptedException {
        Set<String> seen = new HashSet<>();
        List<Chunk> unread = new ArrayList<>();
        List<UnusableException> unusable = forEachTopic(ids, (run, topic) -> {
            topic.chunks().stream().filter(chunk -> seen.add(chunk.key())).forEach(unread::add);
            if (unread.size() >= BATCH) {
                Damage.search(store, unread, transfer);
                unread.clear();
            }
        });
        Damage.search(store, unread, transfer);
        Map<String, Loss> losses = new LinkedHashMap<>();
        if (!unusable.isEmpty() || !store.damage().isEmpty()) {
            // Reading the runs again also leaves out the objects that a pruning has deleted meanwhile.
            unusable = forEachTopic(
                    ids, (run, topic) -> Damage.in(store, topic).forEach((chunk, offsets) -> losses.computeIfAbsent(
                                    chunk.key(), key -> new Loss(chunk, topic.name(), offsets, new ArrayList<>()))
                            .runs()
                            .add(run)));
        }
        List<String> replaceable = replaceable();
        if (Collections.disjoint(store.finished(), ids)) {
            throw new TerseException(
                    "The runs are gone from " + store.url() + ". They were pruned, or the volume was unmounted.");
        }
        Map<Boolean, List<String>> byIsNewer = unusable.stream()
                .collect(Collectors.partitioningBy(
                        UnusableException::isNewer, Collectors.mapping(Throwable::getMessage, Collectors.toList())));
        boolean isIntact = losses.isEmpty()
                && replaceable.isEmpty()
                && byIsNewer.get(false).isEmpty();
        out.println("Read " + Quantities.count(ids.size() - byIsNewer.get(true).size(), "run") + " with "
                + Quantities.count(seen.size(), "object") + " of records. "
                + (isIntact ? "All are intact." : "THE BACKUP IS DAMAGED."));
        result.add(json -> json.with("intact", isIntact)
                .with("runs", readable)
                .with("objectCount", seen.size())
                .with("notVerified", byIsNewer.get(true))
                .with("notRestorable", byIsNewer.get(false))
                .with("damagedCopies", replaceable)
                .withEach("losses", losses, (key, loss) -> loss.offsets
                        .json()
                        .with("runs", loss.runs)
                        .with("message", store.damage().get(key))));
        sentences("Runs that were not verified", byIsNewer.get(true));
        sentences("Runs that cannot be restored", byIsNewer.get(false));
        sentences("Damaged objects that cost no records, because each has a second copy", replaceable);
        if (!losses.isEmpty()) {
            report(losses.values());
        }
        return isIntact && unusable.isEmpty();
    }

    /** Checks both copies of the summaries and indexes, and describes the damage that still lets its run be restored. */
    private List<String> replaceable() throws IOException {
        Map<String, String> runs = new LinkedHashMap<>();
        for (String id : readable) {
            for (String key : List.of(BackupStore.summaryKey(id), BackupStore.indexKey(id))) {
                runs.put(key, id);
                runs.put(BackupStore.spareKey(key), id);
            }
        }
        Map<String, UnusableException> damaged = store.check(runs.keySet());
        Set<String> unpruned = store.finished();
        // The runs of version 1 have no spare copies.
        damaged.entrySet()
                .removeIf(each -> !unpruned.contains(runs.get(each.getKey()))
                        || (each.getValue().isMissing() && each.getKey().contains("/spare-")));
        return damaged.values().stream().map(Throwable::getMessage).toList();
    }

    /** Returns the summaries and indexes that cannot be used. */
    private List<UnusableException> forEachTopic(Collection<String> ids, TopicConsumer consumer) throws IOException {
        List<UnusableException> unusable = new ArrayList<>();
        Map<String, Run> runs = new LinkedHashMap<>();
        store.runs(ids, unusable::add).forEach(run -> runs.put(run.id(), run));
        store.topics(runs.keySet(), (id, index) -> {
            try {
                for (SavedTopic topic : index.get().values()) {
                    if (runs.get(id).has(topic.name())) {
                        lastCopies.put(topic.name(), id);
                        consumer.accept(id, topic);
                    }
                }
                readable.add(id);
            } catch (UnusableException e) {
                unusable.add(e);
            }
        });
        return unusable;
    }

    private void report(Collection<Loss> losses) {
        sentences(
                "Records in damaged objects. --skip-damaged restores the others",
                losses.stream()
                        .map(loss -> loss.offsets + ", in " + (loss.runs.size() == 1 ? "run " : "the runs ")
                                + some(loss.runs) + ": " + store.damage().get(loss.chunk.key()))
                        .toList());
        String advice = "The next --backup saves these records again, if the cluster still has them.";
        try {
            Damage.note(store, losses.stream().map(Loss::chunk).toList());
        } catch (IOException e) {
            advice = "Could not write a note for the next --backup into the store, so run that with --full.";
        }
        out.println();
        out.println(
                losses.stream().anyMatch(loss -> loss.runs.contains(lastCopies.get(loss.topic)))
                        ? advice
                        : "The newest copy of each topic is intact. The older runs stay damaged until they are pruned.");
    }
}
