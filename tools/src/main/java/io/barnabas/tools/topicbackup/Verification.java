package io.barnabas.tools.topicbackup;

import io.barnabas.common.Quantities;
import io.barnabas.tools.Report;
import io.barnabas.tools.TerseException;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** {@code --verify}: reads each object once, and leaves a note for the next backup beside each damaged one. */
final class Verification extends Report {
    /** So many objects are collected from the indexes, and then read together. */
    private static final int BATCH = 10_000;

    private final BackupStore store;
    private final Transfer transfer;

    @FunctionalInterface
    private interface TopicConsumer {
        void accept(String run, SavedTopic topic) throws IOException, InterruptedException;
    }

    /** A damaged object, its offsets in the oldest run that needs it, and all runs that need it. */
    private record Loss(Chunk chunk, String offsets, List<String> runs) {}

    Verification(BackupStore store, Transfer transfer, PrintStream out) {
        super(out);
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
                                    chunk.key(), key -> new Loss(chunk, offsets, new ArrayList<>()))
                            .runs()
                            .add(run)));
        }
        if (Collections.disjoint(store.finished(), ids)) {
            throw new TerseException(
                    "The runs are gone from " + store.url() + ". They were pruned, or the volume was unmounted.");
        }
        Map<Boolean, List<String>> byIsNewer = unusable.stream()
                .collect(Collectors.partitioningBy(
                        UnusableException::isNewer, Collectors.mapping(Throwable::getMessage, Collectors.toList())));
        out.println("Read " + Quantities.count(ids.size() - byIsNewer.get(true).size(), "run") + " with "
                + Quantities.count(seen.size(), "object") + " of records. "
                + (losses.isEmpty() && byIsNewer.get(false).isEmpty() ? "All are intact." : "THE BACKUP IS DAMAGED."));
        sentences("Runs that were not verified", byIsNewer.get(true));
        sentences("Runs that cannot be restored", byIsNewer.get(false));
        if (!losses.isEmpty()) {
            report(losses.values());
        }
        return losses.isEmpty() && unusable.isEmpty();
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
                        consumer.accept(id, topic);
                    }
                }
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
        out.println();
        try {
            Damage.note(store, losses.stream().map(Loss::chunk).toList());
            out.println("The next --backup saves these records again, if the cluster still has them.");
        } catch (IOException e) {
            out.println("Could not note this for the next --backup, so run that with --full. " + e.getMessage());
        }
    }
}
