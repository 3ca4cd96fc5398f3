package io.barnabas.tools.topicbackup;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The runs that a backup must know: the newest one, and each that has the last copy of a topic. Reading all summaries
 * would make each backup slower than the one before. So each marker names the runs that were current at its time, and
 * the next backup reads only those and the runs since.
 *
 * @param runs their summaries, the oldest first
 * @param ids for the marker. They include unfinished and unusable runs, which may turn out to be current
 * @param finished the ids of all finished runs
 * @param unfinished the ids of all other runs
 */
record CurrentRuns(List<Run> runs, Set<String> ids, NavigableSet<String> finished, NavigableSet<String> unfinished) {
    static CurrentRuns read(BackupStore store, Consumer<UnusableException> onUnusable) throws IOException {
        // Markers come first, so that a run which finishes between the two listings is not missing in both.
        NavigableSet<String> unfinished = store.started().navigableKeySet();
        NavigableSet<String> finished = store.finished();
        List<String> wanted =
                finished.stream().filter(candidates(store, unfinished)).toList();
        List<Run> runs = store.runs(wanted, unusable -> {});
        if (runs.size() < wanted.size()) {
            // Any older run may have the last usable copy of a topic.
            wanted = List.copyOf(finished);
            runs = store.runs(wanted, onUnusable);
        }
        unfinished.removeIf(finished::contains);
        Set<String> ids = new TreeSet<>(wanted);
        runs.forEach(run -> ids.remove(run.id()));
        ids.addAll(unfinished);
        List<Run> current = currentOf(runs);
        current.forEach(run -> ids.add(run.id()));
        return new CurrentRuns(current, ids, finished, unfinished);
    }

    private static Predicate<String> candidates(BackupStore store, NavigableSet<String> started) throws IOException {
        try {
            Set<String> named =
                    started.isEmpty() ? null : store.marker(started.last()).current();
            // Runs that begin at the same time get the same number, and do not know of each other.
            return id -> named == null || named.contains(id) || Run.sequence(id) >= Run.sequence(started.last());
        } catch (UnusableException e) {
            return id -> true;
        }
    }

    private static List<Run> currentOf(List<Run> runs) {
        Set<String> later = new HashSet<>();
        Deque<Run> current = new ArrayDeque<>();
        for (int index = runs.size() - 1; index >= 0; index--) {
            if (later.addAll(runs.get(index).topics().keySet()) || current.isEmpty()) {
                current.addFirst(runs.get(index));
            }
        }
        return List.copyOf(current);
    }

    /** The number of the next run. */
    long nextSequence() {
        return 1
                + Stream.of(finished, unfinished)
                        .flatMap(Set::stream)
                        .mapToLong(Run::sequence)
                        .max()
                        .orElse(0);
    }
}
