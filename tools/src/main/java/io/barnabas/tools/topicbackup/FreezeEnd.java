package io.barnabas.tools.topicbackup;

import io.barnabas.cli.BaseCommand;
import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.AlterConfigOp;
import io.barnabas.clients.admin.AlterConfigsOptions;
import io.barnabas.clients.admin.ConfigResource;
import io.barnabas.clients.admin.ListOffsetsOptions;
import io.barnabas.clients.admin.OffsetSpec;
import io.barnabas.common.Quantities;
import io.barnabas.common.TopicPartition;
import io.barnabas.metadata.RetentionFreeze;
import io.barnabas.storage.log.LogConfigKeys;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.Problem;
import io.barnabas.tools.Report;
import io.barnabas.tools.StepwiseResult;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;

/**
 * {@code --end-freeze}: gives the topics that {@code --restore} has created their own retention back.
 *
 * <p>That is the retention in the run that was restored. The newest run will not do, because it may have the mistaken
 * retention that made the restore necessary. So a restore leaves a {@link #label} among the settings of the freeze.
 */
final class FreezeEnd extends Report {
    /** The setting with the label. Any value from the freeze's own one on has the same effect. */
    static final String LABEL = LogConfigKeys.MAX_COMPACTION_LAG_MS;

    private static final int NAME_BITS = 24;

    private final StepwiseResult result;
    private final TopicBackupOptions options;
    private final BackupStore store;
    private final Admin admin;
    private final long nowMs = System.currentTimeMillis();
    private final SortedMap<String, String> leftOut = new TreeMap<>();
    private final Map<String, Map<String, SavedTopic>> indexes = new HashMap<>();

    /** A topic whose freeze ends, with its settings afterwards. */
    private record Ending(SavedTopic after, String run, List<AlterConfigOp> changes, long expired, String loss) {
        JsonObject json() {
            return new JsonObject()
                    .with("topic", after.name())
                    .with("run", run)
                    .with("retentionMs", limit(LogConfigKeys.RETENTION_MS))
                    .with("retentionBytes", limit(LogConfigKeys.RETENTION_BYTES))
                    .with("expiredRecords", expired)
                    .with("deletes", loss);
        }

        private Long limit(String setting) {
            long limit = after.retention(setting);
            return limit >= RetentionFreeze.NO_LIMIT ? null : limit;
        }
    }

    FreezeEnd(TopicBackupOptions options, BackupStore store, Admin admin, StepwiseResult result) {
        super(result.text());
        this.result = result;
        this.options = options;
        this.store = store;
        this.admin = admin;
    }

    /** Returns a number that has the random part of a run's id, and a hash of the name of a topic in that run. */
    static String label(String run, String topic) {
        long random = Long.parseLong(run.substring(run.indexOf('-') + 1), 16);
        long hash = topic.hashCode() & ((1 << NAME_BITS) - 1);
        return Long.toString(RetentionFreeze.NO_LIMIT + 1 + (random << NAME_BITS) + hash);
    }

    /** Returns the exit code. */
    int run() throws IOException, ExecutionException, InterruptedException {
        List<Run> runs = store.runs(unusable -> out.println(unusable.getMessage()));
        SortedSet<String> names = new Source(admin, new TreeMap<>()).topicNames();
        options.topics.stream()
                .filter(name -> !names.contains(name))
                .forEach(name -> leftOut.put(name, Run.NONEXISTENT));
        names.removeIf(name -> !options.selection().matches(name));
        var configs =
                admin.describeConfigs(names.stream().map(FreezeEnd::resource).toList());
        List<Ending> endings = new ArrayList<>();
        for (String name : names) {
            try {
                Map<String, String> settings = new TreeMap<>();
                configs.get(resource(name)).get().entries().stream()
                        .filter(entry -> entry.value() != null && !entry.isDefault())
                        .forEach(entry -> settings.put(entry.name(), entry.value()));
                if (RetentionFreeze.isIn(settings)) {
                    plan(name, settings, runs, endings);
                }
            } catch (ExecutionException e) {
                leftOut.put(name, e.getCause().getMessage());
            } catch (UnusableException e) {
                leftOut.put(name, e.getMessage());
            }
        }
        table(
                endings,
                List.of(
                        new Column<>("TOPIC", each -> each.after.name()),
                        new Column<>("RUN", Ending::run),
                        new Column<>("RETENTION.MS", each -> setting(each, LogConfigKeys.RETENTION_MS)),
                        new Column<>("RETENTION.BYTES", each -> setting(each, LogConfigKeys.RETENTION_BYTES))));
        sentences(
                "The end of the retention freeze deletes",
                endings.stream()
                        .map(each -> each.after.name() + ": " + each.loss)
                        .toList());
        int ended = options.execute ? execute(endings) : 0;
        result.add(json -> json.withEach("topics", endings, Ending::json)
                .withEach("leftOut", leftOut, (topic, reason) -> Problem.of(topic, reason)
                        .json())
                .with("executed", options.execute));
        sentences(
                "Topics that were LEFT OUT",
                leftOut.entrySet().stream()
                        .map(each -> each.getKey() + ": " + each.getValue())
                        .toList());
        if (endings.isEmpty() && leftOut.isEmpty()) {
            out.println("No selected topic has a retention freeze.");
        } else {
            out.println();
            out.println(
                    options.execute
                            ? "Ended the retention freeze of " + Quantities.count(ended, "topic") + "."
                            : "Nothing was changed. --execute ends the freeze of "
                                    + Quantities.count(endings.size(), "topic")
                                    + ". To keep old records, set a longer retention.ms first, which then stays.");
        }
        return leftOut.isEmpty() ? BaseCommand.SUCCESS : BackupReport.INCOMPLETE;
    }

    private static String setting(Ending ending, String name) {
        return ending.after.settings().getOrDefault(name, "");
    }

    private static ConfigResource resource(String topic) {
        return new ConfigResource(ConfigResource.Type.TOPIC, topic);
    }

    private void plan(String name, Map<String, String> settings, List<Run> runs, List<Ending> endings)
            throws IOException, ExecutionException, InterruptedException {
        if (new SavedTopic(name, "", 0, settings, Set.of(), List.of()).hasRestoreMark()) {
            leftOut.put(name, "Its restore is unfinished. Repeat that --restore.");
            return;
        }
        for (Run run : runs) {
            List<String> origins = run.topics().keySet().stream()
                    .filter(topic -> label(run.id(), topic).equals(settings.get(LABEL)))
                    .toList();
            if (origins.size() == 1 || origins.contains(name)) {
                if (!indexes.containsKey(run.id())) {
                    indexes.put(run.id(), store.topics(run.id()));
                }
                SavedTopic saved = indexes.get(run.id()).get(origins.contains(name) ? name : origins.get(0));
                if (RetentionFreeze.isIn(saved.settings())) {
                    leftOut.put(
                            name,
                            "Its own retention is unknown, because run " + run.id()
                                    + " has saved it during a freeze. Set its retention with kafka-configs.sh.");
                } else {
                    endings.add(ending(name, settings, run, saved));
                }
                return;
            }
        }
        leftOut.put(
                name,
                "Its own retention is unknown, because --restore has not taken it from a run that this backup has."
                        + " After a restore as a new cluster, or of ZooKeeper, use zookeeper-backup.sh --confirm --all."
                        + " Otherwise use the kafka-configs.sh command that its restore has printed.");
    }

    private Ending ending(String name, Map<String, String> settings, Run run, SavedTopic saved)
            throws ExecutionException, InterruptedException {
        Map<String, String> frozen = new TreeMap<>(settings);
        frozen.put(LABEL, RetentionFreeze.SETTINGS.get(LABEL));
        Map<String, String> released = RetentionFreeze.release(frozen, saved.overrides(saved.replicationFactor()));
        List<AlterConfigOp> changes = new ArrayList<>();
        settings.forEach((key, value) -> {
            if (!released.containsKey(key)) {
                changes.add(new AlterConfigOp(key, AlterConfigOp.Type.DELETE, null));
            } else if (!released.get(key).equals(value)) {
                changes.add(new AlterConfigOp(key, AlterConfigOp.Type.SET, released.get(key)));
            }
        });
        SavedTopic after = new SavedTopic(name, saved.id(), 0, released, Set.of(), saved.partitions());
        // The cluster is asked, because the topic may have further records by now.
        int count =
                admin.describeTopics(List.of(name)).get(name).get().partitions().size();
        long expiredBeforeMs = Math.max(0, nowMs - after.retention(LogConfigKeys.RETENTION_MS));
        long[] starts = offsets(name, count, OffsetSpec.EARLIEST);
        long[] firstKept = offsets(name, count, OffsetSpec.forTimestamp(expiredBeforeMs));
        long[] ends = offsets(name, count, OffsetSpec.LATEST);
        long all = 0;
        long expired = 0;
        for (int index = 0; index < count; index++) {
            all += ends[index] - starts[index];
            expired += (firstKept[index] < 0 ? ends[index] : firstKept[index]) - starts[index];
        }
        return new Ending(after, run.id(), changes, expired, loss(after, expiredBeforeMs, expired, all));
    }

    private long[] offsets(String topic, int count, OffsetSpec spec) throws ExecutionException, InterruptedException {
        Map<TopicPartition, OffsetSpec> specs = new HashMap<>();
        for (int index = 0; index < count; index++) {
            specs.put(new TopicPartition(topic, index), spec);
        }
        long[] offsets = new long[count];
        for (var each : admin.listOffsets(specs, ListOffsetsOptions.DEFAULT).entrySet()) {
            offsets[each.getKey().partition()] = each.getValue().get().offset();
        }
        return offsets;
    }

    /**
     * Describes what the end of a freeze deletes.
     *
     * @param after the topic with its own settings
     * @param expiredBeforeMs 0 or less if its retention.ms deletes nothing
     * @param expired the records that are known to be older than that time
     */
    static String loss(SavedTopic after, long expiredBeforeMs, long expired, long all) {
        List<String> parts = new ArrayList<>();
        if (expiredBeforeMs > 0) {
            if (expired > 0 && expired == all) {
                return "ALL RECORDS, because they are older than its retention.ms";
            }
            parts.add("the records from before " + Run.time(expiredBeforeMs)
                    + (expired > 0 ? ", which are at least " + Quantities.count(expired) : ", if there are any"));
        }
        long excess = after.partitions().stream()
                .mapToLong(each -> Math.max(0, each.bytes() - after.retention(LogConfigKeys.RETENTION_BYTES)))
                .sum();
        if (excess > 0) {
            parts.add("about " + Quantities.bytes(excess) + " beyond its retention.bytes");
        }
        if (after.hasPolicy("compact")) {
            parts.add("the older values of each key");
        }
        return parts.isEmpty() ? "nothing" : String.join(", and ", parts);
    }

    private int execute(List<Ending> endings) throws InterruptedException {
        int ended = 0;
        for (Ending each : endings) {
            ConfigResource topic = resource(each.after.name());
            try {
                admin.incrementalAlterConfigs(Map.of(topic, each.changes), AlterConfigsOptions.DEFAULT)
                        .get(topic)
                        .get();
                ended++;
            } catch (ExecutionException e) {
                leftOut.put(each.after.name(), e.getCause().getMessage());
            }
        }
        return ended;
    }
}
