package io.barnabas.tools.topicbackup;

import io.barnabas.common.Quantities;
import io.barnabas.tools.Report;
import io.barnabas.tools.topicbackup.RestorePoint.Part;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Makes a restore stop at its run's cut, so that no transaction is split and the groups' offsets agree with the
 * records. Where there is no such cut, it says what is affected, and how to go on.
 */
final class RestoreCut {
    private static final Comparator<Run> ORDER = Comparator.comparing(Run::id, Run.ORDER);

    private final TopicBackupOptions options;
    private final BackupStore store;
    private final List<Run> runs;
    private final RestorePoint point;
    private final List<Part> parts;

    /** The topics that are only right at a cut. */
    private final List<Part> bound;

    private long leftOut;

    private RestoreCut(TopicBackupOptions options, BackupStore store, List<Run> runs, RestorePoint point) {
        this.options = options;
        this.store = store;
        this.runs = runs;
        this.point = point;
        this.parts = point.parts();
        this.bound = where(RestoreCut::isBound);
    }

    /** @param runs those from which the point was chosen */
    static void apply(TopicBackupOptions options, BackupStore store, List<Run> runs, RestorePoint point)
            throws IOException {
        new RestoreCut(options, store, runs, point).run();
    }

    private List<Part> where(Predicate<Part> filter) {
        return parts.stream().filter(filter).toList();
    }

    private void run() throws IOException {
        String obstacle = bound.isEmpty() ? null : obstacle();
        List<String> shortened = new ArrayList<>();
        for (Part part : parts) {
            boolean isAtCut = obstacle == null && part.all().hasTransactions();
            // The groups get the offsets of the base run, so later state would count its input twice.
            if (isAtCut || (part.base() != null && SavedTopic.isOfStreams(part.name()))) {
                long before = leftOut;
                leftOut += part.all().records() - part.inBase().records();
                SavedTopic stopped =
                        isAtCut ? atCut(part.inBase()) : part.inBase().withoutCut();
                if (leftOut > before) {
                    shortened.add(part.name());
                }
                if (!options.ignoreCut) {
                    point.stopInBase(stopped);
                }
            }
        }
        String records = (options.until == null ? "" : "about ") + Quantities.count(leftOut, "saved record") + " of "
                + Report.some(shortened);
        if (leftOut > 0 && !options.ignoreCut) {
            point.note("THIS RESTORE LEAVES OUT " + records + ", which are later than the groups' offsets."
                    + " --ignore-cut restores them too, but can split transactions, and groups then repeat records.");
        }
        if (obstacle != null) {
            String problem = problem(obstacle);
            point.setInconsistency(new RestorePoint.Inconsistency(problem, advice()));
        } else if (leftOut > 0 && options.ignoreCut) {
            point.setInconsistency(
                    new RestorePoint.Inconsistency(problem("--ignore-cut adds " + records + " after it"), null));
        } else if (!bound.isEmpty()) {
            noteCut(bound.get(0).base());
        }
        if (obstacle != null || !bound.isEmpty() || (leftOut > 0 && !options.ignoreCut)) {
            rewindGroups();
        }
    }

    private void noteCut(Run base) throws IOException {
        point.note("The restore stops at the cut of run " + base.id()
                + ": within these topics, it splits no transaction, and the groups' offsets agree with the records.");
        List<String> restored = names(parts);
        List<String> others = RestorePoint.names(
                List.copyOf(store.topics(base.id()).values()),
                topic -> topic.hasTransactions() && !restored.contains(topic.name()));
        if (!others.isEmpty()) {
            point.note(
                    "A transaction that has also written to these topics, which are not restored, comes back only in part: "
                            + Report.some(others) + ".");
        }
    }

    /** Returns why the topics have no common cut, as a clause, or null. */
    private String obstacle() {
        List<Part> involved =
                where(part -> isBound(part) || !part.all().groups().isEmpty());
        List<String> withoutBase =
                names(involved.stream().filter(part -> part.base() == null).toList());
        if (!withoutBase.isEmpty()) {
            return "no run before that time has " + Report.some(withoutBase);
        }
        List<String> bases = involved.stream()
                .map(part -> part.base().id())
                .distinct()
                .sorted(Run.ORDER)
                .toList();
        if (bases.size() > 1) {
            return "its topics come from different runs, " + Report.some(bases);
        }
        Run base = bound.get(0).base();
        if (base.hasCut() || bound.stream().noneMatch(part -> part.inBase().hasTransactions() || part.isHeldBack())) {
            return null;
        }
        return "run " + base.id() + " has none, because "
                + (base.cut() == null
                        ? "an older release has made it"
                        : base.cut().obstacle());
    }

    private static boolean isBound(Part part) {
        return part.all().hasTransactions() || part.isHeldBack();
    }

    private static List<String> names(List<Part> parts) {
        return parts.stream().map(Part::name).toList();
    }

    private SavedTopic atCut(SavedTopic topic) throws IOException {
        List<SavedPartition> partitions = new ArrayList<>();
        for (SavedPartition saved : topic.partitions()) {
            partitions.add(saved.cut() == null ? saved : atCut(saved));
        }
        return topic.with(partitions);
    }

    private SavedPartition atCut(SavedPartition saved) throws IOException {
        SavedPartition.Cut cut = saved.cut();
        List<Chunk> kept = new ArrayList<>();
        for (Chunk chunk : saved.chunks()) {
            if (chunk.to() <= cut.firstLater()) {
                kept.add(chunk);
            } else if (chunk.from() >= cut.end()) {
                leftOut += chunk.records();
            } else {
                kept.add(counted(chunk, cut));
            }
        }
        // Kafka Streams can have purged a repartition topic beyond the cut.
        return new SavedPartition(
                Math.min(saved.start(), cut.end()), cut.end(), kept, saved.history(), saved.groups(), cut);
    }

    /** Narrows a chunk to the cut. It reads the object, because markers and aborted records would spoil an estimate. */
    private Chunk counted(Chunk chunk, SavedPartition.Cut cut) throws IOException {
        Chunk narrowed = Chunk.within(List.of(chunk), 0, cut.end()).get(0);
        long[] inside = {0};
        try {
            store.read(List.of(chunk), batch -> {
                if (cut.has(batch)) {
                    inside[0] += batch.count();
                } else {
                    leftOut += batch.count();
                }
            });
            return narrowed.withRecords(inside[0]);
        } catch (UnusableException e) {
            // Salvage leaves the object out, or refuses the restore.
            return narrowed;
        }
    }

    private String problem(String obstacle) {
        List<String> groups = parts.stream()
                .flatMap(part -> part.all().groups().stream())
                .distinct()
                .sorted()
                .toList();
        List<Part> affected = where(part -> isBound(part) || SavedTopic.isOfStreams(part.name()));
        return "THIS RESTORE DOES NOT STOP AT A CUT: " + obstacle + ". So it can bring back a part of a transaction in "
                + String.join(", ", names(affected)) + "."
                + (groups.isEmpty()
                        ? ""
                        : " These groups can process records twice: " + String.join(", ", groups) + "."
                                + riskOfSkipping());
    }

    /** Moving every group to the start of its partitions for each such run would do more harm, so the operator decides. */
    private String riskOfSkipping() {
        return bound.stream()
                        .anyMatch(part -> part.base() != null && part.base().cut() == null)
                ? " THEY CAN ALSO SKIP RECORDS, because an older release did not record whether an open transaction had hidden their"
                        + " results. Check that, and move them back with kafka-consumer-groups.sh --reset-offsets."
                : "";
    }

    private String advice() throws IOException {
        String separator = System.lineSeparator();
        String goOn = "to restore these records anyway, run:" + separator + "  " + options.command()
                + " --allow-inconsistent" + separator;
        Optional<Run> newest =
                parts.stream().map(Part::base).filter(Objects::nonNull).max(ORDER);
        Optional<Run> older = runs.stream()
                .filter(run -> newest.isPresent() && ORDER.compare(run, newest.get()) <= 0)
                .filter(run -> run.hasCut() && names(bound).stream().allMatch(run::has))
                .max(ORDER);
        if (older.isEmpty()) {
            return goOn + "No older run has a cut with these topics.";
        }
        Run run = older.get();
        Map<String, SavedTopic> index = store.topics(run.id());
        long lost = parts.stream()
                .mapToLong(part -> recordsAfter(run.has(part.name()) ? index.get(part.name()) : null, part.all()))
                .sum();
        List<String> missing = names(where(part -> !run.has(part.name())));
        return goOn + "Run " + run.id() + " of " + Run.time(run.endedMs()) + " has a cut, but would lose about "
                + Quantities.count(lost, "newer record")
                + (missing.isEmpty() ? "" : ", and lacks " + Report.some(missing)) + ":" + separator + "  "
                + options.command("--run", "--until") + " --run " + run.id();
    }

    /** @param older null if the older run lacks the topic */
    private static long recordsAfter(SavedTopic older, SavedTopic newer) {
        long records = 0;
        for (int index = 0; index < newer.partitions().size(); index++) {
            SavedPartition old = GroupRewind.predecessor(older, newer, index);
            long from =
                    old == null ? 0 : old.cut() == null ? old.end() : old.cut().firstLater();
            records += Chunk.within(newer.partitions().get(index).chunks(), from, Long.MAX_VALUE).stream()
                    .mapToLong(Chunk::records)
                    .sum();
        }
        return records;
    }

    private void rewindGroups() throws IOException {
        Optional<Run> oldest =
                bound.stream().map(Part::base).filter(Objects::nonNull).min(ORDER);
        List<String> heldBack = names(where(Part::isHeldBack));
        // Nothing tells which group writes to which topic. So no offset may be newer than any of the bound topics.
        List<Run> safe = runs.stream()
                .filter(run -> oldest.isEmpty() || ORDER.compare(run, oldest.get()) <= 0)
                .filter(run -> heldBack.stream().noneMatch(run::mayLackRecordsOf))
                .toList();
        GroupRewind.apply(store, safe, point);
    }
}
