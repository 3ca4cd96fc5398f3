package io.barnabas.tools.topicbackup;

import io.barnabas.common.Quantities;
import io.barnabas.common.record.Record;
import io.barnabas.metadata.RetentionFreeze;
import io.barnabas.storage.log.LogConfigKeys;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.Report;
import io.barnabas.tools.TerseException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The topics and records that a restore restores, and what a person must know about them. It reads from the store, and changes nothing. */
final class RestorePoint {
    static final long NO_CUT = Long.MAX_VALUE;

    private final BackupStore store;
    private final List<Run> runs;
    private final long untilMs;
    private final Map<String, Growing> topics = new TreeMap<>();
    private final List<String> notes = new ArrayList<>();

    /** The keys of the damaged objects that are left out. */
    private final Set<String> lost = new HashSet<>();

    private final List<Damage.Range> lostRanges = new ArrayList<>();

    /** The run that decides which topics there are. */
    private final Run main;

    /** The runs that ended after the point in time. */
    private final List<Run> laterRuns;

    /** The id of the newest run that supplies records. */
    private String newestUsed;

    private Inconsistency inconsistency;

    /**
     * A topic as it is restored so far, and where it comes from.
     *
     * @param base the run that is taken whole, or null if no run before the point in time has the topic
     * @param inBase the topic in that run, with its cut
     */
    record Part(SavedTopic all, Run base, SavedTopic inBase) {
        String name() {
            return all.name();
        }

        boolean isHeldBack() {
            return base != null && base.holdsBack(name());
        }
    }

    /**
     * The finding that a restore does not stop at a cut.
     *
     * @param advice how to go on, or null if the options have asked for this
     */
    record Inconsistency(String problem, String advice) {}

    /**
     * Chooses the records.
     *
     * @param runs all runs, the oldest first; not empty
     * @param chosen the run to restore, or null for the newest one that has each topic
     * @param untilMs the point in time, or {@link #NO_CUT}
     * @throws TerseException if the backup lacks a named topic
     */
    RestorePoint(BackupStore store, List<Run> runs, Selection selection, Run chosen, long untilMs)
            throws IOException, InterruptedException {
        this.store = store;
        this.runs = runs;
        this.untilMs = untilMs;
        List<Run> ended = chosen != null
                ? List.of(chosen)
                : new RunClock(store, untilMs).endedBefore(runs, selection::matches, notes::add);
        main = ended.isEmpty() ? runs.get(0) : ended.get(ended.size() - 1);
        newestUsed = main.id();
        laterRuns = runs.stream()
                .filter(run -> untilMs != NO_CUT && (ended.isEmpty() || Run.ORDER.compare(run.id(), main.id()) > 0))
                .toList();
        Optional<Run> next = laterRuns.stream().findFirst();
        Set<String> names = new TreeSet<>(selection.named());
        names.addAll(main.topics().keySet());
        names.addAll(main.skipped().keySet());
        if (chosen == null) {
            main.unselected().keySet().stream()
                    .filter(name -> Run.lastWith(name, ended).isPresent())
                    .forEach(names::add);
        }
        List<Run> witnesses = upToFirstWhole(laterRuns);
        witnesses.forEach(run -> names.addAll(run.topics().keySet()));
        names.removeIf(name -> !selection.matches(name));
        for (String name : names) {
            Run base = Run.lastWith(name, ended).orElse(null);
            // If the last run lacks the topic, it was either not selected, or deleted. A deleted topic in an older run
            // is not the one that was created between the last run and the point in time.
            boolean isNew = base != null
                    && !main.has(name)
                    && !main.skipped().containsKey(name)
                    && witnesses.stream()
                            .filter(run -> run.has(name))
                            .map(run -> run.topics().get(name))
                            .anyMatch(later ->
                                    later.accidents().contains(new Run.Accident(base.id(), Accidents.CREATED_AGAIN)));
            topics.put(name, new Growing(name, isNew ? null : base));
        }
        readBases();
        if (next.isPresent()) {
            newestUsed = Collections.max(List.of(newestUsed, next.get().id()), Run.ORDER);
            addLaterRecords();
        } else if (untilMs != NO_CUT) {
            notes.add("THE NEWEST RUN ENDED AT " + Run.time(main.endedMs())
                    + ", BEFORE --until, so the records since then are"
                    + " missing. If the cluster still has them, run --backup first.");
        }
        dropMissing(selection);
        if (next.isPresent()) {
            noteEarlyEnds();
        }
        if (chosen == null) {
            noteOlderTopics(selection, ended);
        } else {
            noteUnselected(selection);
        }
    }

    private void readBases() throws IOException {
        for (Run run : runs) {
            List<Growing> based = topics.values().stream()
                    .filter(topic -> run.equals(topic.base))
                    .toList();
            if (!based.isEmpty()) {
                Map<String, SavedTopic> index = store.topics(run.id());
                based.forEach(topic -> topic.begin(index.get(topic.name)));
            }
        }
    }

    private void noteUnselected(Selection selection) {
        List<String> missing =
                main.unselected().keySet().stream().filter(selection::matches).toList();
        if (!missing.isEmpty()) {
            notes.add("Run " + main.id() + " has not selected these topics, so they are not restored: "
                    + Report.some(missing) + ".");
        }
    }

    /** A run with a selection, or a pruned one, can lack a topic that was created before the point in time. */
    private static List<Run> upToFirstWhole(List<Run> runs) {
        long partial = runs.stream()
                .takeWhile(run -> !run.unselected().isEmpty() || !run.skipped().isEmpty())
                .count();
        return runs.stream().limit(partial + 1).toList();
    }

    private void noteEarlyEnds() {
        List<String> early = topics.values().stream()
                .filter(topic -> !topic.isClosed
                        && laterRuns.stream().noneMatch(run -> run.has(topic.name) && !run.holdsBack(topic.name)))
                .map(topic -> topic.name)
                .toList();
        if (!early.isEmpty()) {
            notes.add("THESE TOPICS CAN END BEFORE --until, because no later run has all their records: "
                    + Report.some(early) + ". If the cluster still has them, run --backup first.");
        }
    }

    private void addLaterRecords() throws IOException, InterruptedException {
        Growing schemas = topics.get(main.schemasTopic());
        List<Growing> others =
                topics.values().stream().filter(topic -> topic != schemas).toList();
        extend(others, laterRuns, untilMs);
        // A record's timestamp can be older than its schema. So the schemas reach as far as any run that supplies
        // records.
        if (schemas != null) {
            extend(
                    List.of(schemas),
                    laterRuns.stream()
                            .filter(run -> Run.ORDER.compare(run.id(), newestUsed) <= 0)
                            .toList(),
                    NO_CUT);
        }
    }

    private void extend(List<Growing> growing, List<Run> later, long cutMs) throws IOException {
        // A busy topic ends in the first run, but a quiet one needs the indexes of all runs. So each step reads twice
        // as many.
        Iterator<Run> left = later.iterator();
        for (int step = 1; left.hasNext(); step *= 2) {
            Map<String, Run> wanted = new LinkedHashMap<>();
            while (left.hasNext() && wanted.size() < step) {
                Run run = left.next();
                if (growing.stream().anyMatch(topic -> topic.continuesIn(run))) {
                    wanted.put(run.id(), run);
                }
            }
            store.topics(wanted.keySet(), (id, response) -> {
                Run run = wanted.get(id);
                List<Growing> open =
                        growing.stream().filter(topic -> topic.continuesIn(run)).toList();
                Map<String, SavedTopic> index = open.isEmpty() ? Map.of() : response.get();
                for (Growing topic : open) {
                    if (topic.extend(run, index.get(topic.name), cutMs)) {
                        newestUsed = Collections.max(List.of(newestUsed, id), Run.ORDER);
                    }
                }
            });
        }
    }

    private void dropMissing(Selection selection) {
        for (Growing topic : List.copyOf(topics.values())) {
            if (topic.partitions.isEmpty()) {
                String problem = "The backup has no copy of " + topic.name
                        + (untilMs == NO_CUT ? "" : " with records from before " + Run.time(untilMs))
                        + (untilMs == NO_CUT && Run.lastWith(topic.name, runs).isPresent()
                                ? " in run " + main.id()
                                : "")
                        + ".";
                if (selection.named().contains(topic.name)) {
                    throw new TerseException(problem, "--list shows the runs and their topics.");
                }
                notes.add(problem);
                topics.remove(topic.name);
            }
        }
        if (topics.isEmpty()) {
            throw new TerseException(
                    "The backup has no selected topic to restore.", "--list shows the runs and their topics.");
        }
    }

    private void noteOlderTopics(Selection selection, List<Run> ended) {
        List<String> older = ended.stream()
                .flatMap(run -> run.topics().keySet().stream())
                .filter(name -> selection.matches(name) && !topics.containsKey(name))
                .distinct()
                .sorted()
                .toList();
        if (!older.isEmpty()) {
            notes.add("These topics are only in runs before " + main.id()
                    + ", and are restored only if --topic names them: " + Report.some(older) + ".");
        }
    }

    List<SavedTopic> topics() {
        return topics.values().stream()
                .map(topic ->
                        topic.result().replacing(chunk -> lost.contains(chunk.key()) ? List.of() : List.of(chunk)))
                .toList();
    }

    /** The topics, except that of the schema registry, which is never cut. */
    List<Part> parts() {
        return topics.values().stream()
                .filter(each -> !each.name.equals(main.schemasTopic()))
                .map(each -> new Part(
                        each.topic.with(List.copyOf(each.partitions)),
                        each.base,
                        each.base == null ? null : each.topic))
                .toList();
    }

    /** Restores these partitions of a topic instead. */
    void replace(SavedTopic topic) {
        List<SavedPartition> partitions = topics.get(topic.name()).partitions;
        partitions.clear();
        partitions.addAll(topic.partitions());
    }

    /** The same for partitions that have only records of the topic's base run. */
    void stopInBase(SavedTopic topic) {
        replace(topic);
        topics.get(topic.name()).hasLaterRecords = false;
    }

    void note(String sentence) {
        notes.add(sentence);
    }

    void setInconsistency(Inconsistency found) {
        inconsistency = found;
        notes.add(found.problem());
    }

    Optional<Inconsistency> inconsistency() {
        return Optional.ofNullable(inconsistency);
    }

    /** Returns the id of the run from which a topic gets its settings. */
    String runOfSettings(String topic) {
        return topics.get(topic).first.id();
    }

    /** Does without the records of a damaged object. */
    void leaveOut(Chunk chunk, Damage.Range offsets, String note) {
        lost.add(chunk.key());
        lostRanges.add(offsets);
        notes.add(note);
    }

    List<Damage.Range> lostRanges() {
        return lostRanges;
    }

    String clusterId() {
        return main.clusterId();
    }

    JsonObject originJson(String topic) {
        Growing each = topics.get(topic);
        return new JsonObject()
                .with("topic", topic)
                .with("run", each.base == null ? null : each.base.id())
                .with("laterRecords", each.base == null || each.hasLaterRecords);
    }

    /** Names the origin of a topic's records, for the plan. */
    String origin(String topic) {
        Growing each = topics.get(topic);
        return each.base == null
                ? each.first.id() + " up to that time"
                : each.base.id() + (each.hasLaterRecords ? " and later records" : "");
    }

    /**
     * Returns the topics whose copy may have records that were erased since.
     *
     * @param live the {@link Source.Erasures#requiredMs} of the saved cluster, if it can be asked
     */
    List<String> erased(Map<String, Long> live) {
        return topics.values().stream()
                .filter(topic -> Stream.concat(Stream.of(live), runs.stream().map(Run::erasures))
                        .anyMatch(known -> known.getOrDefault(topic.name, 0L)
                                > topic.first.topics().get(topic.name).erasedMs()))
                .map(topic -> topic.name)
                .toList();
    }

    /** The sentences that a person must read before the restore. */
    List<String> notes() {
        List<String> all = new ArrayList<>();
        topics.values().stream()
                .filter(topic -> !SavedTopic.isRepartition(topic.name))
                .forEach(topic -> noteLargerRun(topic, all));
        main.skipped().forEach((name, reason) -> {
            if (topics.containsKey(name)) {
                all.add("Run " + main.id() + " could not save " + name + ", so its copy is from another run: "
                        + reason);
            }
        });
        List<String> unselected =
                main.unselected().keySet().stream().filter(topics::containsKey).toList();
        if (!unselected.isEmpty()) {
            all.add("Run " + main.id()
                    + " has not selected these topics, so their copies are from older runs, and can lack the results of records that a group has read since: "
                    + Report.some(unselected) + ".");
        }
        all.addAll(notes);
        List<SavedTopic> chosen = topics();
        if (chosen.stream().anyMatch(topic -> SavedTopic.isOfStreams(topic.name()))) {
            all.add("Delete the state directories of Kafka Streams applications before you start them, because their"
                    + " local state is newer than the restored topics.");
        }
        List<String> compacted = names(chosen, topic -> topic.hasPolicy("compact"));
        if (!compacted.isEmpty()) {
            all.add("Compaction may have removed records before a run could read them"
                    + (untilMs == NO_CUT ? "" : ", so a key can have an older value than it had at that time, or none")
                    + ": "
                    + Report.some(compacted) + ".");
        }
        if (topics.values().stream().anyMatch(topic -> !topic.first.hasAllGroups())) {
            all.add("The run could not read the offsets of all groups, so some groups are missing.");
        }
        List<String> frozen = names(chosen, topic -> RetentionFreeze.isIn(topic.settings()));
        if (!frozen.isEmpty()) {
            all.add(
                    "These topics were saved during a retention freeze, so their own retention is unknown. Set it yourself: "
                            + Report.some(frozen) + ".");
        }
        List<String> withoutBase = names(chosen, topic -> topics.get(topic.name()).base == null);
        if (!withoutBase.isEmpty() && inconsistency == null) {
            all.add(
                    "No run before that time has these topics. A group that had read further in the next run continues at the end of"
                            + " the restored records: " + Report.some(withoutBase) + ".");
        }
        all.add("Records keep their schema ids, if they have any. Another schema registry has other ids"
                + (main.has(main.schemasTopic())
                        ? ", so use the original one, or one on the restored " + main.schemasTopic() + "."
                        : "."));
        all.add("Users, ACLs, quotas and share groups are not restored.");
        return all;
    }

    static List<String> names(List<SavedTopic> topics, Predicate<SavedTopic> filter) {
        return topics.stream().filter(filter).map(SavedTopic::name).toList();
    }

    /** After an accident, the newest run has the emptied topic. A person in a hurry would restore that one. */
    private void noteLargerRun(Growing topic, List<String> into) {
        long records = topic.result().records();
        List<Run> older = runs.subList(0, runs.indexOf(topic.first));
        older.stream()
                .filter(run ->
                        run.has(topic.name) && run.topics().get(topic.name).records() > 2 * records)
                .reduce((first, second) -> second)
                .ifPresent(run -> into.add("THE OLDER RUN " + run.id() + " HAS MUCH MORE DATA of " + topic.name + ": "
                        + Quantities.count(run.topics().get(topic.name).records(), "record") + " instead of "
                        + Quantities.count(records) + ". --run " + run.id() + " restores it."));
        for (Run.Accident accident : topic.first.topics().get(topic.name).accidents()) {
            if (older.stream().anyMatch(run -> run.id().equals(accident.lastRunBefore()))) {
                into.add("The topic " + topic.name + " " + accident.what() + " after run " + accident.lastRunBefore()
                        + ".");
            }
        }
    }

    /** A topic to which the records of later runs are added. */
    private final class Growing {
        private final String name;

        /** The run that is taken whole. Null if the topic is newer than the last run before the point in time. */
        private final Run base;

        private final List<SavedPartition> partitions = new ArrayList<>();

        /** The partitions that get no further records. */
        private final BitSet closed = new BitSet();

        /** The oldest run that supplies the topic, and the topic in that run. */
        private Run first;

        private SavedTopic topic;
        private boolean isClosed;
        private boolean hasLaterRecords;

        Growing(String name, Run base) {
            this.name = name;
            this.base = base;
        }

        void begin(SavedTopic saved) {
            first = base;
            topic = saved;
            partitions.addAll(saved.withoutCut().partitions());
        }

        SavedTopic result() {
            // The topic's last copy is from before its encryption, but the operator no longer wants these records in
            // clear.
            boolean isEncryptedNow = Run.isEncryptedSinceLastCopy(name, runs);
            return (isEncryptedNow ? topic.with(LogConfigKeys.ENCRYPTION, "true") : topic).with(partitions);
        }

        boolean continuesIn(Run run) {
            return !isClosed && run.has(name);
        }

        /** Adds the records of a later run, up to the first one after a time. Returns whether there were any. */
        boolean extend(Run run, SavedTopic later, long cutMs) throws IOException, InterruptedException {
            if (topic != null && Accidents.isOtherTopic(topic, later)) {
                notes.add("The topic " + name + " was deleted and created again before run " + run.id()
                        + ". The records of the new topic are not added. --run restores them.");
                isClosed = true;
                return false;
            }
            List<SavedPartition> grown = new ArrayList<>();
            BitSet ended = new BitSet();
            boolean hasMore = false;
            boolean needsNewPartitions = false;
            for (int index = 0; index < later.partitions().size(); index++) {
                SavedPartition from = later.partitions().get(index);
                SavedPartition old = index < partitions.size() ? partitions.get(index) : null;
                if (old != null && !closed.get(index) && !old.isContinuedBy(from)) {
                    notes.add(
                            "Run " + run.id() + " does not continue " + name + "-" + index + " at offset " + old.end()
                                    + ", because the log was truncated or records were deleted. No later records are added to it.");
                    closed.set(index);
                }
                if (closed.get(index)) {
                    grown.add(old);
                    continue;
                }
                List<Chunk> candidates = Chunk.within(
                        from.chunks(), old == null ? 0 : old.history().position(), from.end());
                long cut = firstOffsetAfter(candidates, cutMs).orElse(from.end());
                List<Chunk> added = Chunk.within(candidates, 0, cut);
                grown.add(joined(old, added, from, cut));
                ended.set(index, cut < from.end());
                hasMore |= !added.isEmpty();
                needsNewPartitions |= old == null && !added.isEmpty();
            }
            // Partitions without a record before the cut were probably added after it. They would change the partition
            // of each key.
            int count = needsNewPartitions ? grown.size() : Math.min(partitions.size(), grown.size());
            boolean hasLaterPartition = ended.length() > count;
            partitions.subList(0, Math.min(count, partitions.size())).clear();
            partitions.addAll(0, grown.subList(0, count));
            closed.or(ended.get(0, count));
            isClosed = closed.cardinality() == count && (count > 0 || hasLaterPartition);
            if (topic == null && count > 0) {
                first = run;
                topic = later;
            }
            hasLaterRecords |= hasMore;
            return hasMore;
        }

        /**
         * The groups keep the offsets of the base run. Their later offsets would skip records that they have processed only after the point
         * in time, and whose results the restore has cut off.
         */
        private SavedPartition joined(SavedPartition old, List<Chunk> added, SavedPartition later, long cut) {
            if (old == null) {
                return new SavedPartition(later.start(), cut, added, later.history(), later.groups());
            }
            if (later.end() <= old.end() && added.isEmpty()) {
                // Of two runs at the same time, the one with the higher number can have read less.
                return old;
            }
            List<Chunk> chunks =
                    Stream.concat(old.chunks().stream(), added.stream()).toList();
            return new SavedPartition(old.start(), Math.max(old.end(), cut), chunks, later.history(), old.groups());
        }
    }

    private OptionalLong firstOffsetAfter(List<Chunk> chunks, long timeMs) throws IOException, InterruptedException {
        long[] found = {-1};
        for (Chunk chunk : chunks) {
            if (chunk.maxTimestamp() > timeMs) {
                try {
                    store.read(List.of(chunk), batch -> {
                        if (found[0] < 0 && batch.maxTimestamp() > timeMs) {
                            for (Record record : batch) {
                                found[0] = found[0] < 0 && record.timestamp() > timeMs ? record.offset() : found[0];
                            }
                        }
                    });
                } catch (UnusableException e) {
                    // The offset is in this object. Salvage then leaves all of it out, or refuses the restore.
                    return OptionalLong.of(chunk.to());
                }
            }
            if (found[0] >= 0) {
                return OptionalLong.of(found[0]);
            }
        }
        return OptionalLong.empty();
    }
}
