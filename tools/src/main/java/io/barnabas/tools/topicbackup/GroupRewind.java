package io.barnabas.tools.topicbackup;

import io.barnabas.tools.Report;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Moves groups back whose offsets are ahead of the restored results, so that they repeat records rather than skip them. */
final class GroupRewind {
    private GroupRewind() {}

    /**
     * Gives each group its offset in the last safe run, or the start of the partition if that run does not know it.
     *
     * @param safe the runs whose offsets are not ahead of the restored records, the oldest first
     */
    static void apply(BackupStore store, List<Run> safe, RestorePoint point) throws IOException {
        Map<String, Map<String, SavedTopic>> indexes = new HashMap<>();
        Map<String, SortedSet<String>> movedByTarget = new TreeMap<>();
        for (RestorePoint.Part part : point.parts()) {
            SavedTopic topic = part.all();
            if (topic.groups().isEmpty()) {
                continue;
            }
            Optional<String> run = Run.lastWith(
                            part.name(),
                            safe.stream()
                                    .filter(each -> part.base() != null
                                            && Run.ORDER.compare(
                                                            each.id(),
                                                            part.base().id())
                                                    <= 0)
                                    .toList())
                    .map(Run::id);
            if (run.isPresent() && !indexes.containsKey(run.get())) {
                indexes.put(run.get(), store.topics(run.get()));
            }
            SavedTopic older = run.map(id -> indexes.get(id).get(part.name())).orElse(null);
            List<SavedPartition> partitions = new ArrayList<>();
            for (SavedPartition saved : topic.partitions()) {
                SavedPartition old = predecessor(older, topic, partitions.size());
                Map<String, SavedPartition.Commit> groups = new TreeMap<>(saved.groups());
                saved.groups().forEach((group, commit) -> {
                    SavedPartition.Commit before =
                            old == null ? null : old.groups().get(group);
                    boolean isKnown = before != null && before.offset() >= saved.start();
                    SavedPartition.Commit back = isKnown ? before : new SavedPartition.Commit(saved.start(), "");
                    if (back.offset() < commit.offset()) {
                        groups.put(group, back);
                        movedByTarget
                                .computeIfAbsent(
                                        isKnown ? "their offsets in run " + run.get() : "the start of a partition",
                                        first -> new TreeSet<>())
                                .add(group);
                    }
                });
                partitions.add(saved.withGroups(groups));
            }
            point.replace(topic.with(partitions));
        }
        movedByTarget.forEach((target, groups) -> point.note("THESE GROUPS GO BACK to " + target
                + ", because the restore may lack the results of what they have read since: "
                + Report.some(List.copyOf(groups)) + "."));
    }

    /** Returns a partition in an older copy of its topic, which may be null, or null if that has another log. */
    static SavedPartition predecessor(SavedTopic older, SavedTopic newer, int index) {
        if (older == null
                || Accidents.isOtherTopic(older, newer)
                || index >= older.partitions().size()) {
            return null;
        }
        SavedPartition old = older.partitions().get(index);
        return old.history().truncations()
                        == newer.partitions().get(index).history().truncations()
                ? old
                : null;
    }
}
