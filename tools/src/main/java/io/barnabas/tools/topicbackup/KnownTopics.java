package io.barnabas.tools.topicbackup;

import io.barnabas.tools.Problem;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The topics that have a copy, and that no run has found deleted. Each run passes on those that it does not select.
 * Only a run that selects a topic reports its deletion, because the user of another run may not be allowed to see it.
 */
final class KnownTopics {
    private final List<Run> runs;
    private final SortedSet<String> names = new TreeSet<>();

    /** @param runs the newest run and the runs with the last copy of a topic, the oldest first */
    KnownTopics(List<Run> runs) {
        this.runs = runs;
        if (!runs.isEmpty()) {
            Run last = runs.get(runs.size() - 1);
            names.addAll(last.skipped().keySet());
            names.removeIf(name -> last.skipped().get(name).equals(Run.NONEXISTENT));
            names.addAll(last.unselected().keySet());
            names.addAll(last.topics().keySet());
            if (last.cut() == null) {
                // A run of version 1 does not say which topics it has not selected, so any of them may still exist.
                runs.forEach(run -> names.addAll(run.topics().keySet()));
            }
            names.removeIf(name -> Run.lastWith(name, runs).isEmpty());
        }
    }

    Set<String> names() {
        return names;
    }

    /** Returns a warning for each selected topic that is gone. */
    List<Problem> deleted(Predicate<String> isSelected, Set<String> existing) {
        return names.stream()
                .filter(name -> isSelected.test(name) && !existing.contains(name))
                .map(name -> Problem.of(
                        name,
                        "The topic " + name + " was deleted, or this user may no longer see it. Run "
                                + Run.lastWith(name, runs).orElseThrow().id() + " has its last copy."))
                .toList();
    }

    SortedSet<String> unselected(Predicate<String> isSelected) {
        return new TreeSet<>(names.stream().filter(isSelected.negate()).toList());
    }

    /** Returns the {@link Run#unselected} of the next run. */
    SortedMap<String, Boolean> withEncryption(Set<String> unselected, Set<String> encryptedNow) {
        SortedMap<String, Boolean> topics = new TreeMap<>();
        unselected.forEach(
                name -> topics.put(name, encryptedNow.contains(name) || Run.isEncryptedSinceLastCopy(name, runs)));
        return topics;
    }
}
