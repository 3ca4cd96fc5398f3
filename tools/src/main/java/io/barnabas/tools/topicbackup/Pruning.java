package io.barnabas.tools.topicbackup;

import io.barnabas.common.Quantities;
import io.barnabas.storage.tier.ObjectStore;
import io.barnabas.tools.Report;
import io.barnabas.tools.TerseException;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** {@code --prune}: deletes old runs, and the objects that no kept or unfinished run needs. It can run beside backups. */
final class Pruning extends Report {
    /** A run that has written nothing for so long has been killed. */
    static final long ABANDONED_MS = Duration.ofDays(1).toMillis();

    private final BackupStore store;

    /** The reason why each old run is kept. */
    private final Map<String, Set<String>> reasons = new TreeMap<>(Run.ORDER);

    Pruning(BackupStore store, PrintStream out) {
        super(out);
        this.store = store;
    }

    /**
     * Prints the plan, and carries it out if that is wanted.
     *
     * @param keepMs how far before the newest run the kept runs reach
     * @param givenUp selects the topics whose copies from before an accident need not be kept
     */
    void run(long keepMs, Predicate<String> givenUp, boolean execute, long nowMs, Transfer transfer)
            throws IOException, InterruptedException {
        // A run writes its marker, its objects and its summary in this order. So each object that is listed here has
        // its marker
        // listed below, and an object that is written later is not deleted.
        Map<String, Long> garbage = new HashMap<>();
        Map<String, Long> lastWrittenMs = new HashMap<>();
        store.listData((run, object) -> {
            garbage.put(object.key(), object.sizeBytes());
            lastWrittenMs.merge(run, object.modifiedMs(), Math::max);
        });
        Map<String, ObjectStore.Entry> started = store.started();
        List<Run> runs = store.runs(damage -> {
            throw unknownNeeds(damage);
        });
        List<Run> old = chooseOld(runs, keepMs, givenUp, nowMs);
        Set<String> doomed = new TreeSet<>(Run.ORDER);
        started.forEach((id, marker) -> {
            if (nowMs - Math.max(marker.modifiedMs(), lastWrittenMs.getOrDefault(id, 0L)) > ABANDONED_MS) {
                doomed.add(id);
            }
        });
        runs.forEach(run -> doomed.remove(run.id()));
        List<String> abandoned = List.copyOf(doomed);
        old.forEach(run -> doomed.add(run.id()));
        for (String id : doomed) {
            throwIfNewer(id);
        }
        // This also finds a damaged index before anything is deleted.
        Map<String, Long> planned = new HashMap<>(garbage);
        spareNeeded(planned, doomed);
        print(runs, old, abandoned);
        if (!execute) {
            out.println("Nothing was changed. --execute deletes " + describe(doomed, planned) + ".");
            return;
        }
        for (String id : doomed) {
            store.delete(BackupStore.markerKey(id));
        }
        for (Run run : old) {
            store.delete(BackupStore.summaryKey(run.id()));
        }
        // A backup that has just started may continue one of these runs. It checks its bases after it has written its
        // marker, so
        // either it stops, or its marker is found now.
        spareNeeded(garbage, Set.of());
        transfer.forEach("objects", List.copyOf(garbage.keySet()), store::delete);
        out.println("Deleted " + describe(doomed, garbage) + ".");
    }

    private List<Run> chooseOld(List<Run> runs, long keepMs, Predicate<String> givenUp, long nowMs) {
        if (runs.isEmpty()) {
            // The folder may be the wrong one, or have lost its summaries. Then all its objects would look unused.
            throw new TerseException(store.url() + " has no finished run of a backup. Nothing was changed.");
        }
        Map<String, Run> lastCopies = new TreeMap<>();
        for (Run run : runs) {
            run.topics().forEach((name, topic) -> {
                if (!givenUp.test(name)) {
                    lastCopies.put(name, run);
                    topic.accidents()
                            .forEach(each -> keep(each.lastRunBefore(), name + " " + each.what() + " after it"));
                }
            });
        }
        lastCopies.forEach((name, run) -> keep(run.id(), "it has the last copy of " + name));
        // Counting from the newest run keeps the history if the backups have stopped, or if this machine's clock is
        // ahead.
        Run newest = runs.get(runs.size() - 1);
        long limitMs = Math.min(nowMs, newest.endedMs()) - keepMs;
        List<Run> old = new ArrayList<>(runs.subList(0, runs.size() - 1));
        old.removeIf(run -> run.endedMs() >= limitMs);
        reasons.keySet().retainAll(old.stream().map(Run::id).collect(Collectors.toSet()));
        old.removeIf(run -> reasons.containsKey(run.id()));
        return old;
    }

    private void keep(String run, String reason) {
        reasons.computeIfAbsent(run, first -> new TreeSet<>()).add(reason);
    }

    /** Removes the objects from the map that the store's runs need, apart from the doomed runs. */
    private void spareNeeded(Map<String, Long> objects, Set<String> doomed) throws IOException {
        // Markers come first, so that a run which finishes between the two listings is in both, and not in neither.
        Set<String> unfinished = new HashSet<>(store.started().keySet());
        Set<String> needed = new HashSet<>(store.finished());
        unfinished.removeAll(needed);
        unfinished.removeAll(doomed);
        needed.removeAll(doomed);
        try {
            Set<String> bases = new HashSet<>();
            for (String id : unfinished) {
                objects.keySet().removeIf(key -> key.startsWith(BackupStore.DATA + id + "/"));
                bases.addAll(store.marker(id).bases());
            }
            // A base whose index is gone was pruned before that run wrote its marker, so that run has stopped.
            bases.stream()
                    .filter(id -> objects.containsKey(BackupStore.indexKey(id)))
                    .forEach(needed::add);
            for (String id : needed) {
                objects.remove(BackupStore.indexKey(id));
                for (SavedTopic topic : store.topics(id).values()) {
                    topic.partitions().forEach(each -> each.chunks().forEach(chunk -> objects.remove(chunk.key())));
                }
            }
        } catch (UnusableException e) {
            throw unknownNeeds(e);
        }
    }

    /** Fails if a newer release has written a part of a run. That run may still be needed. */
    private void throwIfNewer(String run) throws IOException {
        store.check(List.of(BackupStore.markerKey(run), BackupStore.indexKey(run)), (key, content) -> {
            try {
                content.get();
            } catch (UnusableException e) {
                if (e.isNewer()) {
                    throw unknownNeeds(e);
                }
            }
        });
    }

    private static TerseException unknownNeeds(UnusableException unusable) {
        return new TerseException(
                unusable.getMessage() + " So it is unknown which objects that run needs, and no records were deleted.",
                unusable.isNewer()
                        ? "run --prune with that release."
                        : "to give that run up, delete its files in runs/ and started/ yourself.");
    }

    private void print(List<Run> runs, List<Run> old, List<String> abandoned) {
        out.println("Keeping " + Quantities.count(runs.size() - old.size()) + " of "
                + Quantities.count(runs.size(), "run") + " in " + store.url() + ".");
        sentences(
                "Runs to delete",
                old.stream()
                        .map(run -> run.id() + ", from " + Run.time(run.endedMs()))
                        .toList());
        sentences("Runs that never finished, and have written nothing for a day", abandoned);
        sentences(
                "Old runs that are kept, unless --topic or --include names the topics",
                reasons.entrySet().stream()
                        .map(each -> each.getKey() + ": " + some(List.copyOf(each.getValue())))
                        .toList());
        out.println();
    }

    private static String describe(Set<String> runs, Map<String, Long> objects) {
        return Quantities.count(runs.size(), "run") + " and " + Quantities.count(objects.size(), "object") + " with "
                + Quantities.bytes(
                        objects.values().stream().mapToLong(Long::longValue).sum());
    }
}
