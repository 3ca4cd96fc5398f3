package io.barnabas.tools.topicbackup;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.common.Quantities;
import io.barnabas.storage.tier.ObjectStore;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.Report;
import io.barnabas.tools.StepwiseResult;
import io.barnabas.tools.TerseException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code --prune}: deletes old runs, and the objects that no kept or unfinished run needs. It can run beside backups. */
final class Pruning extends Report {
    /** A run that has written nothing for so long has been killed. */
    static final long ABANDONED_MS = Duration.ofDays(1).toMillis();

    private final StepwiseResult result;
    private final BackupStore store;

    /** For each old run that is kept, the topics for which it is kept, each with the reason. */
    private final Map<String, SortedMap<String, String>> reasons = new TreeMap<>(Run.ORDER);

    Pruning(BackupStore store, StepwiseResult result) {
        super(result.text());
        this.result = result;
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
        try {
            prune(keepMs, givenUp, execute, nowMs, transfer);
        } catch (UnusableException e) {
            throw new TerseException(
                    e.getMessage() + " So it is unknown which objects that run needs, and no records were deleted.",
                    e.isNewer()
                            ? "run --prune with that release."
                            : "to give that run up, delete its files in runs/ and started/ yourself.");
        }
    }

    private void prune(long keepMs, Predicate<String> givenUp, boolean execute, long nowMs, Transfer transfer)
            throws IOException, InterruptedException {
        // A run writes its marker, its objects and its summary in this order. So each object that is listed here has
        // its marker listed below, and an object that is written later is not deleted.
        Garbage garbage = new Garbage(store);
        Map<String, ObjectStore.Entry> started = store.started();
        List<Run> runs = store.runs(unusable -> {
            throw unusable;
        });
        List<Run> old = chooseOld(runs, keepMs, givenUp, nowMs);
        Set<String> doomed = new TreeSet<>(Run.ORDER);
        started.forEach((id, marker) -> {
            if (nowMs - Math.max(marker.modifiedMs(), garbage.lastWrittenMs(id)) > ABANDONED_MS) {
                doomed.add(id);
            }
        });
        runs.forEach(run -> doomed.remove(run.id()));
        List<String> abandoned = List.copyOf(doomed);
        old.forEach(run -> doomed.add(run.id()));
        throwIfNewer(doomed);
        Map<String, Set<String>> partial = new HashMap<>();
        Map<String, Set<String>> freed = new HashMap<>();
        for (Run run : runs) {
            Set<String> kept = keptTopics(run, givenUp);
            if (kept.size() < run.topics().size()) {
                freed.put(run.id(), new HashSet<>(run.topics().keySet()));
                freed.get(run.id()).removeAll(kept);
            }
            if (freed.containsKey(run.id()) || run.skipped().containsValue(Run.PRUNED)) {
                partial.put(run.id(), kept);
            }
        }
        // This also finds a damaged index before anything is deleted.
        garbage.spareNeeded(doomed, partial);
        print(runs, old, abandoned);
        result.add(json -> json.with("unfinishedRuns", garbage.unfinished()));
        addGarbage(garbage, false);
        sentences(
                "Unfinished runs. For a day after their last write, they keep their objects and those of the runs that they continue",
                garbage.unfinished());
        if (!execute) {
            out.println("Nothing was changed. --execute deletes " + describe(doomed, garbage) + ".");
            return;
        }
        transfer.forEach("summaries", List.copyOf(freed.keySet()), id -> store.giveUp(id, freed.get(id)));
        transfer.forEach("markers", List.copyOf(doomed), id -> store.delete(BackupStore.markerKey(id)));
        transfer.forEach("runs", old, run -> store.delete(BackupStore.summaryKey(run.id())));
        // A backup that has just started may continue one of these runs. It checks its bases after it has written its
        // marker, so either it stops, or its marker is found now.
        garbage.spareNeeded(Set.of(), partial);
        transfer.forEach("objects", garbage.keys(), store::delete);
        printResult(describe(doomed, garbage));
        addGarbage(garbage, true);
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
                            .forEach(each -> keep(each.lastRunBefore(), name, name + " " + each.what() + " after it"));
                }
            });
        }
        lastCopies.forEach((name, run) -> keep(run.id(), name, "it has the last copy of " + name));
        // Counting from the newest run keeps the history if the backups have stopped, or if this machine's clock is
        // ahead.
        Run newest = runs.get(runs.size() - 1);
        long limitMs = Math.min(nowMs, newest.endedMs()) - keepMs;
        List<Run> old = new ArrayList<>(runs.subList(0, runs.size() - 1));
        old.removeIf(run -> run.endedMs() >= limitMs);
        Map<String, Run> oldById = old.stream().collect(Collectors.toMap(Run::id, run -> run));
        reasons.keySet().retainAll(oldById.keySet());
        // An earlier pruning may have given up the copy from before an accident.
        reasons.forEach((id, topics) ->
                topics.keySet().removeIf(name -> !oldById.get(id).has(name)));
        reasons.values().removeIf(Map::isEmpty);
        old.removeIf(run -> reasons.containsKey(run.id()));
        return old;
    }

    private void keep(String run, String topic, String reason) {
        reasons.computeIfAbsent(run, first -> new TreeMap<>()).put(topic, reason);
    }

    /** Returns all topics of a run, unless it is kept only for some. Their records need the schemas of that run. */
    private Set<String> keptTopics(Run run, Predicate<String> givenUp) {
        if (!reasons.containsKey(run.id())) {
            return run.topics().keySet();
        }
        Set<String> kept = new HashSet<>(reasons.get(run.id()).keySet());
        if (run.has(run.schemasTopic()) && !givenUp.test(run.schemasTopic())) {
            kept.add(run.schemasTopic());
        }
        return kept;
    }

    /** Fails if a newer release has written a part of a run. That run may still be needed. */
    private void throwIfNewer(Set<String> runs) throws IOException {
        List<String> keys = runs.stream()
                .flatMap(run -> Stream.of(BackupStore.markerKey(run), BackupStore.indexKey(run)))
                .toList();
        for (UnusableException unusable : store.check(keys).values()) {
            if (unusable.isNewer()) {
                throw unusable;
            }
        }
    }

    private void addGarbage(Garbage garbage, boolean isDeleted) {
        result.add(json -> json.with("objectCount", garbage.keys().size())
                .with("sizeBytes", garbage.bytes())
                .with("versionsKept", isDeleted ? store.hasKeptVersions() : null)
                .with("executed", isDeleted));
    }

    private void print(List<Run> runs, List<Run> old, List<String> abandoned) {
        boolean losesLastCut = old.stream().anyMatch(Run::hasCut)
                && runs.stream().filter(Run::hasCut).allMatch(old::contains);
        result.add(json -> json.with("keptRunCount", runs.size() - old.size())
                .withEach("oldRuns", old, Run::json)
                .with("abandonedRuns", abandoned)
                .withEach("partlyKeptRuns", reasons, (id, topics) -> new JsonObject()
                        .with("run", id)
                        .with("topics", topics.keySet()))
                .with("losesLastCut", losesLastCut));
        out.println("Keeping " + Quantities.count(runs.size() - old.size()) + " of "
                + Quantities.count(runs.size(), "run") + " in " + store.url() + ".");
        sentences(
                "Runs to delete",
                old.stream()
                        .map(run -> run.id() + ", from " + Run.time(run.endedMs()))
                        .toList());
        if (losesLastCut) {
            out.println("NO RUN WITH A CUT STAYS. A restore of transactional topics then needs --allow-inconsistent.");
        }
        sentences("Runs that never finished, and have written nothing for a day", abandoned);
        sentences(
                "Old runs that keep only these topics and the schemas, unless --topic or --include names the topics",
                reasons.entrySet().stream()
                        .map(each -> each.getKey() + ": "
                                + some(List.copyOf(each.getValue().values())))
                        .toList());
        out.println();
    }

    private void printResult(String deleted) {
        if (!store.hasKeptVersions()) {
            out.println("Deleted " + deleted + ".");
            return;
        }
        ObjectNode rule = JsonNodeFactory.instance
                .objectNode()
                .put("ID", "pruned-backups")
                .put("Status", "Enabled");
        rule.putObject("Filter").put("Prefix", (store.url() + "/").replaceFirst("^s3://[^/]*/", ""));
        rule.putObject("NoncurrentVersionExpiration").put("NoncurrentDays", 7);
        rule.putObject("Expiration").put("ExpiredObjectDeleteMarker", true);
        out.println("Marked " + deleted + " as deleted. THE BUCKET KEEPS THEIR VERSIONS, including erased records.");
        out.println(
                "Only a lifecycle rule frees that space. If the bucket has none, add this one, which waits 7 days:");
        out.println("  " + rule);
    }

    private static String describe(Set<String> runs, Garbage garbage) {
        return Quantities.count(runs.size(), "run") + " and "
                + Quantities.count(garbage.keys().size(), "object") + " with " + Quantities.bytes(garbage.bytes());
    }
}
